/**
 * The handler that a reader has stepped to. The diagram's run is at the end of that handler's instant, so methods,
 * hashes and permalinks are not affected. Only what is drawn comes from the middle of the instant.
 */
import type { Command } from '../../../models/kernel/model.ts';
import type { ProtocolConfig, ProtocolState } from '../../../models/protocol/state.ts';
import type { Step } from '../../../models/protocol/trace.ts';
import { fetchWords } from '../../../story/text/languages.ts';
import type { ShownHandler } from '../../../story/notation.ts';
import { toMs, toUs } from '../../../story/run/time.ts';
import { loadPart } from '../../base/page/load-part.ts';
import type { DiagramParts } from '../../base/parts.ts';
import type { ProtocolConcept } from '../protocol.concept.ts';
import { causesOf } from './causes.ts';
import type { Causes } from './causes.ts';
import { HandlerLog } from './handler-log.ts';
import type { Position } from './handler-log.ts';
import { HandlerPanel } from './handler-panel.ts';
import { logsOf } from './logs.ts';
import { describeStep, spokenText } from './step-text.ts';

/** How far Next looks for a handler, in seconds of playback. */
const withinSeconds = 60;

/** If they fail to load, the inspector is in English. */
export const loadWords = (language: string): Promise<unknown> =>
  Promise.allSettled(['handlers', 'search'].map((slug) => fetchWords(language, slug, loadPart)));

/** The recording of one branch, for as long as no action is added to it. */
interface Branch {
  readonly commands: readonly Command[];
  readonly count: number;
  readonly log: HandlerLog;
  /** Known once the reader has reached a violation. */
  causes?: Causes;
}

export class Stepper {
  readonly #parts: DiagramParts<ProtocolConfig, ProtocolState>;
  readonly #panel: HandlerPanel;
  #branch: Branch | undefined;
  #current: { readonly step: Step; readonly shown: ShownHandler<ProtocolState> } | undefined;
  #isMoving = false;
  #keepsCells = false;
  /** The reader has moved on purpose, so the panel must not jump to a violation at that time. */
  #reachedUs: number | undefined;

  /** @param enqueue - Runs work after the requests before it. Two replays of one log must not overlap. */
  constructor(parts: DiagramParts<ProtocolConfig, ProtocolState>, enqueue: (work: () => unknown) => void) {
    const { context, view } = (this.#parts = parts);
    this.#panel = new HandlerPanel(view, context.host.shadowRoot!, {
      open: (step) => enqueue(() => this.#open(step, true)),
      close: () => this.#set(undefined),
    });
    context.host.addController({ hostUpdated: () => this.#render() });
  }

  get #isOnBranch(): boolean {
    const { commands } = this.#parts.session.run.timeline;
    return this.#branch?.commands === commands && this.#branch.count === commands.length;
  }

  get shown(): ShownHandler<ProtocolState> | undefined {
    const { run, clock } = this.#parts.session;
    const isCurrent = this.#current?.step.timeUs === run.timeline.nowUs && this.#isOnBranch && !clock.running;
    return isCurrent ? this.#current!.shown : undefined;
  }

  get #recorded(): Branch {
    if (this.#isOnBranch) return this.#branch!;
    const { story, run } = this.#parts.session;
    const { commands } = run.timeline;
    const log = new HandlerLog({ ...story, recipe: { ...story.recipe, actions: run.actions } });
    this.#current = undefined;
    return (this.#branch = { commands, count: commands.length, log });
  }

  get #hasControls(): boolean {
    const { noControls, lesson } = this.#parts.view;
    return !noControls && lesson.shows('controls');
  }

  get #position(): Position {
    return this.shown ? this.#current!.step : { timeUs: this.#parts.session.run.timeline.nowUs, order: Infinity };
  }

  /** Moves to the next handler, or to the previous one if `n` is negative. */
  async move(n: number): Promise<void> {
    const { session } = this.#parts;
    await session.playhead.seeking.arrived();
    const { log } = this.#recorded;
    const { nowMs, pace, playhead } = session;
    const untilUs = toUs(Math.min(playhead.durationMs, nowMs + withinSeconds * pace));
    const step = n < 0 ? (await log.before(this.#position)).at(-1) : await log.after(this.#position, untilUs);
    if (session.nowMs !== nowMs) return;
    if (step) await this.#open(step, true);
    else if (n > 0) session.clock.step(1, 'user');
  }

  /** Opens the handler that violated a guarantee at the current time. */
  async showViolation(guarantee: string): Promise<void> {
    const { timeUs } = this.#position;
    if (this.#reachedUs === timeUs) return;
    const step = await this.#recorded.log.violation(guarantee, timeUs);
    if (step.timeUs === this.#position.timeUs) await this.#open(step, false);
  }

  /** Whether the table of cells is shown even without a handler. */
  keepCells(isKept: boolean): void {
    this.#keepsCells = isKept;
    this.#render();
  }

  async #open(step: Step, isByReader: boolean): Promise<void> {
    const { session, view } = this.#parts;
    const branch = this.#recorded;
    const fromMs = session.nowMs;
    const state = await branch.log.stateAfter(step);
    const [guarantee] = step.violated.keys();
    if (guarantee !== undefined) branch.causes = causesOf([...(await branch.log.before(step)), step], guarantee);
    // The reader may have done something else during the replay.
    if (this.#recorded !== branch || session.nowMs !== fromMs || session.clock.running) return;
    this.#isMoving = true;
    const timeMs = toMs(step.timeUs);
    if (timeMs > fromMs) session.clock.step(1, 'user', timeMs);
    else if (timeMs < fromMs) await session.clock.seek(timeMs);
    this.#isMoving = false;
    this.#reachedUs = isByReader ? step.timeUs : undefined;
    const node = step.effects.length === 1 ? step.effects[0]!.node : undefined;
    this.#set({ step, shown: { state, node, arrived: step.arrived?.id, sent: step.sent.map(({ id }) => id) } });
    if (this.#hasControls || isByReader)
      view.answer(spokenText(describeStep(step, session.story, state), view.text), false);
  }

  #set(current: { readonly step: Step; readonly shown: ShownHandler<ProtocolState> } | undefined): void {
    this.#current = current;
    this.#parts.context.changes.emit('jump');
  }

  #render(): void {
    const { session } = this.#parts;
    if (this.#isMoving) return;
    if (!this.shown) this.#current = undefined;
    if (this.#reachedUs !== session.run.timeline.nowUs) this.#reachedUs = undefined;
    const current = this.#hasControls ? this.#current : undefined;
    if (!current && !this.#keepsCells) return this.#panel.show({});
    const { state, name } = session.moment;
    this.#panel.show({
      logs: logsOf((session.concept as ProtocolConcept).protocol, state, name),
      ...(current && {
        step: current.step,
        causes: this.#branch!.causes,
        describe: (step) => describeStep(step, session.story, state),
      }),
    });
  }
}
