/**
 * Quality levels, and detecting when rendering is too slow. Only consecutive frames are measured: a single frame after
 * a pause, or ten per second while the user drags a slider, says nothing about the machine's speed.
 */
import type { FrameClock } from '../painter.ts';

/** A quality level. */
export interface QualityLevel {
  readonly antialias: boolean;
  /** The maximum pixel ratio. */
  readonly most: number;
}

/**
 * The pixel ratio to render at: the device's, capped by the quality level.
 * @param enlarged - The scale factor of a page that is shown enlarged.
 */
export const ratioFor = ({ most }: QualityLevel, enlarged = 1): number =>
  Math.min(most, (globalThis.devicePixelRatio || 1) * enlarged);

/** The quality levels to try before falling back to 2D. Antialiasing goes first, then resolution. */
export function ladder(): readonly QualityLevel[] {
  const coarse = globalThis.matchMedia?.('(pointer: coarse)').matches ?? false;
  const most = coarse ? 1.5 : 2;
  return [
    { antialias: true, most },
    ...[most, 1.5, 1].filter((ratio, i) => i === 0 || ratio < most).map((ratio) => ({ antialias: false, most: ratio })),
  ];
}

/** A frame that costs more counts as slow, weighted by its length. */
export const SLOW_MS = 42;
/** The number of frames to ignore at the start of a run, while shaders and code are still compiling. */
export const WARM_UP = 12;
/** The debt at which quality drops: this many barely slow frames, or a quarter as many that are four times as slow. */
const LIMIT = 24;
/** The debt that each on-time frame pays off. */
const CREDIT = 2;
/** The maximum debt from one frame, so that a single hiccup does not lower quality. */
const MAX_FRAME_DEBT = 4;
/** A longer frame means that the tab or machine was asleep. */
const ASLEEP_MS = 3000;

export class Pace {
  #last = 0;
  #run = 0;
  #debt = 0;

  /**
   * Records a frame. Several diagrams drawn in the same frame count once.
   * @returns Whether quality must drop. If so, the count restarts.
   */
  note({ frame, lastFrameMs: ms }: FrameClock): boolean {
    if (frame === this.#last) return false;
    const follows = frame === this.#last + 1;
    this.#last = frame;
    if (!follows || ms === null || ms > ASLEEP_MS) {
      this.#run = 0;
      return false;
    }
    this.#run += 1;
    if (this.#run <= WARM_UP) return false;
    this.#debt = ms > SLOW_MS ? this.#debt + Math.min(MAX_FRAME_DEBT, ms / SLOW_MS) : Math.max(0, this.#debt - CREDIT);
    if (this.#debt < LIMIT) return false;
    this.#debt = 0;
    this.#run = 0;
    return true;
  }
}
