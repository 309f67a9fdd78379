import type { ProtocolNodeView } from '../../models/protocol/types.ts';
import { majorityOf, outlookOf } from '../protocol/quorum.ts';
import { listed } from '../protocol/reach.ts';
import type { Reach } from '../protocol/reach.ts';

type Node = ProtocolNodeView<{ operation?: { request: { version?: { value: string } } } | null }>;

/** Says what follows from a fault, or else what a client is waiting for. */
export function status(nodes: readonly Node[], run: Reach): string {
  const { ids } = nodes[0]!;
  const replicas = ids('replica');
  const needed = majorityOf(replicas);

  const { kind, stranded } = outlookOf(run, { clients: ids('client'), servers: replicas, needed });
  if (kind === 'blocked') return 'No client can reach a majority of the replicas, so a new read or write must wait.';
  if (kind === 'divided')
    return `${listed(stranded)} cannot reach a majority of the replicas, but another client can still read and write.`;
  if (kind === 'tolerated')
    return 'A majority of the replicas remains within reach, which is all that reads and writes need.';
  if (kind === 'client-stopped') return 'Only replicas count towards a majority, so no other client is affected.';

  const all = `${replicas.length} ${replicas.length === 1 ? 'replica' : 'replicas'}`;
  const waiting = nodes.find(({ state }) => state.operation);
  if (!waiting)
    return `No client is reading or writing. Each operation needs a majority, which is ${needed} of ${all}.`;
  const { version } = waiting.state.operation!.request;
  return version
    ? `${waiting.id} is waiting for a majority of the replicas to acknowledge ${version.value}.`
    : `${waiting.id} is waiting for a majority of the replicas to report their versions.`;
}
