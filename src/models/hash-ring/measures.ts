/** Placement metrics, cached because placements are immutable. */
import type { Placed, Scheme } from './algorithms/scheme.ts';
import { countOf } from './algorithms/scheme.ts';
import { schemes } from './algorithms/index.ts';
import type { KeySet } from './keys.ts';
import { circle, ownedLengths } from './ring.ts';
import { liveServers, schemeOf } from './state.ts';
import type { HashRingState, Server } from './state.ts';

/** Keyed by server number, omitting servers that hold nothing. Shares are 0–1. */
export interface Measures {
  /** Share of whatever the algorithm divides: the circle, slots, table entries or keys. */
  readonly shares: ReadonlyMap<number, number>;
  /** Share of all requests, with keys weighted by popularity. */
  readonly keyShares: ReadonlyMap<number, number>;
  /** Number of keys. */
  readonly keys: ReadonlyMap<number, number>;
  readonly tokens: ReadonlyMap<number, number>;
}

const known = new WeakMap<Placed, Measures>();

/** Converts counts to fractions of `whole`. */
function parts(counts: ReadonlyMap<number, number>, whole: number): ReadonlyMap<number, number> {
  return new Map([...counts].map(([server, count]) => [server, count / whole]));
}

function measure({ ring, table, owners }: Placed, keys: KeySet, of: Scheme['of']): Measures {
  const requests = new Map<number, number>();
  for (let key = 0; key < owners.length; key += 1) {
    const owner = owners[key]!;
    requests.set(owner, (requests.get(owner) ?? 0) + keys.popularity[key]!);
  }
  const counts = countOf(owners);
  const shares =
    of === 'keys'
      ? parts(counts, owners.length)
      : of === 'circle'
        ? parts(ownedLengths(ring), circle)
        : parts(countOf(table), table.length);
  return { shares, keyShares: requests, keys: counts, tokens: countOf(ring.owners) };
}

function measured(placed: Placed, keys: KeySet, of: Scheme['of']): Measures {
  const made = known.get(placed) ?? measure(placed, keys, of);
  known.set(placed, made);
  return made;
}

export const measures = (state: Pick<HashRingState, 'placement' | 'config'>): Measures =>
  measured(state.placement, state.placement.keys, schemeOf(state).of);

/** Metrics for the comparison algorithm, or null if there is none. */
export function comparedMeasures({
  placement,
  config: { compare },
}: Pick<HashRingState, 'placement' | 'config'>): Measures | null {
  return placement.compared && compare !== 'none'
    ? measured(placement.compared, placement.keys, schemes[compare].of)
    : null;
}

/** A server's fair share among the live servers, 0–1. Weighted if the algorithm supports weights. */
export function dueShare(state: Pick<HashRingState, 'servers' | 'config'>, server: Server): number {
  const live = liveServers(state.servers);
  if (!server.up) return 0;
  return schemeOf(state).weighs ? server.weight / live.reduce((sum, { weight }) => sum + weight, 0) : 1 / live.length;
}

/**
 * The load by which servers are compared: lookups if key popularity is skewed, keys if two algorithms are being
 * compared, and otherwise whatever the algorithm divides.
 */
export function loads(state: Pick<HashRingState, 'placement' | 'config'>): {
  readonly of: Scheme['of'] | 'lookups';
  readonly shares: ReadonlyMap<number, number>;
} {
  const { shares, keyShares } = measures(state);
  const { keySkew, compare } = state.config;
  return keySkew > 0
    ? { of: 'lookups', shares: keyShares }
    : compare !== 'none'
      ? { of: 'keys', shares: keyShares }
      : { of: schemeOf(state).of, shares };
}

/**
 * Imbalance of `shares` (by default, the algorithm's): the maximum and the standard deviation, both relative to the
 * mean. `fromDue` is the standard deviation relative to each server's fair share, and differs only with unequal
 * weights. Null if no server holds anything.
 */
export function spread(
  state: HashRingState,
  shares = measures(state).shares,
): { readonly maxOverMean: number; readonly standardDeviation: number; readonly fromDue: number } | null {
  const live = liveServers(state.servers);
  if (!live.some(({ number }) => shares.has(number))) return null;
  const deviation = (each: readonly number[]): number =>
    Math.sqrt(each.reduce((sum, part) => sum + (part - 1) * (part - 1), 0) / each.length);
  const ofMean = live.map(({ number }) => (shares.get(number) ?? 0) * live.length);
  const ofDue = live.map((server) => (shares.get(server.number) ?? 0) / dueShare(state, server));
  return { maxOverMean: Math.max(...ofMean), standardDeviation: deviation(ofMean), fromDue: deviation(ofDue) };
}

/** The server with the largest share, or null if there is none. Ties go to the lowest number. */
export function largest(
  shares: ReadonlyMap<number, number>,
): { readonly number: number; readonly share: number } | null {
  const best = [...shares].filter(([number]) => number > 0).sort((a, b) => b[1] - a[1] || a[0] - b[0])[0];
  return best ? { number: best[0], share: best[1] } : null;
}
