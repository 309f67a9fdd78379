/**
 * Tracks whether an element is near the viewport and whether it is visible: on screen, in a visible document, and not
 * skipped by `content-visibility`.
 */
import type { ReactiveController } from 'lit';
import { watchWithin } from './nearness.ts';
import { onRetryChance } from './retry-chance.ts';
import { isHiddenScene } from './scene.ts';

export interface VisibilityState {
  /** On screen or within 1.5 viewports, and so worth loading resources for. */
  readonly near: boolean;
  readonly visible: boolean;
}

const nearMargin = '150% 0px';

/** Reports whether an element is near the viewport, and each change. Returns a function that stops this. */
export const watchNear = (element: Element, report: (isNear: boolean) => void): (() => void) =>
  watchWithin(element, nearMargin, report);

/** Calls back once, when an element is laid out near the viewport. Returns a function that cancels this. */
export function whenNear(element: Element, callback: () => void, margin = nearMargin): () => void {
  const cancel = watchWithin(element, margin, (isWithin) => {
    if (!isWithin) return;
    cancel();
    callback();
  });
  return cancel;
}

export class Visibility implements ReactiveController {
  readonly #element: Element;
  readonly #changed: (sight: VisibilityState) => void;
  #near = false;
  #isAssumedNear = false;
  #onScreen = false;
  #skipped = false;
  #stop: (() => void) | null = null;
  #last: VisibilityState = { near: false, visible: false };
  #resolveKnown = (): void => undefined;
  /** Resolves once the observers have reported. Until then, `state` only assumes that the element is far away. */
  readonly known = new Promise<void>((resolve) => (this.#resolveKnown = resolve));

  constructor(element: Element, changed: (sight: VisibilityState) => void) {
    this.#element = element;
    this.#changed = changed;
  }

  get state(): VisibilityState {
    return this.#last;
  }

  hostConnected(): void {
    if (this.#stop) return;
    const element = this.#element;
    const page = element.ownerDocument;
    const stopScreen = watchWithin(element, '0px', (isWithin) => {
      this.#onScreen = isWithin;
      this.update();
    });
    const stopAround = watchNear(element, (isWithin) => {
      this.#near = isWithin;
      this.#isAssumedNear = false;
      this.update();
      this.#resolveKnown();
    });
    const skip = (event: Event) => {
      this.#skipped = (event as Event & { readonly skipped?: boolean }).skipped ?? false;
      this.update();
    };
    const over = new AbortController();
    page.addEventListener('visibilitychange', () => this.update(), over);
    // The callback retries failed loads.
    onRetryChance(() => this.#changed(this.#last), over, page.defaultView);
    element.addEventListener('contentvisibilityautostatechange', skip, over);
    this.#stop = () => {
      stopScreen();
      stopAround();
      over.abort();
    };
  }

  hostDisconnected(): void {
    this.#stop?.();
    this.#stop = null;
    this.#near = this.#isAssumedNear = false;
    this.#onScreen = false;
    this.#skipped = false;
    this.update();
  }

  /** Marks the element as near, a frame before the observers would report it. They report nothing if it is not. */
  assumeNear(isAssumed: boolean): void {
    this.#isAssumedNear = isAssumed;
    this.update();
  }

  update(): void {
    const isHidden = this.#element.ownerDocument.visibilityState === 'hidden' || isHiddenScene(this.#element);
    const visible = this.#onScreen && !this.#skipped && !isHidden;
    const near = this.#near || this.#isAssumedNear || this.#onScreen;
    if (visible === this.#last.visible && near === this.#last.near) return;
    this.#last = { near, visible };
    this.#changed(this.#last);
  }
}
