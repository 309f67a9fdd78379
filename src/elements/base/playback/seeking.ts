/**
 * Performs seeks. Short ones finish synchronously. Long ones run in slices so that the page stays responsive. Callers
 * that need the result either wait for it (`afterSeek`) or force it (`finishSeek`).
 */
import { nextTask, sliceMs } from '../../../story/run/slices.ts';
import type { DiagramContext } from '../context.ts';
import type { AnySessionState } from './session.contract.ts';

interface PendingSeek {
  readonly fromMs: number;
  toMs: number;
  /** Whether the next slice is scheduled. */
  asked: boolean;
  /** Whether the seek is slow enough to show its progress. */
  told: boolean;
  readonly over: Promise<void>;
  readonly end: () => void;
}

/** Maximum events in a synchronous seek. Counted rather than timed, so that every machine behaves the same. */
const shortEvents = 10_000;
/** Events sampled to estimate the length of the whole seek. */
const firstEvents = 1000;
/** Maximum events for which a script's action may block the page, and the sample size for estimating that number. */
const blockingEvents = 200_000;
const sampledEvents = 10_000;
/** Progress is shown for seeks that take longer than this, in ms. */
export const showProgressAfterMs = 500;
/** Minimum interval between intermediate frames, in ms. Drawing them slows the seek down. */
const showEveryMs = 1000;

export class Seeking {
  /** While a figure starts and no script has used it, even a short seek is left to later tasks. */
  isUnhurried = false;
  readonly #context: DiagramContext;
  readonly #session: AnySessionState;
  #way: PendingSeek | null = null;
  #waiting: (() => void)[] = [];
  /** The waiting work that came from `deferIfFar`. */
  readonly #deferred = new WeakSet<() => void>();
  #shownAt = 0;

  constructor(context: DiagramContext, session: AnySessionState) {
    this.#context = context;
    this.#session = session;
  }

  get underway(): boolean {
    return this.#way !== null;
  }

  /** The target of a long seek, in simulated ms. Null if none is in progress. */
  get toMs(): number | null {
    return this.#way?.toMs ?? null;
  }

  /** The target of a slow seek and the fraction completed, 0–1. Null if there is none. */
  get progress(): { readonly toMs: number; readonly share: number } | null {
    if (!this.#way?.told) return null;
    const { fromMs, toMs } = this.#way;
    return { toMs, share: Math.min(1, Math.max(0, (this.#session.nowMs - fromMs) / (toMs - fromMs))) };
  }

  /**
   * Seeks, cancelling any pending seek. Resolves when it finishes or is itself cancelled.
   *
   * @param patient - The caller does not need a synchronous result, so even a short seek may take several slices.
   */
  go(ms: number, branch?: string, patient = false): Promise<void> {
    this.leave();
    const session = this.#session;
    session.guard(() => session.run.enter(ms, branch));
    const fromMs = session.nowMs;
    if (!this.isUnhurried && this.#advance(ms, patient ? this.#slice() : this.#whileShort(ms)))
      return Promise.resolve();
    let end = (): void => undefined;
    const over = new Promise<void>((resolve) => {
      end = resolve;
    });
    const way: PendingSeek = { fromMs, toMs: ms, asked: false, told: false, over, end };
    this.#way = way;
    this.#shownAt = this.#context.ticker.now() + showProgressAfterMs - showEveryMs;
    this.wake();
    return over;
  }

  /** Finishes a short seek that `isUnhurried` has put off, so that a script cannot tell the difference. */
  hurry(): void {
    const way = this.isUnhurried && this.#way;
    this.isUnhurried = false;
    if (way && this.#advance(way.toMs, this.#whileShort(way.toMs))) this.#end();
  }

  /** Moves the target of the pending seek forward. */
  extend(ms: number): void {
    if (this.#way) this.#way.toMs = Math.max(this.#way.toMs, ms);
  }

  /** Runs `work` after the pending seek, or immediately if there is none. Dropped if the seek is cancelled. */
  afterSeek(work: () => void): void {
    if (this.#way) this.#waiting.push(work);
    else work();
  }

  /** Resolves when no seek is in progress. */
  async arrived(): Promise<void> {
    while (this.#way) await this.#way.over;
  }

  /** Whether a script's command is waiting for the end of the seek. */
  get hasDeferred(): boolean {
    return this.#waiting.some((work) => this.#deferred.has(work));
  }

  /** Finishes a pending seek now and returns false, unless that would block the page: then `work` runs when it ends. */
  deferIfFar(work: () => void): boolean {
    while (this.#way) {
      const { toMs } = this.#way;
      if (this.hasDeferred || !this.#advance(toMs, this.#whileShort(toMs, sampledEvents, blockingEvents))) {
        this.#deferred.add(work);
        this.#waiting.push(work);
        return true;
      }
      this.#end();
    }
    return false;
  }

  /** Finishes the pending seek synchronously, however long it takes. */
  finishSeek(): void {
    while (this.#way) {
      this.#advance(this.#way.toMs, () => true);
      this.#end();
    }
  }

  /** Cancels a long seek at the time it has reached, and drops the work waiting for it. */
  leave(): void {
    this.#waiting = [];
    this.#close();
  }

  /** Schedules the next slice, e.g. after the diagram is reconnected. */
  wake(): void {
    const way = this.#way;
    if (!way || way.asked) return;
    way.asked = true;
    // Animation frames would waste half the time, and do not fire in a hidden page.
    void nextTask().then(() => this.#goOn(way));
  }

  /**
   * Advances while `goesOn`, called with the event count every few hundred events, returns true. Returns true on
   * arrival or error.
   */
  #advance(ms: number, goesOn: (events: number) => boolean): boolean {
    return this.#session.guard(() => this.#session.run.runOn(ms, goesOn)) !== false;
  }

  /** Goes on for a sample of events, and then for as long as the whole seek seems to have no more than `most`. */
  #whileShort(toMs: number, sample = firstEvents, most = shortEvents): (events: number) => boolean {
    const fromMs = this.#session.nowMs;
    return (events) => events < sample || events * (toMs - fromMs) <= most * (this.#session.nowMs - fromMs);
  }

  #slice(): () => boolean {
    const start = this.#context.ticker.now();
    return () => this.#context.ticker.now() - start < sliceMs;
  }

  #goOn(way: PendingSeek): void {
    way.asked = false;
    if (way !== this.#way || !this.#context.host.isConnected) return;
    if (this.#advance(way.toMs, this.#slice())) {
      this.#end();
      return;
    }
    this.wake();
    const now = this.#context.ticker.now();
    if (now - this.#shownAt < showEveryMs) return;
    this.#shownAt = now;
    way.told = true;
    this.#context.changes.emit('jump');
  }

  #close(): void {
    const way = this.#way;
    this.#way = null;
    way?.end();
  }

  /** Runs the waiting work in order. If some of it starts a new seek, the rest waits for that. */
  #end(): void {
    const waiting = this.#waiting;
    this.#waiting = [];
    this.#close();
    this.#context.changes.emit('jump');
    while (waiting.length > 0 && !this.#way) waiting.shift()!();
    this.#waiting.push(...waiting);
  }
}
