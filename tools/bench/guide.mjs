/** Opens the demo pages as on a mid-range phone, and moves through the guide's steps. */
import { launchBrowser } from '../browser/browser.mjs';
import { checkouts } from './checkouts.mjs';
import { serveGzipped } from './gzip-server.mjs';

/** How much slower a mid-range phone is, as in Lighthouse. */
export const slowdown = 4;
export const stepSelector = '[data-ds-for]:not([data-ds])';

/**
 * Measures each checkout in turn, in 2D at 412 px, and returns the tables.
 *
 * @param measure - Gets a function that opens a demo page, and returns `[title, results]` for each table.
 */
export async function onPhone(measure, args = ['--disable-gpu']) {
  const browser = await launchBrowser({ args });
  const tables = [];
  try {
    for (const [prefix, folder] of checkouts) {
      const server = await serveGzipped(folder);
      const open = async (path, beforeScripts) => {
        const page = await browser.newPage();
        await page.setViewport({ width: 412, height: 823 });
        if (beforeScripts) await page.evaluateOnNewDocument(beforeScripts);
        await page.goto(`${server.address}/demo/${path}`, { waitUntil: 'networkidle0' });
        return page;
      };
      for (const [title, results] of await measure(open).finally(server.stop)) tables.push([prefix + title, results]);
    }
    return tables;
  } finally {
    await browser.close();
  }
}

/** Runs in the page. Scrolls a step to just above the reading line, and waits until its scene is shown. */
export async function arriveAt(step) {
  const pause = (ms) => new Promise((resolve) => setTimeout(resolve, ms));
  const scene = document.getElementById(step.dataset.dsFor);
  let isReady = false;
  for (let tries = 0; tries < 400; tries += 1) {
    if (!step.hasAttribute('aria-current')) {
      window.scrollBy({ top: step.getBoundingClientRect().top - window.innerHeight / 2, behavior: 'instant' });
      // The step that the reader settles on is shown after 120 ms.
      await pause(160);
    }
    void scene.ready?.then(() => (isReady = true));
    await (window.playFrames?.(1) ?? pause(16));
    if (step.hasAttribute('aria-current') && isReady && !scene.inert) return;
    await pause(30);
  }
  throw new Error(`The step ${step.id} was never shown.`);
}

/**
 * Runs before the page's scripts. The page chooses 3D as if it had a GPU, and its draw calls are dropped, because
 * rasterizing them in software would starve the main thread.
 */
export function pretendGpu() {
  const gl = window.WebGL2RenderingContext.prototype;
  const { getParameter } = gl;
  gl.getParameter = function (name) {
    return name === this.RENDERER ? 'GPU' : getParameter.call(this, name);
  };
  const { getContext } = window.HTMLCanvasElement.prototype;
  window.HTMLCanvasElement.prototype.getContext = function (type, options) {
    return getContext.call(this, type, { ...options, failIfMajorPerformanceCaveat: false });
  };
  for (const name of Object.keys(gl))
    if (/^(draw(Arrays|Elements)(Instanced)?|clear|blitFramebuffer)$/.test(name)) gl[name] = () => undefined;
}

/** The CPU time in ms of each task of the page's main thread during `work`. */
export async function tasksDuring(page, work) {
  await page.tracing.start({ categories: ['-*', 'disabled-by-default-devtools.timeline'] });
  await work(page);
  const { traceEvents } = JSON.parse(Buffer.from(await page.tracing.stop()).toString());
  const thread = ({ pid, tid }) => `${pid} ${tid}`;
  const main = new Set(traceEvents.filter(({ args }) => args?.name === 'CrRendererMain').map(thread));
  return traceEvents
    .filter((event) => event.name === 'RunTask' && main.has(thread(event)))
    .map(({ tdur = 0 }) => tdur / 1000);
}
