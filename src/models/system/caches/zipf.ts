/** Picks keys by Zipf's law: the key of rank k is requested in proportion to 1 ÷ k^skew. */
import { pow } from '../../kernel/exact-math.ts';

/** The cumulative distribution, and a guide table of where to start searching it. */
interface Table {
  readonly keys: number;
  readonly skew: number;
  readonly upTo: Float64Array;
  readonly guide: Int32Array;
}

/** The cache is large enough for the largest system, whose every request would otherwise rebuild tables. */
const keptTables = 64;
/** This many keys take about 58 MB. */
const keptKeys = 48 * 100_000;
/** Memoized tables, newest first. Each depends only on `keys` and `skew`, so caching cannot affect a run. */
const tables: Table[] = [];

function tableOf(keys: number, skew: number): Table {
  for (const known of tables) if (known.keys === keys && known.skew === skew) return known;
  tables.unshift(makeTable(keys, skew));
  let total = 0;
  const excess = tables.findIndex((table, at) => (total += table.keys) > keptKeys || at >= keptTables);
  if (excess > 0) tables.length = excess;
  return tables[0]!;
}

function makeTable(keys: number, skew: number): Table {
  const upTo = new Float64Array(keys);
  let sum = 0;
  for (let key = 0; key < keys; key += 1) {
    sum += 1 / pow(key + 1, skew);
    upTo[key] = sum;
  }
  const guide = new Int32Array(keys);
  let key = 0;
  for (let at = 0; at < keys; at += 1) {
    while (upTo[key]! <= (at / keys) * sum) key += 1;
    guide[at] = key;
  }
  for (let at = 0; at < keys; at += 1) upTo[at]! /= sum;
  return { keys, skew, upTo, guide };
}

/** Maps a quantile (0–1) to a key, where 0 is the most popular. A quantile has the same popularity in every part. */
export function keyOf(rank: number, keys: number, skew: number): number {
  if (keys === 1) return 0;
  if (skew === 0) return Math.floor(rank * keys);
  const { upTo, guide } = tableOf(keys, skew);
  let key = Math.max(0, guide[Math.floor(rank * keys)]! - 1);
  while (key < keys - 1 && upTo[key]! <= rank) key += 1;
  return key;
}

/** The fraction of requests that are for this key. */
export function popularityOf(key: number, keys: number, skew: number): number {
  const { upTo } = tableOf(keys, skew);
  return upTo[key]! - (upTo[key - 1] ?? 0);
}

/** `popularityOf` for every key. */
export function popularities(keys: number, skew: number): Float64Array {
  const { upTo } = tableOf(keys, skew);
  const shares = upTo.slice();
  for (let key = 1; key < keys; key += 1) shares[key]! -= upTo[key - 1]!;
  return shares;
}

type Keys = Pick<Table, 'keys' | 'skew'>;

/** Converts request rates by the keys of one part to rates by the keys of another. */
export function regrouped(rates: Float64Array, from: Keys, to: Keys): Float64Array {
  const sources = tableOf(from.keys, from.skew).upTo;
  const targets = tableOf(to.keys, to.skew).upTo;
  const result = new Float64Array(to.keys);
  for (let source = 0, target = 0, rank = 0; rank < 1;) {
    const next = Math.min(sources[source]!, targets[target]!);
    if (next > rank)
      result[target]! += (rates[source]! * (next - rank)) / (sources[source]! - (sources[source - 1] ?? 0));
    rank = next;
    if (sources[source] === next) source += 1;
    if (targets[target] === next) target += 1;
  }
  return result;
}
