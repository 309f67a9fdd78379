/**
 * Tracks whether an element is near the viewport and whether it is visible: on screen, in a visible document, and not
 * skipped by `content-visibility`.
 */
import type { ReactiveController } from 'lit';
import { isHiddenScene } from './scene.ts';

export interface VisibilityState {
  /** On screen or within 1.5 viewports, and so worth loading resources for. */
  readonly near: boolean;
  readonly visible: boolean;
}

const nearMargin = '150%';
const within = (margin: string): IntersectionObserverInit => ({ rootMargin: `${margin} 0px` });

function watchWithin(margin: string) {
  const waiting = new WeakMap<Element, Set<() => void>>();
  const observer = new IntersectionObserver((entries) => {
    for (const { target, isIntersecting } of entries)
      if (isIntersecting) waiting.get(target)?.forEach((call) => call());
  }, within(margin));
  return { observer, waiting };
}

/** Elements share an observer for each margin, since every observer costs time in every frame. */
const watches = new Map<string, ReturnType<typeof watchWithin>>();

/** Calls back once, when an element is laid out near the viewport. Returns a function that cancels this. */
export function whenNear(element: Element, callback: () => void, margin = nearMargin): () => void {
  const watch = watches.get(margin) ?? watchWithin(margin);
  watches.set(margin, watch);
  const { observer, waiting } = watch;
  const callbacks = waiting.get(element) ?? new Set();
  const cancel = (): void => {
    if (callbacks.delete(once) && callbacks.size === 0) observer.unobserve(element);
  };
  const once = (): void => {
    cancel();
    try {
      callback();
    } catch (error) {
      // The other elements in the observer's report must still be called.
      reportError(error);
    }
  };
  waiting.set(element, callbacks.add(once));
  observer.observe(element);
  return cancel;
}

export class Visibility implements ReactiveController {
  readonly #element: Element;
  readonly #changed: (sight: VisibilityState) => void;
  #near = false;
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
    const latest = (entries: readonly IntersectionObserverEntry[]) => entries.at(-1)?.isIntersecting ?? false;
    const screen = new IntersectionObserver((entries) => {
      this.#onScreen = latest(entries);
      this.update();
    });
    const around = new IntersectionObserver((entries) => {
      this.#near = latest(entries);
      this.update();
      this.#resolveKnown();
    }, within(nearMargin));
    const shown = () => this.update();
    // The callback retries failed loads, so call it on reconnection.
    const online = () => this.#changed(this.#last);
    const skip = (event: Event) => {
      this.#skipped = (event as Event & { readonly skipped?: boolean }).skipped ?? false;
      this.update();
    };
    screen.observe(element);
    around.observe(element);
    page.addEventListener('visibilitychange', shown);
    page.defaultView?.addEventListener('online', online);
    element.addEventListener('contentvisibilityautostatechange', skip);
    this.#stop = () => {
      screen.disconnect();
      around.disconnect();
      page.removeEventListener('visibilitychange', shown);
      page.defaultView?.removeEventListener('online', online);
      element.removeEventListener('contentvisibilityautostatechange', skip);
    };
  }

  hostDisconnected(): void {
    this.#stop?.();
    this.#stop = null;
    this.#near = false;
    this.#onScreen = false;
    this.#skipped = false;
    this.update();
  }

  /** Marks the element as near, a frame before the observers would report it. */
  assumeNear(): void {
    this.#near = true;
    this.update();
  }

  update(): void {
    const isHidden = this.#element.ownerDocument.visibilityState === 'hidden' || isHiddenScene(this.#element);
    const visible = this.#onScreen && !this.#skipped && !isHidden;
    const near = this.#near || this.#onScreen;
    if (visible === this.#last.visible && near === this.#last.near) return;
    this.#last = { near, visible };
    this.#changed(this.#last);
  }
}
