/** Loads the playful bodies for a live diagram. */
import { loadPart } from '../page/load-part.ts';
import { importBodies } from './playful-bodies.ts';

/** On a slow or broken connection, sober bodies are better than an empty stage. */
const patienceMs = 1000;

export class BodyLoader {
  readonly #repaint: () => void;
  #state: 'idle' | 'awaited' | 'late' | 'failed' = 'idle';

  constructor(repaint: () => void) {
    this.#repaint = repaint;
  }

  /** Starts loading on the first call. Returns true while a first paint should wait for the bodies. */
  defer(): boolean {
    if (this.#state === 'idle') {
      this.#state = 'awaited';
      const timer = setTimeout(() => this.#settle('late'), patienceMs);
      void loadPart(importBodies)
        .then(
          () => this.#settle('late'),
          () => this.#settle('failed'),
        )
        .finally(() => clearTimeout(timer));
    }
    return this.#state === 'awaited';
  }

  /** Lets the next picture try again after a failure. */
  forgetFailure(): void {
    if (this.#state === 'failed') this.#state = 'idle';
  }

  #settle(state: 'late' | 'failed'): void {
    this.#state = state;
    this.#repaint();
  }
}
