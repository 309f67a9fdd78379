/** `npm run images -- link-preview`: renders the guide's title and shop at 1200 × 630 to `demo/open-graph.jpg`. */
import { launchBrowser } from '../browser/browser.mjs';
import { servePages } from '../serve/serve-for-tools.mjs';
import { saveImage } from './save-image.mjs';

/** Previews are small, so the scene fills the height, and the small print is left out. */
const styles = `
  :root { --font: Inter, system-ui, sans-serif }
  .hero { grid-template-rows: 0 630px 0; padding: 0 24px 0 64px }
  .hero h1 { font-size: 5rem }
  .hero .lede { font-size: 1.5rem }
  .scene { inline-size: 672px; grid-row: 2 }
  .top, .foot, .tally, .places, .scene ds-overview { visibility: hidden }
  .scene ds-overview::part(canvas) { visibility: visible }
  .theme, .view-switch, .versions, .hero .markup { display: none }`;

const server = await servePages({ built: false });
const browser = await launchBrowser({ protocolTimeout: 120_000 });
try {
  const page = await browser.newPage();
  await page.setViewport({ width: 1200, height: 630 });
  await page.emulateMediaFeatures([
    { name: 'prefers-color-scheme', value: 'dark' },
    { name: 'prefers-reduced-motion', value: 'reduce' },
  ]);
  await page.goto(new URL('/demo/index.html', server.address).href, { waitUntil: 'domcontentloaded' });
  await page.addStyleTag({ content: styles });
  await page.$eval('ds-overview', (overview) => overview.setAttribute('view', '2d'));
  await page.waitForSelector('.scene.live', { timeout: 120_000 });
  await page.evaluate(() => new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve))));
  await saveImage(page, 'demo/open-graph.jpg', await page.screenshot({ type: 'jpeg', quality: 88 }));
} finally {
  await browser.close();
}
process.exit(0);
