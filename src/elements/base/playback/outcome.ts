/** The response to a reader's request. It stays on screen until they act again or move on. */
import type { Action, ModelEvent } from '../../../models/kernel/model.ts';
import type { Concept } from '../../../story/concept.ts';
import { isAnswerTo, requestOf } from '../../../story/run/requests.ts';
import type { ReaderRequest } from '../../../story/run/requests.ts';
import { toMs } from '../../../story/run/time.ts';
import type { DiagramContext } from '../context.ts';

interface Requested {
  readonly concept: Pick<Concept<object, unknown>, 'events'>;
  readonly descriptions: { describe(event: ModelEvent): string };
  readonly run: {
    readonly branch: string;
    readonly nowMs: number;
    readonly timeline: { readonly state: unknown; readonly nowUs: number };
  };
}

export class Outcome {
  /** False if the step tells the result in its own words. */
  isShown = true;
  readonly #context: DiagramContext;
  readonly #session: Requested;
  /** One action may make several requests. */
  #requests: { readonly request: ReaderRequest; answer?: ModelEvent | undefined }[] = [];
  #branch = '';

  constructor(context: DiagramContext, session: Requested) {
    this.#context = context;
    this.#session = session;
    context.changes.listen((change) => {
      if (change === 'restart') this.clear();
    });
  }

  get isPending(): boolean {
    return this.#requests.some(({ answer }) => !answer) && this.#branch === this.#session.run.branch;
  }

  /** Empty until the run reaches the response. */
  get text(): string {
    const { run, descriptions } = this.#session;
    return this.#requests
      .flatMap(({ answer }) =>
        answer && run.branch === this.#branch && run.nowMs >= toMs(answer.timeUs) ? descriptions.describe(answer) : [],
      )
      .join(' ');
  }

  /** Starts waiting for the response to a reader's action, and to any others made at the same time. */
  await(action: Action, events: readonly ModelEvent[]): void {
    const { run, concept } = this.#session;
    if (this.#requests[0]?.request.timeUs !== run.timeline.nowUs) this.clear();
    this.#branch = run.branch;
    this.isShown = !this.#context.announcer.isSpokenOnly;
    const request = requestOf(action, events, run.timeline, concept.events);
    if (request) this.#requests.push({ request });
  }

  notice(events: readonly ModelEvent[]): void {
    if (!this.isPending) return;
    const { concept, descriptions } = this.#session;
    for (const each of this.#requests.filter(({ answer }) => !answer)) {
      each.answer = events.find((event) => isAnswerTo(each.request, event, concept.events));
      if (each.answer) this.#context.announcer.add(descriptions.describe(each.answer), false);
    }
  }

  clear(): void {
    this.#requests = [];
  }
}
