// Keeps the page's address and title at the step that is being read, so that a bookmark or a shared link leads there.
import { one } from './dom.js';

/** How long the page must be still. Safari throws after 100 calls of `replaceState()` in 30 seconds. */
const restMs = 400;
const guideTitle = document.title;
let timer = 0;

/**
 * The last element that starts above a third of the viewport, which is also where the bar changes its chapter.
 *
 * @param {string} selector
 * @param {ParentNode} within
 */
const lastReached = (selector, within) =>
  [...within.querySelectorAll(selector)].filter((each) => each.getBoundingClientRect().top <= innerHeight / 3).at(-1);

/** The step or section that is being read, or the body above the chapters. Null until the library has chosen a step. */
export function currentPlace() {
  const section = lastReached('main > section', document) ?? document.body;
  // Measuring inside a chapter that the browser has skipped would lay it out.
  const part = section.matches('.laid-out') ? lastReached('ds-steps, .whole, .compare', section) : undefined;
  return part?.matches('ds-steps') ? part.querySelector('[aria-current=step]') : (part ?? section);
}

/** @param {Element} place */
function titleOf(place) {
  const section = place.closest('section');
  if (!section) return guideTitle;

  const sectionTitle = `${section.querySelector('h2')?.textContent} · ${guideTitle}`;
  const heading = place === section ? null : place.querySelector('h3');
  return heading ? `${heading.textContent} · ${sectionTitle}` : sectionTitle;
}

/**
 * Whether the address says more than the place's id would. It may name a footnote or a term that the reader is still
 * at, or hold a saved run, which a diagram may not have read yet and which nothing else could bring back.
 *
 * @param {Element} place
 */
function isAddressWorthKeeping(place) {
  if (/^#ds-.+=/.test(location.hash)) return true;

  const target = document.getElementById(location.hash.slice(1));
  if (!target || target.closest('.chapter:not(.laid-out), .folds > :not([open])')) return false;
  if (target.closest('ds-steps')) return target.closest('.steps > li') === place;

  const { top } = target.getBoundingClientRect();
  return top >= 0 && top < innerHeight / 2;
}

function showPlace() {
  const place = currentPlace();
  if (!place) return;
  document.title = titleOf(place);
  if (isAddressWorthKeeping(place)) return;

  const address = new URL(location.href);
  address.hash = place.id;
  if (address.href !== location.href) history.replaceState(history.state, '', address);
}

function showPlaceAtRest() {
  clearTimeout(timer);
  timer = window.setTimeout(showPlace, restMs);
}

async function followReader() {
  // A link has not landed until the steps above its target have their height.
  const isLanding = document.querySelector('.chapter:target, .chapter :target');
  if (isLanding && document.querySelector('ds-steps')) await customElements.whenDefined('ds-steps');

  for (const type of ['scroll', 'popstate', 'afterprint']) addEventListener(type, showPlaceAtRest);
  // Using a step's control makes it current without scrolling.
  const steps = new MutationObserver(showPlaceAtRest);
  steps.observe(one('main', HTMLElement), { subtree: true, attributeFilter: ['aria-current'] });
  showPlaceAtRest();
}

addEventListener('load', followReader);

// The title names the printout, which is the whole guide.
addEventListener('beforeprint', () => {
  clearTimeout(timer);
  document.title = guideTitle;
});
