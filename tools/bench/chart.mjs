/** What a chart adds to a page with the retry storm: time per frame, time to redraw after a slider moves, and memory. */
import { launchBrowser } from '../browser/browser.mjs';
import { servePages } from '../serve/serve-for-tools.mjs';
import { keepAwake } from './keep-awake.mjs';

const diagram = '<ds-system id="shop" scenario="retry-storm" time="25s" paused></ds-system>';
const slider = '<ds-slider for="shop" target="clients" name="retries" max="5"></ds-slider>';
const chart = (attributes = '') => `<ds-chart for="shop" ${attributes}></ds-chart>`;

const median = (values) => values.sort((a, b) => a - b)[values.length >> 1];

export async function withPage(browser, address, body, measure) {
  const page = await browser.newPage();
  await page.setViewport({ width: 760, height: 1100 });
  await page.evaluateOnNewDocument(keepAwake);
  await page.setRequestInterception(true);
  const markup = `<!doctype html><title>Bench</title><script type="module" src="/cdn/ds-elements.js"></script>${body}`;
  page.on('request', (request) => {
    if (request.url().endsWith('/bench-page')) void request.respond({ contentType: 'text/html', body: markup });
    else void request.continue();
  });
  await page.goto(`${address}/bench-page`);
  await page.evaluate(async () => {
    for (const element of document.querySelectorAll('ds-system, ds-raft-cluster, ds-chart, ds-sequence, ds-slider')) {
      await customElements.whenDefined(element.localName);
      await element.ready;
    }
  });
  await page.waitForNetworkIdle();
  const result = await measure(page);
  await page.close();
  return result;
}

/** Runs in the page. Plays the diagram for three seconds and counts the frames. */
async function play() {
  const figure = document.querySelector('ds-system, ds-raft-cluster');
  figure.play();
  let frames = 0;
  for (const end = performance.now() + 3000; performance.now() < end; frames++)
    await new Promise(requestAnimationFrame);
  figure.pause();
  return frames;
}

export async function frameCost(page) {
  const session = await page.createCDPSession();
  await session.send('Performance.enable', { timeDomain: 'threadTicks' });
  const busy = async () =>
    (await session.send('Performance.getMetrics')).metrics.find(({ name }) => name === 'TaskDuration').value;
  const costs = [];
  for (let round = 0; round < 4; round++) {
    const before = await busy();
    const frames = await page.evaluate(play);
    costs.push((((await busy()) - before) * 1000) / frames);
  }
  return median(costs.slice(1));
}

/** Runs in the page. Moves the slider, and after each redraw times the same 60 s of the model alone. */
async function slide() {
  const input = document.querySelector('ds-slider').shadowRoot.querySelector('input');
  const { session, context } = document.querySelector('ds-system').engine;
  const rest = () => new Promise((resolve) => setTimeout(resolve, 500));
  const rounds = [];
  for (const value of [4, 3, 2, 3, 4, 3, 2]) {
    let longTasks = 0;
    const observer = new PerformanceObserver((list) => (longTasks += list.getEntries().length));
    await rest();
    observer.observe({ type: 'longtask' });
    let start = performance.now();
    input.value = value;
    // The slider changes the run in a later task, and the chart is still ready until then.
    const changed = new Promise((resolve) => document.addEventListener('ds-change', resolve, { once: true }));
    input.dispatchEvent(new window.Event('input'));
    await changed;
    await document.querySelector('ds-chart').ready;
    const redraw = performance.now() - start;
    await rest();
    observer.disconnect();
    start = performance.now();
    new session.run.constructor(session.concept, context.settings.specs, session.run.recipe).seek(60_000);
    rounds.push({ redraw, bare: performance.now() - start, longTasks });
  }
  return rounds;
}

export async function heap(page) {
  await (await page.createCDPSession()).send('HeapProfiler.collectGarbage');
  return (await page.metrics()).JSHeapUsedSize / 1e6;
}

export async function chartResults({ built }) {
  const server = await servePages({ built });
  const browser = await launchBrowser();
  const on = (body, measure) => withPage(browser, server.address, diagram + body, measure);
  try {
    const alone = await on('', frameCost);
    const charted = await on(chart(), frameCost);
    const rounds = await on(chart() + slider, (page) => page.evaluate(slide));
    const of = (read) => median(rounds.map(read));
    return [
      { name: 'main thread per frame, diagram alone', value: alone, unit: 'ms' },
      { name: 'main thread per frame, with a chart', value: charted, unit: 'ms', goal: alone * 1.25 },
      { name: 'bare model run, 60 s', value: of(({ bare }) => bare), unit: 'ms' },
      {
        name: 'slider to redrawn chart',
        value: of(({ redraw }) => redraw),
        unit: 'ms',
        goal: of(({ bare }) => bare) * 1.5,
      },
      {
        name: 'tasks over 50 ms in seven moves',
        value: rounds.reduce((sum, { longTasks }) => sum + longTasks, 0),
        unit: '',
      },
      { name: 'heap, chart of 60 s', value: await on(chart(), heap), unit: 'MB' },
      { name: 'heap, chart of 600 s', value: await on(chart('until="600s"'), heap), unit: 'MB' },
    ];
  } finally {
    await browser.close();
    await server.stop();
  }
}
