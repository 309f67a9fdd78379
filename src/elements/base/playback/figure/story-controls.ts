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

  get settling(): Promise<void> | undefined {
    return this.#session.figure.settling;
  }

  get isFigure(): boolean {
    return this.#session.figure.isFigure;
  }

  get isAtEnding(): boolean {
    return this.#session.clock.isAtEnding && !this.#session.clock.playing;
  }

  get isOffStory(): boolean {
    const { figure, clock } = this.#session;
    if (!figure.span || clock.isAtEnding) return false;
    if (!figure.isFigure) return this.#session.touched;
    return clock.goesOn || this.#session.playhead.destinationMs > figure.span.endMs;
  }

  get stepsByCaption(): boolean {
    return this.#context.preferences.reduced && this.#session.figure.stops.length > 1;
  }

  get captionsSoFar(): readonly string[] {
    return this.#session.figure.captionsSoFar;
  }

  get switch() {
    const { actions, figure, whatIf } = this.#session;
    return actions.readonly ? null : (figure.switch ?? whatIf.switch);
  }

  get isRetellable(): boolean {
    return this.#session.whatIf.isOffered;
  }

  get hasExperiment(): boolean {
    return this.#session.hasExperiment;
  }

  /** Goes to the next or the previous caption. */
  step(n: number): number {
    const { figure, clock, nowMs } = this.#session;
    const toMs = figure.stops.filter((ms) => (ms - nowMs) * n > 0).at(n > 0 ? 0 : -1);
    return clock.step(n, 'user', toMs ?? nowMs);
  }

  /** Returns to the opening of a story, or to 0 in any other run. One that has ended or been left plays again. */
  reset(): void {
    const session = this.#session;
    const { figure, clock, touched, leader } = session;
    if (!this.isAtEnding && !this.isOffStory) {
      clock.reset();
      if (figure.span) void clock.seek(figure.span.openMs, undefined, true);
    } else {
      // The leader does not know of an action that only its follower took.
      if (leader && touched) session.rewind();
      clock.replay('opening');
    }
  }
}
