/** What the toolbar shows and does for a figure or an introduction. */
import type { DiagramContext } from '../../context.ts';
import type { StoryView } from '../../view-model.ts';
import type { Session } from '../session.ts';

export class StoryControls<Config extends object, State> implements StoryView {
  readonly #context: DiagramContext;
  readonly #session: Session<Config, State>;

  constructor(context: DiagramContext, session: Session<Config, State>) {
    this.#context = context;
    this.#session = session;
  }

  get scrubberStart(): number {
    return Math.min(this.#session.figure.span?.openMs ?? 0, this.#session.playhead.destinationMs);
  }

  get isFigure(): boolean {
    return this.#session.figure.isFigure;
  }

  get isAtEnding(): boolean {
    return this.#session.clock.isAtEnding && !this.#session.clock.playing;
  }

  get isOffStory(): boolean {
    const { figure, clock } = this.#session;
    return (
      figure.isFigure &&
      (clock.goesOn || this.#session.playhead.destinationMs > figure.span!.endMs) &&
      !clock.isAtEnding
    );
  }

  get stepsByCaption(): boolean {
    return this.#context.preferences.reduced && this.#session.figure.stops.length > 1;
  }

  get switch() {
    return this.#session.actions.readonly ? null : this.#session.figure.switch;
  }

  /** Goes to the next or the previous caption. */
  step(n: number): number {
    const { figure, clock, nowMs } = this.#session;
    const toMs = figure.stops.filter((ms) => (ms - nowMs) * n > 0).at(n > 0 ? 0 : -1);
    return clock.step(n, 'user', toMs ?? nowMs);
  }

  /** A story starts again at its opening, and any other run at 0. */
  reset(): void {
    const { figure, clock } = this.#session;
    if (figure.span) clock.replay('opening');
    else clock.reset();
  }
}
