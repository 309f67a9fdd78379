/** Larger collections cost too much to copy, and their entries live long anyway. */
const mostEntries = 2000;

/**
 * Returns a copy of a Map or Set whose entries come and go quickly, or the original if it is large. Call it now and then.
 *
 * Once such a collection has reached V8's old generation, every table that it is rehashed into is allocated there, and
 * keeps its entries alive until a major collection. That took a quarter of a run. A copy starts out young again.
 */
export function renewed<Collection extends Map<unknown, unknown> | Set<unknown>>(collection: Collection): Collection {
  if (collection.size > mostEntries) return collection;
  return (collection instanceof Map ? new Map(collection) : new Set(collection)) as Collection;
}
