/** Reads the published post in a browser and checks what it shows. */
import assert from 'node:assert/strict';
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '../paths.mjs';
import { flow } from './post.mjs';

/**
 * Runs `work` with a fresh page in dark mode, and fails on any uncaught error or any message from a diagram.
 *
 * @param expected - Matches the messages that `work` checks itself.
 */
export async function withPage(browser, work, expected) {
  const context = await browser.createBrowserContext();
  const page = await context.newPage();
  const errors = [];
  page.setDefaultTimeout(60_000);
  page.on('pageerror', ({ message }) => errors.push(message));
  page.on('console', (line) => {
    if (expected?.test(line.text())) return;
    if (/^(ds-|div:)|hydrat|React|Block validation/i.test(line.text())) errors.push(line.text());
  });
  await page.setViewport({ width: 1200, height: 800 });
  await page.emulateMediaFeatures([
    { name: 'prefers-color-scheme', value: 'dark' },
    { name: 'prefers-reduced-motion', value: 'reduce' },
  ]);
  try {
    await work(page);
  } catch (error) {
    errors.push(error.stack);
    await screenshot(page, 'failure');
  } finally {
    await context.close();
  }
  if (errors.length > 0) throw new Error(errors.join('\n'));
}

export async function screenshot(page, name) {
  const folder = join(root, 'shots/hosts');
  mkdirSync(folder, { recursive: true });
  await page.screenshot({ path: join(folder, `${name}.png`) });
}

/** Scrolls to an element and waits until it shows all of these words. */
export async function shows(page, selector, ...words) {
  await page.waitForFunction(
    (selector, words) => {
      const element = document.querySelector(selector);
      element?.scrollIntoView({ block: 'center', behavior: 'instant' });
      const text = element?.shadowRoot?.querySelector('.root')?.textContent;
      return text && words.every((word) => text.includes(word));
    },
    { polling: 100 },
    selector,
    words,
  );
}

/** Opens a post without the library, and waits until a block has the height of a diagram. */
export async function checkSpace(page, url, selector) {
  await page.setRequestInterception(true);
  page.on('request', (request) => (request.url().includes('/cdn/') ? request.abort() : request.continue()));
  // A code block gives up its space after a few seconds.
  await page.evaluateOnNewDocument(() => {
    const sheet = new window.CSSStyleSheet();
    sheet.replaceSync('pre { animation-play-state: paused !important }');
    document.adoptedStyleSheets.push(sheet);
  });

  await page.goto(url);
  await page.waitForFunction((selector) => document.querySelector(selector)?.offsetHeight > 500, {}, selector);
}

export async function checkSteps(page) {
  await shows(page, '#cluster');
  // Scrolls each time, because some themes animate their layout after a resize.
  await page.waitForFunction(
    () => {
      const [diagram, step] = ['#cluster', '[data-ds-time="900ms"]'].map((selector) =>
        document.querySelector(selector),
      );
      window.scrollBy({ top: step.getBoundingClientRect().top - window.innerHeight / 2, behavior: 'instant' });
      return diagram.currentTime >= 900 && diagram.getBoundingClientRect().top >= 0;
    },
    { polling: 250 },
  );
}

/** On a phone, the diagram of the steps must stay clear of a bar at the top of the page. */
export async function checkBelow(page, bar) {
  await checkSteps(page);
  const [top, bottom] = await page.evaluate(
    (bar) => [
      document.querySelector('#cluster').getBoundingClientRect().top,
      document.querySelector(bar).getBoundingClientRect().bottom,
    ],
    bar,
  );
  assert.ok(bottom > 0 && top >= bottom - 1, `the diagram starts at ${top} px, under a bar that ends at ${bottom} px`);
}

/** Vue drops a line break between two elements. */
export async function checkClauses(page) {
  const text = await page.$eval('[data-ds-for=vote]', (step) => step.innerText);
  assert.equal(text, 'Every server waits. One asks for votes.');
}

export async function checkMarkdownSteps(page) {
  for (const tag of ['strong', 'code', 'a']) assert.ok(await page.$(`[data-ds-for] ${tag}`), `a step has no <${tag}>`);
}

/** Each diagram must fit on its slide, and keep the arrow keys for itself while it has the focus. */
export async function checkDeck(page, name) {
  const fits = (selector) =>
    page.$eval(selector, (diagram) => {
      const slide = diagram.closest('section');
      return slide.scrollHeight <= slide.clientHeight;
    });
  await shows(page, '#raft');
  await page.locator('[commandfor=raft]').click();
  await shows(page, '#raft', 'No heartbeat reaches');
  await screenshot(page, `${name}-1`);
  assert.ok(await fits('#raft'), 'the first diagram does not fit on its slide');
  await page.focus('#raft >>> [part~=node]');
  await page.keyboard.press('ArrowRight');
  assert.ok(await page.$('.bespoke-marp-active #raft'), 'an arrow key in the diagram changed the slide');
  await page.$eval('#raft', (diagram) => diagram.shadowRoot.activeElement.blur());
  await page.keyboard.press('ArrowRight');
  await shows(page, '.bespoke-marp-active #shop', 'HAProxy', 'video', 'Rooms');
  await screenshot(page, `${name}-2`);
  assert.ok(await fits('#shop'), 'the second diagram does not fit on its slide');
  await page.keyboard.press('ArrowRight');
}

/** For themes without a dark mode switch. */
function darken() {
  const style = document.createElement('style');
  style.textContent = '.night body { background: #16181d !important; color: #eee !important }';
  document.head.append(style);
  document.documentElement.classList.toggle('night');
}

/** @param themeSwitch - Selects the host's own button for changing the theme, or is a function that changes it. */
export async function checkPost(page, name, themeSwitch = darken) {
  await shows(page, 'ds-raft-cluster#raft');
  await page.locator('[commandfor=raft]').click();
  await shows(page, 'ds-raft-cluster#raft', 'No heartbeat reaches');
  assert.ok(await page.$('#raft [slot=caption]'), 'the caption is lost');
  await checkSteps(page);
  await screenshot(page, `${name}-steps`);
  await shows(page, 'ds-system:not(#shop)', 'readers', 'cdn');
  assert.equal(await page.$eval('ds-system:not(#shop)', (system) => system.flow), flow);
  await shows(page, 'ds-chart', 'p99');
  await shows(page, '#shop', 'HAProxy', 'video', 'Rooms');
  const text = await page.$eval('body', (body) => body.innerText);
  assert.match(text, /The end\./);
  assert.doesNotMatch(text, /⚠|[<[]\/?ds|%% ds/);

  const hasLightText = () => parseInt(getComputedStyle(document.querySelector('#shop')).color.split('(')[1]) > 128;
  for (const scheme of ['light', 'dark']) {
    // Some switches have a third state that follows the OS.
    for (let clicks = 0; clicks < 3 && (await page.evaluate(hasLightText)) !== (scheme === 'dark'); clicks++) {
      if (typeof themeSwitch === 'string') await page.$eval(themeSwitch, (button) => button.click());
      else await page.evaluate(themeSwitch);
      await page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))));
    }
    for (const selector of ['ds-raft-cluster#raft', '#cluster', '#shop', 'ds-chart'])
      await page.waitForFunction(
        (selector, scheme) => document.querySelector(selector).shadowRoot.querySelector(`.root.${scheme}`),
        {},
        selector,
        scheme,
      );
    await shows(page, '#shop');
    await screenshot(page, `${name}-${scheme}`);
  }
  await page.setViewport({ width: 390, height: 800 });
  await checkSteps(page);
  await screenshot(page, `${name}-phone`);
}
