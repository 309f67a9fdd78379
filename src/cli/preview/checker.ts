/** Runs `check` in a background process. A story can take seconds to check, and the next save must not wait for that. */
import type { Report } from '../../preview/messages.ts';
import { reasonOf } from '../../document/errors.ts';
import type { Background } from '../host.ts';
import type { Job } from './report.ts';

export class Checker {
  readonly #start: () => Background<Job, Report>;
  readonly #graceMs: number;
  #process: Background<Job, Report> | undefined;
  #queue: Promise<Report | null> = Promise.resolve(null);

  /** @param graceMs - How long an outdated check may keep running. Stopping it means reloading the models. */
  constructor(start: () => Background<Job, Report>, graceMs = 1000) {
    this.#graceMs = graceMs;
    this.#start = start;
  }

  /** Jobs run one at a time. Resolves to null if the signal aborts first. */
  check(job: Job, signal: AbortSignal): Promise<Report | null> {
    return (this.#queue = this.#queue.then(() => (signal.aborted ? null : this.#run(job, signal))));
  }

  stop(): void {
    this.#process?.stop();
    this.#process = undefined;
  }

  async #run(job: Job, signal: AbortSignal): Promise<Report | null> {
    let timer: ReturnType<typeof setTimeout> | undefined;
    const giveUp = (): void => void (timer = setTimeout(() => this.stop(), this.#graceMs));
    signal.addEventListener('abort', giveUp);
    const report = await (this.#process ??= this.#start()).call(job).catch((error: unknown): Report => {
      this.stop();
      const text = `The check failed: ${reasonOf(error)}. Save the file to try again`;
      return { problems: [{ line: 1, text }], notes: [], diagrams: [] };
    });
    // A process cannot unload a module, and the next check must see the author's changes to it.
    if (job.imports?.length) this.stop();
    signal.removeEventListener('abort', giveUp);
    clearTimeout(timer);
    return signal.aborted ? null : report;
  }
}
