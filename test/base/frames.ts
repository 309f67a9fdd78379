/** A manually advanced frame source with a fake clock. */
import type { FrameCallback, FrameSource } from '../../src/elements/base/page/frame-loop.ts';

export class HandFrames implements FrameSource {
  #now = 1000;
  #next = 1;
  readonly #waiting = new Map<number, FrameCallback>();
  /** Milliseconds added on each `now()` call, to simulate slow work. */
  tick = 0;

  now(): number {
    this.#now += this.tick;
    return this.#now;
  }

  request(callback: FrameCallback): number {
    this.#waiting.set(this.#next, callback);
    return this.#next++;
  }

  cancel(handle: number): void {
    this.#waiting.delete(handle);
  }

  /** The number of pending frame requests. */
  get asked(): number {
    return this.#waiting.size;
  }

  protected beforeFrame?(): void;

  /** Runs `count` frames of `ms` each. */
  pass(count: number, ms = 16): void {
    for (let i = 0; i < count; i++) {
      this.#now += ms;
      this.beforeFrame?.();
      const due = [...this.#waiting.values()];
      this.#waiting.clear();
      for (const callback of due) callback(this.#now);
    }
  }
}

/** Also has timers, so that diagrams sleep. Those that are due run before each frame. */
export class TimedFrames extends HandFrames {
  readonly timers = new Set<{ readonly due: number; readonly callback: () => void }>();

  after(ms: number, callback: () => void): () => void {
    const timer = { due: this.now() + ms, callback };
    this.timers.add(timer);
    return () => this.timers.delete(timer);
  }

  protected override beforeFrame(): void {
    for (const timer of this.timers) if (timer.due <= this.now() && this.timers.delete(timer)) timer.callback();
  }
}
