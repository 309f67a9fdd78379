/** Configuration and state for replica probes, restarts and scaling. All of it is absent unless a page uses it. */
import type { OptionalConfig } from '../../kernel/optional-config.ts';
import type { fleetSettings } from './settings.ts';

export interface FleetConfig extends OptionalConfig<typeof fleetSettings> {
  /** Links on which a replica needs a successful call before it serves requests. */
  readonly needs?: readonly number[];
}

export type Metric = 'cpu' | 'workers';
export type CrashCause = 'crash' | 'probe' | 'overflow';

export interface Lifecycle {
  /** The replica is `up` only while `running`. A `stopped` one is not restarted; a `lost` one went down with its zone. */
  phase: 'running' | 'stopped' | 'lost' | 'backoff' | 'booting' | 'connecting';
  sinceUs: number;
  /** The end of `backoff` or `booting`. */
  untilUs: number;
  /** Crashes since the backoff was last reset, and the cause of the crash that it is recovering from. */
  crashes: number;
  cause: CrashCause | null;
  /** The id of each pending timer or job. Events with any other id are stale. */
  pending: Readonly<Record<string, number>>;
  /** The verdict of the probes, which lags behind a crash. Without probes, whether it is running. */
  isHealthy: boolean;
  /** It has just started, and has neither failed a probe nor passed enough of them. */
  isUnprobed: boolean;
  /** Consecutive probe results that contradict `isHealthy`. */
  streak: number;
  /** Consecutive failed probes in this phase. A process is not killed for those of the one before it. */
  failures: number;
  /** Needed links without a successful call, each with its consecutive failures. */
  unmet: ReadonlyMap<number, number>;
  /** Out of rotation. */
  isEjected: boolean;
}

/** A replica's resource usage from `fromUs` to `atUs`. */
export interface Usage {
  /** Jobs that are running on a core. */
  readonly working: Set<number>;
  /** Jobs that have a worker but are waiting for a core, oldest first, with their work in µs. */
  readonly runQueue: Map<number, number>;
  fromUs: number;
  atUs: number;
  /** Utilisation × time, µs. */
  cpu: number;
  workers: number;
}

export interface Autoscaler {
  readonly timer: number;
  /** The recommendations within the stabilization window. */
  readonly recommendations: readonly { readonly atUs: number; readonly replicas: number }[];
  readonly lastStep: {
    readonly atUs: number;
    readonly from: number;
    readonly to: number;
    readonly metric: Metric;
    readonly load: number;
  } | null;
}
