/** Converts logs to cells for the picture and the readout. */
import type { ClusterState, Member } from '../../../models/raft-cluster/cluster.ts';
import { leaderOf } from '../../../models/raft-cluster/cluster.ts';
import { entryAt, termAt } from '../../../models/raft-cluster/log.ts';
import type { LogEntry } from '../../../models/raft-cluster/log.ts';
import type { Cell } from '../../../story/panel-content.ts';

const FREE: Cell = { state: 'free', text: '', tint: 0 };

/** Tint of a term, 1–6. */
export const tintOf = (term: number): number => (term < 1 ? 0 : ((term - 1) % 6) + 1);

export interface Lane {
  readonly member: Member;
  /** Index of the first cell. */
  readonly first: number;
  readonly cells: readonly Cell[];
}

/**
 * The first index shown. It is shared by all servers, so that entries line up, and advances several entries at a time,
 * so that records stay still long enough to read.
 */
export function firstShown(state: ClusterState, slots: number): number {
  let last = 0;
  for (const { node, up } of state.members.values()) if (up) last = Math.max(last, node.durable.log.lastIndex);
  const step = Math.max(1, Math.floor((slots - 1) / 2));
  return last <= slots ? 1 : 1 + step * Math.ceil((last - slots) / step);
}

/** Every server's log in a window of `slots` cells. A log that ends before the shared window shows its own tail. */
export function lanesOf(state: ClusterState, slots: number): readonly Lane[] {
  const shared = firstShown(state, slots);
  const leader = leaderOf(state);
  return [...state.members.values()].map((member) => {
    const { lastIndex } = member.node.durable.log;
    const first = lastIndex >= shared || lastIndex === 0 ? shared : Math.max(1, lastIndex - slots + 1);
    return {
      member,
      first,
      cells: Array.from({ length: slots }, (_, at) => cellAt(state, member, leader, first + at)),
    };
  });
}

export function cellAt(state: ClusterState, member: Member, leader: Member | null, index: number): Cell {
  const { log } = member.node.durable;
  const entry = entryAt(log, index);
  if (entry === undefined) return index <= log.snapshotIndex ? { state: 'solid', text: '', tint: 0 } : FREE;
  const cell = { text: String(entry.term), tint: tintOf(entry.term) };
  if (isCommittedOn(state, member, entry)) return { ...cell, state: 'solid' };
  if (leader !== null && leader !== member && conflictsWith(leader, entry)) return { ...cell, state: 'conflict' };
  return { ...cell, state: entry.command === '' ? 'dot' : 'hollow' };
}

/** Whether any leader has committed an entry. */
const isCommitted = ({ witness }: ClusterState, { index, term }: Pick<LogEntry, 'index' | 'term'>): boolean =>
  termAt(witness.committed, index) === term || index <= witness.committed.snapshotIndex;

/** Whether a server knows that an entry is committed. A crashed server has no commit index, so use the true one. */
function isCommittedOn(state: ClusterState, { node, up }: Member, entry: LogEntry): boolean {
  return up ? entry.index <= node.volatile.commitIndex : isCommitted(state, entry);
}

function conflictsWith(leader: Member, entry: LogEntry): boolean {
  const { log } = leader.node.durable;
  const own = termAt(log, entry.index);
  return own >= 0 && own !== entry.term && entry.index <= log.lastIndex;
}
