/** Reports model events to the page and the reader. */
import type { ModelEvent } from '../../../models/kernel/model.ts';
import type { Change } from '../changes.ts';
import type { DiagramContext } from '../context.ts';
import { fire, fireModelEvents } from '../events.ts';
import { toMs } from '../../../story/run/time.ts';
import type { SessionState } from './session.contract.ts';
import type { SpokenCaptions } from './spoken-captions.ts';

const mostResults = 5;

/** A command's last event sums it up. One that acts on several nodes has such an event for each. */
const resultsAmong = (events: readonly ModelEvent[]): readonly ModelEvent[] =>
  events.filter(({ type }) => type === events.at(-1)!.type).slice(-mostResults);

export class EventReporter<Config extends object, State> {
  readonly #context: DiagramContext;
  readonly #session: SessionState<Config, State>;
  readonly #captions: SpokenCaptions;

  constructor(context: DiagramContext, session: SessionState<Config, State>, captions: SpokenCaptions) {
    this.#context = context;
    this.#session = session;
    this.#captions = captions;
  }

  /** @param answers - The events result from a reader's action, so they are announced at once. */
  report(events: readonly ModelEvent[], change: Change, answers = false): void {
    const { host, changes } = this.#context;
    const { descriptions } = this.#session;
    for (const event of answers ? resultsAmong(events) : events)
      if (answers || !this.#isQuiet) descriptions.announce(event, answers);
    if (!answers) this.#captions.advanced();
    this.#session.outcome.notice(events);
    fireModelEvents(host, events, (type) => descriptions.isMilestone(type));
    changes.emit(events.length > 0 && change === 'frame' ? 'events' : change);
    const last = events.at(-1);
    const session = this.#session;
    if (last)
      fire(host, 'ds-step', {
        time: toMs(this.#session.run.timeline.nowUs),
        seq: last.seq,
        get readouts() {
          return session.readouts;
        },
      });
  }

  /** Milestones must not talk over a step's text or a story's captions, or come from a picture without controls that only decorates the page. */
  get #isQuiet(): boolean {
    const { host, settings } = this.#context;
    const { narration, stepDriver } = this.#session;
    const isDecoration = settings.get('noControls') === true && !host.matches(':focus-within');
    return narration.narrated || stepDriver.awaitsStep || isDecoration || this.#captions.tellStory;
  }
}
