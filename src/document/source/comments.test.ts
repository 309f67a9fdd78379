import { assert } from '../../../test/assert.ts';
import { scanComments, withoutComments } from './comments.ts';
import type { Dialect } from './commonmark.ts';

/** In each text, « and » mark the comments that must be found. */
function assertComments(texts: readonly string[], dialect: Dialect = 'commonmark'): void {
  for (const marked of texts) {
    const text = marked.replace(/[«»]/g, '');
    const { comments } = scanComments(text, dialect);
    const found = [...comments]
      .reverse()
      .reduce((all, { from, to }) => `${all.slice(0, from)}«${all.slice(from, to)}»${all.slice(to)}`, text);
    assert.equal(found, marked);
  }
}

const problemsIn = (text: string): string[] =>
  scanComments(text, 'commonmark').problems.map(({ line, text, isNote }) => `${line}${isNote ? ' note' : ''}: ${text}`);

describe('the comments of a post', () => {
  it('are found between its blocks of code, but not inside them', () => {
    assertComments([
      '«{# a #}»\n```\n{# b #}\n```\n«{# c #}»\n\n    {# d #}\n\n«{# e #}»',
      '«{# a `b` {% comment %} #}» `{# c #}` \\{# d #} \\\\«{# e #}»',
      'A \\` sign «{# a #}» and ` again',
      'A ` sign\n\n«{# a #}» and ` again',
      '<img alt="<!-- a -->" title="b"> «<!-- c -->»',
      '{% raw %}{# a #}{% endraw %} «{# b #}»',
      'A {% highlight c %}{# a #}{% endhighlight %} «{# b #}»',
    ]);
  });

  it('are not found in a code element, unless a sentence only mentions its tags', () => {
    assertComments([
      'A <code>{# a #}</code>',
      '<pre>\n\n{# a #}\n\n</pre>',
      'Open <pre> and\n\n«{# a #}»\n\nclose </pre>',
    ]);
  });

  it('may nest, and may follow one that is never closed', () => {
    const comment = '{% comment %} a {% endcomment %}';
    assertComments([`«{% comment %}${comment}{% endcomment %}» b`, `{% comment %} «${comment}»`]);
  });

  it('do not include what only starts like one', () => {
    assertComments(['## Title {#id}\n\n${#} and «{# a #}»']);
  });

  it('include an unused link definition, and in MDX only, braces around comments of JavaScript', () => {
    assertComments(['A\n\n«[//]: # (a)»', 'A { /* b */ }']);
    assertComments(['A «{ /* b */ }»'], 'mdx');
  });

  it('end the fence or list that they have opened', () => {
    assertComments([
      'A\n\n«{# a\n```\n#}»\n\n«{# b #}»\n\n```\n{# c #}\n```',
      '«{# a\n\n- b #}»\n\n    {# code #}',
      '«{# a\n\nb #}»\n\nText «{# c #}»\n\n    {# code #}',
    ]);
  });

  it('leave an HTML comment in place if it starts a line and ends in its block, or is empty', () => {
    assertComments(['<!-- a -->', 'A<!-- -->b', 'A«<!-->»b', 'A «<!-- b -->»', '«<!-- a\n\nb -->»', 'A <!-- b']);
  });

  it('do not end at an arrow in a fence, which gets a note because other tools end there', () => {
    const comment = '<!--\n```\na -->\nb\n```\n-->';
    assertComments([`«${comment}»`, '```\nx\n```\n\nA «<!-- b -->» -->']);
    assert.match(problemsIn(comment).join('\n'), /^3 note: other tools end the comment at this -->[^\n]*$/);
    assert.deepEqual(problemsIn('<!-- a\n\nb -->'), []);
  });

  it('are an error if they are not closed, but only get a note in a sentence', () => {
    const advice = '{# is not closed, so readers would see it. End the comment with #}, or put it in backticks';
    assert.deepEqual(problemsIn('{# a\n\nWrite {# b'), [`1: ${advice}`, `3 note: ${advice}`]);
  });

  it('get a note if they may have been meant as prose', () => {
    const noted = (text: string) => problemsIn(text).map((problem) => problem.replace(/ is left out.*/, ''));
    assert.deepEqual(noted('A {# b #}'), ['1 note: {# starts a comment, so {# b #}']);
    assert.deepEqual(noted('A <!-- b\n\nc -->'), ['1 note: <!-- starts a comment, so all up to line 3']);
    assert.deepEqual(noted('{{!ok}}'), ['1 note: {{! starts a comment, so {{!ok}}']);
    assert.deepEqual(['{# a #}', 'A <!-- b -->', 'A {% comment %}b{% endcomment %}'].flatMap(noted), []);
  });
});

describe('a post without its comments', () => {
  it('keeps its length and its lines, and words after a comment do not become indented code', () => {
    const without = (text: string): string => withoutComments(text, scanComments(text, 'commonmark').comments);
    assert.equal(without('{# a\nb #} \nc'), '    \n     \nc');
    assert.equal(without('{# a\nb #} c'), '    \n\ufeff    c');
  });

  it('has spaces for comments and zeros for code in its prose, but keeps the start of a highlighted block', () => {
    const proseOf = (text: string): string => scanComments(text, 'commonmark').prose.replaceAll('\0', '0');
    assert.equal(proseOf('A `b` {# c #} d\n\n    e\n\nf'), 'A 000         d\n\n00000\n\nf');
    assert.equal(proseOf('{% highlight c %}a{% endhighlight %} b'), `{% highlight c %}${'0'.repeat(19)} b`);
  });
});
