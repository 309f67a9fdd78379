/** What Ctrl and Tab cost, which start the distant elements. bench/README.md describes the method. */
import { launchBrowser } from '../browser/browser.mjs';
import { checkouts } from './checkouts.mjs';
import { tasksDuring } from './guide.mjs';
import { serveGzipped } from './gzip-server.mjs';
import { ownScript, postOf } from './posts.mjs';

const slugs = ['raft-cluster', 'hash-ring', 'load-balancer', 'replication', 'message-queue'];
const tags = Array.from({ length: 10 }, () => slugs.map((slug) => `<ds-${slug}></ds-${slug}>`)).flat();
const guideRuns = 5;

/** Runs before the page's scripts. Otherwise the distant elements would start by themselves, for printing. */
function saveData() {
  Object.defineProperty(navigator, 'connection', { value: { saveData: true } });
}

/** Runs `work` in a window of its own, which has an empty cache. */
async function inNewPage(browser, work) {
  const context = await browser.createBrowserContext();
  try {
    const page = await context.newPage();
    await page.setViewport({ width: 1280, height: 800 });
    await page.evaluateOnNewDocument(saveData);
    return await work(page);
  } finally {
    await context.close();
  }
}

async function longestTask(page, url, key, hasCode) {
  await page.goto(url, { waitUntil: 'networkidle0' });
  if (hasCode)
    await page.evaluate((all) => Promise.all(all.map((slug) => customElements.whenDefined(`ds-${slug}`))), slugs);
  const tasks = await tasksDuring(page, async () => {
    await page.keyboard.press(key);
    await page.waitForFunction(() => !document.querySelector('[data-ds-distant]'), { polling: 200 });
    await page.waitForNetworkIdle({ idleTime: 500 });
  });
  return Math.max(...tasks);
}

/** The time until the scene of a linked step is drawn, on a fast 4G connection. */
async function sceneMs(page, address, key) {
  await page.emulateNetworkConditions({ latency: 60, download: 9e6 / 8, upload: 1.5e6 / 8 });
  await page.evaluateOnNewDocument(() => {
    const isLinked = ({ id }) => id === document.querySelector(':target')?.dataset.dsFor;
    window.addEventListener('ds-ready', ({ target }) => isLinked(target) && (window.drawnAt = performance.now()), true);
  });
  await page.goto(`${address}/demo/index.html#raft-5`, { waitUntil: 'domcontentloaded' });
  await page.keyboard.press(key);
  return (await page.waitForFunction(() => window.drawnAt, { polling: 200 })).jsonValue();
}

async function resultsAt(browser, address) {
  const results = [];
  for (const hasCode of [true, false])
    for (const key of ['Control', 'Tab'])
      results.push({
        name: `${tags.length} tags ${hasCode ? 'with' : 'without'} their code, ${key}: longest task`,
        value: await inNewPage(browser, (page) => longestTask(page, `${address}/post.html`, key, hasCode)),
        unit: 'ms',
        goal: 100,
      });

  // Shift starts nothing, so it is the yardstick.
  const times = { Shift: [], Tab: [] };
  for (let run = 0; run < guideRuns; run += 1)
    for (const key in times) times[key].push(await inNewPage(browser, (page) => sceneMs(page, address, key)));
  for (const [key, all] of Object.entries(times))
    results.push({
      name: `the guide's scene, with ${key} while it loads`,
      value: all.sort((a, b) => a - b)[guideRuns >> 1],
      unit: 'ms',
    });
  return results;
}

export async function keyResults() {
  const browser = await launchBrowser({ args: ['--disable-gpu'] });
  const tables = [];
  try {
    for (const [prefix, folder] of checkouts) {
      const server = await serveGzipped(folder, { '/post.html': postOf(ownScript, tags) });
      tables.push([`${prefix}keys on a long page`, await resultsAt(browser, server.address).finally(server.stop)]);
    }
    return tables;
  } finally {
    await browser.close();
  }
}
