/**
 * Quality levels, and detecting when rendering is too slow. Only consecutive frames are measured: a single frame after
 * a pause, or ten per second while the user drags a slider, says nothing about the machine's speed.
 */
import type { FrameClock } from '../painter.ts';
import type { Frame } from '../view.ts';

/** A frame that costs more counts as slow, weighted by its length. */
const SLOW_MS = 42;

/** A quality level. Edges are antialiased at every level, because a jagged picture looks worse than the 2D one. */
interface QualityLevel {
  /** The maximum pixel ratio. */
  readonly most: number;
  /** The cost of a frame that is too slow for this level. */
  readonly slowMs: number;
}

/** The device's pixel ratio, up to a limit. */
const ratioUpTo = (most: number, enlarged = 1): number => Math.min(most, (globalThis.devicePixelRatio || 1) * enlarged);

/** The quality levels to try before falling back to 2D. Resolution goes first, and then half of the frames. */
const LADDER: readonly QualityLevel[] = [
  ...[2, 1.5, 1].map((most) => ({ most, slowMs: SLOW_MS })),
  { most: 1, slowMs: 2 * SLOW_MS },
];

/**
 * The highest pixel ratio at rest, and the largest picture that may be sharper than a moving one. The shared buffers take
 * 40 bytes for each pixel and never shrink, and some phones have none with a longer side.
 */
const SHARPEST = { ratio: 3, pixels: 2_500_000, side: 4096 } as const;

/** The pixel ratio of a picture at rest. It is drawn only once, so only memory limits it. */
export function restingRatio({ width, height, enlarged }: Pick<Frame, 'width' | 'height' | 'enlarged'>): number {
  const { ratio, pixels, side } = SHARPEST;
  const fitting = Math.min(ratio, Math.sqrt(pixels / (width * height)), side / Math.max(width, height));
  return ratioUpTo(Math.max(LADDER[0]!.most, fitting), enlarged);
}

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
  /** The number of measured frames that were not slow. */
  onTime = 0;
  #last = 0;
  #run = 0;
  #debt = 0;

  /**
   * Records a frame. Several diagrams drawn in the same frame count once.
   * @returns Whether quality must drop.
   */
  note({ frame, lastFrameMs: ms }: Omit<FrameClock, 'now'>, slowMs = SLOW_MS): boolean {
    if (frame === this.#last) return false;
    const follows = frame === this.#last + 1;
    this.#last = frame;
    if (!follows || ms === null || ms > ASLEEP_MS) {
      this.#run = 0;
      return false;
    }
    this.#run += 1;
    if (this.#run <= WARM_UP) return false;
    if (ms <= slowMs) this.onTime += 1;
    this.#debt = ms > slowMs ? this.#debt + Math.min(MAX_FRAME_DEBT, ms / slowMs) : Math.max(0, this.#debt - CREDIT);
    return this.#debt >= LIMIT;
  }
}

/** How long quality stays lowered at first, in ms, and how much longer after each retry that fails. */
const FIRST_PAUSE_MS = 10_000;
const PAUSE_GROWTH = 4;
/** After this many frames on time, slow frames are a new busy moment, and not the rest of the previous one. */
const CALM_FRAMES = 120;
/** After this many frames on time at full quality, a retry has succeeded. */
const PROVEN_FRAMES = 1200;

/**
 * Lowers the quality of moving pictures while frames are slow, down to 2D. Other work on the page slows frames just as a
 * weak GPU does, so full quality is tried again after a pause. No timer ends that pause, because a resting diagram must
 * stay idle.
 */
export class Quality {
  readonly #clock: FrameClock;
  #rung = 0;
  #isExhausted = false;
  #pace = new Pace();
  #pauseMs = 0;
  #retryAt = Infinity;
  /** Whether a fallback to 2D has been forgiven since full quality last proved itself. */
  #hasForgiven = false;

  constructor(clock: FrameClock) {
    this.#clock = clock;
  }

  get #level(): QualityLevel {
    return LADDER[this.#rung]!;
  }

  /**
   * The pixel ratio of a moving picture.
   * @param enlarged - The scale factor of a page that is shown enlarged.
   */
  ratio(enlarged?: number): number {
    return ratioUpTo(this.#level.most, enlarged);
  }

  /** Whether even the lowest level was slow, and it is too early to try again. */
  get isTooSlow(): boolean {
    return this.#isExhausted && !this.#isRetryDue;
  }

  /** A retry on a page that is still busy would only lengthen the next pause. */
  get #isRetryDue(): boolean {
    return this.#clock.now() >= this.#retryAt && (this.#clock.lastFrameMs ?? 0) <= SLOW_MS;
  }

  /** Returns to full quality if the pause is over. */
  recover(): void {
    if (this.#isRetryDue) this.#retry();
  }

  /** Ends a fallback to 2D early. It does so only once, or a slow GPU would change views with every pause. */
  forgive(): void {
    if (!this.isTooSlow || this.#hasForgiven) return;
    this.#hasForgiven = true;
    this.#retry();
  }

  #retry(): void {
    this.#rung = 0;
    this.#isExhausted = false;
    this.#retryAt = Infinity;
    this.#pace = new Pace();
  }

  /** Records a frame of a moving picture. */
  noteFrame(): void {
    if (!this.#pace.note(this.#clock, this.#level.slowMs)) return;
    const { onTime } = this.#pace;
    this.#pace = new Pace();

    if (this.#rung === 0) {
      const hasRetryFailed = this.#pauseMs > 0 && onTime < PROVEN_FRAMES;
      this.#pauseMs = hasRetryFailed ? this.#pauseMs * PAUSE_GROWTH : FIRST_PAUSE_MS;
      this.#hasForgiven &&= hasRetryFailed;
    }
    if (this.#rung === 0 || onTime < CALM_FRAMES) this.#stepDown();
  }

  /** Skips the levels that make no difference on this screen. */
  #stepDown(): void {
    const level = this.#level;
    const lower = LADDER.findIndex(
      (rung, at) => at > this.#rung && (rung.slowMs > level.slowMs || ratioUpTo(rung.most) < ratioUpTo(level.most)),
    );
    if (lower < 0) this.#isExhausted = true;
    else this.#rung = lower;
    this.#retryAt = this.#clock.now() + this.#pauseMs;
  }
}
