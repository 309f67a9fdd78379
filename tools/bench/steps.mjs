/**
 * What a frame costs in the guide on a phone, how many are drawn, and how evenly. It runs on the real clock, at full
 * speed and on a slowed processor. With `DS_BASELINE`, the slowdown is the one at which the baseline draws about 30
 * frames a second.
 */
import { launchBrowser } from '../browser/browser.mjs';
import { checkouts } from './checkouts.mjs';
import { busyTimer } from './frames.mjs';
import { arriveAt, pretendGpu, slowdown } from './guide.mjs';
import { serveGzipped } from './gzip-server.mjs';
import { keepAwake } from './keep-awake.mjs';

const steps = ['cap-store-5', 'raft-5', 'mesh-3', 'balance-3', 'stream-3', 'storm-3'];
const mostMsPerStep = 4000;
/** Headless Chromium's display runs at 60 Hz. */
const displayMs = 1000 / 60;
const slowRate = 30;

/** Runs in the page. Returns the times of the frames that are drawn while a step plays. */
async function watchStep(step, mostMs) {
  const scene = document.getElementById(step.dataset.dsFor);
  const { shots } = scene.engine.stage;
  const times = new Set();
  const painted = shots.painted.bind(shots);
  shots.painted = () => painted(times.add(document.timeline.currentTime));
  await new Promise((resolve) => {
    scene.addEventListener('ds-pause', resolve);
    setTimeout(resolve, mostMs);
  });
  delete shots.painted;
  return { times: [...times], view: scene.shadowRoot.querySelector('.canvas canvas') ? '3d' : '2d' };
}

async function openGuide(browser, address, view) {
  // A window of its own, since a tab in the background gets no frames.
  const page = await (await browser.createBrowserContext()).newPage();
  await page.setViewport({ width: 390, height: 844 });
  await page.evaluateOnNewDocument(keepAwake);
  if (view === '3d') await page.evaluateOnNewDocument(pretendGpu);
  await page.goto(`${address}/demo/index.html#cap`, { waitUntil: 'networkidle0' });
  return page;
}

/** Plays one step. Returns the main thread's processor time, and the intervals in display frames. */
async function play({ page, busyMs }, id, rate) {
  const step = await page.$(`#${id}`);
  // The step before loads the code, as it does for a reader.
  await (await step.evaluateHandle((each) => each.previousElementSibling)).evaluate(arriveAt);
  await page.waitForNetworkIdle({ idleTime: 500 });
  await page.emulateCPUThrottling(rate);
  await step.evaluate(arriveAt);
  const before = await busyMs();
  const { times, view } = await step.evaluate(watchStep, mostMsPerStep);
  const usedMs = (await busyMs()) - before;
  await page.emulateCPUThrottling(null);
  await step.evaluate(({ dataset }) => document.getElementById(dataset.dsFor).pause());
  return { usedMs, view, intervals: times.slice(1).map((time, at) => Math.round((time - times[at]) / displayMs)) };
}

/** The checkouts take turns at each step, because the machine's speed drifts. */
async function read(browser, servers, view, rate) {
  const readers = [];
  for (const { address } of servers) {
    const page = await openGuide(browser, address, view);
    readers.push({ page, busyMs: await busyTimer(page), played: [] });
  }
  for (const id of steps) for (const reader of readers) reader.played.push(await play(reader, id, rate));
  for (const { page } of readers) await page.browserContext().close();
  return readers.map(({ played }) => summarise(played));
}

function summarise(played) {
  const intervals = played.map((each) => each.intervals);
  const busyMs = played.reduce((sum, { usedMs }) => sum + usedMs, 0);
  const all = intervals.flat();
  const wallMs = displayMs * all.reduce((sum, each) => sum + each, 0);
  const changes = intervals.flatMap((ofStep) => ofStep.slice(1).map((each, at) => each !== ofStep[at]));
  return {
    frameMs: busyMs / all.length,
    rate: (1000 * all.length) / wallMs,
    uneven: (100 * changes.filter(Boolean).length) / changes.length,
    busy: (100 * busyMs) / wallMs,
    stepsIn3d: played.filter(({ view }) => view === '3d').length,
  };
}

/** Measures at the slowdown that leaves the baseline about 30 frames a second. */
async function slowedDown(measure, baseline) {
  let rate = baseline ? (0.9 * 1000) / slowRate / baseline.frameMs : slowdown;
  for (let tries = 1; ; tries += 1) {
    const results = await measure(rate);
    if (!baseline || Math.abs(results[1].rate - slowRate) < 3 || tries === 3) return { rate, results };
    rate *= results[1].rate / slowRate;
  }
}

function summaryOf(results, view, goals) {
  const rows = [
    ['frameMs', 'main thread per drawn frame', 'ms'],
    ['rate', 'frames drawn', 'a second', 'more'],
    ['uneven', 'intervals that differ from the one before', '%'],
    ['busy', 'main thread busy', '%'],
    ...(view === '3d' ? [['stepsIn3d', `steps still in 3D, of ${steps.length}`, '']] : []),
  ];
  return rows.flatMap(([key, name, unit, better]) =>
    results.map((result, at) => ({
      name: checkouts[at][0] + name,
      value: result[key],
      unit,
      better,
      goal: at === 0 ? goals[key] : undefined,
    })),
  );
}

export async function stepResults() {
  const servers = await Promise.all(checkouts.map(([, folder]) => serveGzipped(folder)));
  const browser = await launchBrowser({ args: ['--disable-gpu-compositing'] });
  const tables = [];
  try {
    for (const view of ['2d', '3d']) {
      const measure = (rate) => read(browser, servers, view, rate);
      const title = `${steps.length} steps of the guide in ${view.toUpperCase()}`;
      const fast = await measure(null);
      const [, baseline] = fast;
      tables.push([
        title,
        summaryOf(fast, view, baseline ? { frameMs: 0.8 * baseline.frameMs, rate: baseline.rate } : {}),
      ]);
      const { rate, results: slow } = await slowedDown(measure, baseline);
      tables.push([`${title}, ${rate.toFixed(1)} times slower`, summaryOf(slow, view, { rate: 20, uneven: 20 })]);
    }
    return tables;
  } finally {
    await browser.close();
    for (const server of servers) server.stop();
  }
}
