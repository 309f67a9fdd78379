/** Metrics of a run. */
import { outcomeAt, totalsOf } from './outcomes.ts';
import type { TwoPhaseCommitState } from './state.ts';

/** The number of transactions that the means cover. */
const LAST = 16;

export function readoutsOf(state: TwoPhaseCommitState, nowUs: number) {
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
    /** The number of participants that have committed the latest transaction. */
    participantsCommitted: all.filter((each) => outcomeAt(state, each, latest) === 'commit').length,
    /** The number of participants that have voted yes and do not know the decision. */
    awaitingDecision: all.filter(({ id, log }) =>
      [...log].some(
        ([transaction, { decision }]) => decision === null && transactions.get(transaction)?.yes.includes(id),
      ),
    ).length,
    /** The number of participants for which the decision is overdue. */
    inDoubt: all.filter(({ inDoubt }) => inDoubt.size > 0).length,
    /** The longest time that a lock has been held, in ms, including current locks. */
    longestLock: Math.max(stats.longestLockUs, state.longestCrashedLockUs, ...held) / 1000,
    /** Means over recently finished transactions, or null if there are none. */
    messages: mean('messages'),
    forcedWrites: mean('forcedWrites'),
    /** No transaction was committed at one participant and aborted at another. */
    atomic: stats.mixed === 0,
    /** No participant was ever in doubt. */
    unblocked: stats.doubts === 0,
    ...state.counters,
  };
}
