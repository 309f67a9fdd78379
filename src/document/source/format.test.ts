import { assert } from '../../../test/assert.ts';
import { formatOf, startsLikePost } from './format.ts';

function assertFormat(format: ReturnType<typeof formatOf>, texts: readonly string[]): void {
  for (const text of texts) assert.equal(formatOf(text), format, text);
}

describe('the format of a typed text', () => {
  it('is a description for a flow, a flowchart or a sequence diagram, with or without children', () => {
    assertFormat('description', [
      'users > load balancer > main orders data base',
      '# The shop\nusers\n  -> api',
      'users → api["Is it up? Ask it, and then wait"]',
      'users > api > db.',
      '\ufeffflowchart LR\r\n  a --> b',
      'sequenceDiagram\nA->>B: x\n```\nText',
      '%% ds\nanything',
      'users > api\n<ds-at time="1s" do="crash api"></ds-at>',
      'The shop\n<ds-node name="api"></ds-node>',
    ]);
  });

  it('is Markdown for prose with an arrow, a fence, front matter or another kind of Mermaid diagram', () => {
    assertFormat('markdown', [
      'Hello',
      'Here we send it all > there',
      'Open File > Save. Then wait',
      'Use `a > b`',
      '> A quote',
      'x = a > b',
      '```mermaid\nflowchart LR\n```',
      '<p>Text</p>\n```ds\na > b\n```',
      '---\ntitle: A\n---\n<p>Text</p>',
      'stateDiagram\na --> b',
      'classDiagram\nList <|-- Stack\n<b>Text</b>',
      'Text\n\n<b>bold</b>',
      'Use `this` <b>now</b>',
      '<p>Text</p>\n\n## Heading',
      '<!-- to do\n\n# Heading\n\n<!-- later -->',
    ]);
  });

  it('is HTML if it is empty, a whole page, or has Markdown only in code and comments', () => {
    assertFormat('html', [
      ' ',
      '<!doctype html>\n\n# Heading\n```',
      'Some <b>bold</b> text',
      '<pre>\n```\n\n# Heading\n</pre>',
      '<!--\n```\n-->\n<p>Text</p>',
      '<ds-node name="api"></ds-node>',
      'A <b>shop</b> <ds-node name="api"></ds-node>',
    ]);
  });

  it('starts like a post with front matter, a heading or a tag', () => {
    const posts = ['---\ntitle: A\n---\n', '# Heading', 'Heading\n===', '<p>Text'];
    assert.deepEqual([...posts, 'a > b', '<pre class="mermaid">'].filter(startsLikePost), posts);
  });
});
