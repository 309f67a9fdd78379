/** Finds the frames in which the text must change with the picture. In all others, it is updated a few times a second. */
import type { Change } from '../changes.ts';
import type { Session } from './session.ts';

export class TextCues<Config extends object, State> {
  readonly #session: Session<Config, State>;
  /** The simulated time that has been searched for cues. */
  #seenMs = 0;
  #caption: string | undefined;
  /** The type of the last milestone that was a cue. */
  #milestone = '';

  constructor(session: Session<Config, State>) {
    this.#session = session;
  }

  /** Whether this change of a playing diagram begins or ends a caption, or has an event that the text may report. */
  isCue(change: Change): boolean {
    const { nowMs, narration } = this.#session;
    const fromMs = this.#seenMs;
    const before = this.#caption;
    this.#seenMs = nowMs;
    this.#caption = narration.caption?.text;

    const hasNews = change === 'events' && this.#hasNews(fromMs, nowMs);
    return hasNews || this.#caption !== before;
  }

  /** A milestone that repeats, as under overload, is no news, and would render the text in every frame. */
  #hasNews(fromMs: number, nowMs: number): boolean {
    const { run, descriptions } = this.#session;
    const events = run.events(fromMs + 0.001, nowMs + 0.001);
    const before = this.#milestone;
    this.#milestone = events.filter(({ type }) => descriptions.isMilestone(type)).at(-1)?.type ?? before;

    return this.#milestone !== before || events.some(({ type }) => type.startsWith('fault.'));
  }
}
