/** Settings for event streaming. An empty `commit` is derived from `delivery`, and a `visibilityTimeout` of −1 from `receive`. */
import type { SettingTable } from '../kernel/settings.ts';

const HOUR = 3_600_000;

export const settings = {
  mode: { kind: 'enum', fallback: 'stream', words: ['stream', 'queue'], change: 'restart' },
  topic: { kind: 'string', fallback: 'orders', change: 'restart' },
  brokers: { kind: 'integer', fallback: 3, min: 1, max: 7, change: 'restart' },
  partitions: { kind: 'integer', fallback: 3, min: 1, max: 256, change: 'restart' },
  replicationFactor: { kind: 'integer', fallback: 3, min: 1, max: 7, change: 'restart' },
  minInsyncReplicas: { kind: 'integer', fallback: 2, min: 1, max: 7, change: 'live' },
  acks: { kind: 'enum', fallback: 'all', words: ['all', '1', '0'], change: 'live' },
  delivery: {
    kind: 'enum',
    fallback: 'at-least-once',
    words: ['at-most-once', 'at-least-once', 'exactly-once'],
    change: 'live',
  },
  producers: { kind: 'integer', fallback: 2, min: 0, max: 6, change: 'restart' },
  groups: {
    kind: 'string',
    fallback: 'A:3,B:1,C:1',
    length: 320,
    change: 'restart',
    alias: 'consumers',
    aliasPrefix: 'A:',
  },
  assignor: {
    kind: 'enum',
    fallback: 'range',
    words: ['range', 'round-robin', 'cooperative-sticky', 'uniform'],
    change: 'restart',
  },
  partitioner: {
    kind: 'enum',
    fallback: 'round-robin',
    words: ['round-robin', 'key', 'sticky'],
    change: 'live',
  },
  produceRate: { kind: 'number', fallback: 4, min: 0, max: 100, change: 'live' },
  processTime: { kind: 'duration', fallback: 300, min: 0, max: HOUR, change: 'live' },
  commit: { kind: 'enum', fallback: '', words: ['after', 'before', 'auto'], change: 'live' },
  autoCommitInterval: { kind: 'duration', fallback: 5000, min: 1, max: HOUR, change: 'live' },
  retention: { kind: 'duration', fallback: 60_000, min: 1000, max: 24 * HOUR, change: 'live' },
  compaction: { kind: 'boolean', change: 'live' },
  sessionTimeout: { kind: 'duration', fallback: 10_000, min: 1000, max: HOUR, change: 'live' },
  brokerSession: { kind: 'duration', fallback: 3000, min: 500, max: HOUR, change: 'live' },
  replicaLag: { kind: 'duration', fallback: 5000, min: 500, max: HOUR, change: 'live' },
  uncleanElection: { kind: 'boolean', change: 'live' },
  visibilityTimeout: {
    kind: 'duration',
    fallback: -1,
    min: 100,
    max: 12 * HOUR,
    change: 'live',
  },
  maxDeliveries: { kind: 'integer', fallback: 5, min: 1, max: 1000, change: 'live' },
  prefetch: { kind: 'integer', fallback: 1, min: 1, max: 100, change: 'live' },
  receive: { kind: 'enum', fallback: 'push', words: ['push', 'poll'], change: 'live' },
  latency: { kind: 'duration', fallback: 250, min: 0, max: 10_000, change: 'live' },
  jitter: { kind: 'duration', fallback: 0, min: 0, max: 10_000, change: 'live' },
  loss: { kind: 'share', fallback: 0, change: 'live' },
} as const satisfies SettingTable;
