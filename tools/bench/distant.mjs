/** What figures cost while the reader is elsewhere: the work of starting them for printing, and their canvases. */
import { setTimeout as sleep } from 'node:timers/promises';
import { arriveAt, onPhone, pretendGpu, slowdown, stepSelector, tasksDuring } from './guide.mjs';

const longMs = 50;
/** Figures start for printing after four seconds. */
const scrollingMs = 8000;
const mostRestMs = 60_000;

/** Runs before the page's scripts. Nothing plays, and the reader moves the page to and fro until told to stop. */
function keepScrolling() {
  const { matchMedia } = window;
  window.matchMedia = (query) => matchMedia(query.includes('reduced-motion: reduce') ? 'all' : query);
  window.scrolling = setInterval(() => window.scrollTo({ top: window.scrollY > 0 ? 0 : 8, behavior: 'instant' }), 100);
}

/** Runs in the page. */
const countWaiting = () =>
  [...document.querySelectorAll('[data-ds-distant]:not(ds-value,ds-slider,ds-challenge,ds-timeline)')].filter(
    (figure) => !figure.querySelector('.ds-poster'),
  ).length;

const blockingMs = (tasks) => tasks.reduce((sum, ms) => sum + Math.max(0, slowdown * ms - longMs), 0);

async function printing(open, path) {
  const page = await open(path, keepScrolling);
  const waiting = await page.evaluate(countWaiting);
  const scrolling = await tasksDuring(page, () => sleep(scrollingMs));
  const left = await page.evaluate(countWaiting);
  const resting = await tasksDuring(page, async () => {
    await page.evaluate(() => clearInterval(window.scrolling));
    await page.waitForFunction(`(${countWaiting})() === 0`, { polling: 500, timeout: mostRestMs });
    await page.waitForNetworkIdle({ idleTime: 1000 });
  });
  await page.close();
  return [
    `figures that start for printing in ${path}, ${slowdown} times slower`,
    [
      { name: 'figures', value: waiting, unit: '' },
      { name: 'of them started while the reader scrolls', value: waiting - left, unit: '' },
      { name: 'blocking time while the reader scrolls', value: blockingMs(scrolling), unit: 'ms' },
      { name: 'blocking time afterwards, until all have started', value: blockingMs(resting), unit: 'ms' },
      { name: 'longest task', value: slowdown * Math.max(...scrolling, ...resting), unit: 'ms' },
    ],
  ];
}

/** Runs in the page. The bytes of each diagram's canvas, whose bitmap is as large as its box. */
const canvasBytes = () =>
  [...document.querySelectorAll('[id]')]
    .flatMap(({ shadowRoot }) => shadowRoot?.querySelector('canvas') ?? [])
    .map(({ style }) => 4 * (parseFloat(style.inlineSize) * parseFloat(style.blockSize) || 0));

async function canvases(open) {
  const page = await open('index.html#cap', pretendGpu);
  await page.setViewport({ width: 1440, height: 900 });
  const most = { count: 0, bytes: 0 };
  for (const step of await page.$$(stepSelector)) {
    await step.evaluate(arriveAt);
    // Playing could make a machine without a GPU fall back to 2D.
    await step.evaluate(({ dataset }) => document.getElementById(dataset.dsFor).pause());
    const bytes = await page.evaluate(canvasBytes);
    most.count = Math.max(most.count, bytes.length);
    most.bytes = Math.max(
      most.bytes,
      bytes.reduce((sum, each) => sum + each, 0),
    );
  }
  await page.close();
  return [
    'reading the whole guide in 3D at 1440 px',
    [
      { name: 'most canvases at once', value: most.count, unit: '' },
      { name: 'most memory in them', value: most.bytes / 1e6, unit: 'MB' },
    ],
  ];
}

export const distantResults = async () => [
  ...(await onPhone(async (open) => [await printing(open, 'outages.html')])),
  ...(await onPhone(async (open) => [await canvases(open)], ['--disable-gpu-compositing'])),
];
