/** What figures cost in a blog post, beside the same post with Mermaid charts. bench/README.md describes the method. */
import { setTimeout as pause } from 'node:timers/promises';
import { launchBrowser } from '../browser/browser.mjs';
import { countRoundTrips } from '../check/round-trips.mjs';
import { importFile } from '../paths.mjs';
import { checkouts } from './checkouts.mjs';
import { flowchart } from './flowchart.mjs';
import { busyTimer } from './frames.mjs';
import { serveGzipped } from './gzip-server.mjs';
import { audit, loadLighthouse, mermaidScript, resultsOf } from './lighthouse.mjs';

/** One figure for each element in the gallery. The list is fixed, so that a baseline shows the same ones. */
const scenarios = {
  'network-partition': 'split-brain',
  system: 'retry-storm',
  'raft-cluster': 'leader-election',
  'hash-ring': 'consistent-hashing',
  'cap-theorem': 'stale-read',
  'load-balancer': 'round-robin',
  'message-queue': 'backlog',
  observability: 'distributed-tracing',
  replication: 'replication-lag',
  'two-phase-commit': 'atomic-commit',
  'service-mesh': 'sidecar-proxy',
  checkout: 'idempotency-key',
  overview: 'fault-tolerance',
};
const slugs = process.env.DS_ONLY?.split(',') ?? Object.keys(scenarios);
const minuteMs = 60_000;
/** Some code loads only once the page has been open for 4 s. */
const loadingMs = 6000;

const paragraph = `<p>${'Machines fail, messages get lost, and the system has to carry on. '.repeat(8)}</p>`;
export const ownScript = '<script type="module" src="/cdn/ds-elements.js"></script>';
const chart = `<pre class="mermaid">${flowchart(12)}</pre>`;
const figureOf = (slug) => `<ds-${slug} scenario="${scenarios[slug]}"></ds-${slug}>`;

/** The first figure is in view on a phone. */
export const postOf = (
  script,
  figures,
  text = paragraph.repeat(2),
) => `<!doctype html><html lang="en"><meta name="viewport" content="width=device-width">
<title>A post</title><link rel="icon" href="data:,">${script}
<main style="max-width:720px;margin:auto;font:18px/1.5 sans-serif"><h1>A post</h1>
${figures.map((figure) => figure + text).join('\n')}</main>`;

const { entries } = await importFile('src/story/catalogue/entries.ts');
const { readPost } = await importFile('src/editor/post/post.ts');
const { choices } = await importFile('src/editor/share/choices.ts');

/** What the Share menu gives an author, with the library on the post's own server. */
export async function sharedFor(destination, source) {
  const { form } = choices.find((choice) => choice.destination === destination);
  return form(readPost(source), 'http://localhost/demo/');
}

/** The gallery shares a figure with its summary as fallback text. */
async function pasted(slug) {
  const { summary } = entries.find(({ tag, scenario }) => tag === `ds-${slug}` && scenario === scenarios[slug]);
  return (await sharedFor('Web page', figureOf(slug).replace('><', `>${summary}<`))).text;
}

const snippets = await Promise.all(Object.keys(scenarios).map(pasted));

const counts = [1, 10];
const pages = Object.fromEntries([
  ...Object.keys(scenarios).map((slug) => [`/${slug}.html`, postOf(ownScript, [figureOf(slug)])]),
  ['/figures-alone.html', postOf('', [(await sharedFor('Web page', figureOf('system'))).text], '')],
  ['/mermaid-alone.html', postOf(mermaidScript, [chart], '')],
  ...counts.flatMap((count) => [
    [`/figures-${count}.html`, postOf('', snippets.slice(0, count))],
    [`/mermaid-${count}.html`, postOf(mermaidScript, Array(count).fill(chart))],
  ]),
]);

/** @param measure - Gets the browser, and a function that returns a post's URL in each checkout. */
async function withPosts(measure) {
  const servers = await Promise.all(checkouts.map(([, folder]) => serveGzipped(folder, pages)));
  const browser = await launchBrowser({ args: ['--disable-gpu'] });
  try {
    return await measure(browser, (post) => servers.map(({ address }) => `${address}/${post}.html`));
  } finally {
    await browser.close();
    for (const server of servers) server.stop();
  }
}

/** Runs in the page. A figure that failed, or never started, would look cheap. */
function hasShown() {
  const figure = document.querySelector('[scenario]');
  if (!figure) return document.querySelector('.mermaid .node') !== null;
  return figure.currentTime > window.openedAt && !figure.matches(':state(error)');
}

/** Runs before the page's scripts. */
function prepare() {
  performance.setResourceTimingBufferSize(10_000);
  window.addEventListener('ds-ready', ({ target }) => (window.openedAt ??= target.currentTime), true);
}

/** Opens a post with an empty cache, and leaves it in view for a time. */
async function visit(browser, url, ms) {
  // A window of its own, since a tab in the background gets no frames.
  const context = await browser.createBrowserContext();
  try {
    const page = await context.newPage();
    await page.setViewport({ width: 390, height: 844 });
    await page.evaluateOnNewDocument(prepare);
    const busyMs = await busyTimer(page);
    await Promise.all([page.goto(url), pause(ms)]);
    const usedMs = await busyMs();
    await page.waitForNetworkIdle();
    if (!(await page.evaluate(hasShown))) throw new Error(`${url} did not play or draw.`);
    const sizes = await page.evaluate(() =>
      performance.getEntriesByType('resource').map(({ encodedBodySize }) => encodedBodySize),
    );
    return { ms: usedMs, kB: sizes.reduce((sum, size) => sum + size, 0) / 1000 };
  } finally {
    await context.close();
  }
}

/**
 * One of `visit`'s measures for each figure, and their mean.
 *
 * @param share - The goal, as a share of the baseline.
 */
const perFigure = (title, ms, unit, share) =>
  withPosts(async (browser, urlsOf) => {
    const measure = async (url) => (await visit(browser, url, ms))[unit];
    const rows = [];
    // The checkouts run side by side, because the machine's speed drifts.
    for (const slug of slugs) rows.push([scenarios[slug], await Promise.all(urlsOf(slug).map(measure))]);
    const means = checkouts.map((_, at) => rows.reduce((sum, [, values]) => sum + values[at], 0) / rows.length);
    const results = [...rows, [`mean of ${rows.length}`, means]].flatMap(([name, values]) =>
      values.map((value, at) => ({
        name: checkouts[at][0] + name,
        value,
        unit,
        goal: at === 0 && values.length > 1 ? share * values[1] : undefined,
      })),
    );
    const yardstick = { name: 'yardstick: a Mermaid chart', value: await measure(urlsOf('mermaid-1')[0]), unit };
    return [[`a post with one figure: ${title}`, [...results, yardstick]]];
  });

export const postMinuteResults = () => perFigure('main thread in the first minute', minuteMs, 'ms', 1 / 3);

export const postBytesResults = () => perFigure('downloaded, gzipped', loadingMs, 'kB', 1.03);

export const postTripsResults = () =>
  withPosts(async (browser, urlsOf) => {
    const row = async (name, url, goal) => {
      const { count } = await countRoundTrips(browser, url, { patience: 15 });
      return { name, value: count, unit: '', goal };
    };
    const results = [];
    for (const slug of slugs)
      for (const [at, url] of urlsOf(slug).entries())
        results.push(await row(checkouts[at][0] + scenarios[slug], url, 4));
    results.push(await row('yardstick: a Mermaid chart', urlsOf('mermaid-1')[0]));
    return [['a post with one figure: round trips until it plays with its controls', results]];
  });

export async function postBlockingResults() {
  const lighthouse = await loadLighthouse();
  return withPosts(async (browser, urlsOf) => {
    const tables = [];
    // Without text around it, a figure's caption is the largest paint.
    for (const [post, title] of Object.entries({
      1: 'a post with one',
      10: 'a post with ten',
      alone: 'no text, and one',
    })) {
      const urls = [urlsOf(`mermaid-${post}`)[0], ...urlsOf(`figures-${post}`)];
      const [mermaid, ...ours] = await audit(lighthouse, browser, urls);
      const yardstick = resultsOf(mermaid);
      tables.push([`yardstick: Lighthouse, ${title} of Mermaid's charts`, yardstick]);
      for (const [at, reports] of ours.entries())
        tables.push([
          `${checkouts[at][0]}Lighthouse, ${title} of our figures`,
          resultsOf(reports, yardstick[0].value, yardstick[1].value),
        ]);
    }
    return tables;
  });
}
