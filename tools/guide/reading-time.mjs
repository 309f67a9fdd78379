/** How long a version of the guide takes to read. */
import { parse } from 'parse5';
import { childrenOf, matches } from './markup.mjs';

const wordsPerMinute = 240;
/** A reader who only scrolls does not read these: fallback text, hints, the answers of controls, and the menus. */
const unread = 'head, [scenario], .stage, [slot], [data-ds-answer], .spoken, .cue, .chapters, .contents';

/** @type {(element: import('./markup.mjs').Element) => boolean} */
const isScene = (element) =>
  matches(element, 'ds-*') && matches(/** @type {typeof element} */ (element.parentNode), '.whole');

/** @type {(element: import('./markup.mjs').Element) => string} */
function visibleText(element) {
  if (matches(element, unread) || isScene(element)) return '';

  const shown = matches(element, 'details') ? childrenOf(element).slice(0, 1) : element.childNodes;
  return shown.map((node) => ('tagName' in node ? visibleText(node) : 'value' in node ? node.value : '')).join('');
}

/** @param {string} page */
const wordsIn = (page) => visibleText(childrenOf(parse(page))[0]).match(/\S+/g)?.length ?? 0;

/** @param {string} page */
export const exactMinutesFor = (page) => wordsIn(page) / wordsPerMinute;

/**
 * Rounded up to five minutes, since readers differ by more than that, and the page must not promise too little.
 *
 * @param {string} page
 */
export const minutesFor = (page) => 5 * Math.ceil(exactMinutesFor(page) / 5);
