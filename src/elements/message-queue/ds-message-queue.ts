import type { ActionsOf } from '../../models/kernel/action-table.ts';
import type { actionTable } from '../../models/message-queue/action-table.ts';
import type { QueueConfig, QueueState } from '../../models/message-queue/cluster.ts';
import type { ReadoutsOf } from '../../story/concept.ts';
import { define } from '../base/page/define.ts';
import { DsDiagram } from '../base/diagram.ts';
import { setting } from '../../story/settings/settings.ts';
import type { SettingProperties } from '../../story/settings/settings.ts';
import { concept } from './message-queue.concept.ts';
import { settings as own } from '../../models/message-queue/settings.ts';
import type { readouts } from './message-queue.words.ts';

/**
 * Producers, brokers and consumer groups. It models either a Kafka topic, which is a partitioned, replicated log with
 * offsets and delivery guarantees, or a queue as in RabbitMQ and Amazon SQS, with visibility timeouts and dead letters.
 *
 * Sources: Apache Kafka for replication, idempotent and transactional producers and the classic group protocol; RabbitMQ
 * and Amazon SQS for acknowledgements, prefetch and redelivery.
 *
 * @summary Event streams and queues: partitions, offsets, consumer groups and delivery guarantees.
 * @tag ds-message-queue
 * @cssprop [--ds-client=#4E8CFF] - Colour of producers and their messages.
 * @cssprop [--ds-leader=#F6B93B] - Colour of brokers and records.
 * @cssprop [--ds-follower=#38CDEB] - Colour of the first group.
 * @cssprop [--ds-replica=#9A78FF] - Colour of the second group.
 * @cssprop [--ds-fail=#FF5A68] - Colour of cuts, losses and dead letters.
 */
export class DsMessageQueue
  extends DsDiagram<QueueConfig, QueueState, MessageQueueReadouts, MessageQueueActions>
  implements SettingProperties<typeof own>
{
  protected override readonly concept = concept;
  /** A `stream` is a log that each group reads at its own offset. A `queue` deletes each message once it is acknowledged. */
  @setting(own) mode!: string;
  /** Name of the topic or queue. */
  @setting(own) topic!: string;
  /** Number of brokers. */
  @setting(own) brokers!: number;
  /** Number of topic partitions. Up to 12 are drawn as rows of records, and more as bands. */
  @setting(own) partitions!: number;
  /** Replicas per partition, capped at `brokers`. */
  @setting(own) replicationFactor!: number;
  /** In-sync replicas required to accept a write with `acks="all"`, capped at `replication-factor`. */
  @setting(own) minInsyncReplicas!: number;
  /**
   * Whether producers wait for `all` in-sync replicas, the leader (`1`) or nothing (`0`). At-most-once delivery uses `0`,
   * and exactly-once uses `all`. With `all`, producers are idempotent, so retries create no duplicates.
   */
  @setting(own) acks!: string;
  /** The delivery guarantee. It controls how producers send, when consumers commit and whether they use transactions. */
  @setting(own) delivery!: string;
  /** Number of producers. */
  @setting(own) producers!: number;
  /**
   * Up to 8 consumer groups of up to 16 members, each written as `name:members`. A group without committed offsets
   * starts at the oldest record (`@earliest`). Append `@latest`, which is Kafka's default, to start it at the end of the
   * log. With several groups, a member is named after its group, as in “billing 2” or “Consumer B2”. Rename it by id,
   * as in `names="g1-1=east, g1-2=west"`.
   */
  @setting(own) groups!: string;
  /** How a group assigns partitions: in contiguous ranges, in rotation, or by moving as few as possible. */
  @setting(own) assignor!: string;
  /** How a record's partition is chosen: in rotation, by the murmur2 hash of its key, or unchanged until a batch is full. */
  @setting(own) partitioner!: string;
  /** Total records produced per simulated second. */
  @setting(own) produceRate!: number;
  /** Time that a consumer takes to process one record. */
  @setting(own) processTime!: number;
  /** Whether consumers commit `after` processing, `before` it or periodically (`auto`). The default depends on `delivery`. */
  @setting(own) commit!: string;
  /** Time between commits with `commit="auto"`. */
  @setting(own) autoCommitInterval!: number;
  /** How long committed records are kept. Kafka's default is 7 days. */
  @setting(own) retention!: number;
  /** Keeps the newest record of each key and removes older ones. */
  @setting(own) compaction!: boolean;
  /** Time without a heartbeat before a group removes a member, or a queue closes a connection. */
  @setting(own) sessionTimeout!: number;
  /** Time without a heartbeat before the controller considers a broker dead. */
  @setting(own) brokerSession!: number;
  /** How long a follower can lag before it is removed from the in-sync replicas. */
  @setting(own) replicaLag!: number;
  /** Lets the controller elect an out-of-sync replica if no other is available. */
  @setting(own) uncleanElection!: boolean;
  /**
   * In a queue, how long a delivered message stays hidden before it can be redelivered. Defaults to RabbitMQ's 30 minutes
   * with `receive="push"`, and to the 30 seconds of SQS with `receive="poll"`.
   */
  @setting(own) visibilityTimeout!: number;
  /** Deliveries, or processing attempts in a stream, before a message is dead-lettered. */
  @setting(own) maxDeliveries!: number;
  /** In a queue, the maximum number of unacknowledged messages per consumer. */
  @setting(own) prefetch!: number;
  /**
   * In a queue, whether the broker pushes messages as in RabbitMQ, or consumers poll as in SQS.
   * In a built-in story, a `visibility-timeout` makes `poll` the default.
   */
  @setting(own) receive!: string;
  /** One-way latency of each message. */
  @setting(own) latency!: number;
  /** Maximum random delay added to the latency, uniformly distributed. */
  @setting(own) jitter!: number;
  /** Fraction of messages that are lost. */
  @setting(own) loss!: number;
}

export type MessageQueueReadouts = ReadoutsOf<typeof readouts>;
/** The actions by name, with the arguments that `act()` takes for each. */
export type MessageQueueActions = ActionsOf<typeof actionTable>;

declare global {
  interface HTMLElementTagNameMap {
    'ds-message-queue': DsMessageQueue;
  }
}

define('ds-message-queue', DsMessageQueue);
