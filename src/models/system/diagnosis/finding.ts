/** The statements that a diagnosis can make. The element's English table must have a string for each key. */

/**
 * One true statement about a system. Its text is the string `system.<key>`, which shows only values that stand still,
 * such as settings. Measurements change too fast to be read in a sentence.
 */
export interface Finding<Key extends FindingKey = FindingKey> {
  readonly key: Key;
  /** The parts that it mentions, by placeholder name. */
  readonly parts?: Readonly<Record<string, number>>;
  readonly values?: Readonly<Record<string, number>>;
}

/** A statement that a second one, `<key>-rest`, can explain. */
export type DetailedKey =
  | 'capped'
  | 'cut'
  | 'down'
  | 'down-part'
  | 'failing'
  | 'frozen'
  | 'limited'
  | 'open'
  | 'overdue'
  | 'shed'
  | 'throttled';

export type FleetKey =
  | 'starting'
  | 'restart-crash'
  | 'restart-probe'
  | 'restart-overflow'
  | 'overflowed'
  | 'unhealthy'
  | 'unnoticed'
  | 'needs'
  | 'scaled-cpu'
  | 'scaled-workers'
  | 'at-maximum'
  | 'contention'
  | 'cpu'
  | 'hot-shard'
  | 'lost-shards';

export type TrafficKey =
  | 'lost'
  | 'duplicates'
  | 'deduplicated'
  | 'outbox'
  | 'displaced'
  | 'expired'
  | 'lifo'
  | 'hedged';

export type FindingKey =
  | DetailedKey
  | `${DetailedKey}-rest`
  | `fleet.${FleetKey}`
  | `traffic.${TrafficKey}`
  | `over-${'slow' | 'slow-part' | 'down' | 'missed' | 'retries' | 'retried' | 'held' | 'many' | 'primary'}`
  | `steady-${'stragglers' | 'fan-out'}`
  | `limit-${'requests' | 'messages' | 'fan-out' | 'pace'}`
  | 'absorbs'
  | 'begins'
  | 'bypassed'
  | 'cut-part'
  | 'errors'
  | 'frozen-part'
  | 'hanging'
  | 'idle'
  | 'limit'
  | 'lossy'
  | 'more-faults'
  | 'not-awaited'
  | 'not-required'
  | 'quiet'
  | 'rejects'
  | 'replaced'
  | 'retrying-calls'
  | 'slowed'
  | 'stale'
  | 'starved'
  | 'steady'
  | 'timeouts'
  | 'undelivered'
  | 'unready'
  | 'waits-for'
  | 'over';
