/**
 * Decides which display frames the page draws: up to about 60 a second, or a steady 30 or 20 where the machine cannot
 * keep up. It goes by the frames' timestamps, because a timer would drift against the display.
 */

/** One frame at 60 Hz, in ms. */
const frameMs = 1000 / 60;

/**
 * The rates, from the highest.
 * - Two drawn frames are at least `leastMs` apart, and beyond `mostMs` the second is late. Both lie between two frames
 *   of the common displays, so that rounded timestamps give the same answer every time.
 * - A late frame adds 1 to a debt, any other pays off `credit`, and at `mostDebt` the rate is given up. The highest rate
 *   is the most tolerant, since halving it is worse than a late frame now and then.
 * - `overrunMs` is how far frames may exceed the rate's time, on average, for the rate to be tried again.
 */
const rates = [
  { leastMs: 12.9, mostMs: 23.9, credit: 0.15, mostDebt: 24, overrunMs: 2.5 },
  { leastMs: 30, mostMs: 40.9, credit: 0.08, mostDebt: 6, overrunMs: 1 },
  { leastMs: 43.2, mostMs: 62, credit: 0, mostDebt: Infinity, overrunMs: 0 },
];
/** The frames to watch before trying a higher rate. Each try makes it four times as many, so that the rate settles. */
const patience = { first: 90, most: 1440 };
/** A drag, a seek or a new step is followed by a transition, whose costly frames say nothing about playback. In ms. */
const transitionMs = 1200;
/** The time between frames that give way to loading, in ms. */
const pauseMs = 100;

/** The last drawn frame, and what the display frames since then have shown. */
interface Drawn {
  readonly time: number;
  readonly now: number;
  /** The time until the browser was ready for another frame. This includes its own rendering. */
  busyMs?: number;
  /** The timestamp of the latest display frame, and the shortest time between two of them. */
  seenAt: number;
  periodMs?: number;
}

export class FrameRate {
  /** What the last drawn frame cost, in ms, without the wait for its turn. Null if the frames were interrupted. */
  lastMs: number | null = null;
  #level = 0;
  #last: Drawn | null = null;
  #isHurried = false;
  #pausesUntil = 0;
  #judgesFrom = 0;
  #debt = 0;
  #patience = patience.first;
  #watched = 0;
  #overrunMs = 0;

  /** Draws the next display frame, whatever the rate. */
  hurry(): void {
    this.#isHurried = true;
  }

  /** Call when no further frame is wanted. */
  rest(): void {
    this.#last = null;
    this.#pausesUntil = 0;
  }

  /** Leaves a slow machine time to load the page. Its code is still cold, so these frames do not decide the rate. */
  giveWay(time: number): void {
    this.rest();
    this.#pausesUntil = time + pauseMs;
  }

  /** Whether the next frame follows such a pause, and no reader is waiting for it. */
  get givesWay(): boolean {
    return this.#pausesUntil > 0 && !this.#isHurried;
  }

  /**
   * Call in every display frame. Returns whether to draw it.
   *
   * @param time - The frame's timestamp.
   * @param now - When the frame's callback began, which is later if the main thread was busy.
   */
  isDue(time: number, now: number): boolean {
    this.lastMs = null;
    if (this.givesWay && time < this.#pausesUntil) return false;
    if (this.#isHurried) this.#judgesFrom = time + transitionMs;
    const last = this.#last;
    if (last) {
      const intervalMs = time - last.time;
      const { leastMs, mostMs } = rates[this.#level]!;
      const busyMs = (last.busyMs ??= now - last.now);
      if (intervalMs < leastMs && !this.#isHurried) {
        last.periodMs = Math.min(last.periodMs ?? Infinity, time - last.seenAt);
        last.seenAt = time;
        return false;
      }
      // To save power, a display may run at 30 Hz, and then have no earlier frame.
      const isLate = intervalMs > Math.max(mostMs, leastMs + (last.periodMs ?? 0));
      this.lastMs = isLate ? intervalMs : Math.min(intervalMs, busyMs);
      if (time >= this.#judgesFrom) this.#judge(isLate, busyMs);
    }
    this.#last = { time, now, seenAt: time };
    this.#pausesUntil = 0;
    this.#isHurried = false;
    return true;
  }

  #judge(isLate: boolean, busyMs: number): void {
    const level = this.#level;
    const { credit, mostDebt } = rates[level]!;
    this.#debt = Math.max(0, this.#debt + (isLate ? 1 : -credit));
    if (this.#debt >= mostDebt) return this.#use(level + 1);
    if (level === 0) return;
    // One long task, or a hidden tab, must not outweigh the other frames.
    this.#overrunMs += Math.min(frameMs, Math.max(0, busyMs - level * frameMs));
    if (++this.#watched < this.#patience) return;
    if (this.#overrunMs / this.#watched < rates[level - 1]!.overrunMs) {
      this.#patience = Math.min(patience.most, 4 * this.#patience);
      this.#use(level - 1);
    }
    this.#watched = this.#overrunMs = 0;
  }

  #use(level: number): void {
    this.#level = level;
    this.#debt = this.#watched = this.#overrunMs = 0;
  }
}
