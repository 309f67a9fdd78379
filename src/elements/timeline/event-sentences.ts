/** Fetches event descriptions from the diagrams and caches them. */
import type { Diagram } from '../base/linked-diagrams.ts';
import type { ModelEventDetail } from '../base/events.ts';

/** An event and the diagram that it happened in. */
export interface DiagramEvent {
  readonly id: string;
  readonly diagram: Diagram;
  readonly event: ModelEventDetail;
}

/** Maximum number of cached sentences. */
const most = 2000;

export class EventSentences {
  readonly #said = new Map<string, string>();
  /** Whether an event is a milestone, by tag and event type. */
  readonly #milestones = new Map<string, boolean>();
  readonly #asked = new Set<string>();
  readonly #changed: (milestones: boolean) => void;

  /** @param changed - Called when sentences or milestone flags arrive. */
  constructor(changed: (milestones: boolean) => void) {
    this.#changed = changed;
  }

  /** A cache key for an event, its diagram, and the names and language used to describe it. */
  keyOf({ id, diagram, event }: DiagramEvent): string {
    return `${id} ${diagram.names} ${diagram.closest('[lang]')?.getAttribute('lang') ?? ''} ${JSON.stringify(event)}`;
  }

  /** The sentence, or undefined if it has not loaded yet. */
  of(key: string): string | undefined {
    return this.#said.get(key);
  }

  /** Returns undefined and starts a lookup if the answer is not known yet. */
  isMilestone({ diagram, event }: Omit<DiagramEvent, 'id'>): boolean | undefined {
    const type = `${diagram.localName} ${event.type}`;
    const known = this.#milestones.get(type);
    if (known === undefined && !this.#asked.has(type)) {
      this.#asked.add(type);
      void diagram.describe(event).then(({ milestone }) => {
        this.#milestones.set(type, milestone);
        if (milestone) this.#changed(true);
      });
    }
    return known;
  }

  /** Requests the missing sentences, and notifies once when all have arrived. */
  ask(happened: readonly DiagramEvent[]): void {
    const coming = happened.flatMap(({ id, diagram, event }) => {
      const key = this.keyOf({ id, diagram, event });
      if (this.#said.has(key) || this.#asked.has(key)) return [];
      this.#asked.add(key);
      const words = diagram.engine?.session.descriptions.wordsOf(event) ?? diagram.describe(event);
      return words.then(({ text, milestone }) => {
        this.#asked.delete(key);
        this.#said.set(key, text);
        this.#milestones.set(`${diagram.localName} ${event.type}`, milestone);
      });
    });
    if (coming.length === 0) return;
    void Promise.all(coming).then(() => {
      for (const key of [...this.#said.keys()].slice(0, Math.max(0, this.#said.size - most))) this.#said.delete(key);
      this.#changed(false);
    });
  }
}
