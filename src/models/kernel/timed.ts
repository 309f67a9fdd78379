import type { Action } from './model.ts';

/** An action at a time, in simulated ms. */
export interface TimedAction extends Action {
  readonly timeMs: number;
  /** The conditions that it is still waiting for. A run leaves such an action out. */
  readonly when?: string;
  /** It comes from `fault`. */
  readonly isFault?: true;
  /** For a repair in `fault`, the index of the command that it undoes. A rehearsal gives it that command's target. */
  readonly undoes?: number;
}

/** A change of the playback rate, in simulated ms per second. It does not affect the run. */
export interface Pace {
  readonly fromMs: number;
  readonly pace: number;
}

/** Holds up what is written for this time or later, until its conditions hold. The model keeps running. */
export interface Wait {
  readonly timeMs: number;
  readonly when: string;
  /** The attribute of a setting that is a moment of the story, such as `heal-at`, and is held up too. */
  readonly postpones?: string | undefined;
}
