/**
 * Finds the current reading step and marks it with `aria-current`.
 *
 * That is the last step whose top is above the reading line, or else the first. Observers report when a step crosses the
 * line. This file imports none of a diagram's code, because `<ds-steps>` uses it before that has loaded.
 */
import { keepPlace } from '../place/keep-place.ts';
import { coveredBy, hysteresis, readingLine } from '../place/reading-line.ts';
import { followCaret } from './caret.ts';

const settleMs = 120;
/** How long a step stays current after its link scrolls the page to the diagram. */
const pinnedMs = 1500;
const uses = ['click', 'input'];

/** Whether more than half of an element is in the viewport. */
function inView(element: Element): boolean {
  const { top, bottom, height } = element.getBoundingClientRect();
  return Math.min(bottom, innerHeight) - Math.max(top, 0) > height / 2;
}

export class StepTracker {
  readonly #figure: Element;
  readonly #onStep: (step: Element, asked: boolean) => void;
  #steps: readonly Element[] = [];
  #current: Element | null = null;
  #driven: Element | null = null;
  #observers: IntersectionObserver[] = [];
  /** The observed line, in px from the bottom of the viewport. */
  #observed = 0;
  #isResting = false;
  #timer: ReturnType<typeof setTimeout> | undefined;
  #pinnedUntil = 0;
  /** Scroll position at which keyboard focus or a control selected the current step. It stays current until the page scrolls. */
  #focusedAt: number | null = null;
  #lastFocused: EventTarget | null = null;
  #stopCaret: (() => void) | undefined;
  readonly #onFocus = (event: Event) => this.#followFocus(event as FocusEvent);
  readonly #onClick = (event: Event) => this.#followLink(event as MouseEvent);
  readonly #onUse = (event: Event) => this.#followControl(event);
  readonly #onScroll = () => this.#followScroll();
  readonly #onResize = () => this.#evaluate();

  /**
   * @param figure - The diagram, or the element that holds the scenes.
   * @param onStep - Called when the reader settles on a step. `asked` is true if they clicked its link.
   */
  constructor(figure: Element, onStep: (step: Element, asked: boolean) => void) {
    this.#figure = figure;
    this.#onStep = onStep;
    keepPlace();
  }

  get #page(): Document {
    return this.#figure.ownerDocument;
  }

  /** The current step, which may not have been reported yet. */
  get current(): Element | null {
    return this.#current;
  }

  /** Tracks these steps from now on. An empty list stops tracking. */
  track(steps: readonly Element[]): void {
    this.#release();
    // The session identifies steps by index, so report a step again if it has moved.
    if (steps.indexOf(this.#driven!) !== this.#steps.indexOf(this.#driven!)) this.#driven = null;
    this.#steps = steps;
    for (const step of steps) {
      step.addEventListener('click', this.#onClick);
      for (const type of uses) step.addEventListener(type, this.#onUse);
      step.addEventListener('focusin', this.#onFocus);
      step.parentElement?.setAttribute('data-ds-steps', step.getAttribute('data-ds-for') ?? '');
    }
    this.#stopCaret = followCaret(this.#page, steps, (step, at) => step !== this.#current && this.reveal(step, at));
    if (steps.length > 0) addEventListener('resize', this.#onResize);
    this.#evaluate();
  }

  /** An observer costs time in every frame for each of its steps, so the tracker can rest while they are all far away. */
  set isResting(isResting: boolean) {
    this.#isResting = isResting;
    this.#evaluate();
  }

  #release(): void {
    this.#stopCaret?.();
    removeEventListener('resize', this.#onResize);
    removeEventListener('scroll', this.#onScroll);
    this.#unobserve();
    clearTimeout(this.#timer);
    for (const step of this.#steps) {
      step.removeEventListener('click', this.#onClick);
      for (const type of uses) step.removeEventListener(type, this.#onUse);
      step.removeEventListener('focusin', this.#onFocus);
      step.removeAttribute('aria-current');
      step.parentElement?.removeAttribute('data-ds-steps');
    }
    this.#current = this.#focusedAt = null;
    this.#pinnedUntil = 0;
  }

  #unobserve(): void {
    for (const observer of this.#observers.splice(0)) observer.disconnect();
  }

  /** Observes two lines, half the hysteresis above and below the reading line. Crossing either triggers an update. */
  #observe(below: number): void {
    if (this.#isResting) return this.#unobserve();
    if (this.#observers.length > 0 && below === this.#observed) return;
    this.#unobserve();
    this.#observed = below;
    this.#observers = [-hysteresis / 2, hysteresis / 2].map((offset) => {
      const observer = new IntersectionObserver(() => this.#evaluate(), {
        // Use this document's viewport, even inside an iframe.
        root: this.#page,
        rootMargin: `1000000px 1000000px ${offset - below}px 1000000px`,
      });
      for (const step of this.#steps) observer.observe(step);
      return observer;
    });
  }

  #evaluate(): void {
    const [first] = this.#steps;
    if (!first) return;
    const at = readingLine(coveredBy(this.#figure, first));
    this.#observe(innerHeight - at);
    // Full screen moves the text without the reader scrolling.
    if (
      performance.now() < this.#pinnedUntil ||
      scrollY === this.#focusedAt ||
      this.#page.fullscreenElement?.contains(first) === false
    )
      return;
    this.#focusedAt = null;
    const next = this.#stepAt(at);
    if (next) this.#makeCurrent(next);
  }

  #stepAt(at: number): Element | undefined {
    const index = this.#current ? this.#steps.indexOf(this.#current) : -1;
    let found = 0;
    this.#steps.forEach((step, i) => {
      // A step that has passed the line must move half the hysteresis back below it to be released.
      const margin = i <= index ? hysteresis / 2 : -hysteresis / 2;
      if (step.getBoundingClientRect().top <= at + margin) found = i;
    });
    return this.#steps[found];
  }

  #makeCurrent(step: Element): void {
    if (step === this.#current) return;
    this.#current?.removeAttribute('aria-current');
    this.#current = step;
    step.setAttribute('aria-current', 'step');
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.#drive(), settleMs);
  }

  #drive(asked = false): void {
    clearTimeout(this.#timer);
    const step = this.#current;
    if (!step || (!asked && step === this.#driven)) return;
    this.#driven = step;
    this.#onStep(step, asked);
  }

  /** Tabbing into a step makes it current and scrolls it to the line, so that scrolling continues from there. */
  #followFocus({ currentTarget, target, relatedTarget }: FocusEvent): void {
    const [step, focused] = [currentTarget as Element, target as Element];
    const isWindowFocus = focused === this.#lastFocused && !relatedTarget;
    this.#lastFocused = focused;
    if (isWindowFocus || !focused.matches(':focus-visible')) return;
    this.reveal(step, focused);
  }

  /** Using a step's slider or button makes the step current. Scrolling would move the control from under the finger. */
  #followControl({ currentTarget, target, type }: Event): void {
    const control = (target as Element).closest(type === 'input' ? 'ds-slider' : 'button[command]');
    if (!control || control.closest('ds-challenge')) return;
    this.#focusedAt = scrollY;
    this.#makeCurrent(currentTarget as Element);
    this.#drive();
    addEventListener('scroll', this.#onScroll, { passive: true });
  }

  /** A step that a control made current may be far from the line. It is released when the reader scrolls away from it. */
  #followScroll(): void {
    if (this.#focusedAt === null || !this.#current) return removeEventListener('scroll', this.#onScroll);
    const isAbove = this.#current.getBoundingClientRect().top < innerHeight - this.#observed;
    if ((scrollY - this.#focusedAt) * (isAbove ? 1 : -1) > hysteresis) this.#evaluate();
  }

  /** Scrolls a step to the line and makes it current. `focused` stays in view. */
  reveal(step: Element, focused?: Element): void {
    const toLine = step.getBoundingClientRect().top - readingLine(coveredBy(this.#figure, step));
    const intoView = (focused?.getBoundingClientRect().bottom ?? -Infinity) - innerHeight;
    scrollBy({ top: Math.max(toLine, intoView) + hysteresis, behavior: 'instant' });
    this.#focusedAt = scrollY;
    this.#makeCurrent(step);
  }

  /** Clicking a step's link to the diagram activates the step. The page does not scroll if the diagram is in view. */
  #followLink(event: MouseEvent): void {
    const step = event.currentTarget as Element;
    const link = (event.target as Element | null)?.closest?.('a[href]');
    if (!link || link.getAttribute('href') !== `#${step.getAttribute('data-ds-for')}`) return;
    if (inView(this.#figure)) event.preventDefault();
    else this.#pinnedUntil = performance.now() + pinnedMs;
    this.#makeCurrent(step);
    this.#drive(true);
  }
}
