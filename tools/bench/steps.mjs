/** Main-thread time per frame in each step of the guide, in 2D at 412 px, with the processor slowed down as on a phone. */
import { setTimeout as sleep } from 'node:timers/promises';
import { launchBrowser } from '../browser/browser.mjs';
import { root } from '../paths.mjs';
import { controlFrames } from './frames.mjs';
import { serveGzipped } from './gzip-server.mjs';

const slowdown = 4;
const goalMs = 16;
/** A step's first second has its transition and its camera move, and so its most expensive frames. */
const mostFrames = 60;

/** Scrolls to a step, and gives its scene time to load and seek. That takes a few frames. */
async function arriveAt(page, step) {
  await step.evaluate((each) => each.scrollIntoView({ block: 'center', behavior: 'instant' }));
  for (let frame = 0; frame < 6; frame += 1) {
    await page.evaluate(() => window.playFrames(1));
    await sleep(60);
  }
}

/** Plays until nothing moves, and returns the number of frames. */
async function play(most) {
  let frames = 0;
  for (; frames < most && window.isFrameDue(); frames += 1) await window.playFrames(1);
  return frames;
}

export async function stepFigures() {
  const server = await serveGzipped(root);
  const browser = await launchBrowser({ args: ['--disable-gpu'] });
  try {
    const page = await browser.newPage();
    await page.setViewport({ width: 412, height: 823 });
    await page.evaluateOnNewDocument(controlFrames);
    await page.goto(`${server.address}/demo/index.html`, { waitUntil: 'networkidle0' });
    const session = await page.createCDPSession();
    await session.send('Performance.enable', { timeDomain: 'threadTicks' });
    const busyMs = async () =>
      1000 * (await session.send('Performance.getMetrics')).metrics.find(({ name }) => name === 'TaskDuration').value;
    const costs = [];
    for (const step of await page.$$('[data-ds-for]')) {
      await arriveAt(page, step);
      await page.emulateCPUThrottling(slowdown);
      const before = await busyMs();
      const frames = await page.evaluate(play, mostFrames);
      if (frames > 0) costs.push(((await busyMs()) - before) / frames);
      await page.emulateCPUThrottling(null);
    }
    costs.sort((a, b) => a - b);
    const at = (share) => costs[Math.ceil(share * costs.length) - 1];
    const figures = [
      { name: 'steps in which something moves', value: costs.length, unit: '' },
      { name: `of them under ${goalMs} ms`, value: costs.filter((ms) => ms < goalMs).length, unit: '' },
      { name: 'median', value: at(0.5), unit: 'ms' },
      { name: 'nine in ten are under', value: at(0.9), unit: 'ms', goal: goalMs },
    ];
    return [[`main thread per frame in the guide's steps, ${slowdown} times slower`, figures]];
  } finally {
    await browser.close();
    server.stop();
  }
}
