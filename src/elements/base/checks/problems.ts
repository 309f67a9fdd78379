/** Reports input and environment errors on the page, as an event, and once on the console. */
import { fire } from '../events.ts';
import type { Phrase, Translate } from '../../../story/text/strings.ts';
import { idsOf, inEnglish } from '../../../story/text/message.ts';
import type { ErrorCode, Problem, ProblemSink } from '../../../story/checks/finding.ts';

const warned = new Set<string>();

/** Resets warning deduplication, for tests. */
export function forgetWarnings(): void {
  warned.clear();
}

/** Errors that neither author nor reader can fix use `console.error`; the rest are warnings. */
const consoleErrorCodes: readonly ErrorCode[] = ['invariant', 'load'];

/** The problems of one element, at most one per key. */
export class Problems implements ProblemSink {
  readonly #host: HTMLElement;
  readonly #changed: () => void;
  readonly #shown = new Map<string, Problem>();

  constructor(host: HTMLElement, changed: () => void) {
    this.#host = host;
    this.#changed = changed;
  }

  /** Messages to show, oldest first. */
  messages(text: Translate): readonly string[] {
    return this.phrases.map((phrase) => text('{phrase}', { phrase }));
  }

  get phrases(): readonly Phrase[] {
    return [...this.#shown.values()].flatMap(({ phrase, quiet }) => (quiet ? [] : phrase));
  }

  has(key: string): boolean {
    return this.#shown.has(key);
  }

  /** True while an unrecoverable problem is active. */
  get fatal(): boolean {
    return [...this.#shown.values()].some((problem) => problem.recoverable === false);
  }

  /** Sets the problem for `key`, logs it and fires `ds-error`. Does nothing if the message is unchanged. */
  report(key: string, problem: Problem): void {
    const message = inEnglish(problem.phrase);
    const before = this.#shown.get(key);
    if (before && inEnglish(before.phrase) === message) return;
    this.#shown.set(key, problem);
    this.#changed();
    const { topic, phrase, quiet: _, ...detail } = problem;
    const once = `${this.#host.localName} ${topic}`;
    // A check that loads its code or replays the run can end after the page has removed the element.
    if (this.#host.isConnected && !warned.has(once)) {
      warned.add(once);
      const line = `${this.#host.localName}: ${message}`;
      if (consoleErrorCodes.includes(problem.code)) console.error(line);
      else console.warn(line);
    }
    fire(this.#host, 'ds-error', { recoverable: true, ...detail, message, messageIds: idsOf(phrase) });
  }

  clear(key: string): void {
    if (this.#shown.delete(key)) this.#changed();
  }

  /** Clears every problem whose key starts with `prefix` and is not in `keep`. */
  clearExcept(prefix: string, keep: ReadonlySet<string>): void {
    for (const key of [...this.#shown.keys()]) if (key.startsWith(prefix) && !keep.has(key)) this.clear(key);
  }
}
