/** Run statistics. Only totals, fixed-size windows and two bits for each request are kept. */
import { addBit, hasBit } from '../kernel/bit-set.ts';
import type { BitSet } from '../kernel/bit-set.ts';
import type { Call } from './messages.ts';

/** Counts finished requests whose node stayed alive throughout. */
export interface Tally {
  readonly asked: number;
  readonly answered: number;
}

export interface Unanswered extends Omit<Call, 'only'> {
  readonly node: string;
  readonly reason: string;
}

const KEPT = 128;

export const noTally: Tally = { asked: 0, answered: 0 };

export function makeStats() {
  return {
    answered: 0,
    refused: 0,
    timedOut: 0,
    /** Since the start, or since the corner or quorums last changed. */
    live: noTally,
    /** Per-node counts since the last partition. Empty before the first. */
    sinceCut: new Map<string, Tally>(),
    /** Ring buffer of the last 256 client latencies, in µs. */
    latenciesUs: [] as number[],
    nextLatency: 0,
    /** Number of concurrent version pairs found. */
    conflicts: 0,
    /** Acknowledged writes that were discarded in favour of a concurrent one. */
    lostWrites: 0,
    /** Bounded lists of recent conflict pairs, discarded writes and acknowledged writes. */
    pairs: [] as readonly string[],
    dropped: [] as readonly number[],
    acknowledged: [] as readonly number[],
    /** All discarded and acknowledged writes. A write in both is lost. Saved runs hash the lists above instead. */
    ever: { dropped: [] as BitSet, acknowledged: [] as BitSet } as const,
    /** The last 8 failed requests to live nodes, oldest first. */
    unanswered: [] as readonly Unanswered[],
    /** The last verdict emitted as `cap.verdict`. */
    verdict: { consistent: true, available: true },
  };
}

export type Stats = ReturnType<typeof makeStats>;

export function copyStats(stats: Stats): Stats {
  return {
    ...stats,
    sinceCut: new Map(stats.sinceCut),
    latenciesUs: stats.latenciesUs.slice(),
    ever: { dropped: stats.ever.dropped.slice(), acknowledged: stats.ever.acknowledged.slice() },
  };
}

export function countEnd(stats: Stats, node: string, answered: boolean): void {
  const counted = (tally: Tally): Tally => ({ asked: tally.asked + 1, answered: tally.answered + (answered ? 1 : 0) });
  stats.live = counted(stats.live);
  const since = stats.sinceCut.get(node);
  if (since !== undefined) stats.sinceCut.set(node, counted(since));
}

export function countUnanswered(stats: Stats, unanswered: Unanswered): void {
  stats.unanswered = [...stats.unanswered.slice(-7), unanswered];
}

/** Counts a conflict and returns true, unless this pair was already counted. */
export function countConflict(stats: Stats, pair: string): boolean {
  if (stats.pairs.includes(pair)) return false;
  stats.pairs = [...stats.pairs.slice(1 - KEPT), pair];
  stats.conflicts += 1;
  return true;
}

/** Records a discarded write. */
export function countDropped(stats: Stats, write: number): void {
  if (stats.dropped.includes(write)) return;
  stats.dropped = [...stats.dropped.slice(1 - KEPT), write];
  if (addBit(stats.ever.dropped, write) && hasBit(stats.ever.acknowledged, write)) stats.lostWrites += 1;
}

export function countAcknowledged(stats: Stats, write: number): void {
  stats.acknowledged = [...stats.acknowledged.slice(1 - KEPT), write];
  addBit(stats.ever.acknowledged, write);
  if (hasBit(stats.ever.dropped, write)) stats.lostWrites += 1;
}

/** Nearest-rank quantile of recent latencies in µs, or null. The kernel's would add its module to every first picture. */
export function latencyQuantile(stats: Stats, quantile: number): number | null {
  const sorted = stats.latenciesUs.slice().sort((a, b) => a - b);
  const rank = Math.max(1, Math.min(sorted.length, Math.floor(quantile * sorted.length + 0.9999999)));
  return sorted[rank - 1] ?? null;
}
