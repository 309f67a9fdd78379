/** The step of dagre that orders each rank. Its heuristic reshuffles a graph on small edits, even for no gain. */
import type { LayoutOptions } from '@dagrejs/dagre';
import type { Graph } from './graph.ts';

type Step = NonNullable<LayoutOptions['customOrder']>;
type Ranked = Parameters<Step>[0];

/** The position of each of dagre's nodes within its rank. */
export type Order = readonly (number | undefined)[];

const orderOf = (ranked: Ranked): Order => ranked.nodes().map((id) => ranked.node(id).order);

export function applyOrder(ranked: Ranked, order: Order): Order {
  ranked.nodes().forEach((id, at) => Object.assign(ranked.node(id), { order: order[at] }));
  return order;
}

function crossingsIn(ranked: Ranked): number {
  const edges = ranked
    .edges()
    .map(({ v, w }) => ({ rank: ranked.node(v).rank, from: ranked.node(v).order!, to: ranked.node(w).order! }));
  let count = 0;
  for (const a of edges) for (const b of edges) if (a.rank === b.rank && a.from < b.from && a.to > b.to) count += 1;
  return count;
}

/**
 * When many groups interleave, dagre 3.1 can give two nodes of a rank the same position, and then throws. This sorts such
 * a graph again, with each group at the mean position of its members.
 */
function repair(ranked: Ranked): void {
  const leavesOf = (id: string): readonly string[] =>
    ranked.children(id).length > 0 ? ranked.children(id).flatMap(leavesOf) : [id];
  const roots = ranked.nodes().filter((id) => !ranked.parent(id));
  const positions = roots.flatMap(leavesOf).map((id) => `${ranked.node(id).rank} ${ranked.node(id).order}`);
  if (new Set(positions).size === positions.length) return;
  const keyOf = (id: string): number => {
    const { borderType } = ranked.node(id);
    if (borderType) return borderType === 'borderLeft' ? -1 : positions.length;
    return leavesOf(id).reduce((sum, leaf, _, { length }) => sum + ranked.node(leaf).order! / length, 0);
  };
  const counts: number[] = [];
  const number = (ids: readonly string[]): void => {
    for (const { id } of ids.map((each) => ({ id: each, key: keyOf(each) })).sort((a, b) => a.key - b.key)) {
      const node = ranked.node(id);
      if (ranked.children(id).length > 0) number(ranked.children(id));
      else node.order = counts[node.rank!] = (counts[node.rank!] ?? -1) + 1;
    }
  };
  number(roots);
}

/** Keeps the order of the source unless the heuristic saves enough crossings, or is needed to keep groups together. */
export function chooseOrder({ groups, toleratedCrossings = 0 }: Graph, ...[ranked, sort]: Parameters<Step>): Order {
  sort(ranked, { disableOptimalOrderHeuristic: groups.length === 0 });
  repair(ranked);
  const first = orderOf(ranked);
  const excess = groups.length === 0 ? crossingsIn(ranked) - toleratedCrossings : 0;
  if (excess <= 0) return first;
  sort(ranked, {});
  return crossingsIn(ranked) < excess ? orderOf(ranked) : applyOrder(ranked, first);
}
