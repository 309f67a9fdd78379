/**
 * A real button over each node, providing the hit target, focus ring, and text for screen readers and translation.
 * Managed without templates, so that buttons keep their identity and focus as they move.
 */
import { isSame } from '../../../scene/is-same.ts';
import type { ViewModel, NodePlace } from '../view-model.ts';

/**
 * Target sizes in px: the WCAG 2.2 minimum, the minimum for touch, and a maximum that leaves some of the plate
 * clickable.
 */
const LEAST = 24;
const LEAST_COARSE = 40;
const MOST = 160;

interface NodeButton {
  readonly button: HTMLButtonElement;
  readonly label: HTMLSpanElement;
  place: NodePlace;
  moved: string;
  crowded: boolean;
}

type Direction = 'ArrowLeft' | 'ArrowRight' | 'ArrowUp' | 'ArrowDown';

/**
 * Distance from `from` to `to` in a direction, with the perpendicular offset counted double. Infinity if not in that
 * direction.
 */
function reach(from: NodePlace, to: NodePlace, direction: Direction): number {
  const across = to.x - from.x;
  const down = to.y - from.y;
  const sideways = direction === 'ArrowLeft' || direction === 'ArrowRight';
  const ahead = sideways ? across : down;
  const along = direction === 'ArrowLeft' || direction === 'ArrowUp' ? -ahead : ahead;
  const aside = Math.abs(sideways ? down : across);
  return along > 1 && aside <= along * 2.5 ? along + aside * 2 : Infinity;
}

/** Id of the nearest place in a direction, or null when there is none. */
export function nearestInDirection(places: readonly NodePlace[], from: string, direction: Direction): string | null {
  const start = places.find((place) => place.id === from);
  if (!start) return null;
  let best: string | null = null;
  let least = Infinity;
  for (const place of places) {
    const length = place.id === from ? Infinity : reach(start, place, direction);
    if (length < least) {
      least = length;
      best = place.id;
    }
  }
  return best;
}

/** The largest side, in px, that square targets at these two places can have without overlapping. */
function distance(a: NodePlace, b: NodePlace): number {
  return Math.max(Math.abs(a.x - b.x), Math.abs(a.y - b.y));
}

/** The width and height of a button: those of its body, but not so large that it reaches into a neighbour's. */
function sizeOf(place: NodePlace, places: readonly NodePlace[], least: number): number[] {
  const size = [place.width, place.height].map((side) => Math.max(least, Math.min(MOST, side)));
  for (const other of places) {
    if (other === place) continue;
    const axis = Math.abs(place.x - other.x) >= Math.abs(place.y - other.y) ? 0 : 1;
    size[axis] = Math.min(size[axis]!, distance(place, other));
  }
  return size.map((side) => Math.floor(Math.max(LEAST, side)));
}

export class NodeLayer {
  readonly #view: ViewModel;
  readonly #container: HTMLElement;
  readonly #kept = new Map<string, NodeButton>();
  readonly #coarse = matchMedia('(pointer: coarse)');
  #places: readonly NodePlace[] = [];
  #selection: ViewModel['selection'] = null;
  #current: string | null = null;

  /** @param container - The shell's `nodes` part. Nothing else may add children to it. */
  constructor(view: ViewModel, container: HTMLElement) {
    this.#view = view;
    this.#container = container;
    container.addEventListener('keydown', this.#onKey);
    container.addEventListener('click', this.#onClick);
    container.addEventListener('focusin', this.#onFocus);
  }

  /** Positions the buttons. Those that would overlap at 24 px ignore the pointer and rely on `pick`. */
  update(places: readonly NodePlace[]): void {
    const { playing, selection } = this.#view;
    if (playing && selection === this.#selection && isSame(places, this.#places)) return;
    this.#selection = selection;
    this.#places = places;
    const seen = new Set<string>();
    const least = this.#coarse.matches ? LEAST_COARSE : LEAST;
    const fitted: NodePlace[] = [];
    let before: Element | null = null;
    for (const place of places) {
      seen.add(place.id);
      const kept = this.#kept.get(place.id) ?? this.#make(place);
      const crowded = fitted.some((other) => distance(place, other) < LEAST);
      if (!crowded) fitted.push(place);
      this.#show(kept, place, sizeOf(place, places, least), crowded);
      // Keep the DOM in reading order, but move a button only if necessary, since moving drops focus.
      const next: ChildNode | null = before ? before.nextSibling : this.#container.firstChild;
      if (next !== kept.button) this.#container.insertBefore(kept.button, next);
      before = kept.button;
    }
    for (const [id, kept] of this.#kept) {
      if (seen.has(id)) continue;
      this.#forget(id, kept);
    }
    if (this.#current === null || !seen.has(this.#current)) this.#setCurrent(places[0]?.id ?? null);
  }

  /** Brings the names up to date. During playback, `update` leaves them alone. */
  rename(): void {
    for (const kept of this.#kept.values()) this.#name(kept);
  }

  /** Focuses a node, by default the current one, and shows it to a reader who uses keys. Returns false if there is none. */
  focus(id: string | null = this.#current): boolean {
    const kept = id === null ? undefined : this.#kept.get(id);
    if (!kept) return false;
    this.#takeFocus(kept);

    // A picture that is larger than its stage pans to the node, so the page must not scroll to where it is now.
    const { button, place } = kept;
    const isOnStage = place.y >= 0 && place.y <= this.#container.clientHeight;
    if (isOnStage && button.matches(':focus-visible')) button.scrollIntoView({ block: 'nearest', behavior: 'instant' });
    return true;
  }

  #takeFocus(kept: NodeButton): void {
    this.#name(kept);
    kept.button.focus({ preventScroll: true });
  }

  /** Removes the listeners and buttons. */
  dispose(): void {
    this.#places = [];
    this.#container.removeEventListener('keydown', this.#onKey);
    this.#container.removeEventListener('click', this.#onClick);
    this.#container.removeEventListener('focusin', this.#onFocus);
    for (const [id, kept] of this.#kept) this.#forget(id, kept);
  }

  #make(place: NodePlace): NodeButton {
    const document = this.#container.ownerDocument;
    const button = document.createElement('button');
    const label = button.appendChild(document.createElement('span'));
    button.type = 'button';
    button.part.add('node');
    button.className = 'node';
    button.tabIndex = -1;
    button.dataset['id'] = place.id;
    button.setAttribute('aria-haspopup', 'dialog');
    label.className = 'vh';
    const kept: NodeButton = { button, label, place, moved: '', crowded: false };
    this.#kept.set(place.id, kept);
    return kept;
  }

  #show(kept: NodeButton, place: NodePlace, [width = 0, height = 0]: number[], crowded: boolean): void {
    kept.place = place;
    const transform = `translate(${Math.round(place.x - width / 2)}px, ${Math.round(place.y - height / 2)}px)`;
    const moved = `${width} ${height} ${transform}`;
    if (moved !== kept.moved) {
      kept.moved = moved;
      Object.assign(kept.button.style, { width: `${width}px`, height: `${height}px`, transform });
    }
    if (crowded !== kept.crowded) {
      kept.crowded = crowded;
      kept.button.classList.toggle('crowded', crowded);
    }
    const { selection } = this.#view;
    const expanded = String(selection?.kind === 'node' && selection.id === place.id);
    if (kept.button.getAttribute('aria-expanded') !== expanded) kept.button.setAttribute('aria-expanded', expanded);
    if (!this.#view.playing || kept.label.textContent === '') this.#name(kept);
  }

  #name({ button, label, place }: NodeButton): void {
    const name = label.textContent;
    // Screen readers repeat a focused button's name whenever it changes, so wait until playback pauses.
    if (name !== place.name && !(name !== '' && this.#view.playing && button.matches(':focus')))
      label.textContent = place.name;
  }

  #forget(id: string, kept: NodeButton): void {
    const hadFocus = kept.button.matches(':focus');
    kept.button.remove();
    this.#kept.delete(id);
    if (!hadFocus) return;
    this.#setCurrent(this.#places[0]?.id ?? null);
    // The reader has not asked for this move, and may have scrolled on.
    const first = this.#kept.get(this.#current ?? '');
    if (first) this.#takeFocus(first);
  }

  #setCurrent(id: string | null): void {
    if (this.#current !== null) this.#tabStop(this.#current, -1);
    this.#current = id;
    if (id !== null) this.#tabStop(id, 0);
  }

  #tabStop(id: string, index: number): void {
    const kept = this.#kept.get(id);
    if (kept) kept.button.tabIndex = index;
  }

  #idOf(event: Event): string | null {
    const { target } = event;
    return target instanceof Element ? (target.closest<HTMLElement>('.node')?.dataset['id'] ?? null) : null;
  }

  readonly #onFocus = (event: FocusEvent): void => {
    const id = this.#idOf(event);
    if (id !== null && id !== this.#current) this.#setCurrent(id);
  };

  readonly #onClick = (event: MouseEvent): void => {
    const id = this.#idOf(event);
    // A key or a screen reader activates a button without a position.
    const found = id === null || event.detail > 0 ? this.#pick(event) : null;
    const { selection } = this.#view;
    // A button also covers the records and keys in front of its node.
    if (found?.kind === 'action') this.#view.act(found.action, undefined, found.args);
    else if (found && (id === null || found.kind === 'entry')) this.#view.select(found.kind, found.id);
    else if (id === null || (selection?.kind === 'node' && selection.id === id)) this.#view.deselect();
    else this.#view.select('node', id);
  };

  #pick({ target, offsetX, offsetY, clientX, clientY }: MouseEvent): ReturnType<ViewModel['pick']> {
    // Offsets are in the target's own px, even if the page is rotated.
    if (target === this.#container) return this.#view.pick(offsetX, offsetY);
    const { left, top, width } = this.#container.getBoundingClientRect();
    // The page may be scaled.
    const scale = width / this.#container.offsetWidth;
    return this.#view.pick((clientX - left) / scale, (clientY - top) / scale);
  }

  readonly #onKey = (event: KeyboardEvent): void => {
    const from = this.#idOf(event);
    if (from === null || event.altKey || event.ctrlKey || event.metaKey || event.shiftKey) return;
    const next = this.#target(event.key, from);
    if (next === undefined) return;
    event.preventDefault();
    event.stopPropagation();
    if (next !== null) this.focus(next);
  };

  /** The node that a key moves to: null if there is none, or undefined if this layer does not handle the key. */
  #target(key: string, from: string): string | null | undefined {
    switch (key) {
      case 'ArrowLeft':
      case 'ArrowRight':
      case 'ArrowUp':
      case 'ArrowDown':
        return nearestInDirection(this.#places, from, key);
      case 'Home':
        return this.#places[0]?.id ?? null;
      case 'End':
        return this.#places.at(-1)?.id ?? null;
      default:
        return undefined;
    }
  }
}
