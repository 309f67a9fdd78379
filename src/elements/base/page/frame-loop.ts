/** The page's shared frame loop. It runs only while a frame is requested, and at the rate that `FrameRate` allows. */
import type { FrameClock } from '../../../scene/painter.ts';
import { nextTask } from '../../../story/run/slices.ts';
import { FrameRate } from './frame-rate.ts';

export type FrameCallback = (now: number) => void;

/** Order within a frame: clocks advance, followers sync to them, then changes are drawn. */
export type Phase = 'move' | 'follow' | 'draw';

const phases: readonly Phase[] = ['move', 'follow', 'draw'];

/** The source of frames and time. Tests supply their own. */
export interface FrameSource {
  now(): number;
  request(callback: FrameCallback): number;
  cancel(handle: number): void;
  /** Starts a timer, and returns a function that cancels it. Without timers, nothing sleeps between frames. */
  after?(ms: number, callback: () => void): () => void;
  /** Whether the page needs the main thread for loading. */
  isLoading?(): boolean;
}

/** A page counts as loading for this long, in ms, since modules arrive after `load`, which may never fire. */
const loadingMs = { least: 4000, most: 10_000 };
/** While the page loads, a frame whose script takes this long, in ms, gives way to that. */
const costlyMs = 6;

const browserFrames: FrameSource = {
  now: () => performance.now(),
  request: (callback) => requestAnimationFrame(callback),
  cancel: (handle) => cancelAnimationFrame(handle),
  after(ms, callback) {
    const timer = setTimeout(callback, Math.ceil(ms));
    return () => clearTimeout(timer);
  },
  isLoading: () => performance.now() < (document.readyState === 'complete' ? loadingMs.least : loadingMs.most),
};

/** A frame that is being drawn. */
interface Work {
  readonly now: number;
  readonly errors: unknown[];
  scriptMs: number;
}

export class Ticker implements FrameClock {
  frame = 0;
  /** How often the loop has stopped because no frame was wanted. */
  rests = 0;
  readonly #rate = new FrameRate();
  readonly #source: FrameSource;
  readonly #waiting: { readonly [phase in Phase]: Set<FrameCallback> } = {
    move: new Set(),
    follow: new Set(),
    draw: new Set(),
  };
  /** It stays set while a frame is drawn, so that callbacks cannot schedule a second one. */
  #handle: number | null = null;
  #work: Work | null = null;

  constructor(source: FrameSource = browserFrames) {
    this.#source = source;
  }

  /** False if a test supplies the frames, so that no task runs between them. */
  get isReal(): boolean {
    return this.#source === browserFrames;
  }

  get lastFrameMs(): number | null {
    return this.#rate.lastMs;
  }

  /** Wall time in ms, for frame budgets. Never affects a run. */
  now(): number {
    return this.#source.now();
  }

  /**
   * Calls `callback` once in the next frame, or in this one if its phase has not run yet. Duplicate requests are
   * merged.
   */
  request(callback: FrameCallback, phase: Phase = 'move'): void {
    this.#waiting[phase].add(callback);
    this.#handle ??= this.#source.request((now) => this.#onFrame(now));
  }

  /** Calls back after a time, without frames. Returns a function that cancels this, or undefined if there are no timers. */
  after(ms: number, callback: () => void): (() => void) | undefined {
    return this.#source.after?.(ms, callback);
  }

  /** Lets the next frame come as soon as the display allows, because the reader is waiting for it. */
  hurry(): void {
    this.#rate.hurry();
  }

  cancel(callback: FrameCallback): void {
    for (const phase of phases) this.#waiting[phase].delete(callback);
    if (this.#handle === null || this.#work || this.#isWanted) return;
    this.#source.cancel(this.#handle);
    this.#goOn();
  }

  /** True while a frame is pending. */
  get active(): boolean {
    return this.#handle !== null;
  }

  get #isWanted(): boolean {
    return phases.some((phase) => this.#waiting[phase].size);
  }

  #onFrame(now: number): void {
    const { givesWay } = this.#rate;
    if (!this.#rate.isDue(now, this.now())) return this.#goOn();
    this.frame += 1;
    const work = (this.#work = { now, scriptMs: 0, errors: [] });
    if (givesWay) return void this.#drawInTasks(work);
    for (const phase of phases) this.#run(phase, work);
    this.#finish(work);
  }

  /** The script and the browser's rendering would make one long task together. */
  async #drawInTasks(work: Work): Promise<void> {
    for (const phase of phases) {
      await nextTask();
      this.#run(phase, work);
    }
    this.#finish(work);
  }

  #run(phase: Phase, work: Work): void {
    const due = [...this.#waiting[phase]];
    this.#waiting[phase].clear();
    const start = this.now();
    for (const callback of due) {
      try {
        callback(work.now);
      } catch (error) {
        work.errors.push(error);
      }
    }
    work.scriptMs += this.now() - start;
  }

  #finish({ now, scriptMs, errors }: Work): void {
    this.#work = null;
    if (scriptMs >= costlyMs && this.#source.isLoading?.()) this.#rate.giveWay(now);
    this.#goOn();
    // An error in one diagram must not stop the others, but must not be swallowed either.
    if (errors.length > 0) throw errors[0];
  }

  #goOn(): void {
    this.#handle = this.#isWanted ? this.#source.request((now) => this.#onFrame(now)) : null;
    if (this.#handle !== null) return;
    this.rests += 1;
    this.#rate.rest();
  }
}
