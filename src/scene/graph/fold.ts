/** Makes a wide graph narrower and taller by limiting the number of nodes in a rank. */
import { ancestry } from './graph.ts';
import type { Edge, Graph } from './graph.ts';
import type { Skeleton } from './skeleton.ts';

/** Fills ranks in topological order. Each group is finished before the next begins, so that few end up side by side. */
function ranksOf({ graph, nodes }: Skeleton, perRank: number): ReadonlyMap<number, number> {
  const ranks = new Map<number, number>();
  const waiting = [...nodes].sort((a, b) => a.first - b.first || a.x - b.x).map(({ of }) => of);
  const sources = nodes.map((_, node) =>
    graph.edges.filter(({ from, to }) => to === node && from !== node).map(({ from }) => from),
  );
  const restOf = (group: number | undefined): readonly number[] =>
    group === undefined ? [] : waiting.filter((node) => graph.nodes[node] === group);
  let rank = 0;
  let count = 0;
  let group: number | undefined;
  const fits = (node: number): boolean =>
    count + (graph.nodes[node] === group ? 1 : restOf(graph.nodes[node]).length || 1) <= perRank &&
    sources[node]!.every((source) => ranks.get(source) !== rank);
  const merit = (node: number): number => {
    const shared = ancestry(graph, graph.nodes[node]).filter((each) => ancestry(graph, group).includes(each));
    const rest = restOf(graph.nodes[node]);
    const canFinish = rest.every((each) =>
      sources[each]!.every((source) => ranks.has(source) || rest.includes(source)),
    );
    return 4 * shared.length + 2 * Number(canFinish) + Number(fits(node));
  };
  while (waiting.length > 0) {
    const ready = waiting.filter((node) => sources[node]!.every((source) => ranks.has(source)));
    const next = ready.reduce((best, node) => (merit(node) > merit(best) ? node : best));
    if (count > 0 && !fits(next)) {
      rank = rank + 1;
      count = 0;
    }
    ranks.set(next, rank);
    waiting.splice(waiting.indexOf(next), 1);
    group = graph.nodes[next];
    count += 1;
  }
  return ranks;
}

/**
 * Dagre does not accept ranks as input, so they are expressed as edge spans. Hidden edges keep it from flattening a
 * group again.
 */
export function folded(skeleton: Skeleton, perRank: number): Graph {
  const { graph } = skeleton;
  const ranks = ranksOf(skeleton, perRank);
  const edges: Edge[] = graph.edges.map((edge) => ({ ...edge, span: ranks.get(edge.to)! - ranks.get(edge.from)! }));
  for (const [to, rank] of ranks) {
    if (rank === 0 || edges.some((edge) => edge.to === to && edge.span === 1)) continue;
    const above = [...ranks.keys()].filter((node) => ranks.get(node) === rank - 1);
    const column = [...ranks.keys()].filter((node) => ranks.get(node) === rank).indexOf(to);
    edges.push({ from: above[column] ?? above.at(-1)!, to, isHidden: true });
  }
  return { ...graph, edges };
}
