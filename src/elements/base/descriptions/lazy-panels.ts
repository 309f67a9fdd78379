/** Panel content, either bundled with the concept or lazy-loaded after the first render. */
import type { Moment, Panels } from '../../../story/concept.ts';
import { loadPart } from '../page/load-part.ts';
import { addDefaults } from '../../../story/text/strings.ts';

interface WithPanels<State> extends Partial<Omit<Panels<Moment<State>>, 'strings'>> {
  readonly panels?: () => Promise<Panels<Moment<State>>>;
}

export class LatePanels<State> {
  readonly #concept: WithPanels<State>;
  readonly #loaded: () => void;
  #loading: Promise<void> | null = null;
  /** Null until loaded. */
  content: Partial<Panels<Moment<State>>> | null;

  constructor(concept: WithPanels<State>, loaded: () => void) {
    this.#concept = concept;
    this.#loaded = loaded;
    this.content = concept.panels ? null : concept;
  }

  /** Loads the panels and their strings. Rejects on failure, and can be retried. */
  load(): Promise<void> {
    return (this.#loading ??= Promise.resolve(
      !this.content && this.#concept.panels ? loadPart(this.#concept.panels) : undefined,
    )
      .then((panels) => {
        if (!panels) return;
        addDefaults('en', panels.strings ?? {});
        this.content = panels;
        this.#loaded();
      })
      .catch((error: unknown) => {
        this.#loading = null;
        throw error;
      }));
  }

  /** Loads the inspector, unless it came with the panels. Rejects like `load`. */
  async loadInspector(): Promise<void> {
    await this.load();
    const { inspect, inspector } = this.content ?? {};
    if (inspect || !inspector) return;
    const late = await loadPart(inspector);
    addDefaults('en', late.strings ?? {});
    this.content = { ...this.content, inspect: late.inspect };
  }
}
