/**
 * Printing does not wait for downloads, so the figures that have no still to print start soon after the page. This
 * imports nothing, or every page would load the diagrams' shared code with it.
 */

/** What is on screen comes first, and takes about this long to settle on a phone. In ms. */
const firstDelayMs = 4000;
const nextDelayMs = 100;

type Demand = (element: Element) => void;
type Figure = Element & { readonly ready?: unknown };

let queue: Promise<void> | undefined;

const otherThanFigures = 'ds-steps,ds-value,ds-slider,ds-challenge,ds-presenter,ds-timeline';

/** In a `<ds-steps>`, the author has chosen which scenes have one. */
const hasStill = (figure: Element): boolean =>
  (figure.closest('ds-steps') ?? figure).querySelector('.ds-poster') !== null;

const after = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));

async function start(figure: Figure, demand: Demand): Promise<void> {
  if (!figure.isConnected || hasStill(figure)) return;
  demand(figure);
  // The first frame loads all that a picture needs. A chart can be computed when printing starts.
  if (figure.localName !== 'ds-chart') void figure.ready;
  await after(nextDelayMs);
}

/** Adds an element to the figures that start one by one, unless the reader wants to save data. */
export function prepareToPrint(element: Element, demand: Demand): void {
  if (element.matches(otherThanFigures) || (navigator as { connection?: { saveData: boolean } }).connection?.saveData)
    return;
  queue = (queue ?? after(firstDelayMs)).then(() => start(element, demand));
}
