/** The one rule by which ABD, Paxos and PBFT say whether their clients still have a quorum. */
import { firstGap } from './reach.ts';
import type { Reach } from './reach.ts';

type Ids = readonly string[];

interface Quorum {
  readonly clients: Ids;
  readonly servers: Ids;
  readonly needed: number;
  /** Whether a client's request can finish. By default, `needed` servers must get it and be able to answer. */
  readonly isServed?: (client: string) => boolean;
}

interface Outlook {
  /**
   * - `blocked`: no client has a quorum.
   * - `divided`: only some of the running clients have one.
   * - `tolerated`: all of them have one, despite a fault.
   * - `client-stopped`: a client has crashed or is frozen, and no other client notices.
   */
  readonly kind: 'blocked' | 'divided' | 'tolerated' | 'client-stopped' | 'healthy';
  /** The running clients that have no quorum. */
  readonly stranded: Ids;
}

export const majorityOf = ({ length }: Ids): number => Math.floor(length / 2) + 1;

/** One round of messages: the receivers that hear from enough of the senders. */
export const hearing = ({ reaches }: Reach, senders: Ids, receivers: Ids, needed = 1): string[] =>
  receivers.filter((to) => senders.filter((from) => reaches(from, to)).length >= needed);

export function outlookOf(run: Reach, { clients, servers, needed, isServed }: Quorum): Outlook {
  const isAnswered = (client: string): boolean =>
    hearing(run, hearing(run, [client], servers), [client], needed).length > 0;
  const running = clients.filter(run.isRunning);
  const stranded = running.filter((client) => !(isServed ?? isAnswered)(client));

  function kindOf(): Outlook['kind'] {
    if (servers.filter(run.isRunning).length < needed) return 'blocked';
    if (stranded.length > 0) return stranded.length === running.length ? 'blocked' : 'divided';
    if (running.length > 0 && firstGap(run, [...servers, ...running])) return 'tolerated';
    return running.length < clients.length ? 'client-stopped' : 'healthy';
  }
  return { kind: kindOf(), stranded };
}
