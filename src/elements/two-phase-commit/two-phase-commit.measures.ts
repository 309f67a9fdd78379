/** The readouts and their units. The reference is generated from these comments. */
import { unitsOf } from '../../story/text/measures.ts';
import type { readouts } from './two-phase-commit.words.ts';

export const measures = unitsOf<typeof readouts>()({
  /** Transactions that committed. */
  committed: 'count',
  /** Transactions that aborted. */
  aborted: 'count',
  /** Participants that have committed the latest transaction. */
  participantsCommitted: 'count',
  /** Participants that have voted yes and do not know the decision, so that they can neither commit nor abort. */
  awaitingDecision: 'count',
  /** Participants that are up, have voted yes, and have waited too long for the decision. */
  inDoubt: 'count',
  /** Longest time that a lock was held. */
  longestLock: 'ms',
  /** Mean messages per transaction, over the last 16 that finished, without those between coordinators. */
  messages: 'ratio',
  /** Mean forced writes for the same transactions, without those of standby coordinators. */
  forcedWrites: 'ratio',
  /** Whether every transaction ended the same way at every participant. */
  atomic: 'yes-no',
  /** Whether no participant was ever in doubt. */
  unblocked: 'yes-no',
});
