/** The longest main-thread tasks, in processor time, while a reader goes through the guide and drags its controls. */
import { setTimeout as sleep } from 'node:timers/promises';
import { arriveAt, onPhone, slowdown, stepSelector, tasksDuring } from './guide.mjs';

const longMs = 50;
const longDragMs = 100;
const perStepMs = 400;

async function readSteps(page) {
  for (const step of await page.$$(stepSelector)) {
    await step.evaluate((each) => each.scrollIntoView({ block: 'center', behavior: 'instant' }));
    await sleep(perStepMs);
  }
}

const longest = (tasks) => tasks.reduce((a, b) => Math.max(a, b));

/** Runs in the page. The points that a pointer passes to drag a slider's thumb from end to end. Radio buttons have none. */
function alongSlider(slider) {
  const input = slider.shadowRoot?.querySelector('input[type=range]');
  if (!input) return [];
  // On a phone, the stage covers the upper half of the window.
  const { top, bottom } = input.getBoundingClientRect();
  if (top < 0.6 * window.innerHeight || bottom > window.innerHeight)
    window.scrollBy({ top: bottom + 40 - window.innerHeight, behavior: 'instant' });
  const { x, y, width, height } = input.getBoundingClientRect();
  return Array.from({ length: 10 }, (_, at) => [x + 4 + (at * (width - 8)) / 9, y + height / 2]);
}

/** Runs in the page. The same for the object on the stage that moves a slider: back and forth along its track. */
function alongGesture(slider) {
  const cue = document.getElementById(slider.getAttribute('for')).shadowRoot.querySelector('.cue.drag');
  if (!cue) return [];
  const { x, y } = cue.getBoundingClientRect();
  const slope = parseFloat(cue.nextElementSibling.style.getPropertyValue('--slope'));
  return [0, 1, 2, 3, 2, 1, 0, -1, -2, -3].map((at) => [x + 30 * at * Math.cos(slope), y + 30 * at * Math.sin(slope)]);
}

/** Work that is cut into slices by the clock would not be four times as long on a phone, so this really slows the page. */
async function drag(page, [start, ...points]) {
  await page.emulateCPUThrottling(slowdown);
  await page.mouse.move(...start);
  await page.mouse.down();
  for (const point of points) {
    await page.mouse.move(...point);
    await sleep(50);
  }
  await page.mouse.up();
  await sleep(perStepMs);
  await page.emulateCPUThrottling(null);
}

/** Drags each slider on a page, and returns the longest task of each drag that changed a diagram. */
async function dragAll(page, selector, along) {
  const drags = [];
  await page.evaluate(() => window.addEventListener('ds-change', () => (window.hasChanged = true), true));
  for (const slider of await page.$$(selector)) {
    const step = (await slider.evaluateHandle((each, steps) => each.closest(steps), stepSelector)).asElement();
    if (step) await step.evaluate(arriveAt);
    else await slider.evaluate((each) => each.scrollIntoView({ block: 'center', behavior: 'instant' }));
    await sleep(2 * perStepMs);
    const points = await slider.evaluate(along);
    if (points.length === 0) continue;
    await page.evaluate(() => (window.hasChanged = false));
    const value = longest(await tasksDuring(page, () => drag(page, points)));
    const name = await slider.evaluate((each) => `${each.for} ${each.name}`);
    if (await page.evaluate(() => window.hasChanged)) drags.push({ name, value });
  }
  return drags.sort((a, b) => b.value - a.value);
}

async function measure(open) {
  const guide = await open('index.html');
  const tasks = await tasksDuring(guide, readSteps);
  await guide.close();
  const tables = [
    [
      'reading the guide',
      [
        { name: 'longest task', value: longest(tasks), unit: 'ms', goal: longMs },
        { name: `tasks over ${longMs} ms`, value: tasks.filter((ms) => ms > longMs).length, unit: '' },
      ],
    ],
  ];
  for (const [what, path, selector, along] of [
    ['the sliders of the guide', 'index.html', 'ds-slider:not([labels])', alongSlider],
    ['objects in the guide', 'index.html', 'ds-slider[data-ds-gesture^=drag]', alongGesture],
    ['the slider of the blog post', 'blog-post.html', 'ds-slider:not([labels])', alongSlider],
  ]) {
    const page = await open(path);
    const drags = await dragAll(page, selector, along);
    await page.close();
    const long = drags.filter(({ value }) => value > longDragMs);
    const results = [
      { name: 'drags', value: drags.length, unit: '' },
      { name: `of them with a task over ${longDragMs} ms`, value: long.length, unit: '' },
      ...drags
        .slice(0, 1)
        .map(({ name, value }) => ({ name: `longest: ${name}`, value, unit: 'ms', goal: longDragMs })),
    ];
    tables.push([`dragging ${what}, ${slowdown} times slower`, results]);
  }
  return tables;
}

export const readingResults = () => onPhone(measure);
