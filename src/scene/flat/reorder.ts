/**
 * Takes each item's old position, or -1 for a new item. Returns the indices of the largest set of items that can stay
 * in place (a longest increasing subsequence), last first.
 */
export function inOrder(positions: readonly number[]): number[] {
  /** For each length, the last index of the subsequence of that length that ends at the lowest position. */
  const ends: number[] = [];
  const previous: (number | undefined)[] = [];
  positions.forEach((position, index) => {
    let low = 0;
    let high = ends.length;
    // Fast path: nearly every item extends the longest subsequence.
    if (high > 0 && positions[ends[high - 1]!]! < position) low = high;
    while (low < high) {
      const middle = (low + high) >> 1;
      if (positions[ends[middle]!]! < position) low = middle + 1;
      else high = middle;
    }
    previous[index] = ends[low - 1];
    if (position >= 0) ends[low] = index;
  });
  const run: number[] = [];
  for (let index = ends.at(-1); index !== undefined; index = previous[index]) run.push(index);
  return run;
}
