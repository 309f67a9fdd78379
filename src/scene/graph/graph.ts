/**
 * Input and output of the graph layout, in px. Dagre ranks, orders and aligns the nodes (`skeleton.ts`). The other files
 * fit its result into a given width and route the edges, which dagre would let cross nodes.
 *
 * They all work from top to bottom; `place.ts` swaps the axes for other directions.
 */
import type { Size } from '../chart-view.ts';
import type { Box } from '../layout/boxes.ts';
import type { Spot } from '../marks/point.ts';

export type { Size };

export interface Edge {
  readonly from: number;
  readonly to: number;
  /** If set, the edge ends at the border of this enclosing group instead of at the node. */
  readonly fromGroup?: number | undefined;
  readonly toGroup?: number | undefined;
  /** Affects the ranks, but takes no space and gets no route. */
  readonly isHidden?: boolean;
  /** Points against the direction of the graph. */
  readonly isBackwards?: boolean;
  /** In a cycle, this is the edge to reverse. */
  readonly isWeak?: boolean;
  /** The minimum number of ranks between its ends. Defaults to 1. */
  readonly span?: number;
}

export interface Graph {
  /** The innermost group of each node. */
  readonly nodes: readonly (number | undefined)[];
  /** The parent of each group. No group is empty. */
  readonly groups: readonly (number | undefined)[];
  readonly edges: readonly Edge[];
  /** How many extra crossings to accept to keep the nodes in their given order. */
  readonly toleratedCrossings?: number;
}

/** Indexed like the graph. An edge without a label has a size of 0. */
export interface Sizes {
  readonly nodes: readonly Size[];
  readonly labels: readonly Size[];
  readonly titles: readonly Size[];
  /** Minimum distance between the ends of edges on one side of a node, if the side is long enough. */
  readonly portGap: number;
}

export interface Placement extends Size {
  readonly nodes: readonly Box[];
  readonly groups: readonly Box[];
  readonly labels: readonly (Box | undefined)[];
  readonly routes: readonly (readonly Spot[])[];
}

/** A group and its ancestors, innermost first. */
export const ancestry = (graph: Graph, group: number | undefined): readonly number[] =>
  group === undefined ? [] : [group, ...ancestry(graph, graph.groups[group])];

/** Whether a line passes through a box (Liang–Barsky clipping). */
export function crosses(line: readonly Spot[], { left, right, top, bottom }: Box): boolean {
  return line.some((to, at) => {
    const from = line[at - 1] ?? to;
    // Most segments are far above or below the box.
    if (Math.max(from.y, to.y) < top || Math.min(from.y, to.y) > bottom) return false;
    const dx = to.x - from.x || 1e-9;
    const dy = to.y - from.y || 1e-9;
    const x1 = (left - from.x) / dx;
    const x2 = (right - from.x) / dx;
    const y1 = (top - from.y) / dy;
    const y2 = (bottom - from.y) / dy;
    return Math.max(0, Math.min(x1, x2), Math.min(y1, y2)) < Math.min(1, Math.max(x1, x2), Math.max(y1, y2));
  });
}
