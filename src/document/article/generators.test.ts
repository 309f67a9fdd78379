import fc from 'fast-check';
import { assert } from '../../../test/assert.ts';
import { runCommand } from '../../cli/main.ts';
import type { Dialect } from '../source/commonmark.ts';
import { FakeMachine } from '../../cli/testing.ts';
import { renderMarkdown } from './markdown.ts';
import { parseDocument, textOf } from './tree.ts';

const html = (source: string, dialect: Dialect = 'commonmark'): string =>
  renderMarkdown(source, dialect).html.replace(/>\n/g, '>');
const shown = (source: string, dialect?: Dialect): string => textOf(parseDocument(html(source, dialect)));
const noted = (source: string, dialect: Dialect = 'commonmark'): number[] =>
  renderMarkdown(source, dialect).problems.map(({ line }) => line);

async function check(name: string, text: string): Promise<string> {
  const desk = new FakeMachine({ [name]: text });
  const code = await runCommand(['check', name], desk);
  return [code, ...desk.complaints, ...desk.said].join('\n');
}

const comments = [
  '{/* X */}',
  '<!-- X -->',
  '{% comment %}X{% endcomment %}',
  '{%- comment -%}{% comment %}{% endcomment %}X{%- endcomment -%}',
  '{% # X %}',
  '{# X #}',
  '{#-X-#}',
  '{{/* X */}}',
  '{{- /* X */ -}}',
  '{{< comment >}}X{{< /comment >}}',
  '{{!-- X --}}',
  '{{! X }}',
  '<%# X %>',
  '{::comment}X{:/comment}',
  '{::comment}X{:/}',
];
const diagram = '```ds\nsequenceDiagram\nA->>B: Ask\nB-->>A: secret\n```';

describe('a comment in a post', () => {
  it('is left out, wherever it is and whatever it holds', () => {
    const insides = ['secret', "it's | a ` secret", 'a\n\n# secret\n\n    b', `\n${diagram}\n`];
    const places = [
      'X',
      'A X b',
      'X b',
      '## A X',
      '- X a',
      '> A X',
      '<div>X</div>',
      '| A |\n| - |\n| X |',
      '![A X](a.png)',
      ':::tip A X\nB\n:::',
    ];
    const postWith = (comment: string): string => places.join('\n\nText\n\n').replaceAll('X', comment);
    const expected = shown(postWith('')).replace(/\s/g, '');
    for (const dialect of ['commonmark', 'mdx'] as const)
      for (const comment of comments.flatMap((form) => insides.map((inside) => form.replace('X', inside)))) {
        const page = html(postWith(comment), dialect);
        assert.equal(textOf(parseDocument(page)).replace(/\s/g, ''), expected, comment);
        // `build` removes what is still a comment in the page.
        assert.ok(!page.replace(/<!--.*?-->/g, '').includes('secret'), comment);
      }
    assert.equal(html('A {\n  // secret\n}b { /* c */ /* d */ }', 'mdx'), '<p>A b</p>');
    for (const post of ['!!! note\n\n    A {# secret #}', '| ` |\n| - |\n| {# secret #} `a` |'])
      assert.ok(!html(post).includes('secret'), post);
    assert.equal(html('A\n[//]: # (a (big) secret)'), '<p>A</p>');
    assert.equal(html("export const a = {\n\n  // it's secret\n};\n\nA", 'mdx'), '<p>A</p>');
  });

  it('does not split its paragraph, or turn it into code', () => {
    assert.equal(html('{# a #} One {# b\n\nc #} two'), '<p>One two</p>');
  });

  it('stays in code', () => {
    for (const form of comments)
      for (const place of [
        '`Y`',
        'A ``a ` Y``',
        '```\nY\n```',
        '- A\n\n  ~~~\n  Y\n  ~~~',
        '    Y',
        '{% highlight c %}\nY\n{% endhighlight %}',
      ]) {
        const post = place.replace('Y', form);
        assert.ok(shown(post).includes(form), post);
        assert.deepEqual(noted(post), [], post);
      }
    for (const place of ['<pre>\n\nY</pre>', 'A <code>Y</code>', '<style>Y</style>', 'A {% raw %}Y{% endraw %}', '\\Y'])
      assert.ok(shown(place.replace('Y', '{# a #}')).endsWith('{# a #}'), place);
  });

  it('keeps the lines of later messages', async () => {
    for (const end of ['\n', '\r\n', '\r']) {
      const post = 'A {# b\nc\nd #} e\n{% x %}\n\n![a](b c.png) List<Order>'.replaceAll('\n', end);
      assert.deepEqual(noted(post), [4, 6]);
      assert.match(await check('a.md', post), /a\.md:6: note: <Order>/);
    }
  });

  it('hides its diagrams from check, and no others', async () => {
    for (const name of ['a.md', 'a.mdx'])
      for (const form of comments) {
        const post = `${form.replace('X', `\n\n${diagram}\n\n<ds-nothing></ds-nothing>\n`)}\n\n${diagram}\n`;
        assert.match(await check(name, post), /^0\n[^]*: 1 diagram, no problems$/);
      }
  });

  it('is reported if nothing ends it, or if a sentence starts a long one', async () => {
    assert.match(await check('a.md', 'A\n\n{% comment %}\nB'), /^1\na\.md:3: .*not closed.*\{% endcomment %\}/);
    assert.match(await check('a.md', 'Open with {# and\n\nclose with #}'), /^0\na\.md:1: note: .*up to line 3/);
  });
});

describe('prose that looks like the syntax of a generator', () => {
  it('is shown as typed, and passes check', async () => {
    for (const post of [
      '{#each xs as {a, b}} and ${#}',
      'Use ${#a[${i}]}, ${##} or ${x#}',
      '$x^{# S} + y^{#} + z^{{!a}}$',
      '{# of nodes} and {C#}',
      '::: joins two lists',
      'The row\n{id=3}',
      'The file\n{.env}\nis hidden',
    ]) {
      assert.equal(shown(post), post);
      assert.match(await check('a.md', `${post}\n\n${diagram}`), /^0/, post);
    }
    assert.equal(shown('## User {id=3}\n## a{.js}\n\n{#1}\n\nA'), 'User {id=3}a{.js}{#1}A');
    for (const post of ["<img alt='a <!-- b -->'>", '[a](c "a <!-- b -->")']) assert.match(html(post), /!-- b --/);
    assert.equal(shown('{# a } b\n\nc #}A{#b {c}#}'), 'A');
  });

  it('gets a note if it is taken for a comment', async () => {
    for (const post of ['{{!ok}} negates', 'Bind <%# Eval() %>', 'Call f() {/* empty */}', 'From {# to #}'])
      assert.match(await check('a.md', post), /a\.md:1: note: .*left out/, post);
  });

  it('loses no word, and leaks no marker or handler, in random posts', () => {
    const pieces =
      '\n|\n\n| |    |> |- |## |`|```|*|$|\\|{|}|:::|\n:::tip\n|\n:::\n|{: .a}|{#b}|{.c}|{: onclick="d"}|[e](f)|![g](h)|![|](i)|---|, Word,';
    const marks = '{#|#}|{/*|*/}|<!--|-->|<A>|</A>|<div>|{% raw %}|{% highlight c %}|{% endhighlight %}|\r|import ';
    for (const all of [pieces, `${pieces}|${marks}`])
      fc.assert(
        fc.property(
          fc.array(fc.constantFrom(...all.split('|')), { maxLength: 14, size: 'max' }),
          fc.constantFrom<Dialect>('commonmark', 'mdx'),
          (parts, dialect) => {
            const post = parts.join('');
            const { html: page, problems } = renderMarkdown(post, dialect);
            assert.ok(!/[\ufdd0-\ufddf]|%EF%B7|<\w[^<>{]* onclick=/.test(page), page);
            for (const { line } of problems) assert.ok(line >= 1 && line <= post.split(/[\r\n]/).length);
            if (all === pieces && !post.includes('```') && problems.length === 0)
              assert.equal(page.split('Word').length, post.split('Word').length, page);
          },
        ),
        { seed: 1, numRuns: 250 },
      );
  });
});

describe('an admonition', () => {
  const brief = (source: string, dialect?: Dialect): string =>
    html(source, dialect).replace(/class="(?:markdown-alert[ -])+(\w+)"/g, '$1');

  it("has its own title, or one in the post's language", () => {
    for (const opening of [
      ':::tip A *b*',
      '::: tip A *b*',
      ':::tip[A *b*]',
      ':::{tip} A *b*',
      '::: {.callout-tip title="A *b*"}',
    ]) {
      assert.equal(brief(`${opening}\nC\n:::`), '<div tip><p title>A <em>b</em></p><p>C</p></div>');
      assert.deepEqual(noted(`${opening}\nC\n:::`), [], opening);
    }
    assert.equal(shown('---\nlang: de\n---\n:::danger\n:::'), 'Gefahr');
  });

  it('nests, and holds code and quotes', () => {
    for (const outer of [':::', '::::'])
      assert.equal(
        brief(`${outer}note\n:::tip\n~~~\n:::\n~~~\n:::\nA\n${outer}\nB`),
        '<div note><p title>Note</p><div tip><p title>Tip</p><pre><code>:::\n</code></pre></div><p>A</p></div><p>B</p>',
      );
    assert.match(brief('> [!NOTE]\n> A\n> > B\n>\n> C'), /<\/blockquote><p>C<\/p><\/div>$/);
    assert.match(brief('- A\n\n  :::tip\n  B\n  :::\n- C'), /<p>B<\/p><\/div><\/li>/);
    assert.match(brief('<details>\n:::tip\nB\n:::\n</details>'), /<p>B<\/p><\/div><\/details>/);
  });

  it('gets a note if it is unknown, unclosed or unread', () => {
    assert.deepEqual(noted(':::columns\nA\n:::\n\n:::\n\n:::tip\nB'), [1, 5, 7]);
    assert.deepEqual(noted('<div>A\n:::tip\nB\n:::\n</div>'), [2, 4]);
  });
});

describe('an attribute list', () => {
  it('gives a heading its id, which no other takes', () => {
    for (const heading of ['## B {#a}', '## B {: #a}', '## B\n{: #a}', '## B {/* #a */}'])
      assert.equal(html(`## A\n${heading}`), '<h2 id="a-1">A</h2><h2 id="a">B</h2>');
  });

  it('applies to the block or span beside it', () => {
    for (const post of ['{: .a .b}\nA', 'A\n{:.a.b}', 'A\n{: .a}\n{: .b}', 'A {: .a .b}'])
      assert.equal(html(post), '<p class="a b">A</p>');
    for (const block of ['> A', '- A\n- B', '| A |\n| - |\n| b |', '```\na\n```'])
      assert.equal(html(`${block}\n{: .a}`), html(block).replace(/(?<!<pre)>/, ' class="a">'));
    assert.equal(
      html(`[A](b){:target="_blank"}{:rel='c d'}{: .e} f_`),
      '<p><a href="b" target="_blank" rel="c d" class="e">A</a> f_</p>',
    );
  });

  it('gets a note below a diagram, which cannot take it', () => {
    assert.deepEqual(noted(`${diagram}\n{: .a}`), [6]);
  });

  it('takes no ordinary braces', () => {
    for (const braces of [
      '{a, b}',
      '{x=1}',
      '{id}',
      '{}',
      '{1..3}',
      '{.5}',
      '{"a": 1}',
      '{:ok, pid}',
      '{:ok}',
      '${#a}',
      '{ /* a */ }',
    ])
      for (const place of ['A\n\nX', 'A X', '## A X', '- A X', '*A*X', '`A`X', 'A\nX', '| A |\n| - |\n| X |'])
        assert.ok(
          shown(place.replace('X', () => braces))
            .replaceAll('*', '')
            .includes(braces.replaceAll('*', '')),
          place + braces,
        );
    assert.equal(shown('White is {#fff}'), 'White is {#fff}');
  });
});

describe("a generator's other syntax", () => {
  it('is shown, with a note on its line', () => {
    for (const syntax of [
      '{% include a.html\nb=1 %}',
      '{{ a | b }}',
      '<%= a %>',
      '{:toc}',
      '!!! note',
      '::video[a]',
      '[[Page]]',
      '%% a %%',
      'B {: .a} c',
      '{: data-ds-for="a"}',
      '{: onclick="a()"}',
      '{: href="javascript:a()"}',
    ]) {
      assert.equal(shown(`A\n${syntax}`), `A\n${syntax}`);
      assert.deepEqual(noted(`A\n${syntax}`), [2], syntax);
    }
    assert.deepEqual(noted('---\ntitle: A\nauthor: "{{ site.author }}"\n---'), [3]);
    assert.deepEqual(noted("A{' '}\n{1 + 1} $a_{b}$ <img width={2} />", 'mdx'), [2]);
  });

  it('does not replace the title', () => {
    const post = (heading: string): string => `---\ntitle: A *b* <c>\n---\n# ${heading}`;
    assert.equal(shown(post('{{ page.title }}')), 'A *b* <c>');
    assert.equal(shown(post('{{ page.name }}')), 'A *b* <c>{{ page.name }}');
  });

  it('leaves the content and labels of components', async () => {
    const post = '<Tabs>\n<TabItem label="Linux" on={() => a}>\n```sh\nmake\n```\n</TabItem>\n</Tabs>\n<Ad />';
    assert.equal(html(post, 'mdx'), '<p><strong>Linux</strong></p><pre><code class="language-sh">make\n</code></pre>');
    assert.deepEqual(noted(post, 'mdx'), [1, 2, 8]);
    assert.ok(!(await check('a.mdx', post)).includes('as text'));
    assert.equal(html('<div>\n```\na\n```\n</div>', 'mdx'), '<div><pre><code>a\n</code></pre></div>');
  });
});
