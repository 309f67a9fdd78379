import type { Action } from './model.ts';

/** An action at a time, in simulated ms. */
export interface TimedAction extends Action {
  readonly timeMs: number;
}

/** A change of the playback rate, in simulated ms per second. It does not affect the run. */
export interface Pace {
  readonly fromMs: number;
  readonly pace: number;
}
