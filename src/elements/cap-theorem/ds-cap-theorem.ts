import type { ActionsOf } from '../../models/kernel/action-table.ts';
import type { actionTable } from '../../models/cap-theorem/action-table.ts';
import type { CapState } from '../../models/cap-theorem/state.ts';
import type { CapConfig } from '../../models/cap-theorem/config.ts';
import type { ReadoutsOf } from '../../story/concept.ts';
import { define } from '../base/page/define.ts';
import { DsDiagram } from '../base/diagram.ts';
import { setting } from '../../story/settings/settings.ts';
import type { SettingProperties } from '../../story/settings/settings.ts';
import { concept } from './cap-theorem.concept.ts';
import { settings as own } from '../../models/cap-theorem/settings.ts';
import type { readouts } from './cap-theorem.words.ts';

/**
 * A replicated key-value store with clients on both sides of a partition. It shows which requests are rejected, stale or
 * in conflict under each CAP trade-off, based on the responses that clients actually receive.
 *
 * Hints are counted but not drawn. To show hinted handoff, start from `<ds-replication scenario="leaderless">`.
 *
 * Sources: `cp` uses read and write quorums, and a write first queries the highest version (Attiya, Bar-Noy and Dolev;
 * Gifford). `ap` uses Dynamo's coordinators, hints and vector clocks. `ca` orders all requests on one node. Consistency
 * and availability are defined as in Gilbert and Lynch (2002).
 *
 * @summary Consistency or availability during a partition.
 * @tag ds-cap-theorem
 * @cssprop [--ds-replica=#9A78FF] - Colour of replicas and the messages between them.
 * @cssprop [--ds-client=#4E8CFF] - Colour of clients and their requests.
 * @cssprop [--ds-ok=#3ECF8E] - Colour of a property that holds.
 * @cssprop [--ds-fail=#FF5A68] - Colour of the partition and lost messages.
 */
export class DsCapTheorem
  extends DsDiagram<CapConfig, CapState, CapTheoremReadouts, CapTheoremActions>
  implements SettingProperties<typeof own>
{
  protected override readonly concept = concept;
  /** What to preserve in a partition: consistency (`cp`) or availability (`ap`). `ca` assumes that partitions never happen. */
  @setting(own) choose!: string;
  /** Number of replicas. */
  @setting(own) replicas!: number;
  /** Replicas that a read queries, capped at `replicas` with a warning. Defaults to a majority for `cp`, otherwise 1. */
  @setting(own) readQuorum!: number;
  /**
   * Replicas that a write waits for, capped at `replicas` with a warning. Defaults to a majority for `cp`, 1 for `ap` and
   * all for `ca`.
   */
  @setting(own) writeQuorum!: number;
  /** Sides of the partition, such as `n1|n2,n3`. Unlisted nodes join the last side. Isolates the first node by default. */
  @setting(own) partition!: string;
  /** When the partition starts. */
  @setting(own) partitionAt!: number;
  /** When the partition heals. A built-in story ends before that, unless it is about `resolve`. */
  @setting(own) healAt!: number;
  /** Total reads per simulated second. */
  @setting(own) readRate!: number;
  /** Total writes per simulated second. */
  @setting(own) writeRate!: number;
  /** How long a client waits for a response. */
  @setting(own) timeout!: number;
  /** How `ap` handles concurrent versions: keep the latest timestamp (`lww`), keep both (`siblings`) or `merge` them. */
  @setting(own) resolve!: string;
  /**
   * Makes `cp` use Dynamo-style quorums: reads skip the write-back phase, and writes do not query the highest version.
   * Reads then need only `read-quorum` live replicas, but R + W > N no longer guarantees linearizability.
   */
  @setting(own) noWriteBack!: boolean;
  /** One-way latency of each message. */
  @setting(own) latency!: number;
  /** Maximum random delay added to the latency, uniformly distributed. */
  @setting(own) jitter!: number;
  /** Fraction of messages that are lost. */
  @setting(own) loss!: number;
}

export type CapTheoremReadouts = ReadoutsOf<typeof readouts>;
/** The actions by name, with the arguments that `act()` takes for each. */
export type CapTheoremActions = ActionsOf<typeof actionTable>;

declare global {
  interface HTMLElementTagNameMap {
    'ds-cap-theorem': DsCapTheorem;
  }
}

define('ds-cap-theorem', DsCapTheorem);
