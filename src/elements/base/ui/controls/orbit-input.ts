/**
 * Lets the reader turn the view: by dragging, by swiping sideways, or with Shift and the arrow keys. It springs back on
 * release. Vertical swipes scroll the page as usual.
 */
import { css } from 'lit';
import type { Spot } from '../../../../scene/marks/point.ts';
import type { ViewModel } from '../../view-model.ts';
import { canDrawCut } from './can-cut.ts';
import { swallowClick } from './swallow-click.ts';

/** Distance in px that the pointer must move before turning starts. */
const SLOP = 8;
/** Degrees per drag across the whole stage, and per key press. */
const ACROSS = 60;
const KEY = 10;

const ARROWS: { readonly [key: string]: readonly [aside: number, up: number] } = {
  ArrowLeft: [-KEY, 0],
  ArrowRight: [KEY, 0],
  ArrowUp: [0, KEY],
  ArrowDown: [0, -KEY],
};

export const turnStyles = css`
  .nodes {
    -webkit-user-select: none;
    user-select: none;
  }
  :where(.in-3d) .nodes {
    cursor: grab;
  }
`;

export class LookAround {
  readonly #view: ViewModel;
  readonly #root: () => ParentNode;
  readonly #stage: HTMLElement | null;
  readonly #layer: HTMLElement | null;
  #from: Spot | null = null;
  #turning = false;
  /** No pointer event has been seen yet, so a drag may have begun while this code was loading. */
  #fresh = true;
  #keys: readonly [number, number] | null = null;

  constructor(view: ViewModel, root: () => ParentNode) {
    this.#view = view;
    this.#root = root;
    this.#stage = root().querySelector<HTMLElement>('.stage');
    this.#layer = root().querySelector<HTMLElement>('.nodes');
    this.#listen('addEventListener');
  }

  dispose(): void {
    this.#listen('removeEventListener');
  }

  #listen(how: 'addEventListener' | 'removeEventListener'): void {
    const layer = this.#layer;
    const stage = this.#stage;
    stage?.[how]('pointerdown', this.#down as EventListener);
    stage?.[how]('pointermove', this.#move as EventListener);
    stage?.[how]('pointerup', this.#end);
    stage?.[how]('pointercancel', this.#end);
    stage?.[how]('pointerleave', this.#leave);
    layer?.[how]('keydown', this.#key as EventListener);
    layer?.[how]('keyup', this.#keyUp as EventListener);
    layer?.[how]('focusout', this.#endKeys);
  }

  readonly #down = (event: PointerEvent): void => {
    this.#fresh = false;
    if (event.button === 0) this.#begin(event);
  };

  #begin(event: PointerEvent): void {
    // A page that hides `::part(nodes)` leaves the bare stage under the pointer.
    const isOnPicture = (event.target as Element).matches('.nodes, .nodes *, .stage');
    const cuts = this.#layer?.classList.contains('cutting') || (event.shiftKey && canDrawCut(this.#view));
    if (isOnPicture && !cuts && event.isPrimary) this.#from = { x: event.clientX, y: event.clientY };
  }

  readonly #move = (event: PointerEvent): void => {
    if (this.#fresh && event.buttons === 1) this.#begin(event);
    this.#fresh = false;
    const from = this.#from;
    if (!from) return;
    const across = event.clientX - from.x;
    const down = event.clientY - from.y;
    if (!this.#turning) {
      // A finger that moves up or down is about to scroll the page.
      const mayScroll = event.pointerType === 'touch' && Math.abs(down) > Math.abs(across);
      if (mayScroll || Math.hypot(across, down) < SLOP) return;
      this.#turning = true;
      try {
        this.#stage?.setPointerCapture(event.pointerId);
      } catch {
        // The pointer is already gone, but its end event still fires.
      }
    }
    const { width = 1 } = this.#stage?.getBoundingClientRect() ?? {};
    this.#view.turn({ aside: (-across / width) * ACROSS, up: (down / width) * ACROSS });
  };

  readonly #end = (): void => {
    if (this.#turning) swallowClick(this.#root());
    if (this.#turning || this.#keys) this.#view.turn(null);
    this.#from = this.#keys = null;
    this.#turning = false;
  };

  /** Until it turns the view, the pointer is not captured, so its release would go unnoticed. */
  readonly #leave = (): void => {
    if (!this.#turning) this.#from = null;
  };

  /** The press that begins a drag also moves the focus, which must not end that drag. */
  readonly #endKeys = (): void => {
    if (this.#keys) this.#end();
  };

  readonly #key = (event: KeyboardEvent): void => {
    const by = ARROWS[event.key];
    if (!by || !event.shiftKey || event.altKey || event.ctrlKey || event.metaKey) return;
    event.preventDefault();
    const [aside, up] = this.#keys ?? [0, 0];
    this.#keys = [aside + by[0], up + by[1]];
    this.#view.turn({ aside: this.#keys[0], up: this.#keys[1] });
  };

  readonly #keyUp = (event: KeyboardEvent): void => {
    if (event.key === 'Shift') this.#endKeys();
  };
}
