import { pow } from '../kernel/exact-math.ts';
import { memoized } from '../kernel/memoized.ts';
import type { RandomStream } from '../kernel/model.ts';
import { hash32 } from './hashes.ts';
import type { HashName } from './hashes.ts';

/** The keys of a run, most popular first. Immutable. */
export interface KeySet {
  readonly names: readonly string[];
  /** Positions in [0, 1) that override a key's hash. */
  readonly pinned: ReadonlyMap<string, number>;
  /** 32-bit hash of each key, or its pinned position. */
  readonly hashes: Uint32Array;
  /** Each key's share of all requests. Sums to 1, and is uniform without skew. */
  readonly popularity: Float64Array;
  /** Cumulative popularity, for sampling a key in O(log keys). */
  readonly upTo: Float64Array;
}

const first = ['user:123', 'tx:456', 'cart:9'];
const families = ['user', 'cart', 'tx', 'photo', 'order', 'session'];

/** The key name for a rank. A few fixed names come first, then the prefixes rotate. */
export function keyName(rank: number): string {
  return first[rank] ?? `${families[rank % families.length]!}:${100 + ((rank * 37) % 90_000)}`;
}

/**
 * Creates a key set.
 *
 * @param skew - Zipf exponent, 0–2: the key at rank r is requested in proportion to 1 / r^skew. 0 is uniform.
 * @param pinned - Positions in [0, 1) that override a key's hash.
 */
export function makeKeys(
  names: readonly string[],
  hash: HashName,
  skew: number,
  pinned: ReadonlyMap<string, number>,
): KeySet {
  const hashes = Uint32Array.from(names, (name) => {
    const at = pinned.get(name);
    return at === undefined ? hash32(hash, name) : Math.floor(at * 4294967296);
  });
  const popularity = Float64Array.from(names, (_, rank) => 1 / pow(rank + 1, skew));
  const sum = popularity.reduce((total, weight) => total + weight, 0);
  let passed = 0;
  const upTo = popularity.map((weight) => (passed += weight) / sum);
  return { names, pinned, hashes, popularity: popularity.map((weight) => weight / sum), upTo };
}

/** Samples a key index by popularity, or returns −1 if there are no keys. */
export function drawKey(keys: KeySet, random: RandomStream): number {
  const drawn = random.next();
  let low = 0;
  let high = keys.names.length - 1;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (keys.upTo[middle]! <= drawn) low = middle + 1;
    else high = middle;
  }
  return high < 0 ? -1 : low;
}

const ranksOf = memoized(({ names }: KeySet) => new Map(names.map((name, rank) => [name, rank])));

/** A key's index, or −1 if it is unknown. */
export function rankOf(keys: KeySet, name: string): number {
  return ranksOf(keys).get(name) ?? -1;
}
