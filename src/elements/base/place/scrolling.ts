/**
 * Moves the page without interrupting a scroll. Scrolling by script stops touch momentum on iOS, and any smooth scroll. So
 * while the page moves, the root's margin takes up a correction, and is exchanged for a scroll when the page rests.
 */
import { scrollNow, scrollOf } from './view.ts';

/** How long the page must be still to count as resting. Safari before 26 has no `scrollend`. */
const restMs = 150;
const scrollKeys = /^(Arrow(Up|Down)|Page(Up|Down)| )$/;

export const listening = { capture: true, passive: true };

export class Scrolling {
  /** Whether the reader's wheel, finger or key moves the page, rather than a link or a script. */
  isByReader = false;
  readonly #onRest: () => void;
  readonly #pane: Element | undefined;
  #isMoving = false;
  #isTouched = false;
  #timer: ReturnType<typeof setTimeout> | undefined;
  #marginPx = 0;
  /** An animation adds to the page's own margin, and leaves its markup alone. */
  #margin: Animation | undefined;

  /** @param onRest - Called when the page comes to rest. It should call `settle()`. */
  constructor(onRest: () => void, signal: AbortSignal, pane?: Element) {
    const options = { ...listening, signal };
    this.#pane = pane;
    this.#onRest = onRest;
    const drive = (isByReader: boolean): void => {
      this.isByReader = isByReader;
      if (isByReader) this.#stir();
    };
    const touch = ({ touches }: TouchEvent): void => {
      this.#isTouched = touches.length > 0;
      this.#stir();
    };
    (pane ?? window).addEventListener('scroll', () => this.#stir(), { signal });
    for (const type of ['wheel', 'touchmove']) addEventListener(type, () => drive(true), options);
    addEventListener('keydown', ({ key }) => drive(scrollKeys.test(key)), options);
    addEventListener('click', () => drive(false), options);
    for (const type of ['touchstart', 'touchend', 'touchcancel'] as const) addEventListener(type, touch, options);
  }

  /** Has the effect of scrolling by a distance in px. */
  correctBy(distance: number): void {
    // A pane has no root whose margin could take it up.
    if (!this.#isMoving || this.#pane) return scrollNow(distance, this.#pane);
    const margin = `${(this.#marginPx -= distance)}px`;
    this.#margin?.cancel();
    this.#margin = document.documentElement.animate(
      { marginTop: [margin, margin] },
      { fill: 'forwards', composite: 'add' },
    );
  }

  /** Exchanges the margin for a scroll. A reader who has reached the top stays there. */
  settle(): void {
    if (!this.#margin) return;
    const top = (): number => document.body.getBoundingClientRect().top;
    const before = top();
    const isAtTop = scrollY <= 0;
    this.#margin.cancel();
    this.#margin = undefined;
    this.#marginPx = 0;
    if (!isAtTop) scrollNow(top() - before);
  }

  #stir(): void {
    this.#isMoving = true;
    clearTimeout(this.#timer);
    // On a busy page, the timer can fire between two frames of a scroll. The next frame's event comes before this callback.
    const timer = setTimeout(() => requestAnimationFrame(() => timer === this.#timer && this.#rest()), restMs);
    this.#timer = timer;
  }

  #rest(): void {
    if (this.#isTouched && scrollOf(this.#pane) > 0) return;
    this.#isMoving = this.isByReader = false;
    this.#onRest();
  }
}
