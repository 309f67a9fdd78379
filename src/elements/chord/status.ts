import { definition } from '../../models/chord/definition.js';
import type { ProtocolNodeView } from '../../models/protocol/types.ts';
import { firstGap } from '../protocol/reach.ts';
import type { Reach } from '../protocol/reach.ts';

type Node = ProtocolNodeView<{ fingers: (string | null)[]; lookup: { key: number; owner?: string } | null }>;

/** A node's place on the ring, as a fraction of a turn. */
export const turnOf = definition.layout as (node: { id: string }) => number;

const successorOf = ({ state }: Node) => state.fingers[0];

/** Says whether the successors still form one ring, which is all that a correct lookup needs of them. */
export function status(nodes: Node[], run: Reach): string | undefined {
  const running = nodes.filter(({ id }) => run.isRunning(id));
  if (running.length === 0) return undefined;

  const stranded = running.find((node) => successorOf(node) && !run.reaches(node.id, successorOf(node)!));
  if (stranded)
    return `The ring is broken after ${stranded.id}, so lookups can fail. This model leaves out the successor lists that repair it.`;

  const ring = [...nodes].sort((a, b) => turnOf(a) - turnOf(b));
  for (const [at, node] of ring.entries()) {
    const next = ring[(at + 1) % ring.length]!.id;
    if (successorOf(node) !== next) return `The ring is incomplete: ${node.id} does not have ${next} as its successor.`;
  }

  const asking = nodes.find(({ state: { lookup } }) => lookup && !lookup.owner);
  if (asking)
    return `${asking.id} is waiting to learn who owns key ${asking.state.lookup!.key}. Here, a lost lookup is not retried.`;
  if (firstGap(run, nodes[0]!.all)) return 'Lookups can fail, because this model does not route around a fault.';
  return 'Every node knows its successor, so the nodes form one ring.';
}
