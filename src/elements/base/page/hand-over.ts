/** What a first picture shares with the element that takes over from it. */

/**
 * The diagrams that the loader is about to define. Defining a tag, starting a diagram and rendering it all run for the
 * first time then, so each gets a task of its own.
 */
export const expected = new WeakSet<Element>();

/** Cancels out padding that is meant for fallback text: `:not(:defined) { padding: 24px }`. */
export function cancelPadding(element: Element, firstPicture: SVGElement): void {
  firstPicture.style.margin = getComputedStyle(element).padding.replace(/(^| )/g, '$1-');
}
