import type { Shot } from '../../../scene/view.ts';
import { inSlices, nextTask } from '../../../story/run/slices.ts';

interface Steps {
  layOut(): void;
  /** Sizes the stage, which for a system takes its whole layout. Returns false if that is not ready. */
  fit(): boolean;
  /** Returns true when the picture has all its bodies. */
  build(hasTime: () => boolean): boolean;
  shoot(): Shot | undefined;
  /** Returns true when the painter has nothing left to prepare. */
  prepare(shot: Shot, hasTime: () => boolean): boolean;
  placeLabels(shot: Shot): void;
  paint(): void;
}

/**
 * A diagram's first paint lays out its panel and draws every mark, often with code that the browser has not compiled yet. This
 * spreads it over several tasks.
 */
export class WarmUp {
  readonly #steps: Steps;
  #state: 'waiting' | 'running' | 'done' = 'waiting';

  constructor(steps: Steps) {
    this.#steps = steps;
  }

  /** Starts warming up on the first call. Returns true while a paint should wait for that. */
  defer(): boolean {
    if (this.#state === 'waiting') void this.#run();
    return this.#state === 'running';
  }

  async #run(): Promise<void> {
    this.#state = 'running';
    try {
      await nextTask();
      this.#steps.layOut();
      await nextTask();
      if (this.#steps.fit()) await inSlices((hasTime) => this.#steps.build(hasTime));
      await nextTask();
      const shot = this.#steps.shoot();
      // The picture is waiting for code, whose arrival asks for another paint.
      if (!shot) {
        this.#state = 'waiting';
        return;
      }
      await inSlices((hasTime) => this.#steps.prepare(shot, hasTime));
      await nextTask();
      this.#steps.placeLabels(shot);
      await nextTask();
    } finally {
      if (this.#state === 'running') {
        this.#state = 'done';
        this.#steps.paint();
      }
    }
  }
}
