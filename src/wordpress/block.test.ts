import fc from 'fast-check';
import { assert } from '../../test/assert.ts';
import { treeOf } from '../editor/post/place.ts';
import { readPost } from '../editor/post/post.ts';
import { toHtml } from '../fences/render.ts';
import { entries } from '../story/catalogue/entries.ts';
import { choicesOf, hasSource, untouchedChoice, withSource } from './figures.ts';
import { inertContentOf } from './inert.ts';
import { editableForm, fencedTextOf, markupOf, savedForm } from './markup.ts';
import { piecesOf } from './pieces.ts';

const options = { seed: 1, numRuns: 60 };
const paxos = (attributes = '', content = ''): string =>
  `<ds-paxos scenario="rival-proposer"${attributes}>${content}</ds-paxos>`;
const kindsOf = (text: string, richText?: string): string =>
  piecesOf(text, richText)
    .map(({ kind }) => kind)
    .join(' ');

/** Texts in which every `word0`, `word1` and so on appears once. */
const texts = fc
  .array(
    fc.constantFrom(
      paxos('', 'word'),
      '<div data-ds="chord">word</div>',
      '<ds-gossip label="a > word">',
      '<p data-ds-for="a">word',
      '<p>word</p>',
      '<b>word',
      '</b>',
      '<style>word</style>',
      '\n```ds\nword > api\n```\n',
      '\n\n',
      ' word ',
    ),
    { maxLength: 7 },
  )
  .map((parts) => paxos() + parts.map((part, at) => part.replace('word', `word${at}`)).join(''));
const wordsIn = (text: string): string[] => [...new Set(text.match(/word\d/g))];

describe('a paste into WordPress', () => {
  it('keeps a figure with its steps and controls as typed, without our script tags', () => {
    const html = `${paxos(' id=a paused', '\n\n')}\n\n<p data-ds-for="a">One</p>\n<button commandfor="a" command="--play">Go</button>`;
    const scripts = '<meta charset="utf-8">\n<script type="module" src="/cdn/ds-elements.js?v=1"></script>\n\n';
    assert.deepEqual(piecesOf(scripts + html), [{ kind: 'diagram', html }]);
  });

  it('makes one block of every other form', () => {
    for (const text of [
      'graph LR\r\n a --> b\r\n\r\n b <--> c',
      '---\ntitle: Shop\n---\nflowchart TD\n a --> b',
      'sequenceDiagram\n\n A->>B: Hi',
      '```mermaid\ngraph LR\n a --> b\n```',
      '```ds\nusers > api\n```',
      '<div data-ds="chord"></div>',
      '<script src="/cdn/protocols/chord-ring.js"></script><chord-ring></chord-ring>',
      '<ds-chart for="shop"></ds-chart>',
      '<ds-chord label="half',
    ]) {
      assert.equal(kindsOf(text), 'diagram', text);
      assert.match(piecesOf(text)[0]!.html, /^</);
    }
  });

  it('gives prose, other scripts and each diagram their own blocks', () => {
    assert.equal(
      kindsOf(`<h2>A</h2>${paxos()}${paxos()}B<script src="own.js"></script>`),
      'prose diagram diagram prose code',
    );
    assert.match(piecesOf('---\ntitle: Mine\n---\n\n```ds\na > b\n```')[0]!.html, /title: Mine/);
  });

  it('is left to WordPress if it is ordinary', () => {
    for (const text of [
      '',
      'Settings > General',
      'Graph 1\nSales (net) -- up',
      'flowchart',
      'Write <ds-chord> in a post.',
      `Write \`${paxos()}\`.`,
      `\`\`\`html\n${paxos()}\n\`\`\``,
      '```mermaid\npie\n "a": 1\n```',
      '<my-widget></my-widget>',
      '[ds raft-cluster]',
      '[ds system flow="a > b"]\n<ds-at do="heal"></ds-at>\n[/ds]',
      `[ds steps]\n${paxos()}\n[/ds]`,
      `<!-- wp:html -->${paxos()}<!-- /wp:html -->`,
    ])
      assert.equal(kindsOf(text), '', text);
    assert.equal(kindsOf(`Write ${paxos()}`, '<p>Write <code>…</code></p>'), '');
    assert.equal(kindsOf(paxos(), '<pre><code>…</code></pre>'), 'diagram');
  });

  it('loses no word', () => {
    const pasted = (text: string): string =>
      piecesOf(text)
        .map(({ html }) => savedForm(html))
        .join('');
    fc.assert(
      fc.property(texts, (text) => assert.deepEqual(wordsIn(pasted(text)), wordsIn(text))),
      options,
    );
  });

  it('keeps what a fence may not contain', () => {
    const text = 'graph LR\n a --> b\n<ds-note style="color: red">Hi</ds-note>';
    assert.equal(editableForm(savedForm(markupOf(text))), text);
  });
});

describe('the saved form of a block', () => {
  it('closes tags, escapes values and keeps a half-typed tag as text', () => {
    assert.equal(savedForm("<ds-system flow='a > b'>"), '<ds-system flow="a &gt; b"></ds-system>');
    assert.equal(savedForm('<ds-chord label="half'), '&lt;ds-chord label="half');
  });

  it('does not change when it is opened and saved again', () => {
    fc.assert(
      fc.property(texts.map(savedForm), (saved) => assert.equal(savedForm(editableForm(saved)), saved)),
      options,
    );
  });

  it('is unescaped only where a fence filters it', () => {
    assert.equal(fencedTextOf('graph LR\n a --&gt; b'), 'graph LR\n a --> b');
    const escaped = '```ds\n&lt;blink>\n```\n\n&lt;script>f()&lt;/script>';
    assert.equal(fencedTextOf(escaped), '');
    assert.ok(!editableForm(`<pre>${escaped}</pre>`).includes('<script'));
    assert.ok(!markupOf('```ds\n<script>f()</script>\n```').includes('<script'));
  });

  it('shows plain arrows for editing', () => {
    const chart = '<pre>a <--> b[x&lt;br>y]\nA<<->>B</pre>';
    assert.equal(editableForm(savedForm(chart)), chart);
    const system = '<ds-system flow="a > b"><ds-note when="waiting<10; p99 >= 1s">1 &lt; 2</ds-note></ds-system>';
    assert.equal(editableForm(savedForm(system)), system);
  });

  it('stays escaped where a bracket would start or end a tag', () => {
    for (const html of [
      '<ds-system flow=a&gt;b></ds-system>',
      '<!-- <ds-system flow="a --&gt; b"></ds-system> -->',
      '<ds-chord label="&lt;script src=f.js"></ds-chord>',
    ])
      assert.equal(editableForm(html), html);
  });
});

describe('the figures of a block', () => {
  const choices = choicesOf(
    Object.fromEntries(
      entries.map(({ id, tag, scenario }) => [id, `<${tag} scenario="${scenario}">\n  Ours\n</${tag}>`]),
    ),
  );

  it('have different titles', () => {
    const titles = choices.map(({ title }) => title);
    assert.deepEqual(
      titles.filter((title, at) => titles.indexOf(title) < at),
      [],
    );
  });

  it('may be replaced only if nothing was typed', () => {
    for (const text of [paxos(), paxos('', 'Ours')]) assert.equal(untouchedChoice(choices, text)?.title, 'Paxos');
    for (const text of [paxos(' paused'), paxos('', 'Mine'), `${paxos()}<!-- Mine -->`, 'graph LR'])
      assert.equal(untouchedChoice(choices, text), undefined, text);
  });

  it('get their source around what was typed', () => {
    const post = readPost(`${paxos(" class='mine'", 'Mine <b slot=caption>too</b>\n')}<p>After</p>`);
    const text = withSource(
      post,
      '<ds-paxos scenario="none" until="2s">\n  Mine\n  <ds-note>One</ds-note>\n</ds-paxos>',
    );
    assert.equal(
      text,
      `<ds-paxos scenario="none" class='mine' until="2s">Mine <b slot=caption>too</b>\n  <ds-note>One</ds-note>\n</ds-paxos><p>After</p>`,
    );
    assert.deepEqual([post, readPost(text), readPost(paxos('', '<ds-note>Mine</ds-note>'))].map(hasSource), [
      true,
      false,
      false,
    ]);
  });
});

describe('the preview of a block', () => {
  const previewOf = (html: string): string => inertContentOf(treeOf(html).root).map(toHtml).join('');

  it('has our markup and text formatting', () => {
    const html = `${paxos(' id="a"', '<div data-ds="note" data-ds-time="1s">One</div>')}<p data-ds-for="a"><em>Two</em></p>`;
    assert.equal(previewOf(html), html);
  });

  it('has no script, handler, style, link, frame or form', () => {
    const inside =
      '<script>f()</script><img src="x" onerror="f()"><iframe srcdoc="x"></iframe><form><a href="javascript:f()">A</a><button command="close" commandfor="x">B</button></form>';
    assert.equal(previewOf(paxos(' onclick="f()" style="position: fixed" class="x"', inside)), paxos('', 'AB'));
  });
});
