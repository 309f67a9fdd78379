/** Puts groups that form layers one after the other. Dagre would put them side by side, which doubles the width. */
import { ranksOf } from '../layout/columns.ts';
import { ancestry } from './graph.ts';
import type { Edge, Graph } from './graph.ts';

/** Lengthens each edge between two groups so that it clears both, unless another edge leads back. */
export function stacked(graph: Graph): Graph {
  const paths = graph.nodes.map((group) => ancestry(graph, group));
  const joins = ({ from, to }: Edge, source: number, target: number): boolean =>
    from !== to && paths[from]!.includes(source) && paths[to]!.includes(target);
  const ranks = graph.groups.map((_, group) =>
    ranksOf(
      paths.length,
      graph.edges.filter((edge) => joins(edge, group, group)),
    ),
  );
  const outermost = (node: number, other: number): number | undefined =>
    paths[node]!.filter((group) => !paths[other]!.includes(group)).at(-1);
  const edges = graph.edges.map((edge) => {
    const source = outermost(edge.from, edge.to);
    const target = outermost(edge.to, edge.from);
    if (source === undefined || target === undefined || graph.edges.some((other) => joins(other, target, source)))
      return edge;
    const span = Math.max(...ranks[source]!) - ranks[source]![edge.from]! + 1 + ranks[target]![edge.to]!;
    // Two long chains are better side by side.
    return span <= 3 ? { ...edge, span } : edge;
  });
  return { ...graph, edges };
}

/**
 * Makes the outermost groups follow each other in one direction, by pointing edges back to an earlier group backwards.
 * Otherwise that group would stretch alongside all those in between. Undefined if no edge leads back.
 */
export function layered(graph: Graph): Graph | undefined {
  const layers = graph.nodes.map((group, node) => ancestry(graph, group).at(-1) ?? graph.groups.length + node);
  const forwards: (readonly [from: number, to: number])[] = [];
  const edges = graph.edges.map((edge) => {
    const from = layers[edge.from]!;
    const to = layers[edge.to]!;
    if (from === to || edge.isWeak || edge.isBackwards) return edge;
    const reached = new Set([to]);
    for (const layer of reached) for (const [start, end] of forwards) if (start === layer) reached.add(end);
    if (reached.has(from)) return { ...edge, isBackwards: true };
    forwards.push([from, to]);
    return edge;
  });
  return edges.some((edge, at) => edge !== graph.edges[at]) ? { ...graph, edges } : undefined;
}
