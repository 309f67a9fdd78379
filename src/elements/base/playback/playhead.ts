/** A diagram's position in its own run. The clock, the reading steps and a leader all move the run through it. */
import type { DiagramContext } from '../context.ts';
import { fire } from '../events.ts';
import type { PlayedBy } from '../events.ts';
import type { EventReporter } from './event-reporter.ts';
import { Seeking } from './seeking.ts';
import type { AnySessionState } from './session.contract.ts';
import { runViewCommand } from './view-commands.ts';
import { isWritten } from '../../../story/run/timing.ts';

type Reports = Pick<EventReporter<object, unknown>, 'report'>;

export class Playhead {
  readonly seeking: Seeking;
  /** Whether the run continues past the story's end: a reader acted on this branch, or a script acted at the end. */
  isExtended = false;
  /** The step at which a script has stopped by itself to ask, and goes on after the answer. 0 for none. */
  waitingAt = 0;
  readonly #context: DiagramContext;
  readonly #session: AnySessionState;
  readonly #events: Reports;

  constructor(context: DiagramContext, session: AnySessionState, events: Reports) {
    this.#context = context;
    this.#session = session;
    this.#events = events;
    this.seeking = new Seeking(context, session);
  }

  get nowMs(): number {
    return this.#session.nowMs;
  }

  /** The current time, or the target of a pending seek. */
  get destinationMs(): number {
    return this.seeking.toMs ?? this.nowMs;
  }

  get durationMs(): number {
    const { clock, concept } = this.#session;
    return clock.goesOn && !concept.scripted ? Infinity : this.#session.storyMs;
  }

  /** Advances to a time, stopping early if `deadline` returns true. Returns true if it got there. */
  advance(toMs: number, deadline: () => boolean = () => false): boolean {
    const session = this.#session;
    // Playback resumes from the target once the long seek finishes.
    if (session.clock.underway) return true;
    const from = this.nowMs;
    const untilMs = Math.min(toMs, Math.max(from, session.figure.knownMs));
    const result = session.guard(() => session.run.advance(untilMs, deadline));
    this.#events.report(result?.events ?? [], 'frame');
    for (const cue of session.run.cues(from, this.nowMs))
      if (!/^(?:pace|play|look)$/.test(cue.action) && session.yielded !== 'all') runViewCommand(session, cue, 'author');
    return result?.arrived ?? true;
  }

  /** Moves by `n` events in either direction, or else to `toMs`. */
  stepBy(n: number, toMs?: number): void {
    const session = this.#session;
    const from = this.nowMs;
    const { run, concept } = session;
    const goalMs = toMs ?? concept.scripted?.stepTo(run.settings, run.actions, from, n, session.figure.beats);
    const events = session.guard(() => run.step(n, session.pace, this.durationMs, goalMs));
    if (n < 0) this.emitSeek(from);
    this.#events.report(events ?? [], n < 0 ? 'jump' : 'act');
    if (this.nowMs > from && this.nowMs >= this.durationMs) this.emitEnd();
  }

  /** Postpones a step that has to wait for a seek, and returns the time to report for it. Null if it can run now. */
  deferStep(n: number, by: PlayedBy, toMs?: number): number | null {
    const { clock, figure } = this.#session;
    figure.finishRehearsal();
    const step = (): void => void this.#session.clock.step(n, by, toMs);
    if (by === 'user' && clock.underway) {
      clock.afterSeek(step);
      return this.nowMs;
    }
    return clock.deferIfFar(step) ? this.destinationMs : null;
  }

  /** Seeks to a time, clamped to the end of the run, without firing `ds-seek`. */
  go(ms: number, branch?: string, patient?: boolean): Promise<void> {
    const arrival = this.seeking.go(Math.min(ms, this.durationMs), branch, patient);
    this.#context.changes.emit('jump');
    return arrival;
  }

  /** Whether the run has an action that playback would not reach if it stopped where the story ends. */
  get outlastsStory(): boolean {
    const { run, touched, storyMs, figure } = this.#session;
    const endMs = Math.min(storyMs, figure.span?.endMs ?? Infinity);
    return touched || run.actions.some((action) => !isWritten(action) && action.timeMs >= endMs);
  }

  /** Seeks to the time of a saved run that has just replaced the previous run. */
  enter(timeMs: number, from: number, patient?: boolean): void {
    this.isExtended = this.outlastsStory || timeMs > this.#session.storyMs;
    void this.go(timeMs, undefined, patient);
    this.emitSeek(from);
  }

  /** Fires `ds-seek` when the seek has finished. */
  emitSeek(from: number): void {
    this.seeking.afterSeek(() =>
      fire(this.#context.host, 'ds-seek', { from, to: this.nowMs, branch: this.#session.run.branch }),
    );
  }

  /**
   * After a restart with other actions, returns to `timeMs` and makes the diagrams that follow this one read its actions
   * again. The new run's branch has the old one's id, so they can only tell it by a `ds-seek` that ends at 0. The page
   * therefore gets two events: one back to the start, and one from there to `timeMs`.
   */
  returnWithNewActions(timeMs: number): void {
    this.emitSeek(timeMs);
    void this.go(timeMs);
    this.emitSeek(0);
  }

  emitEnd(): void {
    fire(this.#context.host, 'ds-end', { time: this.nowMs });
  }
}
