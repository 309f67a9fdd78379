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
 * @param measure - Gets a function that opens a demo page, and returns `[title, figures]` for each table.
 */
export async function onPhone(measure) {
  const browser = await launchBrowser({ args: ['--disable-gpu'] });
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
      for (const [title, figures] of await measure(open).finally(server.stop)) tables.push([prefix + title, figures]);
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
