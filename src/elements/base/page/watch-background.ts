import { ancestry } from './page-scheme.ts';

/** A style sheet has loaded, a background has faded, or a checkbox drives a CSS-only switch. */
const events = ['load', 'transitionend', 'change'];

/**
 * Calls back when the background behind an element may have changed. There is no event for that, so this watches what theme
 * switches do. Returns a function that stops watching.
 */
export function watchBackground(element: Element, check: () => void): () => void {
  const page = element.ownerDocument;
  const observer = new MutationObserver(check);
  for (const ancestor of ancestry(element)) observer.observe(ancestor, { attributes: true });
  if (page.head) observer.observe(page.head, { attributes: true, childList: true, subtree: true });
  for (const type of events) page.addEventListener(type, check, true);
  return () => {
    observer.disconnect();
    for (const type of events) page.removeEventListener(type, check, true);
  };
}
