/** The views of the site that the docs and the README show. */
import { openHero } from './hero.mjs';

/** @typedef {import('puppeteer-core').Page} Page */

/** @param {Page} page @param {string} address */
async function guide(page, address) {
  await page.goto(`${address}/demo/index.html#split-votes`);
  const id = await page.$eval('#split-votes', (step) => step.getAttribute('data-ds-for'));
  // Without a GPU, a diagram draws in 3D only on request.
  await page.$eval(`#${id}`, (diagram) => diagram.setAttribute('view', '3d'));
  await page.waitForSelector('#split-votes [data-ds-answer]:not([hidden])');
  // Otherwise the heading of this tall step is above the window.
  await page.$eval('#split-votes', (step) => window.scrollBy(0, step.getBoundingClientRect().top - 60));
}

/** @param {Page} page @param {string} address */
async function editor(page, address) {
  await page.goto(`${address}/demo/editor.html#example=network-partition/split-brain`);
  await page.waitForSelector('#status::-p-text(No problems)');
  await page.click('#tab-words');
  await page.locator('button::-p-text(Write out the story)').click();
  await page.waitForSelector('#panel-words legend::-p-text(Captions)');
  const preview = await page.waitForFrame((frame) => frame !== page.mainFrame());
  await preview.waitForFunction(`document.querySelector('ds-network-partition')?.currentTime > 0`);
  await preview.evaluate(`document.querySelector('ds-network-partition').seek(5500)`);
}

/** @param {Page} page @param {string} address */
async function hero(page, address) {
  await openHero(page, address, { view: '3d' });
  await page.waitForSelector('ds-overview >>> canvas');
}

/** By the name of its image, a function that opens each view. */
export const siteViews = { guide, editor, 'readme-guide': hero };
