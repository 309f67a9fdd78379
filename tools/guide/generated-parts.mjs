/**
 * `ds-elements poster` adds a still to each diagram of the joined guide, and a label to each answer. That runs every
 * model, which is too slow for each edit, so joining carries these parts over from the previous page.
 */
import { parse } from 'parse5';
import { attribute, childrenOf } from './markup.mjs';

const conditionsOf = (element) => ['data-ds-when', 'data-ds-after'].map((name) => attribute(element, name));
const isStill = (element) => attribute(element, 'class') === 'ds-poster';
const isLabel = (element) => attribute(element, 'data-ds-position') !== undefined;

/** Finds the custom elements and answers of a page, by keys that survive edits elsewhere in it. */
function holdersIn(html) {
  const holders = new Map();

  function visit(element, outerId) {
    const id = attribute(element, 'id') ?? outerId;
    if (element.tagName.includes('-') || attribute(element, 'data-ds-answer') !== undefined)
      holders.set([id, element.tagName, ...conditionsOf(element)].join(' '), element);
    for (const child of childrenOf(element)) visit(child, id);
  }

  visit(childrenOf(parse(html, { sourceCodeLocationInfo: true }))[0]);
  return holders;
}

/** Returns `html` with the stills and labels that the same diagrams and answers have in `previous`. */
export function withGeneratedParts(html, previous) {
  const formerHolders = holdersIn(previous);
  let result = '';
  let copiedUpTo = 0;

  for (const [key, holder] of holdersIn(html)) {
    const [part] = formerHolders.has(key) ? childrenOf(formerHolders.get(key)) : [];
    if (!part || !(isStill(part) || isLabel(part))) continue;

    const { startOffset, endOffset } = part.sourceCodeLocation;
    const markup = previous.slice(startOffset, endOffset);
    const contentStart = holder.sourceCodeLocation.startTag.endOffset;
    const [indentation] = /^\s*/.exec(html.slice(contentStart));

    // The spacing is the command's own, so that joining and drawing do not undo each other.
    result += html.slice(copiedUpTo, contentStart) + indentation + markup + (isStill(part) ? indentation : ' ');
    copiedUpTo = contentStart + indentation.length;
  }

  return result + html.slice(copiedUpTo);
}
