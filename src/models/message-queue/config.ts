/** Converts element settings (ms) to the model's config (µs). */
import { microseconds, pieces } from '../kernel/grammar.ts';
import { optionalConfig } from '../kernel/optional-config.ts';
import { settingsBy } from '../kernel/settings.ts';
import type { GivenSettings } from '../kernel/settings.ts';
import type { AssignorName } from './assignors/index.ts';
import type { GroupConfig, QueueConfig } from './cluster.ts';
import type { Partitioner } from './partitioner.ts';
import { settings as table } from './settings.ts';

/** Keyed by element property name. */
export type QueueSettings = GivenSettings;

const within = (value: unknown, low: number, high: number): number =>
  Math.min(high, Math.max(low, Math.trunc(Number(value))));
const oneOf = <T extends string>(value: unknown, choices: readonly T[]): T =>
  choices.find((choice) => choice === value) ?? choices[0]!;

/** Parses `A:3,B:1,C:1@earliest` as name, member count (0–16) and offset reset policy. Skips malformed items. */
export function parseGroups(text: string): readonly GroupConfig[] {
  const groups: GroupConfig[] = [];
  for (const item of pieces(text)) {
    const [, name, members, reset = 'latest'] =
      /^([\p{L}\p{N}_.-]{1,64}):(\d{1,2})(?:@(earliest|latest))?$/u.exec(item) ?? [];
    if (
      name === undefined ||
      members === undefined ||
      Number(members) > 16 ||
      groups.some((group) => group.name === name)
    )
      continue;
    groups.push({ name, members: Number(members), reset: reset === 'earliest' ? 'earliest' : 'latest' });
  }
  return groups.slice(0, 8);
}

export function queueConfig(settings: QueueSettings): QueueConfig {
  const values = settingsBy(table, settings);
  const brokers = within(values.brokers, 1, 7);
  const replicationFactor = within(values.replicationFactor, 1, brokers);
  const delivery = oneOf<QueueConfig['delivery']>(values.delivery, ['at-least-once', 'at-most-once', 'exactly-once']);
  return {
    mode: oneOf<QueueConfig['mode']>(values.mode, ['stream', 'queue']),
    topic: values.topic.trim() || table.topic.fallback,
    brokers,
    partitions: within(values.partitions, 1, 256),
    replicationFactor,
    minInsyncReplicas: within(values.minInsyncReplicas, 1, replicationFactor),
    acks: oneOf<QueueConfig['acks']>(values.acks, ['all', '1', '0']),
    delivery,
    producers: within(values.producers, 0, 6),
    groups: parseGroups(values.groups),
    assignor: oneOf<AssignorName>(values.assignor, ['range', 'round-robin', 'cooperative-sticky', 'uniform']),
    partitioner: oneOf<Partitioner>(values.partitioner, ['round-robin', 'key', 'sticky']),
    produceRate: Math.min(100, Math.max(0, values.produceRate)),
    processTimeUs: microseconds(values.processTime),
    commit: oneOf<QueueConfig['commit']>(
      values.commit === '' ? (delivery === 'at-most-once' ? 'before' : 'after') : values.commit,
      ['after', 'before', 'auto'],
    ),
    autoCommitUs: microseconds(values.autoCommitInterval, 1000),
    retentionUs: microseconds(values.retention, 1_000_000),
    compaction: values.compaction === true,
    sessionTimeoutUs: microseconds(values.sessionTimeout, 1_000_000),
    visibilityTimeoutUs: microseconds(values.visibilityTimeout, 100_000),
    maxDeliveries: within(values.maxDeliveries, 1, 1000),
    prefetch: within(values.prefetch, 1, 100),
    receive: oneOf<QueueConfig['receive']>(values.receive, ['push', 'poll']),
    latencyUs: microseconds(values.latency),
    jitterUs: microseconds(values.jitter),
    loss: Math.min(1, Math.max(0, values.loss)),
    brokerSessionUs: microseconds(values.brokerSession, 500_000),
    replicaLagUs: microseconds(values.replicaLag, 500_000),
    uncleanElection: values.uncleanElection === true,
    ...optionalConfig(table, values),
  };
}
