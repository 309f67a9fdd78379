/**
 * Main-thread time per frame in each step of the guide, on a phone. It measures processor time at full speed, and
 * multiplies it as Lighthouse does. The browser's own throttling keeps a core busy, and takes too long for all steps.
 * On five steps, throttling to a quarter made frames 3.6 to 4.5 times as long, so the two agree.
 */
import { busyTimer, controlFrames } from './frames.mjs';
import { arriveAt, onPhone, slowdown, stepSelector } from './guide.mjs';

const goalMs = 16;
/** A step's first second has its transition and its camera move, and so its most expensive frames. */
const mostFrames = 60;

/** Runs in the page. Plays until nothing moves, and returns the number of frames. */
async function play(most) {
  let frames = 0;
  for (; frames < most && window.isFrameDue(); frames += 1) await window.playFrames(1);
  return frames;
}

async function measure(open) {
  const page = await open('index.html', controlFrames);
  const busyMs = await busyTimer(page);
  const costs = [];
  for (const step of await page.$$(stepSelector)) {
    await step.evaluate(arriveAt);
    const name = await step.evaluate(({ id, dataset }) => id || dataset.dsFor);
    const before = await busyMs();
    const frames = await page.evaluate(play, mostFrames);
    if (frames > 0) costs.push({ name, value: (slowdown * ((await busyMs()) - before)) / frames, unit: 'ms' });
  }
  await page.close();
  costs.sort((a, b) => a.value - b.value);
  const at = (share) => costs[Math.ceil(share * costs.length) - 1].value;
  const figures = [
    { name: 'steps in which something moves', value: costs.length, unit: '' },
    { name: `of them under ${goalMs} ms`, value: costs.filter(({ value }) => value < goalMs).length, unit: '' },
    { name: 'median', value: at(0.5), unit: 'ms' },
    { name: 'nine in ten are under', value: at(0.9), unit: 'ms', goal: goalMs },
    ...costs.slice(-3).map((cost) => ({ ...cost, name: `among the slowest: ${cost.name}` })),
  ];
  return [[`main thread per frame in the guide's steps, ${slowdown} times slower`, figures]];
}

export const stepFigures = () => onPhone(measure);
