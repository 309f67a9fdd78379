/**
 * Draws the contents of a cache that has served steady traffic for a long time. Each key goes through cycles: a miss
 * fetches it, and it hits until it expires, is invalidated or is evicted. The present is a random point of that cycle,
 * so the entries expire at different times.
 *
 * This is exact for random arrivals with either a `ttl` or a size limit, and close for both or behind another cache.
 *
 * @see J. Jung, A. Berger, H. Balakrishnan, "Modeling TTL-based Internet Caches", INFOCOM 2003
 * @see H. Che, Y. Tung, Z. Wang, "Hierarchical Web Caching Systems", IEEE Journal on Selected Areas in Communications
 * 20, 2002
 */
import { ln } from '../../kernel/exact-math.ts';
import type { RandomStream } from '../../kernel/model.ts';
import type { NodeConfig } from '../config.ts';

/** The requests that reach a cache. Rates are by key and per µs. */
export interface Workload {
  readonly reads: Float64Array;
  readonly writes: Float64Array | undefined;
  /** Set if every read is a miss of one other cache with the same keys. */
  readonly front: Front | undefined;
}

export interface Front {
  readonly contents: Contents;
  /** The fraction of its misses that come here. */
  readonly share: number;
  /** Whether the same writes invalidate both caches. */
  readonly sharesWrites: boolean;
}

/** Arrays are by key. An age is Infinity if the key was never read, or has been written since. */
export interface Contents {
  /** The age of the last miss, in µs. */
  readonly agesUs: Float64Array;
  /** The keys to store, least recently used first. There may be more than fit. */
  readonly order: readonly number[];
  /** Misses per µs. */
  readonly misses: Float64Array;
  /** The shortest time between two misses of a key. */
  readonly gapUs: number;
}

/** Stands in for `ttl="never"`, so that every entry has an age. It is the longest `ttl` that can be set. */
const dayUs = 86_400_000_000;

/** How long ago a key was last read. */
function drawIdleUs({ reads, writes, front }: Workload, key: number, random: RandomStream): number {
  const read = reads[key]!;
  const written = front?.sharesWrites ? 0 : (writes?.[key] ?? 0);
  if (read === 0 || (written > 0 && random.chance(written / (read + written)))) return Infinity;
  if (front === undefined) return random.exponential(1 / (read + written));
  const { agesUs, gapUs } = front.contents;
  if (front.share >= 1 || random.chance(front.share)) return agesUs[key]!;
  return agesUs[key]! + gapUs + random.exponential(Math.max(0, 1 / (read + written) - gapUs));
}

/** Sorts keys by idle time, longest first. Packing both into one number avoids a comparator, which is far slower. */
function byIdleTime(keys: readonly number[], idleUs: Float64Array): readonly number[] {
  const keyRange = 0x2_0000;
  const timeRange = 0xf_ffff_ffff;
  const packed = new Float64Array(keys.length);
  keys.forEach((key, at) => (packed[at] = Math.min(timeRange, Math.floor(Math.sqrt(idleUs[key]!))) * keyRange + key));
  packed.sort().reverse();
  return keys.map((_, at) => packed[at]! & (keyRange - 1));
}

export function drawContents(part: NodeConfig, workload: Workload, random: RandomStream): Contents {
  const { keys, entries, stale } = part;
  const { reads, writes, front } = workload;
  const ttlUs = Math.min(part.ttlUs, dayUs);
  const idleUs = new Float64Array(keys);
  const live: number[] = [];
  for (let key = keys - 1; key >= 0; key -= 1) {
    idleUs[key] = drawIdleUs(workload, key, random);
    if (idleUs[key]! < (stale ? Infinity : part.ttlUs)) live.push(key);
  }
  // While every key fits, the order has no effect, and popularity is close enough.
  const order = entries < keys ? byIdleTime(live, idleUs) : live;
  const evictedAfterUs = order.length > entries ? idleUs[order[order.length - 1 - entries]!]! : Infinity;
  const frontGapUs = front?.contents.gapUs ?? 0;
  const agesUs = new Float64Array(keys);
  const misses = new Float64Array(keys);
  for (let key = 0; key < keys; key += 1) {
    const read = reads[key]!;
    // Reads that a cache in front spaces out evenly fit fewer hits into one `ttl` than random reads.
    const quietUs = ttlUs <= frontGapUs ? ttlUs : frontGapUs * (1 - Math.min(1, frontGapUs * read) / 2);
    const loss = lossRate(read, writes?.[key] ?? 0, evictedAfterUs);
    const hits = read * meanLifeUs(loss, ttlUs - quietUs);
    misses[key] = read / (1 + hits);
    // The last read was the miss that began a cycle, or any one of its hits.
    const hitsBefore = random.next() * (1 + hits) - 1;
    agesUs[key] = idleUs[key]! + (hitsBefore <= 0 ? 0 : quietUs + limitForLifeUs(loss, hitsBefore / read));
  }
  return { agesUs, order, misses, gapUs: writes || evictedAfterUs < Infinity ? 0 : ttlUs };
}

/** e^−x for x ≥ 0, to within 0.0001. The exact function would take most of the time that warming needs. */
function decay(x: number): number {
  const y = x / 16;
  let growth = 1 + y * (1 + y * (1 / 2 + y / 6));
  for (let step = 0; step < 4; step += 1) growth *= growth;
  return 1 / growth;
}

/** The rate at which an entry is invalidated or evicted. */
function lossRate(read: number, written: number, evictedAfterUs: number): number {
  const exponent = (read + written) * evictedAfterUs;
  if (read === 0 || exponent > 30) return written;
  return (read + written) / Math.max(1e-12, 1 - decay(exponent)) - read;
}

/** The mean life of an entry that is lost at this rate, and expires after `limitUs` at the latest. */
const meanLifeUs = (loss: number, limitUs: number): number =>
  loss * limitUs < 1e-6 ? limitUs : (1 - decay(loss * limitUs)) / loss;

/** The inverse of `meanLifeUs`. */
const limitForLifeUs = (loss: number, lifeUs: number): number =>
  loss * lifeUs < 1e-6 ? lifeUs : -ln(1 - loss * lifeUs) / loss;
