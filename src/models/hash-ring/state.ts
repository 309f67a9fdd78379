import type { Algorithm, Schemes } from './algorithms/index.ts';
import { schemes as allWays } from './algorithms/index.ts';
import { moduloOwners } from './algorithms/modulo.ts';
import type { Placed } from './algorithms/scheme.ts';
import type { HashRingConfig } from './config.ts';
import { makeKeys, keyName } from './keys.ts';
import type { MoveReport } from './moves.ts';
import type { Placement } from './placement.ts';
import { circle, tokenLimit } from './ring.ts';
import type { Member } from './ring.ts';

export type { Algorithm } from './algorithms/index.ts';

export interface Server {
  /** Its id is `s<number>`. Numbers start at 1 and are never reused within a run. */
  readonly number: number;
  readonly name: string | null;
  readonly weight: number;
  /** A crashed server stays in the list but leaves the ring. */
  readonly up: boolean;
  /** Position of its single pinned token, in [0, 1), or null for hashed tokens. */
  readonly pinned: number | null;
}

/** A key travelling around the circle. Positions are in turns, clockwise from 0. */
export interface Walk {
  readonly id: string;
  readonly key: string;
  readonly from: number;
  /** Position of the owner's token. May exceed 1. */
  readonly to: number;
  /** Server number; 0 when there is none. */
  readonly owner: number;
  readonly startUs: number;
  readonly endUs: number;
  /** Prevents counting the arrival twice, because a change of owner schedules it again. */
  readonly arrived: boolean;
  /** When the walk is removed. Until then, the key rests at its token. */
  readonly forgetUs: number;
}

/** A key handed from one server to another after a change. */
export interface HandOver {
  readonly key: number;
  readonly from: number;
  readonly to: number;
  readonly startUs: number;
  readonly endUs: number;
}

export interface Change {
  readonly kind: 'join' | 'leave' | 'crash' | 'recover' | 'rebuild';
  /** Server number; 0 for a rebuild. */
  readonly server: number;
  /** The server's name, if it was given one by `add`. */
  readonly name?: string;
  /** Whether the token limit changed every server's token count, which also moves keys between other servers. */
  readonly retokened: boolean;
  readonly atUs: number;
}

/** A completed lookup. Positions are in turns, clockwise from 0. */
export interface Lookup {
  readonly key: string;
  readonly position: number;
  /** Position of the owner's token, or null if there are no tokens. */
  readonly token: number | null;
  readonly owners: readonly string[];
  /** The full servers that the key skipped. */
  readonly full: readonly string[];
}

/** Declare counters here. They become readouts, and are not hashed: see `kernel/counters.ts`. */
export const initialCounters = {};

export interface HashRingState {
  config: HashRingConfig;
  servers: readonly Server[];
  nextServer: number;
  /** Keys that a reader or scenario added, after the generated ones. */
  addedKeys: readonly string[];
  /** Positions that override key hashes. */
  pinnedKeys: ReadonlyMap<string, number>;
  placement: Placement;
  walks: readonly Walk[];
  nextWalk: number;
  handOvers: readonly HandOver[];
  /** Handovers under the comparison algorithm. */
  comparedHandOvers: readonly HandOver[];
  lastChange: Change | null;
  lastMove: MoveReport | null;
  /** The comparison algorithm's move report for the same change. */
  lastCompared: MoveReport | null;
  lastLookup: Lookup | null;
  lookups: number;
  readonly counters: typeof initialCounters;
}

export const serverId = (number: number): string => `s${number}`;

/** Default server name: A, B, …, Z, then A1, B1, … */
export function usualName(number: number): string {
  const round = Math.floor((number - 1) / 26);
  return String.fromCharCode(65 + ((number - 1) % 26)) + (round === 0 ? '' : String(round));
}

/** Servers on the ring, sorted by number. */
export const liveServers = (servers: readonly Server[]): readonly Server[] => servers.filter(({ up }) => up);

/** Tokens per unit of weight, reduced to keep the total within 16,384. Can be below 1 with large weights. */
export function effectiveVnodes(vnodes: number, servers: readonly Server[]): number {
  const total = (of: number): number => servers.reduce((sum, server) => sum + tokensOf(server, of), 0);
  if (total(vnodes) <= tokenLimit) return vnodes;
  const weight = servers.reduce((sum, server) => sum + server.weight, 0);
  const whole = Math.floor(tokenLimit / weight);
  // Token counts are rounded and at least 1, so reserve one token per server.
  return whole >= 1 && total(whole) <= tokenLimit ? whole : (tokenLimit - servers.length) / weight;
}

/** A server's token count: proportional to its weight, rounded and clamped to 1–1,024. */
export const tokensOf = (server: Server, vnodes: number): number =>
  Math.max(1, Math.min(1024, Math.round(vnodes * server.weight)));

function sameKeys(a: HashRingConfig, b: HashRingConfig): boolean {
  return a.keys === b.keys && a.hash === b.hash && a.keySkew === b.keySkew;
}

type Placing = Pick<HashRingState, 'config' | 'servers' | 'addedKeys' | 'pinnedKeys'>;

/** Computes the current placement. Reuses the key set from `before` if it is unchanged. */
export function place(
  state: Placing,
  schemes: Schemes,
  before?: { readonly state: Omit<Placing, 'servers'>; readonly placement: Placement },
): Placement {
  const { config, servers, addedKeys, pinnedKeys } = state;
  const vnodes = effectiveVnodes(config.vnodes, servers);
  const members = liveServers(servers).map((server): Member => ({
    number: server.number,
    weight: server.weight,
    tokens: tokensOf(server, vnodes),
    pinned: server.pinned,
  }));
  const reuse =
    before &&
    sameKeys(before.state.config, config) &&
    before.state.addedKeys === addedKeys &&
    before.state.pinnedKeys === pinnedKeys;
  const keys = reuse
    ? before.placement.keys
    : makeKeys(
        [...Array.from({ length: config.keys }, (_, rank) => keyName(rank)), ...addedKeys],
        config.hash,
        config.keySkew,
        pinnedKeys,
      );
  const earlier = (algorithm: Algorithm): Placed | null => {
    if (!before) return null;
    return before.state.config.algorithm === algorithm
      ? before.placement
      : before.state.config.compare === algorithm
        ? before.placement.compared
        : null;
  };
  const by = (algorithm: Algorithm): Placed =>
    schemes[algorithm].place({
      members,
      keys,
      hash: config.hash,
      loadFactor: config.loadFactor,
      before: earlier(algorithm),
    });
  return {
    ...by(config.algorithm),
    keys,
    vnodes,
    compared: config.compare === 'none' ? null : by(config.compare),
    modulo: moduloOwners(members, keys.hashes),
  };
}

/** The scheme of the configured algorithm. */
export const schemeOf = ({ config }: Pick<HashRingState, 'config'>): Schemes[Algorithm] => allWays[config.algorithm];

export const turnOf = (position: number): number => position / circle;
