/** Compares a flowchart in `<ds-system>` and Mermaid: time to first picture and bytes, with an empty cache. */
import { gzipSync } from 'node:zlib';
import { launchBrowser } from '../browser/browser.mjs';
import { checkouts } from './checkouts.mjs';
import { serveGzipped } from './gzip-server.mjs';

const runs = 9;
const counts = [12, 48];
/** Loopback measures CPU time alone. On a real connection, bytes and round trips count too. */
const networks = {
  loopback: null,
  '10 Mbit/s and 40 ms': { download: 1_250_000, upload: 1_250_000, latency: 40 },
};

/** A gateway and teams of five nodes, each team in a subgraph, with shared services for the remainder. */
export function flowchart(count) {
  const lines = ['flowchart TD', 'users[Customers] -->|HTTPS| gateway[API Gateway]'];
  const teams = Math.floor((count - 2) / 5);
  for (let n = 1; n <= teams; n += 1)
    lines.push(
      `subgraph team${n} [Team ${n}]`,
      `api${n}[Orders API ${n}] --> cache${n}[Redis] & db${n}[(Orders)]`,
      `api${n} -->|publishes| queue${n}[Job Queue] --> worker${n}[Worker ${n}]`,
      'end',
      `gateway --> api${n}`,
    );
  for (let n = 2 + 5 * teams; n < count; n += 1) lines.push(`gateway --> shared${n}[Login Service]`);
  return lines.join('\n');
}

/** Both libraries are timed the same way: until the frame after the whole picture is in the DOM. */
const timing = `
  const mark = (name) => requestAnimationFrame(() => setTimeout(() => (window[name] ??= performance.now())));
  const shown = () => mark('shownAt');`;

/** The first picture fires no event. It is drawn in the same call that attaches its shadow root. */
const watchDiagram = `
  const { attachShadow } = Element.prototype;
  Element.prototype.attachShadow = function (options) {
    const root = attachShadow.call(this, options);
    queueMicrotask(() => root.querySelector('.first-picture')?.textContent.includes('Customers') && shown());
    return root;
  };
  addEventListener('ds-ready', () => (shown(), mark('liveAt')), { once: true });`;

const pages = {
  'ds-system': (chart) => `<script>${watchDiagram}</script>
    <script type="module" src="/cdn/ds-elements.js"></script><ds-system paused><pre>${chart}</pre></ds-system>`,
  mermaid: (chart) => `<pre class="mermaid">${chart}</pre><script type="module">
    import mermaid from '/node_modules/mermaid/dist/mermaid.esm.min.mjs';
    mermaid.initialize({ startOnLoad: false });
    mermaid.run().then(shown);</script>`,
};

const pathOf = (library, count) => `/${library}-${count}.html`;

const htmlByPath = Object.fromEntries(
  Object.entries(pages).flatMap(([library, bodyOf]) =>
    counts.map((count) => [
      pathOf(library, count),
      `<!doctype html><body style="margin:0"><script>${timing}</script>${bodyOf(flowchart(count))}`,
    ]),
  ),
);

async function measure(browser, url, network) {
  const context = await browser.createBrowserContext();
  try {
    const page = await context.newPage();
    await page.setViewport({ width: 760, height: 900 });
    await page.emulateNetworkConditions(networks[network]);
    await page.goto(url);
    await page.waitForFunction(() => window[document.querySelector('ds-system') ? 'liveAt' : 'shownAt'], {
      timeout: 60_000,
    });
    await page.waitForNetworkIdle({ idleTime: 150 });
    return await page.evaluate(() => ({
      ms: window.shownAt,
      liveMs: window.liveAt,
      nodes: (document.querySelector('ds-system')?.shadowRoot ?? document).querySelectorAll('.node').length,
      scripts: performance
        .getEntriesByType('resource')
        .filter(({ name }) => /\.m?js$/.test(name))
        .map(({ name, responseEnd }) => ({ name, isEarly: responseEnd <= window.shownAt })),
    }));
  } finally {
    await context.close();
  }
}

async function kilobytes(scripts) {
  let bytes = 0;
  for (const url of new Set(scripts.map(({ name }) => name)))
    bytes += gzipSync(await (await fetch(url)).arrayBuffer()).length;
  return bytes / 1000;
}

async function compare(browser, servers, count, network) {
  const urls = {
    ...Object.fromEntries(
      checkouts.map(([prefix], at) => [`${prefix}ds-system`, servers[at].address + pathOf('ds-system', count)]),
    ),
    mermaid: servers[0].address + pathOf('mermaid', count),
  };
  const samples = new Map(Object.keys(urls).map((library) => [library, []]));
  // The first round only warms up the server and the browser. The libraries take turns going first.
  for (let run = 0; run <= runs; run += 1)
    for (const [library, list] of run % 2 ? [...samples].reverse() : samples) {
      const sample = await measure(browser, urls[library], network);
      if (sample.nodes !== count) throw new Error(`${library} drew ${sample.nodes} of ${count} nodes.`);
      if (run > 0) list.push(sample);
    }
  const results = [];
  for (const [library, list] of samples) {
    const liveMs = list.map((sample) => sample.liveMs).sort((a, b) => a - b)[runs >> 1];
    const { ms, scripts } = list.sort((a, b) => a.ms - b.ms)[runs >> 1];
    results.push(
      { name: `${library}: first picture, median of ${runs}`, value: ms, unit: 'ms' },
      {
        name: `${library}: loaded by then`,
        value: await kilobytes(scripts.filter(({ isEarly }) => isEarly)),
        unit: 'kB gzip',
      },
      ...(liveMs ? [{ name: `${library}: simulation ready`, value: liveMs, unit: 'ms' }] : []),
      { name: `${library}: loaded in all`, value: await kilobytes(scripts), unit: 'kB gzip' },
    );
  }
  return [`flowchart of ${count} nodes at 760 px, ${network}`, results];
}

export async function flowchartResults(over = Object.keys(networks)) {
  const servers = await Promise.all(checkouts.map(([, folder]) => serveGzipped(folder, htmlByPath)));
  const browser = await launchBrowser();
  try {
    const results = [];
    for (const network of over)
      for (const count of counts) results.push(await compare(browser, servers, count, network));
    return results;
  } finally {
    await browser.close();
    for (const server of servers) server.stop();
  }
}
