import { definition } from '../../models/paxos/definition.js';
import type { ProtocolNodeView, ProtocolStatusRun } from '../../models/protocol/types.ts';
import { majorityOf, outlookOf } from '../protocol/quorum.ts';
import { listed } from '../protocol/reach.ts';

type Node = ProtocolNodeView<{ wanted?: string | null; proposed?: string | null; promises?: object | null }>;

const chosen = definition.readouts!['chosen'] as { value(nodes: readonly Node[]): string | null };

/** Says what follows from a fault, or else what a proposer is waiting for. */
export function status(nodes: readonly Node[], run: ProtocolStatusRun): string | undefined {
  // The violated invariant says more.
  if (definition.invariants!['agreement']!(nodes as never, run as never) !== true) return undefined;

  const value = chosen.value(nodes);
  const { ids } = nodes[0]!;
  const acceptors = ids('acceptor');
  const needed = majorityOf(acceptors);

  const { kind, stranded } = outlookOf(run, { clients: ids('proposer'), servers: acceptors, needed });
  if (kind === 'blocked')
    return value
      ? `No proposer can reach a majority of the acceptors, but ${value} stays chosen.`
      : 'No proposer can reach a majority of the acceptors, so a new proposal must wait.';
  if (kind === 'divided')
    return `${listed(stranded)} cannot reach a majority of the acceptors, but another proposer can.`;
  if (kind === 'tolerated')
    return value
      ? `A majority remains within reach, and at least one of its members has accepted the chosen value, ${value}.`
      : 'A majority of the acceptors remains within reach, which is all that a proposal needs.';
  if (kind === 'client-stopped') return 'The acceptors keep what they promised and accepted, even if a proposer stops.';

  const all = `${acceptors.length} ${acceptors.length === 1 ? 'acceptor' : 'acceptors'}`;
  const waiting = nodes.find(({ state }) => state.wanted);
  if (waiting?.state.promises) return `${waiting.id} is waiting for promises from a majority of the acceptors.`;
  if (waiting) return `${waiting.id} is waiting to hear that a majority has accepted ${waiting.state.proposed}.`;
  if (value) return `${value} is chosen, because a majority of the acceptors has accepted it.`;
  return `No value is chosen yet. That takes a majority, which is ${needed} of ${all}.`;
}
