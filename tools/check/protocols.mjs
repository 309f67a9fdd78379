/** Runs the examples of the pages about protocols against an installed package. */
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '../paths.mjs';

const read = (path) => readFileSync(join(root, path), 'utf8');
const [gossip, paxos] = ['gossip', 'paxos'].map((name) => read(`demo/protocols/${name}.html`));
const abd = `<!doctype html><link rel="icon" href="data:,">${/^```text\n(<script.*?)^```$/ms.exec(read('docs/your-own-protocol.md'))[1]}`;
const loader = /<script [^>]*\/cdn\/ds-elements[^>]*><\/script>/;
const informed = { gossip: { informed: 8 } };

/** Each page, and the readouts of its diagrams at the end of their stories. */
const pages = {
  'gossip.html': [gossip, informed],
  'gossip-loader-last.html': [
    gossip.replace(loader, '').replace('</body>', `${loader.exec(gossip)[0]}</body>`),
    informed,
  ],
  'gossip-no-loader.html': [gossip.replace(loader, '').replace('<my-gossip', '$& view="3d"'), informed],
  'paxos.html': [paxos, { paxos: { agreement: true, learned: 'A' }, broken: { agreement: false, learned: 'A, C' } }],
  'abd.html': [abd, { abd: { linearizability: true, lastRead: 'x' } }],
};

export const protocolPages = Object.keys(pages);

/** Writes the pages, and the TypeScript example as `ping.ts`. */
export function writeProtocolExamples(folder) {
  for (const [name, [html]] of Object.entries(pages))
    writeFileSync(join(folder, name), html.replaceAll('/cdn/', './node_modules/ds-elements/cdn/'));
  writeFileSync(join(folder, 'ping.ts'), /^```ts\n(.*?)^```$/ms.exec(read('docs/protocol-reference.md'))[1]);
}

export async function checkProtocolPage(browser, base, name) {
  const [html, diagrams] = pages[name];
  const tab = await browser.newPage();
  const logged = [];
  tab.on('console', (message) => ['warn', 'error'].includes(message.type()) && logged.push(message.text()));
  tab.on('pageerror', (error) => logged.push(error.message));
  const waitForPart = async (host, part) => {
    await tab.$eval(host, (element) => element.scrollIntoView());
    await tab.waitForFunction((a, b) => document.querySelector(a).shadowRoot?.querySelector(b), {}, host, part);
  };
  try {
    await tab.emulateMediaFeatures([{ name: 'prefers-reduced-motion', value: 'reduce' }]);
    await tab.goto(base + name);
    for (const [id, expected] of Object.entries(diagrams)) {
      await waitForPart(`#${id}`, html.includes('view="3d"') ? 'canvas' : '[part~=node]');
      const readouts = await tab.$eval(`#${id}`, (each) => each.seek(each.duration).then(() => each.readouts));
      assert.deepEqual(readouts, { ...readouts, ...expected });
    }
    if (loader.test(html) && /<ds-(?:chart|sequence)/.test(html))
      await waitForPart('ds-chart, ds-sequence', 'svg text');
    assert.deepEqual(logged, []);
  } finally {
    await tab.close();
  }
}
