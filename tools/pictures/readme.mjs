/**
 * Records the README's animation in 3D, which `ds-elements image` cannot draw:
 * `node --import ./tools/ts-node-hook.mjs tools/pictures/readme.mjs`.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { PNG } from 'pngjs';
import { encodeGif } from '../../src/story/still/gif.ts';
import { launchBrowser } from '../browser/browser.mjs';
import { root } from '../paths.mjs';
import { servePages } from '../serve/serve-for-tools.mjs';
import { saveImage } from './save-image.mjs';

/** Simulated ms. The steps are longer while the followers only wait. */
const times = [];
for (let time = 452; time < 716; time += time > 520 && time < 620 ? 12 : 4) times.push(time);

/** Runs in the page. */
async function showTime(time) {
  await customElements.whenDefined('ds-raft-cluster');
  const diagram = document.querySelector('ds-raft-cluster');
  await diagram.ready;
  await diagram.seek(time);
  // Wait for transitions to finish.
  await new Promise((resolve) => setTimeout(resolve, 400));
  await new Promise((resolve) => requestAnimationFrame(resolve));
}

const frames = new Map();
const server = await servePages({ built: false });
const browser = await launchBrowser({ protocolTimeout: 120_000 });
try {
  const page = await browser.newPage();
  await page.setViewport({ width: 832, height: 800 });
  await page.emulateMediaFeatures([{ name: 'prefers-color-scheme', value: 'dark' }]);
  await page.goto(`${server.address}/tools/pictures/shots.html`);
  await page.$eval(
    'body',
    (body, html) => (body.innerHTML = html),
    readFileSync(join(root, 'docs/election.html'), 'utf8'),
  );
  await page.evaluate(showTime, times[0]);
  const clip = await (await page.$('ds-raft-cluster')).boundingBox();
  for (const time of times) {
    await page.evaluate(showTime, time);
    frames.set(time, PNG.sync.read(Buffer.from(await page.screenshot({ clip, captureBeyondViewport: false }))));
  }
  const { width, height } = frames.get(times[0]);
  const framesAt = (wanted) => wanted.map((time) => frames.get(time).data);
  await saveImage(page, 'docs/election.gif', await encodeGif({ width, height, times, frameMs: 120, framesAt }));
} finally {
  await browser.close();
  await server.stop();
}
process.exit(0);
