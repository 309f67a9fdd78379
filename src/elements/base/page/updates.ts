/** When an element renders: at once where something was done, a few times a second while a run moves. */
import type { ReactiveController, ReactiveControllerHost } from 'lit';
import type { Ticker } from './frame-loop.ts';

/** Words change at most this often while a run moves, in ms: more is neither read nor cheap. */
const wordsEveryMs = 125;
/** Nor with every frame of a machine that draws few: they would cost as much as the picture. */
const wordsEveryFrames = 4;
/** Whoever asks later than this after the last time does not ask in every frame. */
const longestFrameMs = 200;

export class Updates implements ReactiveController {
  readonly #host: ReactiveControllerHost;
  readonly #ticker: Ticker;
  readonly #now: () => void;
  #last = -Infinity;
  #asked = -Infinity;
  #every = wordsEveryMs;
  #ending = false;
  /** Waits by frames: a render between two of them would have the page laid out twice. */
  readonly #askWhenDue = (): void => {
    if (this.#ticker.now() - this.#last >= this.#every) this.ask();
    else this.#ticker.request(this.#askWhenDue, 'draw');
  };

  /** @param now - Renders what was asked for, without waiting. */
  constructor(host: ReactiveControllerHost, ticker: Ticker, now: () => void) {
    this.#host = host;
    this.#ticker = ticker;
    this.#now = now;
  }

  /** Asks for a render; what is found out at the end of one waits until it is over. */
  ask(): void {
    if (this.#ending) void Promise.resolve().then(() => this.#host.requestUpdate());
    else this.#host.requestUpdate();
  }

  /** Asks for a render as soon as the last one has been read. */
  soon(): void {
    const now = this.#ticker.now();
    const frame = now - this.#asked;
    this.#asked = now;
    this.#every = frame < longestFrameMs ? Math.max(wordsEveryMs, wordsEveryFrames * frame) : wordsEveryMs;
    this.#askWhenDue();
  }

  /** Renders at once: paper does not wait. */
  now(): void {
    this.#host.requestUpdate();
    this.#now();
  }

  /** The first of the element's parts to hear of it: what the others find out now is for the next render. */
  hostUpdated(): void {
    this.#last = this.#ticker.now();
    this.#ticker.cancel(this.#askWhenDue);
    this.#ending = true;
    queueMicrotask(() => {
      this.#ending = false;
    });
  }

  hostDisconnected(): void {
    this.#ticker.cancel(this.#askWhenDue);
  }
}
