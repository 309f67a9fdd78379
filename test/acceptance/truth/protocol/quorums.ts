/** Who has a quorum and who is waiting, in a protocol whose clients need a quorum of its servers. */
import type { PhraseValues } from '../../../../src/story/text/strings.ts';
import { areLinked, inWords, runs } from './oracle.ts';
import type { Now } from './oracle.ts';

export const idsOf = ({ state }: Now, role: string): string[] =>
  [...state.members.values()].flatMap((member) => (member.role === role ? member.id : []));

export const running = (now: Now, role: string): string[] => idsOf(now, role).filter((id) => runs(now, id));

/** What can be said of clients that each need answers from a majority of the servers. */
export function majorityClaims(client: string, server: string) {
  const isMajority = (now: Now, ids: readonly string[]): boolean => 2 * ids.length > idsOf(now, server).length;
  const partnersOf = (now: Now, id: string) => idsOf(now, server).filter((each) => areLinked(now, id, each));
  const served = (now: Now) => running(now, client).filter((id) => isMajority(now, partnersOf(now, id)));
  const stranded = (now: Now) => running(now, client).filter((id) => !served(now).includes(id));

  return {
    blocked: (_: PhraseValues, now: Now) => served(now).length === 0,
    divided: ({ nodes }: PhraseValues, now: Now) => served(now).length > 0 && nodes === inWords(stranded(now)),
    tolerated: (_: PhraseValues, now: Now) => served(now).length > 0 && stranded(now).length === 0,
    clientStopped: (_: PhraseValues, now: Now) => hasStopped(now, client) && stranded(now).length === 0,
  };
}

/** Whether `count` is the smallest majority of the `countAll` nodes of the role. */
export const countsMajority = ({ count, countAll }: PhraseValues, now: Now, role: string): boolean =>
  countAll === idsOf(now, role).length && [1, 2].includes(2 * Number(count) - countAll);

export const hasStopped = (now: Now, role: string): boolean => idsOf(now, role).some((id) => !runs(now, id));

/** Whether a node has begun an operation that neither its end nor a crash has finished. */
export const isWaiting = ({ ledger }: Now, id: unknown): boolean =>
  ledger.events.filter(({ node, type }) => node === id && /^(protocol\.(begin|end)|fault\.crash)$/.test(type)).at(-1)
    ?.type === 'protocol.begin';

export const lastSentBy = ({ ledger }: Now, id: unknown) => ledger.sent.filter(({ from }) => from === id).at(-1)?.body;
