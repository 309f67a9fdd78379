/**
 * A system's configuration as the model uses it. Parts and links are referenced by index, times are in µs, and shares
 * are 0–1.
 */
import type { NetworkSettings } from '../kernel/network.ts';
import type { FleetConfig } from './fleet/types.ts';
import type { Kind, LinkKind } from './kinds.ts';
import type { LinkPolicy, PartPolicy } from './traffic/types.ts';

export { kinds, linkKinds } from './kinds.ts';
export type { Kind, LinkKind } from './kinds.ts';

export const spreads = ['fixed', 'exponential', 'lognormal'] as const;
/** The distribution of service times around their mean. */
export type Spread = (typeof spreads)[number];

export const balances = ['round-robin', 'least', 'random', 'two-choices', 'hash', 'range'] as const;
/** How a replica is chosen for a call. */
export type Balance = (typeof balances)[number];

/** A possible callee, by link index. The shares within a choice add up to 1. */
export interface Option {
  readonly link: number;
  readonly share: number;
  /** Links that take its share while its callee is down. The consumers of a queue compete with these for messages. */
  readonly fallbacks?: readonly number[];
}

/**
 * Calls made in parallel. `lookup` queries a cache-aside cache unless an earlier one hit. `miss` runs only if all
 * caches missed.
 */
export interface Step {
  readonly when: 'always' | 'lookup' | 'miss';
  readonly choices: readonly (readonly Option[])[];
  /** The share of the requests that take this step. Absent if all do. */
  readonly share?: number;
}

/** A part, which is one component of the system, such as a service with all of its replicas. */
export interface NodeConfig extends FleetConfig, PartPolicy {
  /** A letter, then letters, digits and `_`; replicas are `id-1`, `id-2`, … */
  readonly id: string;
  /** The name as the author wrote it. */
  readonly name: string;
  readonly label: string;
  readonly kind: Kind;
  readonly zones: readonly string[];
  /** The calls made for each request, as sequential steps. */
  readonly steps: readonly Step[];
  /** One-way messages sent for each request, to one option of each choice. */
  readonly sends?: Step['choices'];
  /** Another part takes over when it is down, once the failure has been detected. */
  readonly hasStandby?: boolean;
  /** 0–64. */
  readonly replicas: number;
  /** The number of requests that each replica handles concurrently. */
  readonly workers: number;
  /** Mean service time in µs. */
  readonly timeUs: number;
  readonly spread: Spread;
  /** For `lognormal`, the squared coefficient of variation: variance ÷ mean². */
  readonly variation: number;
  /** The queue capacity of each replica. */
  readonly queue: number;
  /** The fraction of requests that fail after being processed. */
  readonly errors: number;
  readonly balance: Balance;
  /** The fraction of requests whose mean service time is `slowTimeUs`. */
  readonly slowShare: number;
  readonly slowTimeUs: number;
  /** For clients, the mean rate of random arrivals per second. 0 if `users` is set. */
  readonly rate: number;
  /** The number of closed-loop users, who wait for a response and then think. 0 if `rate` is set. */
  readonly users: number;
  readonly thinkUs: number;
  readonly keys: number;
  readonly skew: number;
  readonly entries: number;
  /** Infinity means that entries never expire. */
  readonly ttlUs: number;
  readonly coalesce: boolean;
  readonly stale: boolean;
  /** For a database, the fraction of requests that are writes. */
  readonly writes: number;
  /** For a caller, the largest `writes` among the databases that it calls. */
  readonly writing: number;
  /** The replication lag of read replicas, in µs. */
  readonly lagUs: number;
  readonly visibilityUs: number;
  readonly maxDeliveries: number;
  /** An external service's rate limit in requests per second. 0 means unlimited. */
  readonly limit: number;
}

export interface LinkConfig extends LinkPolicy, NetworkSettings {
  /** For example, `api>postgres`. */
  readonly id: string;
  readonly from: number;
  readonly to: number;
  readonly label: string;
  /** Absent for an ordinary call. */
  readonly kind?: LinkKind;
  /** Infinity means no timeout. */
  readonly timeoutUs: number;
  readonly retries: number;
  /** The delay before the first retry. It doubles with each further retry. */
  readonly backoffUs: number;
  /** The maximum random jitter added to each backoff. */
  readonly backoffJitterUs: number;
  /** The fraction of open calls that can be retries. 1 means unlimited. */
  readonly budget: number;
  /** The number of consecutive errors that opens the circuit breaker. 0 disables it. */
  readonly breaker: number;
  /** The maximum number of concurrent calls. 0 means unlimited. */
  readonly inFlight: number;
  readonly fanOut: number;
  readonly always: boolean;
  /** The callee is a cache-aside cache: on a miss, the caller fetches the value and stores it there. */
  readonly isBeside: boolean;
  /** Its calls use different keys from the request that makes them. */
  readonly hasOwnKeys?: boolean;
  /**
   * No request uses it, because it closes a cycle, leads to clients or has the kind `drawn`. Start-up calls still can.
   */
  readonly closesCycle: boolean;
}

export interface SystemConfig {
  readonly nodes: readonly NodeConfig[];
  readonly links: readonly LinkConfig[];
}

/** Whether the sender continues without waiting for a response. */
export const isOneWay = ({ kind }: LinkConfig): boolean =>
  kind === 'async' || kind === 'replication' || kind === 'telemetry';

/** Whether a request holds its worker during downstream calls. Caches and queues serve other requests meanwhile. */
export const holdsWorker = (kind: Kind): boolean => kind !== 'cache' && kind !== 'queue';

/** Whether a part is scaled to zero. Its callers treat it as down, although nothing has crashed. */
export const isEmpty = ({ kind, replicas }: NodeConfig): boolean => replicas === 0 && kind !== 'clients';
