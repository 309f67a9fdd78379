/** Dagre's step that orders each rank. Its heuristic reshuffles a graph after small edits, even for no gain. */
import type { LayoutOptions } from '@dagrejs/dagre';
import { cached } from '../cached.ts';
import type { Graph } from './graph.ts';
import { crossingsIn, untangle } from './untangle.ts';
import type { Slot } from './untangle.ts';

type Step = NonNullable<LayoutOptions['customOrder']>;
type Ranked = Parameters<Step>[0];

/**
 * Sorts each rank again so that groups stay together, each at the mean position of its members. Dagre's initial order ignores
 * groups, and when many of them interleave, its heuristic can give two nodes the same position and then throw.
 */
function regroup(ranked: Ranked): void {
  const leavesOf = (id: string): readonly string[] => {
    const children = ranked.children(id);
    return children.length > 0 ? children.flatMap(leavesOf) : [id];
  };
  const isBorder = (id: string): boolean => ranked.node(id).dummy === 'border';
  const keyOf = (id: string): number => {
    const { borderType } = ranked.node(id);
    if (borderType) return borderType === 'borderLeft' ? -1 : ranked.nodeCount();
    const members = leavesOf(id).filter((leaf) => leaf === id || !isBorder(leaf));
    return members.reduce((sum, leaf) => sum + ranked.node(leaf).order!, 0) / members.length;
  };
  const counts: number[] = [];
  const number = (ids: readonly string[]): void => {
    for (const { id } of ids.map((each) => ({ id: each, key: keyOf(each) })).sort((a, b) => a.key - b.key)) {
      const node = ranked.node(id);
      const children = ranked.children(id);
      if (children.length > 0) number(children);
      else node.order = counts[node.rank!] = (counts[node.rank!] ?? -1) + 1;
    }
  };
  number(ranked.nodes().filter((id) => !ranked.parent(id)));
}

/** A copy of dagre's current order. */
function ranksIn(ranked: Ranked): Slot[][] {
  const slots = new Map<string, Slot>();
  const ranks: Slot[][] = [];
  for (const id of ranked.nodes()) {
    const { rank, order = 0, borderType } = ranked.node(id);
    if (rank === undefined) continue;
    const slot = { id, order, group: ranked.parent(id) ?? '', isFixed: borderType !== undefined, above: [], below: [] };
    slots.set(id, slot);
    (ranks[rank] ??= []).push(slot);
  }
  for (const { v, w } of ranked.edges()) {
    slots.get(v)!.below.push(slots.get(w)!);
    slots.get(w)!.above.push(slots.get(v)!);
  }
  return ranks.filter(Boolean).map((rank) => rank.sort((a, b) => a.order - b.order));
}

function heuristicOrder(...[ranked, sort]: Parameters<Step>): Slot[][] {
  sort(ranked, {});
  const isAmbiguous = ranksIn(ranked).some((rank) => rank.some(({ order }, at) => order !== at));
  if (isAmbiguous) regroup(ranked);
  return untangle(ranksIn(ranked));
}

/** Keeps the source order unless another order saves enough crossings. Skipping the heuristic also saves time. */
function bestOrder({ groups, toleratedCrossings = 0 }: Graph, ...[ranked, sort]: Parameters<Step>) {
  sort(ranked, { disableOptimalOrderHeuristic: true });
  if (groups.length > 0) regroup(ranked);
  let best = ranksIn(ranked);
  let limit = crossingsIn(best) - toleratedCrossings;
  for (const candidate of [() => untangle(ranksIn(ranked)), () => heuristicOrder(ranked, sort)]) {
    if (limit <= 0) break;
    const ranks = candidate();
    if (crossingsIn(ranks) < limit) {
      best = ranks;
      limit = crossingsIn(ranks);
    }
  }
  for (const { id, order } of best.flat()) ranked.node(id).order = order;
  return ranked.nodes().map((id) => ranked.node(id).order);
}

/** Sizes do not affect the order, so it outlasts edits to labels. Dagre's ids differ between runs, so it is by index. */
const orders = new Map<string, ReturnType<typeof bestOrder>>();

export function chooseOrder(graph: Graph, ...[ranked, sort]: Parameters<Step>): void {
  const order = cached(orders, JSON.stringify(graph), () => bestOrder(graph, ranked, sort));
  ranked.nodes().forEach((id, at) => order[at] !== undefined && (ranked.node(id).order = order[at]));
}
