/** Larger collections cost too much to copy, and their entries live long anyway. */
const mostEntries = 2000;

/**
 * Returns a copy of a Map or Set whose entries come and go quickly, or the original if it is large. Call it now and then.
 *
 * Once such a collection has reached V8's old generation, every table that it is rehashed into is allocated there, and
 * keeps its entries alive until a major collection. A copy starts out young again.
 *
 * Also call it at the start. When a field is first replaced, V8 discards the code that took it for a constant, which
 * makes the first 200,000 events of a system 24% slower.
 */
export function renewed<Collection extends Map<unknown, unknown> | Set<unknown>>(collection: Collection): Collection {
  if (collection.size > mostEntries) return collection;
  return (collection instanceof Map ? new Map(collection) : new Set(collection)) as Collection;
}
