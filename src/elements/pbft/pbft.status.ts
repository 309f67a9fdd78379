import type { ProtocolNodeView } from '../../models/protocol/types.ts';
import { hearing, outlookOf } from '../protocol/quorum.ts';
import { listed } from '../protocol/reach.ts';
import type { Reach } from '../protocol/reach.ts';

type Node = ProtocolNodeView<{ request?: object | null }>;

/** The f in 3f + 1. */
export const faultyOf = (replicas: number): number => Math.floor((replicas - 1) / 3);

/** Says what follows from a fault, or else what a client is waiting for. */
export function status(nodes: readonly Node[], run: Reach): string {
  const { ids, settings } = nodes[0]!;
  const { liar: lying, trustPrimary } = settings as { liar?: string; trustPrimary?: boolean };
  const all = ids('replica');
  const [primary = '', ...backups] = all;
  const liar = { primary, backup: all.at(-1) }[lying!];
  const faulty = faultyOf(all.length);
  const needed = Math.floor((all.length + faulty) / 2) + 1;
  const agreeing = (voters: readonly string[]): string[] => hearing(run, voters, voters, needed);

  /** Follows a request through the phases. */
  function isServed(client: string, voters = all): boolean {
    const ordered = hearing(run, hearing(run, [client], [primary]), hearing(run, [client], voters));
    const committed = agreeing(trustPrimary ? ordered : agreeing(ordered));
    return hearing(run, committed, [client], faulty + 1).length > 0;
  }

  if (hearing(run, [primary], all).length < needed && agreeing(backups).length >= needed)
    return 'Without the primary, no new request can commit. PBFT would replace it in a view change, which this model leaves out.';

  const clients = ids('client');
  const { kind, stranded } = outlookOf(run, { clients, servers: all, needed, isServed });
  if (kind === 'blocked')
    return `No new request can finish, because it needs the primary and a quorum of ${needed} connected replicas.`;
  if (kind === 'divided')
    return `No new request from ${listed(stranded)} can finish, but another client still reaches a quorum.`;
  if (kind === 'client-stopped') return 'Only replicas count towards a quorum, so no other client is affected.';
  if (kind === 'tolerated') {
    const honest = all.filter((id) => id !== liar);
    return clients.filter(run.isRunning).every((client) => isServed(client, honest))
      ? `Enough honest replicas remain connected for a quorum of ${needed}.`
      : `A quorum of ${needed} remains connected, but it depends on the vote of the liar.`;
  }

  const waiting = nodes.find(({ state }) => state.request);
  return waiting
    ? `${waiting.id} is waiting for ${faulty + 1} matching replies, so that at least one is from an honest replica.`
    : `No client is waiting. A request commits only with a quorum, which is ${needed} of ${all.length} replicas.`;
}
