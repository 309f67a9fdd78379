/** Takes a diagram to the current reading step, and says where playback holds until the reader moves on. */
import { arrivalSeconds, longestWaitSeconds } from '../../../story/pacing/step-seconds.ts';
import type { Tempo } from '../../../story/pacing/tempo.ts';
import type { DiagramContext } from '../context.ts';
import type { CameraLooks } from './camera-targets.ts';
import type { Playhead } from './playhead.ts';
import type { AnySessionState } from './session.contract.ts';
import { inTurn, runViewCommand } from './view-commands.ts';

type Camera = Pick<CameraLooks<object, unknown>, 'atStep' | 'inStep' | 'clear'>;

/** The shortest simulated time, in ms. A paced step spends its arrival on this, so it needs no timer. */
const instantMs = 0.001;

export class StepDriver {
  /** The reader paused playback, so a step must not resume it. */
  isPausedByReader = false;
  /** The reader has yet to reach the current step, so it stays on its starting state. */
  isAhead = false;
  readonly #context: DiagramContext;
  readonly #session: AnySessionState;
  readonly #playhead: Playhead;
  readonly #looks: Camera;
  #index: number | undefined;
  #holdMs = Infinity;
  /** Playback is at least this fast until it holds, in simulated ms per second. */
  #leastPace = 0;
  #tempo: Tempo | null = null;
  /** The speed that the tempo was made for. Undefined if the tempo does not set the pace. */
  #tempoSpeed: number | undefined;
  /** Where a paced step waits for its scene. */
  #arrivalMs: number | undefined;
  /** Where a step waits for its reader. */
  #waitingMs: number | undefined;

  constructor(context: DiagramContext, session: AnySessionState, playhead: Playhead, looks: Camera) {
    this.#context = context;
    this.#session = session;
    this.#playhead = playhead;
    this.#looks = looks;
  }

  /** The step that the reader is at, even if they have since changed the run. */
  get index(): number {
    return this.#index ?? 0;
  }

  /** The diagram has steps, but none has taken over yet, because their code is loading or another scene is shown. */
  get awaitsStep(): boolean {
    return this.#index === undefined && this.#session.steps.length > 0;
  }

  /** Playback holds here until the reader moves to the next step. Infinity outside a step. */
  get holdMs(): number {
    return this.#holdMs;
  }

  /** How the current step's playback time maps to the run. Null outside a step, and in one that takes no time. */
  get tempo(): Tempo | null {
    return this.isInStep ? this.#tempo : null;
  }

  /** @param speed - Given if the tempo sets the pace. A reader's speed applies in proportion to it. */
  useTempo(tempo: Tempo | null, speed?: number): void {
    this.#tempo = tempo;
    this.#tempoSpeed = speed;
    if (tempo) this.#context.changes.emit('words');
  }

  /** The part of the step that plays at a pace of its own now, if any. */
  get #pacedPart(): { readonly pace: number; readonly toMs: number } | undefined {
    const { nowMs } = this.#session;
    if (nowMs === this.#arrivalMs) return { pace: instantMs / arrivalSeconds / this.#speed, toMs: nowMs + instantMs };

    const speed = this.#tempoSpeed;
    const stretch = speed === undefined ? undefined : this.tempo?.stretchAt(nowMs);
    return stretch && { pace: (stretch.toMs - stretch.fromMs) / stretch.seconds / speed!, toMs: stretch.toMs };
  }

  get #speed(): number {
    return Number(this.#context.settings.get('speed'));
  }

  /** The pace to play at now, given the run's own. Both are in simulated ms per second at speed 1. */
  paceFor(usual: number): number {
    return this.#pacedPart?.pace ?? Math.max(usual, this.#leastPace);
  }

  /** When the step's pace or its marked clause next changes. Infinity if neither does. */
  get nextChangeMs(): number {
    const { nowMs } = this.#session;
    return this.#pacedPart?.toMs ?? this.tempo?.moments.find((ms) => ms > nowMs) ?? Infinity;
  }

  /** Whether the run shows what the current step describes. */
  get isInStep(): boolean {
    return this.#looks.inStep;
  }

  /** Whether a step plays when the reader reaches it. */
  get plays(): boolean {
    return !this.#context.preferences.reduced && !this.isPausedByReader;
  }

  /** Plays the step that has been waiting. If it has already been played or scrubbed, it stays where it is. */
  arrive(): void {
    const isUntouched = this.#waitingMs === this.#playhead.destinationMs;
    this.isAhead = false;
    if (isUntouched && this.plays) this.#start();
  }

  /**
   * @param asked - Triggered by the step's button rather than by scrolling. The step then always plays from its start.
   * @param rests - Jumps to the moment that the step describes.
   */
  goTo(index: number, asked: boolean, rests = !asked && !this.plays): void {
    this.#index = index;
    this.#leastPace = 0;
    this.#session.outcome.clear();
    if (asked) this.isPausedByReader = false;
    this.#play(index, rests);
    this.#context.changes.emit('view');
  }

  /** Pauses where this share of the step has played. Unlike a seek, it stays in the step, and later steps still play. */
  scrubTo(share: number): void {
    const { tempo, isPausedByReader } = this;
    if (!tempo) return;

    const from = this.#session.nowMs;
    this.#session.clock.pause('user');
    this.isPausedByReader = isPausedByReader;
    void this.#playhead.go(tempo.timeAt(share), undefined, true);
    this.#playhead.emitSeek(from);
  }

  /** Playback holds at the end of a button's turn. */
  holdAt(timeMs: number): void {
    this.#holdMs = timeMs;
  }

  get isHurried(): boolean {
    return this.#leastPace > 0;
  }

  /** The reader is waiting for an answer, so this much simulated time must not take long. */
  hurry(lengthMs: number): void {
    const seconds = longestWaitSeconds - (this.#arrivalMs === undefined ? 0 : arrivalSeconds);
    this.#leastPace = lengthMs / seconds / Math.max(1, this.#speed);
  }

  /** The run no longer shows what the current step describes. */
  leave(): void {
    this.#leastPace = 0;
    this.#holdMs = Infinity;
    this.#arrivalMs = this.#waitingMs = undefined;
    this.#looks.clear();
  }

  /**
   * Plays a step on the author's branch, from its start to the moment it describes. With reduced motion, or after the
   * reader paused, it jumps straight to that moment.
   */
  #play(index: number, rests: boolean): void {
    const session = this.#session;
    const step = session.plan.steps[index];
    if (!step) return;
    const { run, nowMs } = session;
    const { reduced } = this.#context.preferences;
    const untouched = run.branches[0]?.id;
    const plays = step.restMs > step.atMs && !rests;
    const startMs = plays ? step.atMs : step.restMs;
    const playsNow = plays && !this.isAhead;
    if (!playsNow) session.clock.pause('author');
    const isJustBefore = run.branch === untouched && startMs === step.atMs && nowMs < startMs && nowMs >= this.#holdMs;
    // Advance instead of seeking, to show the events between the previous step and this one.
    if (isJustBefore && !session.clock.underway) this.#playhead.advance(startMs);
    else void session.clock.seek(startMs, untouched, true);
    this.#holdMs = reduced ? step.restMs : step.untilMs;
    this.#arrivalMs = session.steps[index]?.pace ? step.atMs : undefined;
    this.#looks.atStep(index);
    // If the step is not playing, `play` would run into the next step.
    const commands = step.view.filter(({ action }) => playsNow || action !== 'play');
    inTurn(session, commands, (command) => runViewCommand(session, command, 'author'));
    this.#waitingMs = plays && this.isAhead ? this.#playhead.destinationMs : undefined;
    if (playsNow) this.#start();
  }

  #start(): void {
    const { clock } = this.#session;
    clock.afterSeek(() => {
      if (!this.isPausedByReader) clock.play('author');
    });
  }
}
