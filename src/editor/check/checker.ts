/** Runs the check in a worker, and reports only on the latest text. */
import { failedReport } from './report.ts';
import type { Report } from './report.ts';

/** The worker says `ready` once its code has loaded. */
export type WorkerMessage = 'ready' | Report;

export type CheckWorker = Pick<Worker, 'addEventListener' | 'terminate'> & { postMessage(text: string): void };

/** @param name - With `vocabulary`, it only describes the figures, in more detail. */
export const startWorker = (name: 'check' | 'vocabulary' = 'check'): CheckWorker =>
  new Worker('editor/check-worker.js', { type: 'module', name });

/** A new worker takes about this long to warm up, so an outdated check gets as long to end by itself. */
const usualPatienceMs = 500;

export class Checker {
  readonly #onReport: (report: Report) => void;
  readonly #start: () => CheckWorker;
  readonly #patienceMs: number;
  #worker: CheckWorker | undefined;
  #isReady = false;
  #job: { isOutdated: boolean; isLong: boolean } | undefined;
  #timer: ReturnType<typeof setTimeout> | undefined;
  #text = '';

  /** @param onReport - Called when the figures are known, and again when the check ends. */
  constructor(onReport: (report: Report) => void, { start = startWorker, patienceMs = usualPatienceMs } = {}) {
    this.#onReport = onReport;
    this.#start = start;
    this.#patienceMs = patienceMs;
  }

  check(text: string): void {
    this.#text = text;
    if (this.#job?.isLong) this.stop();
    if (this.#job) this.#job.isOutdated = true;
    else if (this.#isReady) this.#send();
    else if (!this.#worker) this.#open();
  }

  /** Ends the worker. The next check starts another. */
  stop(): void {
    this.#endJob();
    this.#worker?.terminate();
    this.#worker = undefined;
    this.#isReady = false;
  }

  #open(): void {
    try {
      const worker = (this.#worker = this.#start());
      worker.addEventListener('message', ({ data }) => worker === this.#worker && this.#receive(data));
      worker.addEventListener('error', (event) => {
        event.preventDefault();
        if (worker === this.#worker) this.#fail(event.message || 'its code did not load. Check your connection.');
      });
    } catch (error) {
      // A tab that a sandboxed frame opened inherits its sandbox.
      const reason = globalThis.origin === 'null' ? 'copy this page’s address into a new tab.' : String(error);
      // The caller may be in the middle of an update.
      queueMicrotask(() => this.#fail(reason));
    }
  }

  #send(): void {
    this.#job = { isOutdated: false, isLong: false };
    // Reading may have to download a model first, which a new worker would only repeat.
    this.#allow(4 * this.#patienceMs);
    this.#worker!.postMessage(this.#text);
  }

  #allow(ms: number): void {
    const job = this.#job!;
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => {
      job.isLong = true;
      if (job.isOutdated) this.check(this.#text);
    }, ms);
  }

  #endJob(): void {
    clearTimeout(this.#timer);
    this.#job = undefined;
  }

  #receive(message: WorkerMessage): void {
    if (message === 'ready') {
      this.#isReady = true;
      this.#send();
      return;
    }
    const { isOutdated } = this.#job!;
    // A worker remembers a module that failed to load, so only a new one can try again.
    if (message.state === 'failed') this.stop();
    else if (message.state === 'done') this.#endJob();
    else this.#allow(this.#patienceMs);
    if (isOutdated) this.check(this.#text);
    else this.#onReport(message);
  }

  #fail(reason: string): void {
    this.stop();
    this.#onReport(failedReport(this.#text, reason));
  }
}
