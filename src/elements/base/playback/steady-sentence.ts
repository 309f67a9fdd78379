/** Keeps a playing diagram's status sentence on screen for long enough to be read. */
import type { Sentence } from '../../../story/concept.ts';
import type { Changes } from '../changes.ts';

/** In ms of real time. */
export const holdMs = 2000;

export class SteadySentence {
  readonly #now: () => number;
  #shown: { readonly sentence: Sentence; readonly sinceMs: number; readonly text: unknown } | undefined;

  constructor(changes: Changes, now: () => number) {
    this.#now = now;
    // After an action, a seek or a restart, the old sentence is about another moment.
    changes.listen((change) => {
      if (/^(?:act|jump|restart)$/.test(change)) this.#shown = undefined;
    });
  }

  /**
   * The sentence to show. It is the exact one while the diagram is paused, and whenever that has news of a fault.
   *
   * @param text - The translator that wrote it.
   */
  of(exact: Sentence, isPlaying: boolean, text: unknown): Sentence {
    const shown = this.#shown;
    const nowMs = this.#now();
    const isSame = shown?.sentence.strong === exact.strong && shown.sentence.rest === exact.rest;
    const isHeld =
      isPlaying && shown && shown.text === text && shown.sentence.news === exact.news && nowMs - shown.sinceMs < holdMs;
    if (isHeld && !isSame) return shown.sentence;

    this.#shown = { sentence: exact, sinceMs: isSame ? shown.sinceMs : nowMs, text };
    return exact;
  }
}
