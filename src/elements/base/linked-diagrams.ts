/**
 * Finds the diagrams of a timeline or presentation by id, whenever they appear, and listens to them until they are
 * removed.
 */
import type { ReactiveController } from 'lit';
import { diagramWithId, isPending, watchIds } from './page/find-diagram.ts';
import { demand } from './page/distant.ts';
import { isScene, wake } from './page/scene.ts';
import type { Scene } from './page/scene.ts';
import { whenNear } from './page/visibility.ts';
import type { DiagramEventDetails, EventWords, ModelEventDetail } from './events.ts';
import { diagramOf } from '../../story/markup/find-diagram.ts';
import type { Link } from '../../story/markup/find-diagram.ts';

/** The public interface of a diagram. */
export type Diagram = HTMLElement & {
  readonly currentTime: number;
  readonly pace: number;
  readonly label: string;
  readonly sync: string;
  readonly names: string;
  readonly lang: string;
  readonly branch: string;
  events(from?: number, to?: number): readonly ModelEventDetail[];
  seek(ms: number): void;
  describe(event: ModelEventDetail): Promise<EventWords>;
  /** Unlike `describe()`, this keeps the marks that hold right-to-left names in order on screen. */
  readonly engine?: { readonly session: { readonly descriptions: { readonly wordsOf: Diagram['describe'] } } };
};

/** An id and its diagram: `undefined` if not loaded yet, or null if the element is missing or not a diagram. */
export interface LinkedDiagram extends Link {
  readonly diagram: Diagram | null | undefined;
}

/** Events that may signal new model events or a new playhead position. */
const observedEvents: readonly (keyof DiagramEventDetails)[] = [
  'ds-event',
  'ds-seek',
  'ds-play',
  'ds-pause',
  'ds-step',
  'ds-end',
  'ds-act',
  'ds-ready',
];
const methods = ['events', 'seek', 'describe'] as const;

function isDiagram(element: Element): element is Diagram {
  // Until it is defined, an element has the loader's stubs of these methods.
  return (
    element.matches(':defined') &&
    methods.every((name) => typeof (element as unknown as { readonly [name: string]: unknown })[name] === 'function')
  );
}

export class LinkedDiagrams implements ReactiveController {
  readonly #element: HTMLElement;
  readonly #changed: () => void;
  readonly #happened: (event: Event) => void;
  readonly #waiting = new Set<string>();
  #ids: readonly string[] = [];
  #release: (() => void) | null = null;
  links: readonly LinkedDiagram[] = [];

  /**
   * @param changed - Called when the set of diagrams changes.
   * @param happened - Called when one of them fires a model or playback event.
   */
  constructor(element: HTMLElement, changed: () => void, happened: (event: Event) => void) {
    this.#element = element;
    this.#changed = changed;
    this.#happened = happened;
  }

  get diagrams(): readonly Diagram[] {
    return this.links.flatMap(({ diagram }) => diagram ?? []);
  }

  /** Tracks the diagrams with these ids. An empty id means the enclosing diagram. */
  follow(ids: readonly string[]): void {
    if (this.#release && ids.join(' ') === this.#ids.join(' ')) return;
    this.#ids = ids;
    const page = this.#element.ownerDocument;
    const look = (): void => this.#look();
    this.#release?.();
    // The tree of a built-in strip is the diagram's own, and changes in every frame.
    const isEnclosed = ids.join() === '' && diagramOf(this.#element)?.shadowRoot === this.#element.getRootNode();
    const unwatch = isEnclosed ? undefined : watchIds(this.#element, look);
    page.addEventListener('DOMContentLoaded', look, { once: true });
    this.#release = () => {
      unwatch?.();
      page.removeEventListener('DOMContentLoaded', look);
    };
    this.#look(true);
  }

  hostDisconnected(): void {
    this.stop();
  }

  stop(): void {
    this.#release?.();
    this.#release = null;
    this.#listenTo([]);
  }

  #look(anew = false): void {
    const members = this.#ids.map((id) => this.#find(id));
    const same =
      members.length === this.links.length &&
      members.every(({ id, diagram, problem }, at) => {
        const before = this.links[at];
        return before?.id === id && before.diagram === diagram && before.problem === problem;
      });
    if (same && !anew) return;
    this.#listenTo(members);
    this.#changed();
  }

  #listenTo(members: readonly LinkedDiagram[]): void {
    for (const diagram of this.diagrams)
      for (const name of observedEvents) diagram.removeEventListener(name, this.#happened);
    this.links = members;
    for (const diagram of this.diagrams)
      for (const name of observedEvents) diagram.addEventListener(name, this.#happened);
  }

  /** A dormant scene starts up with its `<ds-steps>`, or when the reader approaches the element that needs it. */
  #awaitScene(id: string, scene: Element, started: Promise<void>): LinkedDiagram {
    if (!this.#waiting.has(`#${id}`)) {
      this.#waiting.add(`#${id}`);
      const cancel = whenNear(this.#element, () => wake(scene));
      void started.then(() => {
        cancel();
        this.#waiting.delete(`#${id}`);
        if (this.#release) this.#look();
      });
    }
    return { id, diagram: undefined };
  }

  #find(id: string): LinkedDiagram {
    const found = id === '' ? diagramOf(this.#element) : diagramWithId(this.#element, id);
    // The rest of the page may not have been parsed yet.
    if (!found)
      return this.#element.ownerDocument.readyState === 'loading'
        ? { id, diagram: undefined }
        : { id, diagram: null, problem: 'missing' };
    // Elements that are inserted together are upgraded in order, so a later one may still be waiting for its turn.
    customElements.upgrade(found);
    if (!isScene(found)) demand(found);
    const { dormant } = found as Partial<Scene>;
    if (dormant) return this.#awaitScene(id, found, dormant);
    if (isDiagram(found)) return { id, diagram: found };
    const tag = found.localName;
    if (!isPending(found) && !found.hasAttribute('data-ds')) return { id, diagram: null, problem: 'no-diagram' };
    if (isPending(found) && !this.#waiting.has(tag)) {
      this.#waiting.add(tag);
      void customElements.whenDefined(tag).then(() => {
        this.#waiting.delete(tag);
        if (this.#release) this.#look();
      });
    }
    return { id, diagram: undefined };
  }
}
