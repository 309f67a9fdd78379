import type { ProtocolNodeView } from '../../models/protocol/types.ts';
import type { Reach } from '../protocol/reach.ts';

/** An event's node, by its index, and how many events that node had had by then. */
type Place = readonly [index: number, count: number];
type Node = ProtocolNodeView<{
  readonly lamport: number;
  readonly events: readonly { readonly cause: Place | null }[];
}>;

/** How many events of each node lead to a place. This follows the messages, because `skip-merge` makes the vectors wrong. */
function reach(nodes: readonly Node[], [index, count]: Place, known = nodes.map(() => 0)): number[] {
  const added = nodes[index]!.state.events.slice(known[index], count);
  known[index] = Math.max(known[index]!, count);
  for (const { cause } of added) if (cause) reach(nodes, cause, known);
  return known;
}

/** Says what a crash or a pause does to the clocks, or else how the latest events of two nodes relate. */
export function status(nodes: Node[], { isRunning }: Reach): string | undefined {
  const stopped = nodes.find(({ id }) => !isRunning(id));
  if (stopped)
    return `The Lamport clock of ${stopped.id} stays at ${stopped.state.lamport}. No other clock waits for it.`;

  const active = nodes.filter(({ state }) => state.events.length > 0);
  const pasts = nodes.map(({ index, state }) => reach(nodes, [index, state.events.length]));
  const isBefore = (a: Node, b: Node): boolean => pasts[b.index]![a.index] === a.state.events.length;
  const pairs = active.flatMap((a) => active.flatMap((b) => (a === b ? [] : { a, b })));
  const concurrent = pairs.find(({ a, b }) => !isBefore(a, b) && !isBefore(b, a));
  if (concurrent) return `The latest events on ${concurrent.a.id} and ${concurrent.b.id} are concurrent.`;
  const ordered = pairs.find(({ a, b }) => isBefore(a, b));
  return ordered && `The latest event on ${ordered.a.id} happened before the latest event on ${ordered.b.id}.`;
}
