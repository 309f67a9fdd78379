/** What a diagram says reaches the reader as it was written, although WordPress replaces emoji, smilies and shortcodes. */
import assert from 'node:assert/strict';
import { parseFragment } from 'parse5';
import { asShortcodes } from './post.mjs';
import { screenshot, shows, withPage } from './reader.mjs';
import { ourBlock } from './wordpress-author.mjs';
import { inBlock, publishAll } from './wordpress-site.mjs';

const forms = {
  block: (markup) => inBlock(ourBlock, markup),
  html: (markup) => inBlock('html', markup),
  classic: (markup) => markup,
  shortcode: asShortcodes,
  'Shortcode block': (markup) => inBlock('shortcode', asShortcodes(markup)),
};
const inEveryForm = (site, markup) =>
  publishAll(
    site,
    Object.values(forms).map((write) => write(markup)),
  );

const descendants = (node) => (node.childNodes ?? []).flatMap((child) => [child, ...descendants(child)]);
const textOf = (node) =>
  descendants(node)
    .map(({ value, nodeName }) => value ?? `<${nodeName}>`)
    .join('');
const textIn = (html, tag) => textOf(descendants(parseFragment(html)).find(({ nodeName }) => nodeName === tag));

const words = 'Send [audio] and [video src="a.mp4"] :x or [caption]both[/caption] :mrgreen: 8-)';
const figure = `<ds-hash-ring>
<ds-note time="0">${words} to <ds-value name="keys">9</ds-value> [gallery]</ds-note>
<ds-slider name="nodes">${words}</ds-slider>
</ds-hash-ring>`;
const chart = 'flowchart LR\na[embed] --> b[[video]] --> c[audio]\n用户[[video store]] --> d [[video file]]';

function checkCaptions(site) {
  for (const { html } of inEveryForm(site, figure)) {
    assert.equal(textIn(html, 'ds-note'), `${words} to <ds-value>9 [gallery]`, html);
    assert.equal(textIn(html, 'ds-slider'), words, html);
  }
  const cases = [
    [forms.block(`<ds-hash-ring><p slot="caption">${words}</p></ds-hash-ring>`), 'p', words],
    [forms.block(`<ds-hash-ring>${words}</ds-hash-ring>`), 'ds-hash-ring', words],
    [forms.html('<div data-ds="hash-ring"><span data-ds="note">[audio] :x</span></div>'), 'span', '[audio] :x'],
    [forms.html(`<ds-system><pre>${chart}</pre></ds-system>`), 'pre', chart],
    [forms.html(`<div data-ds="system"><pre>${chart}</pre></div>`), 'pre', chart],
    [
      '<ds-hash-ring><ds-note>\nhttps://example.com/a.mp3\n</ds-note></ds-hash-ring>',
      'ds-note',
      '\nhttps://example.com/a.mp3\n',
    ],
    ['<ds-hash-ring><ds-note>Type [[video]]</ds-note></ds-hash-ring>', 'ds-note', 'Type [video]'],
    [
      '<ds-hash-ring><ds-note>See [[gallery ids="1"]] or [[caption]this[/caption]]</ds-note></ds-hash-ring>',
      'ds-note',
      'See [gallery ids="1"] or [caption]this[/caption]',
    ],
    [
      forms.html('<div data-ds="hash-ring"><span data-ds="note">x <span>y</span> [video]</span></div>'),
      'span',
      'x <span>y [video]',
    ],
    [forms.block(`<ds-system><pre>${chart}</pre></ds-system>`), 'pre', chart],
    ...['<p data-ds="note">two</p>', ''].map((next) => [
      forms.html(`<div data-ds="hash-ring"><p data-ds="note">one [video] :x${next}</div>`),
      'p',
      'one [video] :x',
    ]),
    [forms.block('<ds-hash-ring>[ds note]Play [video][/ds]</ds-hash-ring>'), 'ds-note', 'Play [video]'],
  ];
  const posts = publishAll(
    site,
    cases.map(([source]) => source),
  );
  for (const [at, [source, tag, text]] of cases.entries()) assert.equal(textIn(posts[at].html, tag), text, source);
  // A template part runs shortcodes and smilies after its blocks, without the content filters.
  const part = site.php('echo convert_smilies(do_shortcode(do_blocks($argv[1])));', forms.html(figure));
  assert.equal(textIn(part, 'ds-slider'), words);
}

function checkProse(site) {
  const prose = '[audio src="/a.mp3"] :x';
  const sources = [
    `[ds hash-ring]${prose}[ds note]A[/ds][/ds]`,
    `<ds-hash-ring><ds-note>A</ds-note><p slot="caption">${prose}</p></ds-hash-ring>`,
    `<ds-hash-ring><ds-note>A</ds-hash-ring> ${prose} <ds-hash-ring><ds-note>B</ds-note></ds-hash-ring>`,
    forms.html(`<div data-ds="hash-ring"><p data-ds="note">A</div>${prose}`),
    forms.block(`<ds-steps><ds-hash-ring></ds-hash-ring><p>${prose}</p></ds-steps>`),
  ];
  for (const { html } of publishAll(site, sources)) assert.match(html, /<audio.*😡/s);
}

const withEmoji = `<ds-script>
<pre>
sequenceDiagram
  title Checkout 🧾
  participant Shop as 🛒 Shop
  Bank-->>Shop: Approved ✅
</pre>
<ds-note time="0">The order is paid 🎉</ds-note>
</ds-script>

<ds-system>
<pre>
flowchart LR
  users[🙂 Fans] --> api[🚀 API]
</pre>
</ds-system>`;

/** WordPress swaps emoji only if the browser fails its test, and puts them back if their images do not load. */
async function provideEmoji(page) {
  await page.evaluateOnNewDocument(() => {
    const supports = { flag: false, emoji: false, everything: false, everythingExceptFlag: false };
    let settings;
    Object.defineProperty(window, '_wpemojiSettings', {
      get: () => settings,
      set(given) {
        settings = { ...given, svgUrl: 'data:image/svg+xml,<svg xmlns="http://www.w3.org/2000/svg"/>#' };
        Object.defineProperty(settings, 'supports', { get: () => ({ ...supports }), set() {} });
      },
    });
  });
}

const checkEmoji = (site, browser) =>
  withPage(browser, async (page) => {
    await provideEmoji(page);
    for (const { url } of inEveryForm(site, withEmoji)) {
      await page.goto(url);
      for (const selector of ['ds-script pre', 'ds-note', 'ds-system pre'])
        await page.waitForSelector(`${selector} img.emoji`);
      await shows(page, 'ds-system', '🙂 Fans', '🚀 API');
      await shows(page, 'ds-script', 'Checkout 🧾', '🛒 Shop', 'Approved ✅', 'The order is paid 🎉');
      // Its observer swaps the emoji of a caption that changes while the diagram is showing.
      await page.$eval('ds-note', (note) => (note.textContent = 'The parcel is sent 📦'));
      await page.waitForSelector('ds-note img.emoji');
      await shows(page, 'ds-script', 'The parcel is sent 📦');
    }
    await screenshot(page, 'wordpress-emoji');
  });

export const textChecks = {
  'captions stay text': checkCaptions,
  'prose keeps its shortcodes and smilies': checkProse,
  'emoji stay emoji': checkEmoji,
};
