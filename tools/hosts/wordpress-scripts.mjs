/** A script with state keeps its text and its values, from an Author's editor to the reader's page. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '../paths.mjs';
import { asShortcodes } from './post.mjs';
import { screenshot, shows, withPage } from './reader.mjs';
import { blocksIn, logIn, openEditor, ourBlock, paste, publishPost, startWith } from './wordpress-author.mjs';
import { inBlock, publishAll } from './wordpress-site.mjs';

const read = (path) => readFileSync(join(root, path), 'utf8');

/** Each script has its text, and what some participants hold at its ending. */
const fromGallery = {
  text: read('src/elements/script/figures/fan-out-on-write.mmd').replace(/^%% card .*$/gm, ''),
  holds: { n2: { followers: '1,000,000' }, n3: { copies: '1,000,002' }, n4: { Ben: '[Hi, Tour]', Eve: '[Hi, Tour]' } },
};
const starter = { text: read('templates/script.mmd'), holds: { n3: { balance: '60', payments: '[20, 20]' } } };
/** In prose, WordPress would make curly quotes, dashes, an ellipsis, `×`, a smiley and a shortcode of these. */
const punctuated = {
  text: `sequenceDiagram
  %% ds state auto-pace
  title Ann's "cart" -- saved
  actor Ann
  participant D@{ "type": "database" } as Disk
  Ann->>D: Save "it" --- now...
  D-->>Ann: It's saved :)
  Note over Ann: said = "it's ok"<br/>range = 1 - 2 -- 3<br/>size = 3x4...
  Note over D: Both hold the text<br/>files = [gallery]<br/>rule = a < b & c`,
  holds: {
    n1: { said: `"it's ok"`, range: '1 - 2 -- 3', size: '3x4...' },
    n2: { files: '[gallery]', rule: 'a < b & c' },
  },
};

/** Only the picture's labels count, because the summary repeats the values. Each item of a list is a label. */
async function checkCards(frame, selector, holds) {
  await shows(frame, selector);
  const cards = Object.values(holds).flatMap(Object.entries);
  await frame.waitForFunction(
    (selector, words) => {
      const labels = [...document.querySelector(selector).shadowRoot.querySelectorAll('.type > span')];
      return words.every((word) => labels.some((label) => label.textContent === word && label.checkVisibility()));
    },
    { polling: 100 },
    selector,
    cards.flatMap(([name, value]) => [name, ...value.replace(/^\[|\]$/g, '').split(', ')]),
  );
  const readouts = await frame.$eval(selector, (diagram) => diagram.readouts);
  for (const [id, values] of Object.entries(holds))
    for (const [name, value] of Object.entries(values)) assert.equal(readouts[id][name], value, `${id}.${name}`);
}

const nthScript = (at) => `ds-script:nth-of-type(${at + 1})`;

/** Reads a post on a phone, without being logged in. */
async function checkReader(page, url, name, scripts) {
  await page.setViewport({ width: 390, height: 1000 });
  await page.goto(url);
  for (const [at, { text, holds }] of scripts.entries()) {
    await checkCards(page, nthScript(at), holds);
    await screenshot(page, `wordpress-script-${name}-${at + 1}`);
    const kept = await page.$eval(`${nthScript(at)} pre`, ({ childNodes }) =>
      [...childNodes].map((node) => (node.nodeName === 'BR' ? '<br/>' : node.textContent)).join(''),
    );
    assert.equal(kept.trim(), text.trim());
  }
  assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 390);
}

/** Inserts the gallery's script, pastes the others below it, and returns the id of the published post. */
async function writePost(page, site, pasted) {
  await logIn(page, site, 'author');
  const canvas = await openEditor(page, site);
  await startWith(canvas);
  await page.locator('button[class*=inserter-toggle]').click();
  await page.locator('.block-editor-inserter__search input').fill('news feed');
  await page.waitForSelector('.block-editor-inserter__menu .editor-block-list-item-paragraph', { hidden: true });
  await page.locator('.block-editor-inserter__menu [role=option] ::-p-text(Fan-out on write)').click();
  await checkCards(canvas, '.is-selected ds-script', fromGallery.holds);
  for (const { text, holds } of pasted) {
    await canvas.focus(`.is-selected[data-type="${ourBlock}"]`);
    await page.keyboard.press('Enter');
    await canvas.waitForSelector('.is-selected[data-type="core/paragraph"]');
    await paste(page, text);
    await checkCards(canvas, '.is-selected ds-script', holds);
  }
  await screenshot(page, 'wordpress-script-editor');
  await page.waitForFunction(() =>
    window.wp.data
      .select('core/block-editor')
      .getBlocks()
      .every(({ attributes }) => attributes.heights),
  );
  return publishPost(page);
}

/** Before the library arrives, each script already has the height that it will have when it is drawn. */
async function checkReservedSpace(page, url, count) {
  const heights = () => page.$$eval('ds-script', (scripts) => scripts.map(({ offsetHeight }) => offsetHeight));
  const session = await page.createCDPSession();
  await session.send('Network.enable');
  await session.send('Network.setBlockedURLs', { urls: ['*ds-elements.classic.js*'] });
  await page.setViewport({ width: 390, height: 1000 });
  await page.goto(url);
  const reserved = await heights();
  assert.equal((await page.$$('ds-script[style^=--ds-narrow-height]:not(:defined)')).length, count);
  await session.detach();
  await page.goto(url);
  for (let at = 0; at < count; at++) await shows(page, nthScript(at));
  for (const [at, height] of (await heights()).entries())
    assert.ok(Math.abs(height - reserved[at]) < 70, `${reserved[at]} px were reserved for a script of ${height} px`);
}

/** Runs in the page. */
function totalShift() {
  const observer = new PerformanceObserver(() => undefined);
  observer.observe({ type: 'layout-shift', buffered: true });
  return observer.takeRecords().reduce((sum, { value }) => sum + value, 0);
}

/** The post stays in place, although each of its files arrives late. */
async function checkShift(page, url) {
  await page.setCacheEnabled(false);
  await page.emulateNetworkConditions({ download: -1, upload: -1, latency: 300 });
  for (const width of [390, 1280]) {
    await page.setViewport({ width, height: 1000 });
    await page.goto(url);
    await shows(page, nthScript(0));
    await page.waitForNetworkIdle();
    const shift = await page.evaluate(totalShift);
    console.log(`  The post shifts by ${shift.toFixed(4)} at ${width} px.`);
    assert.ok(shift <= 0.05, 'The layout shift must be at most 0.05');
  }
}

async function checkBlocks(site, browser) {
  const scripts = [fromGallery, starter, punctuated];
  let id;
  await withPage(browser, async (page) => {
    id = await writePost(page, site, scripts.slice(1));
    await shows(await openEditor(page, site, id), 'ds-script');
    assert.deepEqual(
      (await blocksIn(page)).map(({ name, isValid }) => [name, isValid]),
      scripts.map(() => [ourBlock, true]),
    );
  });
  await withPage(browser, (page) => checkShift(page, `${site.address}/?p=${id}`));
  await withPage(browser, async (page) => {
    await checkReservedSpace(page, `${site.address}/?p=${id}`, scripts.length);
    await checkReader(page, `${site.address}/?p=${id}`, 'block', scripts);
    await page.locator(`${nthScript(0)} >>> [role=switch]`).click();
    await checkCards(page, nthScript(0), { n3: { copies: '2' }, n4: { Ben: '[Hi]', "Star's own": '[Tour]' } });
  });
}

/** As in the docs, `<br/>` and the arrows are not escaped. */
async function checkTyped(site, browser) {
  const scripts = [starter, punctuated];
  const tags = scripts.map(({ text }) => `<ds-script auto-pace>\n<pre>\n${text}</pre>\n</ds-script>`).join('\n\n');
  const forms = { html: inBlock('html', tags), classic: tags, shortcode: inBlock('shortcode', asShortcodes(tags)) };
  const posts = publishAll(site, Object.values(forms));
  await withPage(browser, async (page) => {
    for (const [at, name] of Object.keys(forms).entries()) await checkReader(page, posts[at].url, name, scripts);
  });
}

export const scriptChecks = {
  'scripts with state, inserted and pasted': checkBlocks,
  'scripts with state, as tags and shortcodes': checkTyped,
};
