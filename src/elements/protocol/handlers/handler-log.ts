/** The handlers of a story, one by one. They come from hidden replays, so the diagram's own run is not affected. */
import type { Protocol } from '../../../models/protocol/definition.ts';
import { violationsAt } from '../../../models/protocol/observe.ts';
import { copyState } from '../../../models/protocol/state.ts';
import type { ProtocolConfig, ProtocolState } from '../../../models/protocol/state.ts';
import { tracedModel, withCalls } from '../../../models/protocol/trace.ts';
import type { Call, Step } from '../../../models/protocol/trace.ts';
import type { Run } from '../../../story/run/run.ts';
import { runInSlices } from '../../../story/run/slices.ts';
import { toMs } from '../../../story/run/time.ts';
import { startRun } from '../../../story/story.ts';
import type { Story } from '../../../story/story.ts';
import type { ProtocolConcept } from '../protocol.concept.ts';

export type ProtocolStory = Story<ProtocolConfig, ProtocolState>;
type ProtocolRun = Run<ProtocolConfig, ProtocolState>;

/** A place in a run. An `order` of Infinity is after everything that happens at that time. */
export type Position = Pick<Call, 'timeUs' | 'order'>;

const isBefore = (a: Position, b: Position): boolean =>
  a.timeUs < b.timeUs || (a.timeUs === b.timeUs && a.order < b.order);

export class HandlerLog {
  readonly #story: ProtocolStory;
  readonly #keptSteps: number;
  #steps: Step[] = [];
  #isTrimmed = false;
  #run: ProtocolRun;
  /** A second run, which can seek, for the state in the middle of an instant. */
  #rerun: ProtocolRun | undefined;
  #onCall: ((call: Call, state: ProtocolState) => void) | undefined;

  /** @param keptSteps - Earlier steps are recorded again when needed. The default holds any run of the search. */
  constructor(story: ProtocolStory, keptSteps = 10_000) {
    this.#story = story;
    this.#keptSteps = keptSteps;
    this.#run = this.#start();
  }

  get #protocol(): Protocol {
    return (this.#story.concept as ProtocolConcept).protocol;
  }

  #runOf(model: ProtocolConcept['model']): ProtocolRun {
    return startRun({ ...this.#story, concept: { ...this.#story.concept, model } });
  }

  #start(): ProtocolRun {
    this.#steps = [];
    this.#isTrimmed = false;
    return this.#runOf(
      tracedModel(this.#protocol, (step) => {
        if (this.#steps.push(step) === 2 * this.#keptSteps) {
          this.#steps = this.#steps.slice(this.#keptSteps);
          this.#isTrimmed = true;
        }
      }),
    );
  }

  /** The latest steps before a position, oldest first. */
  async before(position: Position): Promise<readonly Step[]> {
    if (this.#isTrimmed && !isBefore(this.#steps[0]!, position)) this.#run = this.#start();
    await runInSlices(this.#run, toMs(position.timeUs));
    return this.#steps.filter((step) => isBefore(step, position));
  }

  /** The first step after a position, if there is one up to `untilUs`. */
  async after(position: Position, untilUs: number): Promise<Step | undefined> {
    await this.before(position);
    const isLater = (step: Step): boolean => isBefore(position, step);
    await runInSlices(this.#run, toMs(untilUs), () => !isLater(this.#steps.at(-1)!));
    return this.#steps.find((step) => isLater(step) && step.timeUs <= untilUs);
  }

  /**
   * The step that violated a guarantee at this time. An invariant can also become false between events, only because
   * time passes, and then gets a step in which nothing else happens.
   */
  async violation(guarantee: string, timeUs: number): Promise<Step> {
    const end = { timeUs, order: Infinity };
    const recorded = (await this.before(end)).find(({ violated }) => violated.has(guarantee));
    if (recorded) return recorded;
    const { text = '' } = violationsAt(this.#protocol, await this.stateAfter(end), timeUs).get(guarantee) ?? {};
    const event = { timeUs, seq: 0, type: 'protocol.violation', data: { invariant: guarantee, text } };
    return { ...end, events: [event], effects: [], sent: [], violated: new Map([[guarantee, []]]) };
  }

  /** The state after exactly this step. */
  async stateAfter({ timeUs, order }: Position): Promise<ProtocolState> {
    const start = (): ProtocolRun =>
      this.#runOf(withCalls(this.#story.concept.model, (call, state) => this.#onCall?.(call, state)));
    let found: ProtocolState | undefined;
    let calls = 0;
    this.#onCall = undefined;
    if (timeUs > 0) {
      (this.#rerun ??= start()).enter(toMs(timeUs - 1));
      await runInSlices(this.#rerun, toMs(timeUs - 1));
    }
    this.#onCall = (_, state) => {
      if (calls++ === order) found = copyState(state);
    };
    const run = timeUs > 0 ? this.#rerun! : start();
    // Unlike a seek, this cannot skip to a keyframe in the middle of the instant.
    run.advance(toMs(timeUs), () => false);
    return found ?? copyState(run.timeline.state);
  }
}
