/** Finds the live element of a figure by its index in the post, and the other way round. */
import { isDiagram, tagOf, whenLoaded } from '../../../authoring/preview/playheads.ts';
import type { Diagram } from '../../../authoring/story-lines.ts';

let figures: readonly Element[] = [];

/** @param elements - The diagrams or their stand-ins, in document order. */
export function setFigures(elements: readonly Element[]): void {
  figures = elements;
}

/** The index of the figure that is or contains a node, or -1. */
export const figureOf = (node: Node): number => figures.findIndex((figure) => figure.contains(node));

/** The diagram or its stand-in, which may not have loaded. */
export function elementAt(figure: number): Element {
  const element = figures[figure];
  if (!element) throw new Error(`The preview has no figure ${figure + 1}.`);
  return element;
}

/** The running diagram. An edit may replace it, so do not keep it. */
export async function diagramAt(figure: number): Promise<Diagram> {
  const diagram = await whenLoaded(elementAt(figure));
  if (!isDiagram(diagram)) throw new Error(`<${tagOf(diagram)}> is not a diagram.`);
  await diagram.ready;
  return diagram;
}
