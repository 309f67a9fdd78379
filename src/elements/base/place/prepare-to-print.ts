/**
 * Printing does not wait for downloads, so the figures that have no still to print start soon after the page, one at a
 * time and only while the reader is not scrolling. This imports nothing of the diagrams, or every page would load their
 * shared code with it.
 */
import { listening } from './scrolling.ts';

/** What is on screen comes first, and takes about this long to settle on a phone. In ms. */
const firstDelayMs = 4000;
/** How long the reader must have left the page alone, in ms. */
const restMs = 500;
/** A figure that cannot load or draw holds up the next for this long, in ms. */
const mostWaitMs = 2000;

type Demand = (element: Element) => void;
type Figure = Element & { readonly ready?: unknown; wake?(isUnhurried: boolean): void };

let loading: Promise<unknown> | undefined;
let starting: Promise<unknown> | undefined;
let stirredAt = -Infinity;

const otherThanFigures = 'ds-steps,ds-value,ds-slider,ds-challenge,ds-presenter,ds-timeline';

/** In a `<ds-steps>`, the author has chosen which scenes have one. */
const hasStill = (figure: Element): boolean =>
  (figure.closest('ds-steps') ?? figure).querySelector('.ds-poster') !== null;

const after = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));

/** Does one piece of work for a figure that needs it, once the page is at rest. */
async function atRest(figure: Figure, work: () => unknown): Promise<void> {
  if (hasStill(figure)) return;
  do await after(Math.max(0, stirredAt + restMs - performance.now()));
  while (performance.now() < stirredAt + restMs);
  if (figure.isConnected) await Promise.race([work(), after(mostWaitMs)]);
}

function start(figure: Figure, demand: Demand): unknown {
  if (figure.wake) figure.wake(true);
  else demand(figure);
  // The first frame loads all that a picture needs. A chart can be computed when printing starts.
  return figure.localName !== 'ds-chart' && figure.ready;
}

function begin(): Promise<void> {
  const stir = (): number => (stirredAt = performance.now());
  // Not the scrolling of other boxes, since a ticker or a log may never stop.
  addEventListener('scroll', stir);
  for (const type of ['wheel', 'touchmove', 'pointerdown']) addEventListener(type, stir, listening);
  return after(firstDelayMs);
}

/** Adds an element to the figures that start one by one, unless the reader wants to save data. */
export function prepareToPrint(figure: Element, demand: Demand): void {
  if (figure.matches(otherThanFigures) || (navigator as { connection?: { saveData: boolean } }).connection?.saveData)
    return;
  // The code runs ahead, because a diagram that has it can also start when printing does.
  loading = (loading ?? begin()).then(() => atRest(figure, () => customElements.whenDefined(figure.localName)));
  starting = Promise.all([starting, loading]).then(() => atRest(figure, () => start(figure, demand)));
}
