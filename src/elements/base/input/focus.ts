/** Follows and moves the focus between a diagram and the text that scrolls under it. */
import { isInView } from '../place/view.ts';

/**
 * Calls back with the element that has taken the focus, also inside shadow roots. The browser scrolls to it after the
 * event, unaware of the diagram, so the call is repeated before the next frame.
 */
export function followFocus(parent: Element, signal: AbortSignal, onFocus: (focused: Element) => void): void {
  let last: Element | undefined;
  const follow = (event: Event): void => {
    const path = event.composedPath();
    const focused = path[0] as Element;
    // A move within a shadow root is not reported outside it.
    for (const node of path.slice(0, path.indexOf(parent)))
      if (node instanceof ShadowRoot) node.addEventListener('focusin', follow, { signal });
    const isWindowFocus = focused === last && !(event as FocusEvent).relatedTarget;
    last = focused;
    if (isWindowFocus) return;
    onFocus(focused);
    requestAnimationFrame(() => !signal.aborted && focused.matches(':focus') && isInView(focused) && onFocus(focused));
  };
  parent.addEventListener('focusin', follow, { signal });
}

/** The element that has the focus inside `parent`, also in shadow roots. */
export function focusedIn(parent: Element): Element {
  let focused = parent.querySelector(':focus') ?? parent;
  while (focused.shadowRoot?.activeElement) focused = focused.shadowRoot.activeElement;
  return focused;
}

/** Every diagram has one, once it has rendered. */
export const playButtonOf = (diagram: Element | undefined) => diagram?.shadowRoot?.querySelector<HTMLElement>('.play');

/** Focuses an element that is not a control, without scrolling. It is focusable only until the focus moves on. */
export function focusWithoutTabStop(element: HTMLElement): void {
  if (!element.hasAttribute('tabindex')) {
    element.tabIndex = -1;
    element.addEventListener('blur', () => element.removeAttribute('tabindex'), { once: true });
  }
  element.focus({ preventScroll: true });
}
