/** Schedules an element's renders: immediately after an action, and a few times per second during playback. */
import type { ReactiveController, ReactiveControllerHost } from 'lit';
import type { Ticker } from './frame-loop.ts';

/** Minimum interval between text updates during playback, in ms. Faster would be unreadable and costly. */
const textIntervalMs = 125;
/** Minimum frames between text updates. On a slow machine, they would otherwise cost as much as the picture. */
const textIntervalFrames = 4;
/** Requests further apart than this are not treated as consecutive frames. */
const longestFrameMs = 300;

export class Updates implements ReactiveController {
  readonly #host: ReactiveControllerHost;
  readonly #ticker: Ticker;
  readonly #now: () => void;
  #last = -Infinity;
  #asked = { now: -Infinity, frame: 0, rests: 0 };
  #every = textIntervalMs;
  #ending = false;
  #cancelTimer: (() => void) | undefined;
  /** A render between frames would lay out the page twice. */
  readonly #askInFrame = (): void => {
    this.#cancelTimer = undefined;
    this.#ticker.request(this.#askWhenDue, 'draw');
  };
  readonly #askWhenDue = (): void => {
    const waitMs = this.#every - (this.#ticker.now() - this.#last);
    if (waitMs <= 0) return this.ask();
    this.#cancelTimer ??= this.#ticker.after(waitMs, this.#askInFrame);
    if (!this.#cancelTimer) this.#askInFrame();
  };

  /** @param now - Performs the pending render synchronously. */
  constructor(host: ReactiveControllerHost, ticker: Ticker, now: () => void) {
    this.#host = host;
    this.#ticker = ticker;
    this.#now = now;
  }

  /** When the element last rendered. Text that follows it keeps the same pace. */
  get lastMs(): number {
    return this.#last;
  }

  /** Requests a render. A request made as a render finishes is deferred to a microtask. */
  ask(): void {
    if (this.#ending) void Promise.resolve().then(() => this.#host.requestUpdate());
    else this.#host.requestUpdate();
  }

  /** Requests a throttled render. */
  soon(): void {
    const now = this.#ticker.now();
    const { frame, rests } = this.#ticker;
    const before = this.#asked;
    this.#asked = { now, frame, rests };
    const frameMs = now - before.now;
    // A diagram that has slept is not on a slow machine.
    const isConsecutive = frameMs < longestFrameMs && frame <= before.frame + 1 && rests === before.rests;
    this.#every = Math.max(textIntervalMs, isConsecutive ? textIntervalFrames * frameMs : 0);
    this.#askWhenDue();
  }

  /** Renders synchronously, as printing requires. */
  now(): void {
    this.#host.requestUpdate();
    this.#now();
  }

  /** Runs before the other controllers, so that their requests are deferred to the next render. */
  hostUpdated(): void {
    this.#last = this.#ticker.now();
    this.#cancel();
    this.#ending = true;
    queueMicrotask(() => {
      this.#ending = false;
    });
  }

  hostDisconnected(): void {
    this.#cancel();
  }

  #cancel(): void {
    this.#cancelTimer?.();
    this.#cancelTimer = undefined;
    this.#ticker.cancel(this.#askWhenDue);
  }
}
