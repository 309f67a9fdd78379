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

/** Keeps the order of the source unless the heuristic saves enough crossings, or is needed to keep groups together. */
export function chooseOrder({ groups, toleratedCrossings = 0 }: Graph, ...[ranked, sort]: Parameters<Step>): Order {
  sort(ranked, { disableOptimalOrderHeuristic: groups.length === 0 });
  const first = orderOf(ranked);
  const excess = groups.length === 0 ? crossingsIn(ranked) - toleratedCrossings : 0;
  if (excess <= 0) return first;
  sort(ranked, {});
  return crossingsIn(ranked) < excess ? orderOf(ranked) : applyOrder(ranked, first);
}
