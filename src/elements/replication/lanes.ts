/** Converts logs to cells for the picture and the table. */
import { isSevered } from '../../models/kernel/network-state.ts';
import { commonPoint } from '../../models/replication/history.ts';
import { bestCopy, LAG_US } from '../../models/replication/lag.ts';
import type { Lag } from '../../models/replication/lag.ts';
import { endOf } from '../../models/replication/log.ts';
import type { ReplicationState, Server } from '../../models/replication/state.ts';

/** A server's state at one position. Only a primary has `unconfirmed` records. */
export interface Cell {
  readonly state: 'applied' | 'flushed' | 'received' | 'unconfirmed' | 'missing';
  /** Set if the record came from another primary. */
  readonly role?: 'fail';
}

/**
 * The first position shown, shared by all servers. It advances several at a time, so records stay still long enough to
 * read.
 */
export function firstShown(state: ReplicationState, slots: number, start = 1): number {
  const last = endOf(state.servers.get(state.primary)!.log);
  const step = Math.max(1, Math.floor(slots / 3));
  const first = start + step * Math.max(0, Math.ceil((last + 1 - start - slots) / step));
  // All logs move on far enough for the lost writes too, so that each number stays in one column.
  const lastLost = Math.max(...[...state.servers.values()].flatMap((server) => lostOn(state, server)));
  return Math.max(first, Math.min(lastLost - slots + 1, last));
}

/** The last position that a server's log shares with the current primary's. Later records came from another primary. */
export const ownUpTo = ({ ledger }: ReplicationState, { history }: Server): number =>
  commonPoint(history, ledger.history);

/** The number of records that a server must discard before it can follow the primary. */
export const divergent = (state: ReplicationState, server: Server): number =>
  Math.max(0, endOf(server.log) - ownUpTo(state, server));

/**
 * The positions of confirmed records that are permanently lost: only this crashed server has them, and it has been
 * replaced.
 */
export function lostOn(state: ReplicationState, server: Server): readonly number[] {
  if (server.up || server.id === state.primary) return [];
  const count = Math.min(divergent(state, server), state.stats.lastLost ?? 0);
  return Array.from({ length: count }, (_, at) => ownUpTo(state, server) + 1 + at);
}

function stateAt({ log, flushed, applied, role, waiting }: Server, lsn: number): Cell['state'] {
  if (lsn > endOf(log)) return 'missing';
  if (role === 'primary') return lsn >= (waiting[0]?.lsn ?? Infinity) || lsn > flushed ? 'unconfirmed' : 'applied';
  return lsn <= applied ? 'applied' : lsn <= flushed ? 'flushed' : 'received';
}

/** A server's cells for the positions starting at `first`. */
export function cellsOf(state: ReplicationState, server: Server, first: number, slots: number): readonly Cell[] {
  const own = ownUpTo(state, server);
  return Array.from({ length: slots }, (_, at): Cell => {
    const lsn = first + at;
    const cell = stateAt(server, lsn);
    if (cell === 'missing') return { state: cell };
    return { state: cell, ...(lsn > own ? { role: 'fail' } : {}) };
  });
}

/** Whether a server still acts as the primary after being replaced. */
export const isDeposed = (state: ReplicationState, { id, role }: Server): boolean =>
  role === 'primary' && id !== state.primary;

/** A server's status, as a text key. */
export function statusOf(
  state: ReplicationState,
  server: Server,
): 'primary' | 'deposed' | 'replica' | 'crashed' | 'frozen' | 'diverged' | 'unreached' | 'cut' {
  if (!server.up) return 'crashed';
  if (server.frozen) return 'frozen';
  if (isDeposed(state, server)) return 'deposed';
  if (server.role === 'primary') return 'primary';
  if (server.diverged) return 'diverged';
  if (server.upstream !== null && isSevered(state, server.upstream, server.id)) return 'cut';
  return server.upstream === null || !server.connected ? 'unreached' : 'replica';
}

/** Whether the lag has reached the model's reporting threshold. */
export const isOver = ({ entries, ms }: Lag): boolean => entries > 0 && ms * 1000 >= LAG_US;

/** The confirmed positions that are at risk. Null if there are none. */
export function atRiskRange(state: ReplicationState): { readonly from: number; readonly to: number } | null {
  const { lsn } = bestCopy(state);
  const { confirmed } = state.ledger;
  return confirmed > lsn ? { from: lsn + 1, to: confirmed } : null;
}
