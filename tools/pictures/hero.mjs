/** The guide's title and shop, as the link preview and the README show them. */
import { brokenWords } from './broken-words.js';

/** These pictures are shown small, so the scene fills the height, and the small print is left out. */
const styles = `
  .hero { grid-template-rows: 0 100vh 0; padding: 0 24px 0 64px }
  .hero .lede { font-size: 1.5rem }
  .scene { inline-size: calc(100vh * 16 / 15); grid-row: 2 }
  .places a { font-size: 0.9375rem }
  .tally, .scene ds-overview { visibility: hidden }
  .scene ds-overview::part(canvas) { visibility: visible }
  .hero :is(.top, .foot, .versions, .markup) { display: none }`;

/**
 * Opens the guide on its first screen. Throws if a word there is broken or clipped, which depends on the machine's fonts.
 *
 * @param {import('puppeteer-core').Page} page
 * @param {string} address
 * @param {{ view: '2d' | '3d', moreStyles?: string }} options
 */
export async function openHero(page, address, { view, moreStyles = '' }) {
  await page.goto(`${address}/demo/index.html`, { waitUntil: 'domcontentloaded' });
  await page.addStyleTag({ content: styles + moreStyles });
  await page.$eval('ds-overview', (overview, value) => overview.setAttribute('view', value), view);
  await page.waitForSelector('.scene.live', { timeout: 120_000 });
  const problems = await page.$eval('.hero', brokenWords);
  if (problems.length > 0) throw new Error(`The picture of the guide's title was not saved. ${problems.join(' ')}`);
}
