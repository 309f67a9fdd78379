/** The model's timers, with the data that each one carries. */
import type { NetworkTimers, TypedWorld } from '../kernel/dispatch.ts';

export interface Timers extends NetworkTimers {
  readonly beat: number;
  readonly tick: number;
  readonly 'late-beat': number;
  readonly fate: number;
  readonly client: null;
  readonly order: null;
  readonly timeout: { readonly id: string; readonly attempt: number };
}

export type World = TypedWorld<Timers>;
