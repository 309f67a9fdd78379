/** Asks a worker about a figure. The checker does not, because that would delay the preview after every keystroke. */
import type { Facts } from './facts.ts';

export interface Question {
  readonly text: string;
  readonly index: number;
}

export interface Answer extends Question {
  readonly facts?: Facts | undefined;
  readonly failure?: string;
}

/** An outdated question gets this long before its worker is replaced. */
const patienceMs = 10_000;

const isSame = (a: Question | undefined, b: Question): boolean => a?.text === b.text && a.index === b.index;

/** Dispatches `answer` when the latest question has one. */
export class FactsSource extends EventTarget {
  #worker: Worker | undefined;
  #wanted: Question | undefined;
  #asked: Question | undefined;
  #answer: Answer | undefined;
  #timer: ReturnType<typeof setInterval> | undefined;

  /** Undefined until the answer has arrived. */
  ask(question: Question): Answer | undefined {
    this.#wanted = question;
    if (isSame(this.#answer, question)) return this.#answer;
    if (this.#asked) return undefined;
    this.#asked = question;
    (this.#worker ??= this.#start()).postMessage({ name: 'findFacts', order: question });
    this.#timer = setInterval(
      () => isSame(this.#wanted, question) || this.#receive({ failure: 'it took too long' }),
      patienceMs,
    );
    return undefined;
  }

  #start(): Worker {
    const worker = new Worker('editor/tools-worker.js', { type: 'module' });
    worker.addEventListener('message', ({ data: { progress, error } }) => {
      if (worker === this.#worker && (progress || error)) this.#receive(progress ?? { failure: error });
    });
    worker.addEventListener('error', (event) => {
      event.preventDefault();
      if (worker === this.#worker) this.#receive({ failure: event.message || 'check your connection' });
    });
    return worker;
  }

  #receive(result: Omit<Answer, keyof Question>): void {
    clearInterval(this.#timer);
    if (result.failure) {
      // A worker remembers a module that failed to load.
      this.#worker?.terminate();
      this.#worker = undefined;
    }
    this.#answer = { ...this.#asked!, ...result };
    this.#asked = undefined;
    if (this.ask(this.#wanted!)) this.dispatchEvent(new Event('answer'));
  }
}
