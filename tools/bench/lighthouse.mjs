/**
 * Lighthouse's mobile scores for the demo pages, compared with a page with one mermaid flowchart. Lighthouse is
 * installed on demand.
 */
import { execFileSync } from 'node:child_process';
import { existsSync, readdirSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { launchBrowser } from '../browser/browser.mjs';
import { install } from '../hosts/workspace.mjs';
import { root } from '../paths.mjs';
import { checkouts } from './checkouts.mjs';
import { flowchart } from './flowchart.mjs';
import { serveGzipped } from './gzip-server.mjs';

const runs = 3;
/** These redirect, or are empty without a diagram in their URL. */
const skipped = /^(?:playground|system|embed|view|preview)\./;

export const mermaidScript = `<script type="module">
  import mermaid from '/node_modules/mermaid/dist/mermaid.esm.min.mjs';
  mermaid.initialize({ startOnLoad: true });
</script>`;

const mermaidPage = `<!doctype html><html lang="en"><meta name="viewport" content="width=device-width"><title>Mermaid</title>
<link rel="icon" href="data:,"><main><h1>A flowchart</h1><p>One flowchart, drawn by mermaid.</p>
<pre class="mermaid">${flowchart(12)}</pre></main>
${mermaidScript}`;

export async function loadLighthouse() {
  const folder = install('lighthouse', ['lighthouse@12.8.2']);
  const entry = createRequire(join(folder, 'package.json')).resolve('lighthouse');
  return (await import(pathToFileURL(entry).href)).default;
}

/** Accessibility does not vary, so only the first run audits it. */
export async function audit(lighthouse, browser, url) {
  const port = Number(new URL(browser.wsEndpoint()).port);
  const reports = [];
  for (let run = 0; run < runs; run += 1) {
    const onlyCategories = run === 0 ? ['performance', 'accessibility'] : ['performance'];
    const { lhr } = await lighthouse(url, { port, onlyCategories, disableFullPageScreenshot: true });
    if (lhr.runtimeError) throw new Error(`${url}: ${lhr.runtimeError.message}`);
    reports.push(lhr);
  }
  const { accessibility } = reports[0].categories;
  const failed = accessibility.auditRefs.filter(({ id, weight }) => weight > 0 && reports[0].audits[id].score === 0);
  return { reports, accessibility: accessibility.score, failed: failed.map(({ id }) => id) };
}

export function resultsOf({ reports, accessibility, failed }, mermaidMs, leastScore = 90) {
  const median = (read) => reports.map(read).sort((a, b) => a - b)[runs >> 1];
  const audited = (id) => median(({ audits }) => audits[id].numericValue);
  const score = median(({ categories }) => categories.performance.score * 100);
  return [
    { name: 'total blocking time', value: audited('total-blocking-time'), unit: 'ms', goal: mermaidMs },
    { name: 'performance', value: score, unit: '', goal: leastScore, better: 'more' },
    { name: 'largest contentful paint', value: audited('largest-contentful-paint'), unit: 'ms' },
    { name: 'cumulative layout shift', value: audited('cumulative-layout-shift'), unit: '' },
    { name: 'requests', value: median(({ audits }) => audits['network-requests'].details.items.length), unit: '' },
    { name: 'transferred', value: audited('total-byte-weight') / 1000, unit: 'kB' },
    { name: ['accessibility', ...failed].join(', '), value: accessibility * 100, unit: '', goal: 100, better: 'more' },
  ];
}

export async function lighthouseResults() {
  const lighthouse = await loadLighthouse();
  const servers = await Promise.all(
    checkouts.map(([, folder]) => serveGzipped(folder, { '/mermaid.html': mermaidPage })),
  );
  const browser = await launchBrowser({ args: ['--disable-gpu'] });
  const title = (page) => `Lighthouse, median of ${runs}, ${page}`;
  try {
    const yardstick = resultsOf(await audit(lighthouse, browser, `${servers[0].address}/mermaid.html`));
    const results = [[title('yardstick: one mermaid flowchart'), yardstick]];
    for (const page of readdirSync(join(root, 'demo')).filter((name) => name.endsWith('.html') && !skipped.test(name)))
      for (const [at, [prefix, folder]] of checkouts.entries()) {
        if (!existsSync(join(folder, 'demo', page))) continue;
        // Only the site has the editor's bundles.
        const isEditor = page === 'editor.html';
        if (isEditor) execFileSync(process.execPath, ['tools/docs/site.mjs'], { cwd: folder });
        const audited = await audit(
          lighthouse,
          browser,
          `${servers[at].address}${isEditor ? '/site' : ''}/demo/${page}`,
        );
        results.push([prefix + title(page), resultsOf(audited, yardstick[0].value)]);
      }
    return results;
  } finally {
    await browser.close();
    for (const server of servers) server.stop();
  }
}
