import { ancestry } from './page-scheme.ts';

/** A style sheet has loaded, a background has faded, or a checkbox drives a CSS-only switch. */
const events = ['load', 'transitionend', 'change'];

/**
 * Calls back when the background behind an element may have changed. There is no event for that, so this watches what theme
 * switches do. Returns a function that stops watching.
 */
export function watchBackground(element: Element, check: () => void): () => void {
  const page = element.ownerDocument;
  const ancestors = ancestry(element);
  const observer = new MutationObserver(check);
  for (const ancestor of ancestors) observer.observe(ancestor, { attributes: true });
  if (page.head) observer.observe(page.head, { attributes: true, childList: true, subtree: true });
  // A check forces a style recalculation, and a page can fire hundreds of unrelated events in one frame.
  const onEvent = ({ type, target }: Event): void => {
    const source = target as Element;
    if (type === 'change' || ancestors.includes(source) || /^(link|style)$/.test(source.localName)) check();
  };
  for (const type of events) page.addEventListener(type, onEvent, true);
  return () => {
    observer.disconnect();
    for (const type of events) page.removeEventListener(type, onEvent, true);
  };
}
