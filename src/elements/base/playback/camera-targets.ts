/** Tracks the camera targets set by commands, the current reading step and timed `look` actions. */
import type { ModelEvent } from '../../../models/kernel/model.ts';
import { loadPart } from '../page/load-part.ts';
import type { DiagramContext } from '../context.ts';
import type { PlayedBy } from '../events.ts';
import type { StepRequest } from '../../../story/markup/reading-plan.ts';
import type { CameraTargets } from '../../../story/picture/camera-focus.ts';
import type { SessionState } from './session.contract.ts';

export class CameraLooks<Config extends object, State> {
  readonly #context: DiagramContext;
  readonly #session: SessionState<Config, State>;
  #asked: CameraTargets['asked'] = null;
  #pointed: readonly string[] = [];
  #step: StepRequest | null = null;
  #done: CameraTargets['done'] = null;

  constructor(context: DiagramContext, session: SessionState<Config, State>) {
    this.#context = context;
    this.#session = session;
  }

  get now(): CameraTargets {
    const [timed] = this.#session.run
      .cues(-1, this.#session.nowMs)
      .filter(({ action }) => action === 'look')
      .sort((a, b) => b.timeMs - a.timeMs);
    return {
      asked: this.#asked,
      done: this.#done,
      step: this.#step,
      pointed: this.#pointed,
      timed: timed && this.#session.yielded !== 'all' ? { atMs: timed.timeMs, look: timed.target ?? '' } : null,
    };
  }

  /**
   * Points the camera at the named nodes, links or messages, or home if `look` is empty. Announces unknown names to the
   * reader.
   */
  ask(look: string, by: PlayedBy): void {
    const { changes, announcer } = this.#context;
    const { concept, descriptions, naming, nowMs } = this.#session;
    this.#asked = { atMs: nowMs, look };
    changes.emit('words');
    if (by !== 'user' || look === '') return;
    loadPart(() => import('../../../story/checks/unknown-looks.ts'))
      .then(({ unknownIn }) =>
        unknownIn({ timeMs: nowMs, look, attribute: 'look' }, this.#session.moment, concept, naming),
      )
      .then(
        ([wrong]) => wrong && announcer.add(descriptions.say(wrong)),
        () => undefined,
      );
  }

  /** Highlights the targets of a pointing word. An empty list clears the highlight. */
  point(ids: readonly string[]): void {
    if (ids.join() === this.#pointed.join()) return;
    this.#pointed = ids;
    this.#context.changes.emit('words');
  }

  /** Whether a reading step drives the diagram. */
  get inStep(): boolean {
    return this.#step !== null;
  }

  /** Sets the current reading step. */
  atStep(index: number): void {
    this.#asked = this.#done = null;
    this.#step = this.#session.steps[index] ?? null;
    this.#context.changes.emit('words');
  }

  /** Called after a seek or a reader's action. */
  clear(): void {
    this.#asked = this.#step = this.#done = null;
  }

  /** Points the camera at the node affected by a reader's action. */
  follow(events: readonly ModelEvent[]): void {
    const ids = events.flatMap(({ node }) => node ?? []).slice(0, 1);
    this.#done = { atMs: this.#session.nowMs, ids };
  }
}
