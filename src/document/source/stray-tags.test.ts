import { assert } from '../../../test/assert.ts';
import { renderMarkdown } from '../article/markdown.ts';
import { descendants, parseDocument, textOf } from '../article/tree.ts';
import { runCommand } from '../../cli/main.ts';
import { FakeMachine } from '../../cli/testing.ts';
import { elementNames } from './html-names.ts';
import type { Dialect } from './commonmark.ts';
import { lessThan } from './html.ts';
import { markStrayTags, strayTagsInHtml } from './stray-tags.ts';

const fence = '```ds\nsequenceDiagram\nA->>B: Ask\nB-->>A: Answer\n```\n';
const ending = `\n\nThe end, with \`</script>\` and \`-->\`.\n\n${fence}\n<!-- A comment -->\n`;

async function check(name: string, text: string): Promise<string> {
  const desk = new FakeMachine({ [name]: text });
  const code = await runCommand(['check', name], desk);
  return [code, ...desk.complaints, ...desk.said].join('\n');
}

/** The sentence and all that follows it are published, and a note gives its line. */
function assertShown(sentence: string, wrap = (text: string): string => text): void {
  const post = `# Title\n\n${wrap(sentence)}${ending}`;
  const elements = descendants(parseDocument(renderMarkdown(post, 'commonmark').html));
  const body = elements.find(({ tagName }) => tagName === 'body')!;
  assert.ok(textOf(body).includes(sentence), `${wrap(sentence)} became ${textOf(body)}`);
  const last = body.childNodes.filter((node) => 'tagName' in node).slice(-2);
  assert.deepEqual(
    last.map(({ tagName }) => tagName),
    ['p', 'div'],
    sentence,
  );
  assert.deepEqual([...new Set(markStrayTags(post, 'commonmark').notes.map(({ line }) => line))], [3], sentence);
}

function assertKept(text: string): void {
  assert.deepEqual(markStrayTags(text + ending, 'commonmark'), { text: text + ending, notes: [] });
}

describe('text that looks like HTML', () => {
  it('is shown, whichever element it names', () => {
    for (const name of [...elementNames].filter((each) => !/^(?:br|hr|wbr|col)$/.test(each))) {
      assertShown(`It needs a <${name}> tag.`);
      assertShown(`<${name}> is a tag.`);
    }
  });

  it('does not let an arrow or a later comment end a forgotten comment in silence', async () => {
    assert.match(await check('a.md', `<!-- to do\n\nText.\n\n${fence}`), /:1: note: <!-- has no -->.*\n.*1 diagram/);
    assert.match(await check('a.md', '<!-- to do\n\nText.\n\n<!-- later -->\n'), /:1: note: .*up to line 5 is hidden/);
  });

  it('is shown if it is a type, a placeholder or a declaration', () => {
    for (const sentence of [
      'It returns List<Invoice>, Vec<U> or Promise<Object>.',
      'Send <your-api-key> to <host name>.',
      '<Placeholder>',
      'If a<b and c>d, stop.',
      'It sends <id>7</id> back.',
      'It starts with <?xml version="1.0"?> or <!DOCTYPE html>.',
      '<?php is how it starts.',
      'Try <script>alert(1)</script> in the form.',
      'Put it between <template> and </template> tags.',
      'Add <meta charset="utf-8"> and <a href="x"> to it.',
      'It ends with </body> as usual.',
      '<style> and </style> go around it.',
      '<style>',
      '<details>',
    ])
      assertShown(sentence);
  });

  it('is shown in lists, quotes, headings and HTML blocks', () => {
    for (const around of ['- X', '> X', '## X', '<div>X</div>', '<table><tr><td>`X`</td></tr></table>'])
      for (const sentence of ['A <title> tag', 'A Set<Key> type', 'A <!-- mark'])
        assertShown(sentence, (text) => around.replace('X', text));
  });

  it('leaves real HTML, code, links and formulas alone', () => {
    for (const text of [
      'Press <kbd>Ctrl</kbd><br>or <img src="a.png"> <a name="here"> <my-icon></my-icon> <!-- why -->',
      '<details>\n<summary>More</summary>\n\nText\n\n</details>',
      '<a href="https://a.test/">Follow us</a><script async src="https://a.test/b.js"></script>',
      '<div align="center">\n<p>One\n<p>Two',
      '<script>\nif (a <b && c> d) go(`<title>`);\n\nstop();\n</script>',
      '<style>p { color: red }</style> Text follows.\n\n<script>\ngo();\n</script>1. More',
      '<section>\n\nText\n\n</section> Words follow.',
      '<!--\n\nOld <Draft>\n\n-->',
      'An icon <svg viewBox="0 0 1 1"><title>Dot</title><path d="M0 0"/></svg> here.',
      '<iframe src="a.html"></iframe>\n\n<noscript><img src="a.svg"></noscript>',
      '| A |\n| - |\n| <ul><li>a<li>b</ul> |',
      '`List<T>` \\<title> <https://a.test> <me@a.test> [a](<my file.md>) $a<b>c$ Map<K, V>\n\n    <title>',
      '<ds-steps>\n\n<div data-ds-for="a"\n  data-ds-expect="p99<3">\n\nText\n\n</div>\n</ds-steps>',
    ])
      assertKept(text);
    const mdx = '<Tabs>\n<Tab onPick={() => go()} />\n</Tabs>\n';
    assert.deepEqual(markStrayTags(mdx, 'mdx').notes, []);
  });

  it('leaves a comment that starts a line alone, whatever it holds', () => {
    for (const comment of [
      '<!-- ```js\nlet a;\n``` -->',
      '<!-- Draft\n\n```js\nlet a;\n``` -->',
      '<!--\n```mermaid\nflowchart LR\n  a --> b\n```\n-->',
      '<!-- Draft\n\nthe ` key -->',
      '<div><!--\n- a\n--></div>',
    ]) {
      assertKept(comment);
      assertKept(comment.replace(/^/gm, '> '));
      assertKept(`- Item\n${comment.replace(/^/gm, '  ')}`);
    }
    const { notes } = markStrayTags('<!-- ```js\n\n``` -->\n\n```\n<!--\n```\n\nA List<Order> -->', 'commonmark');
    assert.deepEqual(
      notes.map(({ line }) => line),
      [9],
    );
  });

  it('shows a comment that nothing ends', async () => {
    assert.match(
      await check('a.md', '<!-- to do\n\n```ds\nsequenceDiagram\nA->>B: Ask\n```\n'),
      /:1: note: <!-- has no -->.*\n.*1 diagram/,
    );
    assertShown('<!-- to do', (text) => `> ${text}`);
  });

  it('leaves nested drawings and omitted end tags alone', async () => {
    for (const text of [
      '<svg width="0" height="0"/>',
      '<svg>\n<svg x="1"><rect/></svg><svg/>\n<circle r="2"/><text>Label</text>\n</svg>',
      'Read <ruby>漢<rp>(<rt>kan<rp>)</ruby> or <ruby><rb>字<rp>(</rp><rt>ji</rt><rp>)</rp></ruby> aloud.',
      '<ul>\n\n<li> One\n\n<li> Two\n\n</ul>',
    ]) {
      assertKept(text);
      assert.match(await check('a.html', `${text}<ds-raft-cluster>A.</ds-raft-cluster>`), /^0\n[^\n]*no problems$/);
    }
  });

  it('tells a block that a later line closes from the subject of a sentence', () => {
    for (const name of ['div', 'section', 'blockquote', 'center', 'details']) {
      assertKept(`<${name}> Some words\n\nmore\n\n</${name}>`);
      assertKept(`<${name}> Some words\n\n<${name}> and more\n\n</${name}>\n\nlast</${name}>`);
      for (const later of [`<${name}>\n\nText\n\n</${name}>`, `Write \`</${name}>\``, `~~~\n</${name}>\n~~~`])
        assertShown(`<${name}> is a tag.`, (text) => `${text}\n\n${later}`);
    }
  });

  it('does not hide a diagram from check', async () => {
    for (const sentence of ['Add a <textarea> here.', 'A <!-- mark', '<script> blocks the parser.'])
      assert.match(
        await check('a.md', `---\ntitle: <T>\n---\n${sentence}${ending}`),
        /^0\na\.md:4: note: <.* show it as text.*\na\.md: 1 diagram, no problems$/,
      );
  });

  it('is reported in an HTML file, which is published as it is', async () => {
    assert.match(await check('a.html', '<p>One\n<p>A <title> tag'), /^1\na\.html:2: <title> is not closed/);
    assert.match(await check('a.html', '<p>One\n<!-- two'), /^1\na\.html:2: <!-- has no -->/);
    assert.match(await check('a.html', '<!doctype html><title>A</title>\n<p>Set<Key>'), /^0\na\.html:2: note: <Key>/);
  });
});

describe('telling a stray tag from HTML', () => {
  /** In each text, ‹ stands for a < that must be shown as text. */
  function assertStrays(texts: readonly string[], dialect: Dialect = 'commonmark'): void {
    for (const marked of texts)
      assert.equal(markStrayTags(marked.replaceAll('‹', '<'), dialect).text.replaceAll(lessThan, '‹'), marked);
  }

  it('knows that an HTML block has no code spans, and that a browser reads even a sloppy tag there', () => {
    assertStrays([
      '<div>`‹Key>` and Map‹K, V> and ‹a href="x>\n</div>',
      '<div class="a"> is `‹Key>`</div>',
      '<div>\n</div> then `‹Key>`',
      '<script>\n\n</script> then `‹Key>`',
      '<pre>\n\n    List‹Key>\n\n</pre>',
      '<!-- a --> `<Key>`',
      'Map<K, V> and `<Key>`\n\n    List<Key>',
      '<b>Bold</b> `<Key>`',
      '‹Key>\n`<Key>`',
      '<my-box>\n`‹Key>`\n</my-box>',
      '<p title="<Key>"></p>',
    ]);
  });

  it('takes a leading tag for the subject of its sentence, unless something closes it', () => {
    assertStrays([
      '‹div> is a block',
      '<div> is closed </div> here',
      '<div>\nText',
      '<div class="a"> has attributes',
      '‹div> is a block.\n\nIt ends with ‹/section> or </div> later.',
      '‹section> is a block.\n\nIt ends with ‹/section> later.',
      '<section> starts here\n\nand ends <b>here</b></section>',
      '‹section> is a block\n\n‹section/>\n\n`</section>`',
      '<ul>\n\n<li> is an item\n\n‹section> is a block\n\n</ul>',
      '<section> starts here\n\n```\ncode\n```\n</section>',
      '```\ncode\n```\n\n<section> starts here\n\n</section>\n\n```\ncode\n```',
    ]);
  });

  it('takes a script or a drawing in a sentence for its subject, unless it is visible or part of an embed', () => {
    assertStrays([
      'Use ‹script>go()‹/script>',
      '‹style> and ‹/style> go around it',
      '<script>go()</script> Words',
      'See <iframe src="a"></iframe> here',
      'See ‹iframe>‹/iframe> or ‹script src="a">‹/script> here',
      'See <svg><g/></svg> here',
      'Between ‹svg> and ‹/svg> it draws',
      'A <span>link</span> ‹style>p {}‹/style> here',
      '‹title>A‹/title>',
      '‹plaintext>A‹/plaintext>',
      '‹script>\n\n`</script>`',
      '‹script>\n\nText\n\n<script>go()</script>',
      '<script>write("<script>")</script>',
    ]);
  });

  it('ends a comment with its paragraph, or with the HTML block around it', () => {
    assertStrays([
      'A ‹!-- b\n\nc -->',
      'A ‹!-- b\n# c -->',
      '<div><!-- a\n# b --></div>',
      '<div>‹!-- a\n\nb --></div>',
    ]);
  });

  it('pairs an end tag with a start tag in an earlier paragraph only if that one is clearly HTML', () => {
    assertStrays([
      'A <b class="a">bold\n\ntext</b> here',
      'A ‹b> tag\n\nand ‹/b> too',
      '</section>',
      'Text </p>',
      '<span></span> </b>',
    ]);
  });

  it('shows an element that would hide the words of a sentence', () => {
    assertStrays([
      'Put ‹details>it‹/details> here',
      '‹video>it‹/video> plays',
      'Play <video src="a">it</video> here',
      'Play <video><source src="a"></video> here',
      '<video>it</video>',
      'Add ‹meta charset="utf-8"> and ‹img> and <br>',
      '<div><meta charset="utf-8"></div>',
    ]);
  });

  it('leaves the components and expressions of MDX alone, even when indented', () => {
    assertStrays(
      [
        '<Tab />',
        '<Tab a="b">',
        'A <Tab>b</Tab>',
        '<Tab>\n\n```\n</Tab>\n```',
        '<div>\n<a {"b>\n</div>',
        '    List‹Order>',
      ],
      'mdx',
    );
    assertStrays(['A ‹Tab /> or ‹Tab>b‹/Tab>']);
  });

  it('gives one note for each element, with its line and its reason', () => {
    const lines = [
      '‹Key>a‹/Key>',
      'A ‹/b>',
      'A ‹b> tag',
      'A ‹img>',
      'A ‹video>b‹/video>',
      '<div>‹a href="b',
      'A ‹!-- b',
    ];
    const { notes } = markStrayTags(lines.join('\n\n').replaceAll('‹', '<'), 'commonmark');
    assert.deepEqual(
      notes.map(({ line, text, isNote }) => isNote && `${line} ${text.replace(/, so preview.*/, '')}`),
      [
        '1 <Key> is not an HTML element',
        '3 </b> closes nothing',
        '5 <b> is not closed',
        '7 <img> would be hidden',
        '9 <video> would be hidden',
        '11 <a lacks a > or a quote',
        '13 <!-- has no --> that ends it',
      ],
    );
  });

  it('reports in an HTML file only what hides text', () => {
    const html = '<title>A</title><b><my-icon></Key><video></video><script>"<Key>"</script>\nMap<K, V>\n<video>';
    assert.deepEqual(
      strayTagsInHtml(html).map(({ line, text, isNote }) => [line, text.replace(/, so .*/, ''), isNote]),
      [
        [2, '<K, V> is not an HTML element', true],
        [3, '<video> is not closed', undefined],
      ],
    );
  });
});
