import type { ActionsOf } from '../../models/kernel/action-table.ts';
import type { actionTable } from '../../models/two-phase-commit/action-table.ts';
import type { TwoPhaseCommitConfig } from '../../models/two-phase-commit/config.ts';
import { settings as own } from '../../models/two-phase-commit/settings.ts';
import type { TwoPhaseCommitState } from '../../models/two-phase-commit/state.ts';
import type { ReadoutsOf } from '../../story/concept.ts';
import { DsDiagram } from '../base/diagram.ts';
import { define } from '../base/page/define.ts';
import { setting } from '../../story/settings/settings.ts';
import type { SettingProperties } from '../../story/settings/settings.ts';
import { concept } from './two-phase-commit.concept.ts';
import type { readouts } from './two-phase-commit.words.ts';

/**
 * A transaction that commits on several databases or on none. It shows the votes, the decision, and how a participant
 * that voted yes holds its locks until it learns the outcome.
 *
 * Sources: Gray, Notes on Data Base Operating Systems (1978); Mohan, Lindsay and Obermarck, Transaction Management in the
 * R* Distributed Database Management System (1986), for presumed abort.
 *
 * @summary Atomic commit across several databases.
 * @tag ds-two-phase-commit
 * @cssprop [--ds-follower=#38CDEB] - Colour of the coordinator and its requests.
 * @cssprop [--ds-warn=#FFC95C] - Colour of participants in doubt.
 * @cssprop [--ds-replica=#9A78FF] - Colour of participants.
 * @cssprop [--ds-ok=#3ECF8E] - Colour of votes for a transaction, and of commits.
 * @cssprop [--ds-fail=#FF5A68] - Colour of votes against a transaction, and of aborts.
 */
export class DsTwoPhaseCommit
  extends DsDiagram<TwoPhaseCommitConfig, TwoPhaseCommitState, TwoPhaseCommitReadouts, TwoPhaseCommitActions>
  implements SettingProperties<typeof own>
{
  protected override readonly concept = concept;

  /** Number of databases in each transaction. */
  @setting(own) participants!: number;
  /**
   * With `presumed-abort`, a transaction missing from the coordinator's log counts as aborted, so aborts are not logged
   * or acknowledged. With `presumed-nothing`, aborts are logged and acknowledged like commits.
   */
  @setting(own) protocol!: string;
  /** Transactions per simulated second. */
  @setting(own) transactionRate!: number;
  /** Probability that a participant votes no. */
  @setting(own) abortShare!: number;
  /** How long the coordinator waits for votes, and a participant for the decision. */
  @setting(own) timeout!: number;
  /** One-way latency of each message. */
  @setting(own) latency!: number;
  /** Maximum random delay added to the latency, uniformly distributed. */
  @setting(own) jitter!: number;
  /** Fraction of messages that are lost. */
  @setting(own) loss!: number;
  /** Number of coordinators that replicate the log. With 3, any two can make progress. */
  @setting(own) coordinatorReplicas!: string;
}

export type TwoPhaseCommitReadouts = ReadoutsOf<typeof readouts>;
/** The actions by name, with the arguments that `act()` takes for each. */
export type TwoPhaseCommitActions = ActionsOf<typeof actionTable>;

declare global {
  interface HTMLElementTagNameMap {
    'ds-two-phase-commit': DsTwoPhaseCommit;
  }
}

define('ds-two-phase-commit', DsTwoPhaseCommit);
