/** Follows the focus through text that scrolls under a diagram, so that the focused control can be kept in sight. */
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
