/** Converts element settings (ms) to the model's config (µs). */
import { microseconds, pieces } from '../kernel/grammar.ts';
import { optionalConfig } from '../kernel/optional-config.ts';
import { settingsBy } from '../kernel/settings.ts';
import type { GivenSettings } from '../kernel/settings.ts';
import type { AssignorName } from './assignors/index.ts';
import type { GroupConfig, QueueConfig } from './cluster.ts';
import type { Partitioner } from './partitioner.ts';
import { settings as table } from './settings.ts';
import { microsecondsFrom, wholeWithin, within } from '../kernel/ranges.ts';

/** Keyed by element property name. */
export type QueueSettings = GivenSettings;

const oneOf = <T extends string>(value: unknown, choices: readonly T[]): T =>
  choices.find((choice) => choice === value) ?? choices[0]!;

/**
 * Parses `A:3,B:1@latest` as name, member count (0–16) and offset reset policy. Skips malformed items. Kafka's default
 * policy is `latest`, but with it, a crash before the first commit loses records under every delivery guarantee.
 */
export function parseGroups(text: string): readonly GroupConfig[] {
  const groups: GroupConfig[] = [];
  for (const item of pieces(text)) {
    const [, name, members, reset] = /^([\p{L}\p{N}_.-]{1,64}):(\d{1,2})(?:@(earliest|latest))?$/u.exec(item) ?? [];
    if (
      name === undefined ||
      members === undefined ||
      Number(members) > 16 ||
      groups.some((group) => group.name === name)
    )
      continue;
    groups.push({ name, members: Number(members), reset: reset === 'latest' ? 'latest' : 'earliest' });
  }
  return groups.slice(0, 8);
}

/** RabbitMQ's `consumer_timeout`. */
const CONSUMER_TIMEOUT_US = 1_800_000_000;
/** Amazon SQS's default. */
const VISIBILITY_TIMEOUT_US = 30_000_000;

function redelivery(ms: number, isPushed: boolean): Pick<QueueConfig, 'visibilityTimeoutUs' | 'hasConsumerTimeout'> {
  if (ms !== table.visibilityTimeout.fallback)
    return { visibilityTimeoutUs: microsecondsFrom(ms, table.visibilityTimeout) };
  return isPushed
    ? { visibilityTimeoutUs: CONSUMER_TIMEOUT_US, hasConsumerTimeout: true }
    : { visibilityTimeoutUs: VISIBILITY_TIMEOUT_US };
}

export function queueConfig(settings: QueueSettings): QueueConfig {
  const values = settingsBy(table, settings);
  const brokers = wholeWithin(values.brokers, table.brokers);
  const replicationFactor = wholeWithin(values.replicationFactor, table.replicationFactor, brokers);
  const delivery = oneOf<QueueConfig['delivery']>(values.delivery, ['at-least-once', 'at-most-once', 'exactly-once']);
  const mode = oneOf<QueueConfig['mode']>(values.mode, ['stream', 'queue']);
  const receive = oneOf<QueueConfig['receive']>(values.receive, ['push', 'poll']);
  return {
    mode,
    topic: values.topic.trim() || table.topic.fallback,
    brokers,
    partitions: wholeWithin(values.partitions, table.partitions),
    replicationFactor,
    minInsyncReplicas: wholeWithin(values.minInsyncReplicas, table.minInsyncReplicas, replicationFactor),
    acks: oneOf<QueueConfig['acks']>(values.acks, ['all', '1', '0']),
    delivery,
    producers: wholeWithin(values.producers, table.producers),
    groups: parseGroups(values.groups),
    assignor: oneOf<AssignorName>(values.assignor, ['range', 'round-robin', 'cooperative-sticky', 'uniform']),
    partitioner: oneOf<Partitioner>(values.partitioner, ['round-robin', 'key', 'sticky']),
    produceRate: within(values.produceRate, table.produceRate),
    processTimeUs: microseconds(values.processTime),
    commit: oneOf<QueueConfig['commit']>(
      values.commit === '' ? (delivery === 'at-most-once' ? 'before' : 'after') : values.commit,
      ['after', 'before', 'auto'],
    ),
    autoCommitUs: microsecondsFrom(values.autoCommitInterval, table.autoCommitInterval),
    retentionUs: microsecondsFrom(values.retention, table.retention),
    compaction: values.compaction === true,
    sessionTimeoutUs: microsecondsFrom(values.sessionTimeout, table.sessionTimeout),
    ...redelivery(values.visibilityTimeout, mode === 'queue' && receive === 'push'),
    maxDeliveries: wholeWithin(values.maxDeliveries, table.maxDeliveries),
    prefetch: wholeWithin(values.prefetch, table.prefetch),
    receive,
    latencyUs: microseconds(values.latency),
    jitterUs: microseconds(values.jitter),
    loss: Math.min(1, Math.max(0, values.loss)),
    brokerSessionUs: microsecondsFrom(values.brokerSession, table.brokerSession),
    replicaLagUs: microsecondsFrom(values.replicaLag, table.replicaLag),
    uncleanElection: values.uncleanElection === true,
    ...optionalConfig(table, values),
  };
}
