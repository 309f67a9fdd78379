/** `npm run images -- link-preview`: renders the guide's title and shop at 1200 × 630 to `demo/open-graph.jpg`. */
import { launchBrowser } from '../browser/browser.mjs';
import { servePages } from '../serve/serve-for-tools.mjs';
import { openHero } from './hero.mjs';
import { saveImage } from './save-image.mjs';

const server = await servePages({ built: false });
const browser = await launchBrowser({ protocolTimeout: 120_000 });
try {
  const page = await browser.newPage();
  await page.setViewport({ width: 1200, height: 630 });
  await page.emulateMediaFeatures([
    { name: 'prefers-color-scheme', value: 'dark' },
    { name: 'prefers-reduced-motion', value: 'reduce' },
  ]);
  // A preview is too small for the names of the chapters.
  await openHero(page, server.address, { view: '2d', moreStyles: '.places { display: none }' });
  await page.evaluate(() => new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve))));
  await saveImage(page, 'demo/open-graph.jpg', await page.screenshot({ type: 'jpeg', quality: 88 }));
} finally {
  await browser.close();
}
process.exit(0);
