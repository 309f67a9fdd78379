/** Compares two versions of a list by the texts of their items. */

/** How many items the two lists have in common at their start. */
function commonStart(one: readonly string[], other: readonly string[]): number {
  const firstDifference = one.findIndex((text, at) => text !== other[at]);
  return firstDifference < 0 ? one.length : firstDifference;
}

/**
 * For each item, the position that it had before, or undefined if it is new. Each earlier item is matched only once,
 * so a text that occurs more often than before is new that many times.
 */
export function formerPositions(items: readonly string[], before: readonly string[]): (number | undefined)[] {
  // An unchanged start and end tell which of several equal items was inserted or removed.
  const start = commonStart(items, before);
  const end = commonStart(items.slice(start).reverse(), before.slice(start).reverse());
  const growth = items.length - before.length;
  const inPlace = items.map((text, at) => {
    if (at >= items.length - end) return at - growth;
    return at < before.length - end && text === before[at] ? at : undefined;
  });

  // Any other item has moved, if an earlier item with its text is left over.
  const leftOver = before.map((text, at) => (inPlace.includes(at) ? undefined : text));
  const positions = [...inPlace];
  for (const [at, text] of items.entries()) {
    const former = leftOver.indexOf(text);
    if (positions[at] !== undefined || former < 0) continue;
    positions[at] = former;
    leftOver[former] = undefined;
  }
  return positions;
}

/** The positions of the items that are new. An item that has only moved is not. */
export const addedPositions = (items: readonly string[], before: readonly string[]): number[] =>
  formerPositions(items, before).flatMap((former, at) => (former === undefined ? at : []));
