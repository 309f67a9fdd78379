/** Main-thread CPU time per frame for one playing diagram, in 2D and 3D, compared with a bare three.js scene. */
import { launchBrowser } from '../browser/browser.mjs';
import { checkouts } from './checkouts.mjs';
import { serveGzipped } from './gzip-server.mjs';
import { bare } from './pixels.mjs';
import { keepAwake } from './keep-awake.mjs';

export const diagrams = {
  Raft: '<ds-raft-cluster scenario="default" time="500ms"',
  queue: '<ds-message-queue scenario="default" time="2s"',
  system: '<ds-system scenario="retry-storm" time="5s"',
};
const framesPerRound = 60;
const rounds = 3;

/** Runs before the page's scripts. Frames run only on request and are 16 ms apart, so every machine draws the same pictures. */
export function controlFrames() {
  const request = window.requestAnimationFrame.bind(window);
  let time = 0;
  let due = new Map();
  let handles = 0;
  performance.now = () => time;
  // With its real clock, the 3D renderer would lower its quality on a machine without a GPU.
  Object.defineProperty(document.timeline, 'currentTime', { get: () => time });
  window.requestAnimationFrame = (callback) => (due.set(++handles, callback), handles);
  window.cancelAnimationFrame = (handle) => due.delete(handle);
  window.isFrameDue = () => due.size > 0;
  window.playFrames = async (count) => {
    for (let frame = 0; frame < count; frame += 1) {
      await new Promise(request);
      const callbacks = due.values();
      due = new Map();
      time += 16;
      for (const callback of callbacks) callback(time);
    }
  };
}

export const pageOf = (diagram, view) =>
  `<!doctype html><script type="module" src="/cdn/ds-elements.js"></script>${diagram} view="${view}">`;

/** Opens a page, and plays it until everything has loaded and the code is warm. */
export async function openPlaying(browser, url) {
  const page = await browser.newPage();
  await page.setViewport({ width: 760, height: 700 });
  await page.evaluateOnNewDocument(keepAwake);
  await page.evaluateOnNewDocument(controlFrames);
  await page.goto(url);
  const drawn = url.includes('2d') ? '>>> .scrubber' : '>>> canvas';
  for (let round = 0; !(await page.$(drawn)); round += 1) {
    if (round === 100)
      throw new Error(
        `${url} did not draw: ${await page.evaluate(() => document.querySelector('[view]').ready.then(JSON.stringify))}`,
      );
    await page.waitForNetworkIdle({ idleTime: 100 });
    await page.evaluate(() => window.playFrames(1));
  }
  await page.waitForNetworkIdle({ idleTime: 100 });
  // A press stops the camera's first swing.
  await page.evaluate(() => window.playFrames(1));
  await page.keyboard.press('Shift');
  await page.evaluate((count) => window.playFrames(count), framesPerRound);
  return page;
}

/** Returns a function that reads the processor time that a page's main thread has used, in ms. */
export async function busyTimer(page) {
  const session = await page.createCDPSession();
  await session.send('Performance.enable', { timeDomain: 'threadTicks' });
  return async () =>
    1000 * (await session.send('Performance.getMetrics')).metrics.find(({ name }) => name === 'TaskDuration').value;
}

export async function frameCost(page) {
  const busy = await busyTimer(page);
  const costs = [];
  for (let round = 0; round < rounds; round += 1) {
    const before = await busy();
    await page.evaluate((count) => window.playFrames(count), framesPerRound);
    costs.push(((await busy()) - before) / framesPerRound);
  }
  return costs.sort((a, b) => a - b)[rounds >> 1];
}

export async function frameResults() {
  const cases = Object.entries(diagrams).flatMap(([name, diagram]) =>
    ['2d', '3d'].map((view) => [`${name} in ${view.toUpperCase()}`, `/${name}-${view}.html`, pageOf(diagram, view)]),
  );
  const pages = Object.fromEntries(cases.map(([, path, html]) => [path, html]));
  pages['/bare.html'] = `<!doctype html>${bare(1, [744, 465])}`;
  const servers = await Promise.all(checkouts.map(([, folder]) => serveGzipped(folder, pages)));
  const browser = await launchBrowser();
  const measure = async ({ address }, path) => {
    const page = await openPlaying(browser, address + path);
    return frameCost(page).finally(() => page.close());
  };
  try {
    const yardstick = await measure(servers[0], '/bare.html');
    const results = [{ name: 'yardstick: a bare three.js scene', value: yardstick, unit: 'ms' }];
    for (const [name, path] of cases)
      for (const [at, [prefix]] of checkouts.entries())
        results.push({
          name: prefix + name,
          value: await measure(servers[at], path),
          unit: 'ms',
          goal: (path.includes('3d') ? 3.5 : 5) * yardstick,
        });
    return [['main thread per frame, 760 px', results]];
  } finally {
    await browser.close();
    for (const server of servers) server.stop();
  }
}
