/** Carries the time and pause state of diagrams through an edit, or over to the elements that replace them. */
import { isOn } from '../models/kernel/settings.ts';
import type { ReaderChanges } from '../elements/base/playback/reader-changes.ts';
import type { Diagram } from './story-lines.ts';

/** The attributes in the source that decide how a diagram opens. An edit to one must take effect. */
interface Opening {
  readonly time: string | null;
  readonly paused: boolean;
  /** Its `scenario` and its `fault`. */
  readonly story: string;
}

interface Playhead {
  readonly tag: string;
  readonly id: string;
  readonly opening: Opening;
  readonly timeMs: number;
  readonly isPlaying: boolean;
  /** It has opened on its key moment, which an edit may move. */
  readonly isResting: boolean;
  readonly height: number;
}

export const tagOf = (element: Element): string =>
  element.hasAttribute('data-ds') ? `ds-${element.getAttribute('data-ds')!.toLowerCase()}` : element.localName;
const attributeOn = (element: Element, name: string): string =>
  element.hasAttribute('data-ds') ? `data-ds-${name}` : name;

/** Custom elements and their stand-ins. Which of them are diagrams is known only once they are defined. */
const candidatesIn = (node: Node): Element[] =>
  node.nodeType === Node.ELEMENT_NODE
    ? [node as Element, ...(node as Element).querySelectorAll('*')].filter((each) => tagOf(each).includes('-'))
    : [];

export const isDiagram = (element: unknown): element is Diagram =>
  typeof (element as Partial<Diagram> | null)?.snapshot === 'function';

export const elementOf = (candidate: Element): Element | null =>
  candidate.hasAttribute('data-ds') ? candidate.querySelector(`:scope > ${CSS.escape(tagOf(candidate))}`) : candidate;

/** The loader defines elements and fills stand-ins as they approach the viewport. */
export async function whenLoaded(candidate: Element): Promise<Element> {
  if (!elementOf(candidate))
    await new Promise((resolve) => new MutationObserver(resolve).observe(candidate, { childList: true }));
  await candidate.ownerDocument.defaultView?.customElements.whenDefined(tagOf(candidate));
  return elementOf(candidate) ?? candidate;
}

const mayPlay = ({ currentTime, duration, engine }: Diagram): boolean =>
  currentTime < duration && !engine.session.rest.isOn;

export class Playheads {
  readonly #openings = new WeakMap<Element, Opening>();
  /** Playheads that their elements have not reached yet. */
  readonly #pending = new WeakMap<Element, Playhead>();
  /** Playheads of removed diagrams. Kept because a half-written save removes diagrams briefly. */
  #unclaimed: Playhead[] = [];

  /** Saves the playheads of diagrams in nodes that are about to be removed. */
  save(nodes: readonly Node[]): void {
    const saved = nodes.flatMap(candidatesIn).flatMap((each) => this.#pending.get(each) ?? this.#read(each) ?? []);
    this.#unclaimed.push(...saved);
  }

  /** Starts a running diagram over with the markup that `write` gives it. Resolves once it is back at its time. */
  async edit(element: Element, write: () => void, choice?: ReaderChanges['choice']): Promise<void> {
    const diagram = element as Diagram;
    const before = this.#pending.get(diagram) ?? this.#read(diagram)!;
    const { session } = diagram.engine;
    diagram.engine.edit(write);
    session.reader.choice = choice;
    if (choice) session.restart();
    diagram.pause();
    const opening = { ...before.opening, time: diagram.getAttribute('time') };
    const keepsTime = opening.time === before.opening.time && !before.isResting;
    const timeMs = keepsTime ? before.timeMs : session.playhead.destinationMs;
    const saved = { ...before, opening, timeMs };
    this.#openings.set(diagram, opening);
    this.#pending.set(diagram, saved);
    // `diagram.seek()` would finish the rehearsal at once, and so hold up the author's next keystroke.
    if (keepsTime || !session.rest.isOn) await session.clock.seek(timeMs);
    await session.pending;
    // A later edit has taken over.
    if (this.#pending.get(diagram) !== saved) return;
    this.#pending.delete(diagram);
    // Settling moves a playhead that is at the story's opening or end.
    if (keepsTime && diagram.currentTime !== timeMs) await diagram.seek(timeMs);
    if (saved.isPlaying && mayPlay(diagram)) diagram.play();
  }

  /** Discards unclaimed playheads, so that a new diagram does not inherit one. */
  forget(): void {
    this.#unclaimed = [];
  }

  /**
   * Restores the diagrams in new nodes.
   *
   * @param insert - Adds the nodes to the page, if they are not there yet.
   * @returns For each element that continues from another, a promise that resolves once it does.
   */
  restore(nodes: readonly Node[], insert?: () => void): ReadonlyMap<Element, Promise<void> | undefined> {
    const candidates = nodes.flatMap(candidatesIn);
    const matches = new Map<Element, Playhead>();
    for (const mustMatchId of [true, false])
      for (const each of candidates.filter((candidate) => !matches.has(candidate))) {
        const at = this.#unclaimed.findIndex(({ tag, id }) => tag === tagOf(each) && (!mustMatchId || id === each.id));
        if (at >= 0) matches.set(each, this.#unclaimed.splice(at, 1)[0]!);
      }
    const resumptions = candidates.map((each) => this.#prepare(each, matches.get(each)));
    insert?.();
    return new Map(candidates.map((each, at) => [each, resumptions[at]?.()]));
  }

  #read(candidate: Element): Playhead | null {
    const diagram = elementOf(candidate);
    const opening = this.#openings.get(candidate);
    // A scene without a shadow root has not started, and reading its time would start it.
    if (!opening || !isDiagram(diagram) || !diagram.shadowRoot) return null;
    const { height } = candidate.getBoundingClientRect();
    // Unlike `currentTime`, this is the target of a seek that is still in progress.
    const { playhead, rest } = diagram.engine.session;
    const place = { timeMs: playhead.destinationMs, isPlaying: diagram.playing, isResting: rest.isOn };
    return { tag: tagOf(candidate), id: candidate.id, opening, ...place, height };
  }

  /** Prepares the element before it starts. Returns a function that finishes the restore. */
  #prepare(candidate: Element, saved: Playhead | undefined): (() => Promise<void>) | undefined {
    const paused = attributeOn(candidate, 'paused');
    const opening = {
      time: candidate.getAttribute(attributeOn(candidate, 'time')),
      paused: isOn(candidate.getAttribute(paused)),
      story: ['scenario', 'fault'].map((name) => candidate.getAttribute(attributeOn(candidate, name))).join('\n'),
    };
    this.#openings.set(candidate, opening);
    // A time in one story means nothing in another.
    if (saved?.opening.story !== opening.story) return undefined;
    this.#pending.set(candidate, saved);
    const keepsPause = opening.paused === saved.opening.paused;
    if (keepsPause && saved.isPlaying) candidate.removeAttribute(paused);
    else if (keepsPause) candidate.setAttribute(paused, '');
    // The text below must not jump while the diagram loads.
    const held = candidate.animate({ minHeight: `${saved.height}px`, offset: 0 }, { duration: 1 });
    held.pause();

    return async () => {
      const diagram = await whenLoaded(candidate);
      if (isDiagram(diagram)) {
        const keepsTime = opening.time === saved.opening.time && !saved.isResting;
        const seek = () => (keepsTime ? diagram.seek(saved.timeMs) : undefined);
        await seek();
        await diagram.ready;
        // A diagram restarts if it first had to load more code or a saved run.
        if (diagram.currentTime < saved.timeMs) await seek();
        if (keepsPause && saved.isPlaying && mayPlay(diagram)) diagram.play();
      }
      this.#pending.delete(candidate);
      held.cancel();
    };
  }
}
