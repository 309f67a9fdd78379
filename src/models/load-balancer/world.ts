/** The model's timers, with the data that each one carries. */
import type { NetworkTimers, TypedWorld } from '../kernel/dispatch.ts';

export interface Timers extends NetworkTimers {
  readonly arrival: number;
  readonly done: readonly [backend: string, job: string];
  readonly probe: readonly [balancer: string, backend: string, timer: number];
  readonly 'probe-timeout': readonly [balancer: string, backend: string, probe: string];
  readonly deadline: readonly [balancer: string, request: string];
  readonly 'client-timeout': string;
  readonly 'drain-end': string;
  readonly drained: string;
}

export type World = TypedWorld<Timers>;
