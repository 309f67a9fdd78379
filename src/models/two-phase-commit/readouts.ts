/** Metrics of a run. */
import { outcomeAt, totalsOf } from './outcomes.ts';
import type { TwoPhaseCommitState } from './state.ts';

export interface TwoPhaseCommitReadouts extends Readonly<TwoPhaseCommitState['counters']> {
  readonly committed: number;
  readonly aborted: number;
  /** The number of participants that have committed the latest transaction. */
  readonly participantsCommitted: number;
  /** The number of participants that have voted yes and do not know the decision. */
  readonly awaitingDecision: number;
  /** The number of participants for which the decision is overdue. */
  readonly inDoubt: number;
  /** The longest time that a lock has been held, in ms, including current locks. */
  readonly longestLock: number;
  /** Means over recently finished transactions, or null if there are none. */
  readonly messages: number | null;
  readonly forcedWrites: number | null;
  /** No transaction was committed at one participant and aborted at another. */
  readonly atomic: boolean;
  /** No participant was ever in doubt. */
  readonly unblocked: boolean;
}

/** The number of transactions that the means cover. */
const LAST = 16;

export function readoutsOf(state: TwoPhaseCommitState, nowUs: number): TwoPhaseCommitReadouts {
  const { participants, transactions } = state;
  const stats = totalsOf(state);
  const all = [...participants.values()];
  const latest = `t${state.nextTransaction - 1}`;
  const held = all.flatMap(({ locks }) => [...locks.values()].map(({ sinceUs }) => nowUs - sinceUs));
  const done = [...transactions.values()].filter((each) => each.done).slice(-LAST);
  const mean = (of: 'messages' | 'forcedWrites'): number | null =>
    done.length === 0 ? null : done.reduce((sum, each) => sum + each[of], 0) / done.length;
  return {
    committed: stats.committed,
    aborted: stats.aborted,
    participantsCommitted: all.filter((each) => outcomeAt(state, each, latest) === 'commit').length,
    awaitingDecision: all.filter(({ id, log }) =>
      [...log].some(
        ([transaction, { decision }]) => decision === null && transactions.get(transaction)?.yes.includes(id),
      ),
    ).length,
    inDoubt: all.filter(({ inDoubt }) => inDoubt.size > 0).length,
    longestLock: Math.max(stats.longestLockUs, state.longestCrashedLockUs, ...held) / 1000,
    messages: mean('messages'),
    forcedWrites: mean('forcedWrites'),
    atomic: stats.mixed === 0,
    unblocked: stats.doubts === 0,
    ...state.counters,
  };
}
