/** Small helpers for the ledgers of oracles. */

export function sum<Item>(items: Iterable<Item>, of: (item: Item) => number): number {
  let total = 0;
  for (const item of items) total += of(item);
  return total;
}

/** `part / whole`, or null if there is nothing to divide. */
export const ratio = (part: number, whole: number): number | null => (whole === 0 ? null : part / whole);

export const isWithin = (value: unknown, low: number, high: number): boolean =>
  typeof value === 'number' && value >= low - 1e-9 && value <= high + 1e-9;

/** Whether a list has exactly these items, in any order. */
export const hasItems = (value: unknown, items: Iterable<string>): boolean =>
  Array.isArray(value) && [...value].sort().join() === [...items].sort().join();

/** Counts by name, starting at zero. */
export class Tally<Name = string> extends Map<Name, number> {
  add(name: Name, count = 1): void {
    this.set(name, this.of(name) + count);
  }

  of(name: Name): number {
    return this.get(name) ?? 0;
  }

  get total(): number {
    return sum(this.values(), (count) => count);
  }
}

/** Remembers a result for each immutable record. */
export function cached<Key extends object, Value>(compute: (key: Key) => Value): (key: Key) => Value {
  const known = new WeakMap<Key, Value>();
  return (key) => known.get(key) ?? known.set(key, compute(key)).get(key)!;
}
