/** How long a version of the guide takes to read. */
import { childrenOf, first, matches } from './markup.mjs';

const wordsPerMinute = 240;
/** A reader who only scrolls does not see these: a diagram's fallback text, for example, or a challenge's hint. */
const unseen = '[scenario], .stage, [slot], [hidden], .spoken, .cue, .chapters';

/** @type {(element: import('./markup.mjs').Element) => string} */
function visibleText(element) {
  if (matches(element, unseen)) return '';

  const shown = matches(element, 'details') ? childrenOf(element).slice(0, 1) : element.childNodes;
  return shown.map((node) => ('tagName' in node ? visibleText(node) : 'value' in node ? node.value : '')).join('');
}

/** @param {string} page */
export const wordsIn = (page) => visibleText(first(page, 'body').element).match(/\S+/g)?.length ?? 0;

/**
 * To the nearest five minutes, since readers differ by more than that.
 *
 * @param {string} page
 */
export const minutesFor = (page) => 5 * Math.round(wordsIn(page) / wordsPerMinute / 5);
