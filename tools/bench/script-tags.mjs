/** When a post shows its text and its diagram with each loader, on a slow connection. bench/README.md describes the method. */
import { launchBrowser } from '../browser/browser.mjs';
import { checkouts } from './checkouts.mjs';
import { serveGzipped } from './gzip-server.mjs';
import { postOf } from './posts.mjs';

const runs = 5;
/** Lighthouse's slow 4G. */
const network = { latency: 150, download: 1_600_000 / 8, upload: 750_000 / 8 };
const ring = '<ds-hash-ring servers="4" vnodes="8">Four servers share a ring of keys.</ds-hash-ring>';
const scripts = {
  classic: '<script src="/cdn/ds-elements.classic.js"></script>',
  module: '<script type="module" blocking="render" src="/cdn/ds-elements.js"></script>',
};
const moments = { text: 'first text', picture: 'first picture', ready: 'ready to play' };

/** Runs before the page's scripts. */
function record() {
  const times = (window.times = {});
  new PerformanceObserver((list) => (times.text = list.getEntries().at(-1).startTime)).observe({ type: 'paint' });
  window.addEventListener('ds-ready', () => (times.ready ??= performance.now()), true);
  (function look() {
    if (document.querySelector('ds-hash-ring')?.shadowRoot?.querySelector('svg')) times.picture = performance.now();
    else requestAnimationFrame(look);
  })();
}

async function timesOf(browser, url) {
  // A window of its own has an empty cache, and gets frames.
  const context = await browser.createBrowserContext();
  try {
    const page = await context.newPage();
    await page.setViewport({ width: 390, height: 844 });
    await page.emulateNetworkConditions(network);
    await page.evaluateOnNewDocument(record);
    await page.goto(url);
    await page.waitForFunction(() => window.times.ready && window.times.picture);
    return await page.evaluate(() => window.times);
  } finally {
    await context.close();
  }
}

export async function scriptTagResults() {
  const pages = Object.fromEntries(
    Object.entries(scripts).map(([name, tag]) => [`/${name}.html`, postOf(tag, [ring])]),
  );
  const servers = await Promise.all(checkouts.map(([, folder]) => serveGzipped(folder, pages)));
  const browser = await launchBrowser({ args: ['--disable-gpu'] });
  const posts = servers.flatMap(({ address }, at) =>
    Object.keys(scripts).map((name) => ({ name: checkouts[at][0] + name, url: `${address}/${name}.html`, seen: [] })),
  );
  try {
    // The posts take turns, because the machine's speed drifts.
    for (let run = 0; run < runs; run += 1) for (const { url, seen } of posts) seen.push(await timesOf(browser, url));
  } finally {
    await browser.close();
    for (const server of servers) server.stop();
  }

  const results = Object.entries(moments).flatMap(([key, moment]) =>
    posts.map(({ name, seen }) => ({
      name: `${name} loader, ${moment}`,
      value: seen.map((times) => times[key]).sort((a, b) => a - b)[runs >> 1],
      unit: 'ms',
    })),
  );
  return [[`the README's ring on slow 4G, median of ${runs}`, results]];
}
