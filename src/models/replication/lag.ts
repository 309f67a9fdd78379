/** Replication lag, and the writes that a failover would lose. */
import { endOf, recordAt } from './log.ts';
import type { ReplicationState, Server } from './state.ts';
import type { Context } from './context.ts';
import { confirmedAfter, isPromotable, sharedUpTo } from './state.ts';

/** A standby is lagging if its oldest unapplied record is older than this, in µs. Each doubling is reported again. */
export const LAG_US = 200_000;

export interface Lag {
  /** Number of the current primary's records that are not visible on this server. */
  readonly entries: number;
  /**
   * Age of the oldest of them, in ms. As in monitoring tools, it compares both servers' clocks, so skew distorts it.
   */
  readonly ms: number;
}

/** How far a server is behind the current primary, even if that is down. */
export function lagOf(state: ReplicationState, server: Server, nowUs: number): Lag {
  const primary = state.servers.get(state.primary)!;
  const shown = sharedUpTo(state, server, server.applied);
  const entries = Math.max(0, endOf(primary.log) - shown);
  if (server === primary || entries === 0) return { entries: 0, ms: 0 };
  // If the primary no longer has that record, fall back to this server's last applied one.
  const last =
    recordAt(server.log, server.applied)?.clockUs ?? (server.applied === server.log.base ? server.log.baseClockUs : 0);
  const clockUs = recordAt(primary.log, shown + 1)?.clockUs ?? last;
  return { entries, ms: Math.max(0, nowUs + server.skewUs - clockUs) / 1000 };
}

/** Emits an event when a standby starts lagging, doubles its lag or catches up. */
export function reportLag({ state, world }: Context, server: Server): void {
  if (server.role !== 'standby') return;
  const { entries, ms } = lagOf(state, server, world.nowUs);
  const us = ms * 1000;
  let level = 0;
  for (let limit = LAG_US; us >= limit && level < 20; limit *= 2) level += 1;
  const isOver = server.lagging > 0 && us < LAG_US / 2;
  if (level <= server.lagging && !isOver) return;
  server.lagging = isOver ? 0 : level;
  world.emit('replication.lag', { node: server.id, entries, ms });
}

/**
 * The replica that would keep the most writes in a failover now, and the last position that it has. While none can be
 * promoted, a failover has to wait for one to return, so the disks of stopped replicas count.
 */
export function bestCopy(state: ReplicationState): { readonly id: string | null; readonly lsn: number } {
  const candidates = promotable(state);
  let best: ReturnType<typeof bestCopy> = { id: null, lsn: 0 };
  for (const server of candidates.length > 0 ? candidates : state.servers.values()) {
    const lsn = sharedUpTo(state, server, endOf(server.log));
    if (server.role === 'standby' && (best.id === null || lsn > best.lsn)) best = { id: server.id, lsn };
  }
  return best;
}

/** Confirmed writes that a failover would lose now. Those in flight are safe only once they arrive. */
export const atRisk = (state: ReplicationState): number => confirmedAfter(state.ledger, bestCopy(state).lsn);

/**
 * Confirmed writes that exist on no disk and in no message. No failover has counted them yet, and one may never happen.
 */
export function destroyed(state: ReplicationState): number {
  const { ledger, network, servers } = state;
  const onDisks = [...servers.values()].map((server) =>
    Math.max(sharedUpTo(state, server, endOf(server.log)), ...server.early.keys()),
  );
  const underWay = [...network.inFlight.values(), ...[...network.waiting.values()].flat()].map(({ message }) =>
    message.kind === 'ship' ? message.after + message.records.length : message.kind === 'base-backup' ? message.lsn : 0,
  );
  return confirmedAfter(ledger, Math.max(0, ...onDisks, ...underWay));
}

/** All confirmed writes that are permanently lost. */
export const lostInAll = (state: ReplicationState): number => state.stats.lost + destroyed(state);

const promotable = (state: ReplicationState): readonly Server[] =>
  [...state.servers.values()].filter((server) => isPromotable(state, server));

/**
 * When automatic failover fires unless a standby hears from the primary, in µs. Null if it is manual or has no
 * candidate.
 */
export function failsOverAtUs(state: ReplicationState): number | null {
  if (state.config.failover !== 'auto') return null;
  const heard = promotable(state)
    .filter(({ upstream }) => upstream === state.primary)
    .map(({ heardUs }) => heardUs);
  return heard.length === 0 ? null : Math.max(...heard) + state.config.failoverAfterUs;
}
