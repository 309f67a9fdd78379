/** Larger collections cost too much to copy, and their entries live long anyway. */
const mostEntries = 2000;

/**
 * Returns a copy to use instead of a Map or Set whose entries come and go quickly. Call it every few thousand events.
 *
 * Once such a collection has reached V8's old generation, every table that it is rehashed into is allocated there, and
 * keeps its entries alive until a major collection. That took a quarter of a run. A copy starts out young again.
 */
export function renewed<Collection extends Map<unknown, unknown> | Set<unknown>>(collection: Collection): Collection {
  // A copy would lose a `set` that was replaced in order to watch the collection.
  if (collection.size > mostEntries || Object.hasOwn(collection, 'set')) return collection;
  return (collection instanceof Map ? new Map(collection) : new Set(collection)) as Collection;
}
