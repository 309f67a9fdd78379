/**
 * The clock of a diagram that follows no other. It plays up to the end of the story or of the current reading step,
 * or to the violation of a found run.
 */
import type { DiagramContext } from '../context.ts';
import { fire } from '../events.ts';
import type { PlayedBy } from '../events.ts';
import type { Clock } from './clock.ts';
import { Pacer } from './pacer.ts';
import type { Playable } from './pacer.ts';
import type { Playhead } from './playhead.ts';
import type { AnySessionState } from './session.contract.ts';
import type { StepDriver } from './step-driver.ts';

export class Player implements Clock, Playable {
  readonly pacer: Pacer;
  readonly #context: DiagramContext;
  readonly #session: AnySessionState;
  readonly #playhead: Playhead;
  readonly #steps: StepDriver;
  /** Where the pending seek started. */
  #leftMs = 0;
  /** The violation of a found run, once the reader has chosen to play on from it. */
  #passed: object | undefined;

  constructor(context: DiagramContext, session: AnySessionState, playhead: Playhead, steps: StepDriver) {
    this.#context = context;
    this.#session = session;
    this.#playhead = playhead;
    this.#steps = steps;
    this.pacer = new Pacer(context.ticker, this, () => context.changes.emit('words'));
  }

  // ---- Playing

  get playing(): boolean {
    return this.pacer.playing;
  }

  get running(): boolean {
    return this.pacer.running;
  }

  get over(): boolean {
    return this.nowMs >= this.stopMs;
  }

  get goesOn(): boolean {
    return this.#playhead.isExtended;
  }

  /** Where a replay begins. The author's `until` may come before the scenario's opening. */
  get #startMs(): number {
    const openMs = this.#session.scenario?.openMs ?? 0;
    return openMs < this.#playhead.durationMs ? openMs : 0;
  }

  play(by: PlayedBy): void {
    const { host, changes } = this.#context;
    const playhead = this.#playhead;
    if (this.playing || this.halted) return;
    if (playhead.destinationMs >= playhead.durationMs) void this.seek(this.#startMs);
    if (playhead.destinationMs >= this.#steps.holdMs) this.#steps.leave();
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
    if (!this.playing) return;
    if (by === 'user') this.#steps.isPausedByReader = true;
    this.pacer.pause();
    host.toggleAttribute('paused', true);
    changes.emit('view');
    fire(host, 'ds-pause', { time: this.nowMs, by });
  }

  goOn(now: boolean): void {
    this.#steps.leave();
    this.#playhead.isExtended = true;
    if (now && !this.#context.preferences.reduced) this.play('user');
  }

  // ---- Stepping and seeking

  step(n: number, by: PlayedBy, toMs?: number): number {
    const deferredMs = this.#playhead.deferStep(n, by, toMs);
    if (deferredMs !== null) return deferredMs;
    this.pause(by);
    if (this.#steps.isInStep) this.#steps.leave();
    this.#playhead.stepBy(n, toMs);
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
    const from = this.underway ? this.#leftMs : run.nowMs;
    this.#steps.leave();
    if (branch !== undefined && branch !== run.branch) {
      session.guard(() => run.enter(ms, branch));
      playhead.isExtended = session.touched;
    }
    const arrival = playhead.go(ms, branch, patient);
    this.#leftMs = from;
    playhead.emitSeek(from);
    return arrival;
  }

  reset(): void {
    const from = this.nowMs;
    this.#session.rewind();
    this.#playhead.emitSeek(from);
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
    return Math.min(this.#playhead.durationMs, this.#steps.holdMs, stops ? violation.timeMs : Infinity);
  }

  get pace(): number {
    return Math.max(this.#session.pace, this.#steps.leastPace);
  }

  get halted(): boolean {
    return this.#session.halted;
  }

  advance(toMs: number, deadline: () => boolean): boolean {
    return this.#playhead.advance(toMs, deadline);
  }

  /** Plays without motion: jumps to the end of the current reading step, or else to the next event. */
  stepOn(): void {
    const { holdMs } = this.#steps;
    if (this.underway) return;
    if (holdMs === Infinity) return this.#playhead.stepBy(1);
    const from = this.nowMs;
    void this.#playhead.go(holdMs, undefined, true);
    this.#playhead.emitSeek(from);
    this.pause('author');
  }

  ended(): void {
    const playhead = this.#playhead;
    const isEnd = this.nowMs >= playhead.durationMs;
    if (isEnd) playhead.emitEnd();
    if (isEnd && this.#context.settings.get('loop') === true && playhead.durationMs > 0)
      void playhead.go(this.#startMs);
    else this.pause('author');
  }
}
