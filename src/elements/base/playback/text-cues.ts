/** Finds the frames in which the text must change with the picture. In all others, it is updated a few times a second. */
import { wholeOf } from '../../../story/text/status.ts';
import type { Change } from '../changes.ts';
import type { Session } from './session.ts';

export class TextCues<Config extends object, State> {
  readonly #session: Session<Config, State>;
  /** The simulated time that has been searched for cues. */
  #seenMs = 0;
  #line = '';
  /** The type of the last milestone that was a cue. */
  #milestone = '';

  constructor(session: Session<Config, State>) {
    this.#session = session;
  }

  /** Whether this change of a playing diagram brings another caption or status sentence, or has an event that the text may report. */
  isCue(change: Change): boolean {
    const { nowMs } = this.#session;
    const fromMs = this.#seenMs;
    const before = this.#line;
    this.#seenMs = nowMs;
    this.#line = this.#lineNow;

    const hasNews = change === 'events' && this.#hasNews(fromMs, nowMs);
    return hasNews || this.#line !== before;
  }

  get #lineNow(): string {
    const { narration } = this.#session;
    if (narration.narrated) return '';
    return narration.caption?.text ?? wholeOf(narration.status ?? { strong: '', rest: '' });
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
