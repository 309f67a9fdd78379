/**
 * The clock of a diagram that follows no other. It plays up to the end of the story or of the current reading step,
 * to the violation of a found run, or to the result of a reader's action.
 */
import type { DiagramContext } from '../context.ts';
import { fire } from '../events.ts';
import type { PlayedBy } from '../events.ts';
import type { Clock } from './clock.ts';
import { Pacer } from './pacer.ts';
import type { Playable } from './pacer.ts';
import type { Playhead } from './playhead.ts';
import { ResultRest } from './result-rest.ts';
import type { RestingSession } from './result-rest.ts';
import type { AnySessionState } from './session.contract.ts';
import type { StepDriver } from './step-driver.ts';
import { askedTime } from '../../../story/settings/time.ts';

/** How long a looping figure holds its ending, in ms. */
const endingMs = 4000;
/** Without motion, the pacer steps once a second, and a caption stays for this many steps. */
const stepsPerCaption = 5;

export class Player implements Clock, Playable {
  readonly pacer: Pacer;
  readonly #context: DiagramContext;
  readonly #session: AnySessionState;
  readonly #playhead: Playhead;
  readonly #steps: StepDriver;
  readonly #result: ResultRest;
  /** Where the pending seek started. */
  #leftMs = 0;
  /** The violation of a found run, once the reader has chosen to play on from it. */
  #passed: object | undefined;
  /** A script has asked to play on from a figure's ending. */
  #passesEnding = false;
  /** Nobody paused it: the figure has ended. So it plays again when the page changes its run. */
  #hasEnded = false;
  #loopTimer: ReturnType<typeof setTimeout> | undefined;
  #stillSteps = 0;

  constructor(context: DiagramContext, session: RestingSession, playhead: Playhead, steps: StepDriver) {
    this.#context = context;
    this.#session = session;
    this.#playhead = playhead;
    this.#steps = steps;
    this.#result = new ResultRest(session);
    this.pacer = new Pacer(context.ticker, this, () => context.changes.emit('words'));
    context.changes.listen((change) => {
      if (change === 'act') session.rest.leave();
      if (change === 'restart') this.#result.leave();
      if (this.#hasEnded && (change === 'restart' || change === 'act'))
        queueMicrotask(() => this.#hasEnded && !this.isAtEnding && this.play('author'));
    });
  }

  // ---- Playing

  get playing(): boolean {
    return this.pacer.playing || this.#loopTimer !== undefined;
  }

  get running(): boolean {
    return this.pacer.running;
  }

  get over(): boolean {
    return this.nowMs >= this.stopMs;
  }

  get goesOn(): boolean {
    // A reader who picks a branch is still in the script.
    return this.#playhead.isExtended && !this.#session.concept.scripted;
  }

  /** The end of a figure stops only its own playback, so it does not apply once the run has gone past it. */
  get #endingMs(): number {
    const { figure, rest } = this.#session;
    const endMs = Math.min(figure.span?.endMs ?? Infinity, rest.endingMs);
    const { destinationMs } = this.#playhead;
    return this.goesOn || destinationMs > endMs || (destinationMs === endMs && this.#passesEnding) ? Infinity : endMs;
  }

  get isAtEnding(): boolean {
    return this.#playhead.destinationMs === this.#endingMs;
  }

  /** Where a replay begins. The author's `until` may come before the scenario's opening. */
  get #startMs(): number {
    const openMs = (this.#session.figure.span ?? this.#session.scenario)?.openMs ?? 0;
    return openMs < this.#playhead.durationMs ? openMs : 0;
  }

  play(by: PlayedBy): void {
    const { host, changes } = this.#context;
    const playhead = this.#playhead;
    this.#session.figure.insist();
    if (this.playing || this.halted) return;
    this.#session.rest.leave();
    this.#hasEnded = false;
    if (playhead.destinationMs >= playhead.durationMs) void this.seek(this.#startMs);
    this.#passesEnding = this.isAtEnding;
    if (playhead.destinationMs >= this.#steps.holdMs) this.#steps.leave();
    if (playhead.destinationMs >= this.#result.ms) this.#result.leave();
    const { violation } = this.#session;
    this.#passed = violation && playhead.destinationMs >= violation.timeMs ? violation : undefined;
    if (by === 'user') this.#steps.isPausedByReader = false;
    this.pacer.play();
    host.toggleAttribute('paused', false);
    changes.emit('words');
    fire(host, 'ds-play', { time: this.nowMs, by });
  }

  pause(by: PlayedBy): void {
    const { host, changes } = this.#context;
    this.#hasEnded = this.#passesEnding = false;
    if (!this.playing) return;
    this.#endHold();
    if (by === 'user') this.#steps.isPausedByReader = true;
    this.pacer.pause();
    host.setAttribute('paused', '');
    changes.emit('view');
    fire(host, 'ds-pause', { time: this.nowMs, by });
  }

  /** Whether a story that stands alone was going to rest, or does. It then rests after the reader's action too. */
  get #restsOnResult(): boolean {
    const { figure, concept, isSynced, settings } = this.#session;
    if (!figure.span || concept.scripted || isSynced || settings.get('loop') === true) return false;
    return this.#endingMs < Infinity || this.#result.isAhead;
  }

  goOn(now: boolean): void {
    if (this.#restsOnResult) this.#result.find();
    this.#session.rest.leave();
    this.#steps.leave();
    this.#playhead.isExtended = true;
    this.#endHold();
    if (now && !this.#context.preferences.reduced) this.play('user');
  }

  // ---- Stepping and seeking

  step(n: number, by: PlayedBy, toMs?: number): number {
    const deferredMs = this.#playhead.deferStep(n, by, toMs);
    if (deferredMs !== null) return deferredMs;
    this.pause(by);
    this.#session.rest.leave();
    if (this.#steps.isInStep) this.#steps.leave();
    const from = this.nowMs;
    this.#playhead.stepBy(n, toMs);
    // The playhead reports the end of the run itself.
    if (this.nowMs > from && this.isAtEnding && this.nowMs < this.#playhead.durationMs) this.#playhead.emitEnd();
    return this.nowMs;
  }

  seek(ms: number, branch?: string, patient = false): Promise<void> {
    const session = this.#session;
    const playhead = this.#playhead;
    const { run } = session;
    const { seeking } = playhead;
    if (branch !== undefined && !run.branches.some(({ id }) => id === branch))
      throw new RangeError(`no branch "${String(branch).slice(0, 40)}"`);
    // Cancelling the pending seek would drop a script's action that has already been accepted.
    if (!patient && seeking.hasDeferred && seeking.deferIfFar(() => void session.clock.seek(ms, branch)))
      return seeking.arrived();
    this.#passesEnding = this.#hasEnded = false;
    this.#endHold();
    session.rest.leave();
    const from = this.underway ? this.#leftMs : run.nowMs;
    this.#steps.leave();
    if (branch !== undefined && branch !== run.branch) {
      session.guard(() => run.enter(ms, branch));
      playhead.isExtended = session.touched;
      this.#result.leave();
    }
    const arrival = playhead.go(ms, branch, patient);
    this.#leftMs = from;
    playhead.emitSeek(from);
    return arrival;
  }

  reset(): void {
    const from = this.nowMs;
    this.#session.rest.leave();
    this.#session.rewind();
    this.#playhead.emitSeek(from);
  }

  replay(still: 'opening' | 'outcome'): void {
    const session = this.#session;
    const { reduced } = this.#context.preferences;
    this.reset();
    const { span, stops } = session.figure;
    const stillMs = still === 'opening' ? stops[0] : Math.min(span?.endMs ?? session.storyMs, session.rest.endingMs);
    const openMs = (span ? undefined : askedTime(session.settings)) ?? this.#startMs;
    void this.seek(reduced && Number.isFinite(stillMs) ? stillMs! : openMs, undefined, true);
    this.#stillSteps = 0;
    if (reduced && still === 'outcome') this.pause('user');
    else this.play('user');
  }

  get underway(): boolean {
    return this.#playhead.seeking.underway;
  }

  afterSeek(work: () => void): void {
    this.#playhead.seeking.afterSeek(work);
  }

  deferIfFar(work: () => void): boolean {
    return this.#playhead.seeking.deferIfFar(work);
  }

  finishSeek(): void {
    this.#playhead.seeking.finishSeek();
  }

  cancelSeek(): void {
    if (!this.underway) return;
    this.#playhead.seeking.leave();
    this.#context.changes.emit('jump');
    this.#playhead.emitSeek(this.#leftMs);
  }

  // ---- For the pacer

  get nowMs(): number {
    return this.#session.nowMs;
  }

  get stopMs(): number {
    const { violation } = this.#session;
    const stops = violation && violation !== this.#passed && !this.goesOn;
    const restMs = Math.min(this.#endingMs, this.#result.ms);
    return Math.min(this.#playhead.durationMs, this.#steps.holdMs, restMs, stops ? violation.timeMs : Infinity);
  }

  get pace(): number {
    return this.#steps.paceFor(this.#session.figure.sharedPace ?? this.#session.pace);
  }

  get nextChangeMs(): number {
    const { run, scenario, children, violation, figure, nowMs } = this.#session;
    const notes = [...children.notes, ...(scenario?.notes ?? []), ...(violation?.notes ?? [])];
    return [
      ...[...run.paces, ...[figure, ...figure.followers].flatMap(({ beats }) => beats)].map(({ fromMs }) => fromMs),
      ...run.cues(nowMs, Infinity).map(({ timeMs }) => timeMs),
      ...notes.flatMap(({ fromMs, untilMs }) => [fromMs, untilMs]),
      this.#steps.nextChangeMs,
    ].reduce((next, ms) => (ms > nowMs && ms < next ? ms : next), Infinity);
  }

  get nextEventMs(): number {
    return this.underway ? this.nowMs : this.#session.run.nextDueMs;
  }

  get halted(): boolean {
    return this.#session.halted;
  }

  advance(toMs: number, deadline: () => boolean): boolean {
    return this.#playhead.advance(toMs, deadline);
  }

  /**
   * Plays without motion: jumps to the next caption, to the end of the current reading step, to the result of a reader's
   * action, or else to the next event.
   */
  stepOn(): void {
    const holdMs = Math.min(this.#steps.holdMs, this.#result.ms);
    if (this.underway) return;
    const captionMs = this.#session.figure.stops.find((ms) => ms > this.nowMs);
    if (captionMs !== undefined) {
      if (++this.#stillSteps % stepsPerCaption === 0) this.#playhead.stepBy(1, captionMs);
      return;
    }
    if (holdMs === Infinity) return this.#playhead.stepBy(1);
    const from = this.nowMs;
    void this.#playhead.go(holdMs, undefined, true);
    this.#playhead.emitSeek(from);
    this.pause('author');
  }

  /** Lets the pacer go on if a looping figure is holding its ending. */
  #endHold(): void {
    if (this.#loopTimer === undefined) return;
    clearTimeout(this.#loopTimer);
    this.#loopTimer = undefined;
    this.pacer.play();
  }

  #restOnEnding(): void {
    this.#playhead.emitEnd();
    if (this.#context.settings.get('loop') === true) {
      this.pacer.pause();
      this.#loopTimer = setTimeout(() => (this.isAtEnding ? void this.seek(this.#startMs) : this.#endHold()), endingMs);
    } else {
      this.pause('author');
      this.#hasEnded = !this.#context.preferences.reduced;
    }
  }

  ended(): void {
    if (this.isAtEnding) return this.#restOnEnding();
    const playhead = this.#playhead;
    const isEnd = this.nowMs >= playhead.durationMs;
    if (isEnd) playhead.emitEnd();
    if (isEnd && this.#context.settings.get('loop') === true && playhead.durationMs > 0)
      void playhead.go(this.#startMs);
    else this.pause('author');
  }
}
