/** Finds the live element of a figure by its index in the post, and the other way round. */
import { elementOf, isDiagram, tagOf, whenLoaded } from '../../../preview/playheads.ts';
import type { Diagram } from '../../../preview/story-lines.ts';
import { isOurs } from '../../../story/markup/tags.ts';

let figures: readonly Element[] = [];
const restores = new WeakMap<Element, Promise<void>>();

/** The diagrams or their stand-ins, in document order. */
export const allFigures = (): readonly Element[] => figures;

export function setFigures(elements: readonly Element[]): void {
  figures = elements;
}

/** Makes commands wait until an edited diagram is back at its moment. */
export function setRestore(element: Element, restore: Promise<void>): void {
  restores.set(element, restore);
}

/** The index of the figure that is or contains a node, or -1. */
export const figureOf = (node: Node): number => figures.findIndex((figure) => figure.contains(node));

/** The diagram or its stand-in, which may not have loaded. */
export function elementAt(figure: number): Element {
  const element = figures[figure];
  if (!element) throw new Error(`The preview has no figure ${figure + 1}.`);
  return element;
}

/** The diagram, if it has started. Unlike most uses of a diagram, this does not start it. */
export function startedDiagram(element: Element): Diagram | undefined {
  const diagram = elementOf(element);
  return isDiagram(diagram) && diagram.hasUpdated ? diagram : undefined;
}

/** Waits for a state that no event announces, or until an edit removes the element. A hidden frame gets no animation frames. */
export async function waitFor(element: Element, holds: () => boolean): Promise<void> {
  for (let ms = 2; element.isConnected && !holds(); ms = Math.min(1.1 * ms, 500))
    await new Promise((resolve) => setTimeout(resolve, ms));
}

async function start(element: Element): Promise<Diagram> {
  const tag = tagOf(element);
  const diagram = isOurs(tag) || customElements.get(tag) ? await whenLoaded(element) : undefined;
  if (!isDiagram(diagram)) throw new Error(`The preview cannot run <${tag}>, because it runs no script from the text.`);
  await Promise.all([diagram.ready, restores.get(element)]);
  return diagram;
}

/** The running diagram, with its captions. An edit may replace it, so do not keep it. */
export async function diagramAt(figure: number): Promise<Diagram> {
  const element = elementAt(figure);
  let hasStarted = false;
  const starting = start(element).finally(() => (hasStarted = true));
  const hasFailed = (): boolean => startedDiagram(element)?.engine.context.problems.fatal === true;
  await Promise.race([starting, waitFor(element, () => hasStarted || hasFailed())]);
  await waitFor(element, () => !startedDiagram(element)?.engine.session.figure.isPreparing);
  return element.isConnected ? startedDiagram(element)! : diagramAt(figure);
}
