import { assert } from '../../../test/assert.ts';
import { dialectOf, mkDocsAsLists, toCommonMark } from './commonmark.ts';

describe('a dialect of Markdown', () => {
  it('follows from the file’s extension', () => {
    assert.deepEqual(['a.md', 'a.MDX', 'a.qmd', 'a.Rmd'].map(dialectOf), ['commonmark', 'mdx', 'pandoc', 'pandoc']);
  });

  it('has its colon fences rewritten only if they hold a diagram', () => {
    assert.equal(
      toCommonMark(':::{mermaid}\n:::tip\n:::\n:::tip\nA\n:::', 'commonmark'),
      '~~~{mermaid}\n:::tip\n~~~\n:::tip\nA\n:::',
    );
  });

  it('has a container unwrapped up to its own end, with the fences inside it intact', () => {
    const inside = '```js\n```py\n~~~\n```\nText';
    assert.equal(toCommonMark(`\`\`\`\`{note}\n${inside}\n\`\`\`\`\` \nMore`, 'commonmark'), `\n${inside}\n\nMore`);
  });

  it('ends a fence only at a marker that is at least as long', () => {
    assert.equal(toCommonMark('::::{mermaid}\n:::\n:::::', 'commonmark'), '~~~~{mermaid}\n:::\n~~~~~');
  });

  it('has a deeply indented fence moved to the margin only in MDX', () => {
    const fence = (indent: string): string => ['```', '  a', '```'].map((line) => indent + line).join('\n');
    assert.equal(toCommonMark(`${fence('    ')}\n    b`, 'mdx'), `${fence('')}\n    b`);
    assert.equal(toCommonMark(fence('  '), 'mdx'), fence('  '));
    assert.equal(toCommonMark(fence('    '), 'pandoc'), fence('    '));
  });

  it('has an admonition of MkDocs rewritten as a list item of the same length', () => {
    assert.equal(mkDocsAsLists(' !!! note\n     A'), ' -   x   \n     A');
  });
});
