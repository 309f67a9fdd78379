/**
 * The reader's choice between 3D and 2D. It applies to all diagrams on the page, and lasts until the tab is closed.
 *
 * The root element holds it, so that the site's own switch (`demo/theme.js`), which also remembers it for later visits,
 * can set it before this code has loaded.
 */
import type { View } from '../events.ts';

const key = 'ds-elements:view';
/** The choice from an earlier page of this visit. */
let earlier: string | undefined;

/** `sessionStorage` throws if browser settings or an iframe sandbox block it. */
function stored(): string {
  try {
    return sessionStorage.getItem(key) ?? '';
  } catch {
    return '';
  }
}

/** Null until the reader has chosen. */
export function chosenView({ documentElement }: Document): View | null {
  const view = documentElement.getAttribute('data-ds-view') ?? (earlier ??= stored());
  return view === '3d' || view === '2d' ? view : null;
}

/** Stores the reader's choice, and notifies diagrams with a `ds-view` event on the window. */
export function chooseView({ documentElement, defaultView }: Document, view: View): void {
  documentElement.setAttribute('data-ds-view', view);
  try {
    sessionStorage.setItem(key, view);
  } catch {
    // The choice then lasts only until the page is unloaded.
  }
  defaultView?.dispatchEvent(new Event('ds-view'));
}
