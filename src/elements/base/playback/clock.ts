import type { PlayedBy } from '../events.ts';

/**
 * What readers, scripts and markup use to control a diagram's time. It is the diagram's own `Player`, or a
 * `FollowerClock` while it follows another diagram. `Session.follow` replaces it, so do not keep a reference.
 */
export interface Clock {
  /** Whether the diagram is set to play. */
  readonly playing: boolean;
  /** Whether time is advancing. A follower uses its leader's play state instead. */
  readonly running: boolean;
  /** Whether playback has reached the end of the story or is waiting for the next reading step. */
  readonly over: boolean;
  /** Whether the run is open-ended, so that readers can see the effects of their actions. */
  readonly goesOn: boolean;
  /** Whether a figure or an introduction rests on its ending. */
  readonly isAtEnding: boolean;
  /** True while a long seek is in progress, here or in the leader. */
  readonly underway: boolean;

  play(by: PlayedBy): void;
  pause(by: PlayedBy): void;
  /** Lets the run continue past the story's end after a reader's action. With `now`, also resumes playback. */
  goOn(now: boolean): void;
  /**
   * Pauses and moves by `n` events in either direction. Returns the time in ms, without waiting if the step is
   * deferred.
   *
   * @param toMs - Where the step ends, if the caller knows it.
   */
  step(n: number, by: PlayedBy, toMs?: number): number;
  /**
   * Resolves when the seek finishes or is superseded.
   *
   * @param patient - As in `Seeking.go`.
   */
  seek(ms: number, branch?: string, patient?: boolean): Promise<void>;
  /** Resets to time 0. A saved run stays loaded. */
  reset(): void;
  /**
   * Plays the story again from its opening, without what the reader has done since. A saved run keeps its actions.
   *
   * @param still - What to show instead with reduced motion.
   */
  replay(still: 'opening' | 'outcome'): void;

  /** Runs `work` after the pending seek, or immediately if there is none. */
  afterSeek(work: () => void): void;
  /** As in `Seeking`. */
  deferIfFar(work: () => void): boolean;
  /** Finishes the pending seek synchronously. */
  finishSeek(): void;
  /** Cancels a long seek at the time it has reached. */
  cancelSeek(): void;
}
