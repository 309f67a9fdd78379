import type { ActionsOf } from '../../models/kernel/action-table.ts';
import type { actionTable } from '../../models/replication/action-table.ts';
import type { StrategyConfig, StrategyState } from '../../models/replication/strategies.ts';
import type { ReadoutsOf } from '../../story/concept.ts';
import { define } from '../base/page/define.ts';
import { DsDiagram } from '../base/diagram.ts';
import { setting } from '../../story/settings/settings.ts';
import type { SettingProperties } from '../../story/settings/settings.ts';
import type { readouts as peerReadouts } from './peers.words.ts';
import { concept } from './replication.concept.ts';
import { settings as own } from '../../models/replication/settings.ts';
import type { readouts } from './replication.words.ts';

/**
 * A primary that ships its log to replicas, showing the latency and data loss of each replication mode when servers fail.
 * It also models multi-leader and leaderless replication.
 *
 * To show your own data, set `initial="name=Alex"` and use the actions `write key=name value=Sam` and `read r1 key=name`,
 * as the figure `stale-profile` does. This works in every mode. `write-rate="0"` stops the other writes.
 *
 * In the scenario `divergent-rejoin`, a deposed primary keeps taking writes and discards them when it rejoins. The
 * scenario `leaderless` shows read repair and hinted handoff.
 *
 * Sources: PostgreSQL for streaming, synchronous and cascading replication, timelines and pg_rewind; MySQL for the
 * semi-synchronous fallback; Dynamo for quorums, version vectors, hinted handoff and read repair.
 *
 * @summary Synchronous, semi-synchronous and asynchronous replication.
 * @tag ds-replication
 * @cssprop [--ds-follower=#38CDEB] - Colour of the primary and of the records it sends.
 * @cssprop [--ds-replica=#9A78FF] - Colour of replicas and acknowledgements.
 * @cssprop [--ds-client=#4E8CFF] - Colour of the client.
 * @cssprop [--ds-fail=#FF5A68] - Colour of lag, of writes at risk and of cuts.
 */
export class DsReplication
  extends DsDiagram<StrategyConfig, StrategyState, ReplicationReadouts, ReplicationActions>
  implements SettingProperties<typeof own>
{
  protected override readonly concept = concept;
  /**
   * `async` confirms a write without waiting for replicas, `semi-sync` waits for one, and `sync` waits for all or for
   * `standbys`. With `multi-leader`, every server accepts and forwards writes. `leaderless` uses quorums.
   */
  @setting(own) mode!: string;
  /**
   * Number of replicas, excluding the primary. At 0, `sync` and `semi-sync` block. For `multi-leader` and `leaderless`,
   * the total number of servers, at least 1.
   */
  @setting(own) replicas!: number;
  /**
   * Acknowledgements required for a write, overriding `standbys` and `mode`. A value above `replicas` blocks writes, with
   * a warning.
   */
  @setting(own) acks!: number;
  /** When a replica's acknowledgement counts: once the record is `received`, `flushed` to disk, or `applied` and readable. */
  @setting(own) ackAt!: string;
  /**
   * How long a write waits before the primary falls back to `async`, after which a failover can lose confirmed writes.
   * Defaults to 10 s for `semi-sync`, as in MySQL, and otherwise to `never`.
   */
  @setting(own) degradeAfter!: number;
  /** Client writes per simulated second. */
  @setting(own) writeRate!: number;
  /** One-way latency to each replica; the last value repeats. Keep it below `failover-after`, or connections time out. */
  @setting(own) latency!: string;
  /** Maximum random delay added to the latency, uniformly distributed. */
  @setting(own) jitter!: number;
  /** Fraction of messages that are lost. They are retransmitted after a timeout. */
  @setting(own) loss!: number;
  /** The replicas that a synchronous primary waits for, such as `all`, `first 2` (by id) or `any 2`. The default depends on `mode`. */
  @setting(own) standbys!: string;
  /** Time to flush to disk on each replica; the last value repeats. The primary uses the first. */
  @setting(own) flushTime!: string;
  /** Time for a flushed record to become readable on each replica; the last value repeats. */
  @setting(own) applyTime!: string;
  /** `manual` waits for the `promote` action. `auto` promotes the most up-to-date replica after `failover-after`. */
  @setting(own) failover!: string;
  /** Time without contact before the primary is considered dead. */
  @setting(own) failoverAfter!: number;
  /** Stops the old primary during a failover, so that two primaries never accept writes at once. */
  @setting(own) fencing!: boolean;
  /** Minimum time between a replica's attempts to reconnect. PostgreSQL's `wal_retrieve_retry_interval` defaults to 5 s. */
  @setting(own) reconnectInterval!: number;
  /** Values that every server starts with, such as `name=Alex, city=Oslo`. Change one with `write key=name value=Sam`. */
  @setting(own) initial!: string;
  /** Where the client reads back its writes that have no key. */
  @setting(own) readFrom!: string;
  /** For `leaderless`, the number of servers that a read queries. 0 means a majority. */
  @setting(own) readQuorum!: number;
  /** For `leaderless`, the number of servers that must store a write. 0 means a majority. */
  @setting(own) writeQuorum!: number;
  /** For `multi-leader` and `leaderless`, whether to keep the latest of two concurrent versions (`lww`) or both (`siblings`). */
  @setting(own) resolve!: string;
}

/** Which readouts exist depends on the mode. Check `mode` to narrow the type. */
export type ReplicationReadouts = ReadoutsOf<typeof readouts> | ReadoutsOf<typeof peerReadouts>;
/** The actions by name, with the arguments that `act()` takes for each. */
export type ReplicationActions = ActionsOf<typeof actionTable>;

declare global {
  interface HTMLElementTagNameMap {
    'ds-replication': DsReplication;
  }
}

define('ds-replication', DsReplication);
