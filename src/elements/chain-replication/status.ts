import type { ProtocolNodeView } from '../../models/protocol/types.ts';
import type { Takeover } from '../../story/text/status.ts';
import type { ProtocolMoment } from '../protocol/appearance.ts';
import { listed } from '../protocol/reach.ts';
import type { Reach } from '../protocol/reach.ts';

type Node = ProtocolNodeView<{ chain: string[] }>;

/** A server that restarts has lost its log and its chain, so it is as useless as one that is down. */
const hasCrashed = ({ up, state }: Node): boolean => !up || state.chain.length === 0;

/** Why no new write can finish. Each must pass every server that the master has left in the chain. */
function blockage(chain: readonly Node[], master: Node, { isRunning, reaches }: Reach): string | undefined {
  if (chain.every(hasCrashed)) return 'No server in the chain has its log any more, so the data is lost.';

  const crashed = chain.find(hasCrashed);
  if (crashed)
    return isRunning(master.id)
      ? `No new write can finish until the master removes ${crashed.id}, which has lost its log.`
      : `No new write can finish, because the master cannot remove ${crashed.id}.`;

  const frozen = chain.find(({ id }) => !isRunning(id));
  if (frozen) return `New writes must wait for ${frozen.id}.`;

  // A server that has not heard of a removal still sends to its former successor.
  for (const { id, state } of chain) {
    const next = state.chain[state.chain.indexOf(id) + 1];
    if (next && !reaches(id, next)) return `New writes must wait, because ${id} cannot pass them on to ${next}.`;
  }
  return undefined;
}

/** Describes the chain as the master has defined it. The servers and clients may not have heard of it yet. */
export function status(nodes: Node[], run: Reach): string {
  const { isRunning, reaches } = run;
  const master = nodes.find(({ role }) => role === 'master')!;
  const servers = nodes.filter(({ role }) => role === 'server');
  const chain = servers.filter(({ id }) => master.state.chain.includes(id));
  const head = chain[0]!.id;
  const tail = chain.at(-1)!.id;

  const blocked = blockage(chain, master, run);
  if (blocked) return blocked;
  if (!isRunning(master.id)) return 'Without the master, a server that fails cannot be removed from the chain.';

  const clients = nodes[0]!.ids('client').filter(isRunning);
  const stranded = clients.filter((id) => !(reaches(id, head) && reaches(id, tail) && reaches(tail, id)));
  if (stranded.length > 0)
    return `Requests from ${listed(stranded)} can go unanswered, because a client needs both ends of the chain.`;

  const removed = servers.filter((each) => !chain.includes(each));
  const healthy = removed.find((each) => !hasCrashed(each));
  if (healthy) return `Here, the master relies on heartbeats, so it removed ${healthy.id}, which had not crashed.`;
  if (head === tail) return `Only ${head} is left in the chain, so it is both the head and the tail.`;
  if (removed.length === 0) return `The chain leads from its head, ${head}, to its tail, ${tail}.`;
  return `The master has removed ${listed(removed.map(({ id }) => id))}. The head is ${head}, and the tail is ${tail}.`;
}

/** The new head or tail after the master's latest removal, once that server has heard of it. */
export function takeover({ state: { members }, last }: ProtocolMoment): Takeover | undefined {
  const master = [...members.values()].find(({ role }) => role === 'master')!;
  const removal = last?.('protocol.log', ({ node }) => node === master.id);
  if (!removal) return undefined;

  const [old] = /n\d+/.exec(String(removal.data['text']))!;
  const chainOf = (id: string) => members.get(id)!.data['chain'] as readonly string[];
  const chain = chainOf(master.id);
  const predecessors = chain.filter((id) => members.get(id)!.index < members.get(old)!.index);
  if (predecessors.length > 0 && predecessors.length < chain.length) return undefined;

  const end = predecessors.length === 0 ? 0 : -1;
  const heir = chain.at(end)!;
  return chainOf(heir).at(end) === heir ? { heirs: [heir], old, timeUs: removal.timeUs } : undefined;
}
