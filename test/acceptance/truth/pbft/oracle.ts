/** Works out what each replica has committed from the messages that it sent and received. */
import type { Packet } from '../../../../src/models/protocol/state.ts';
import type { PhraseValues } from '../../../../src/story/text/strings.ts';
import { areLinked, arrived, claimsOf, equals, getsThrough, protocolOracle, sent } from '../protocol/oracle.ts';
import type { Now } from '../protocol/oracle.ts';
import { hasStopped, idsOf, isWaiting, running } from '../protocol/quorums.ts';

const replicasOf = (now: Now) => idsOf(now, 'replica');
const quorumOf = (now: Now) => ({ 4: 3, 5: 4, 6: 4, 7: 5 })[replicasOf(now).length]!;
const liarOf = (now: Now) =>
  ({ primary: replicasOf(now)[0], backup: replicasOf(now).at(-1) })[String(now.state.config['liar'])];
const senders = (packets: readonly Packet[]): number => new Set(packets.map(({ from }) => from)).size;
const received = (now: Now, type: string, id: string, n: number) =>
  arrived(now, type).filter(({ to, body }) => to === id && body['n'] === n);
const orders = (now: Now, n: number) => sent(now, 'pre-prepare').filter(({ body }) => body['n'] === n);
const entryOf = (now: Now, id: string, n: number): unknown =>
  orders(now, n).find(({ from, to }) => from === id || to === id)?.body['digest'];

function committed(now: Now, id: string): number[] {
  const own = sent(now, 'commit').flatMap(({ from, body }) => (from === id ? Number(body['n']) : []));
  return [...new Set(own)].filter((n) => 1 + senders(received(now, 'commit', id, n)) >= quorumOf(now));
}

/** Those of the primary, the backup itself, and the other backups that name the same entry. */
function votes(now: Now, id: string, n: number): number {
  const own = sent(now, 'prepare').filter(({ from, body }) => from === id && body['n'] === n);
  return (
    1 +
    senders([...own, ...received(now, 'prepare', id, n)].filter(({ body }) => body['digest'] === entryOf(now, id, n)))
  );
}

function agreement(now: Now): boolean {
  const entries = replicasOf(now)
    .filter((id) => id !== liarOf(now))
    .flatMap((id) => committed(now, id).map((n) => [n, entryOf(now, id, n)]));
  return entries.every(([n, entry]) => entries.every((other) => other[0] !== n || other[1] === entry));
}

const deceived = (now: Now) =>
  replicasOf(now).filter((id, _, [primary]) => entryOf(now, id, 2) !== entryOf(now, primary!, 2));
const trusts = ({ state }: Now) => state.config['trustPrimary'] === true;
const haveSent = (now: Now, type: string) =>
  replicasOf(now)
    .slice(1)
    .every((id) => sent(now, type).some(({ from, body }) => from === id && body['n'] === 2));

// These bound the truth from both sides. `protocol/progress.test.ts` decides the cases between them by running the model.

/** Enough for a request: the primary and a quorum of the voters are all linked to each other and to the client. */
function hasClique(now: Now, client: string, voters: readonly string[]): boolean {
  const groups = voters.reduce<string[][]>((all, id) => [...all, ...all.map((group) => [...group, id])], [[]]);
  return groups
    .filter(({ length }) => length === quorumOf(now))
    .some((group) =>
      [client, replicasOf(now)[0], ...group].every((a, _, all) => all.every((b) => areLinked(now, a, b))),
    );
}

/** Necessary for a request: a quorum of the voters hears from both the client and the primary. */
const isHeard = (now: Now, client: string, voters: readonly string[]): boolean =>
  voters.filter((id) => getsThrough(now, client, id) && getsThrough(now, replicasOf(now)[0], id)).length >=
  quorumOf(now);

const honestOf = (now: Now) => replicasOf(now).filter((id) => id !== liarOf(now));
const allHeard = (now: Now, voters: readonly string[]) =>
  running(now, 'client').every((id) => isHeard(now, id, voters));
const allServed = (now: Now, voters: readonly string[]) =>
  running(now, 'client').every((id) => hasClique(now, id, voters));
const ofQuorum =
  (holds: (now: Now) => boolean) =>
  ({ countNeeded }: PhraseValues, now: Now) =>
    countNeeded === quorumOf(now) && holds(now);

function isDivided({ nodes }: PhraseValues, now: Now): boolean {
  const stranded: readonly string[] = String(nodes).match(/n\d+/g)!;
  const others = running(now, 'client').filter((id) => !stranded.includes(id));
  return (
    !stranded.some((id) => hasClique(now, id, replicasOf(now))) &&
    others.some((id) => isHeard(now, id, replicasOf(now)))
  );
}

export const oracle = protocolOracle({
  events: 100,
  invariants: { agreement },
  readouts: {
    accepted: equals(({ ledger }) => ledger.events.filter(({ type }) => type === 'protocol.end').length),
    'committed.<node>': equals((now, id) => (replicasOf(now).includes(id!) ? committed(now, id!).length : null)),
  },
  claims: {
    'pbft.text.votes': ({ number, count }, now) =>
      count === replicasOf(now).length &&
      arrived(now, 'pre-prepare').some(({ to, body }) => votes(now, to, Number(body['n'])) === Number(number)),
    'pbft.text.ignored-votes': (_, now) => trusts(now),
    'pbft.text.commits': ({ value }, now) =>
      arrived(now, 'pre-prepare').some(
        ({ to, body }) => body['value'] === value && committed(now, to).includes(body['n']),
      ),
    'pbft.text.not-committed': (_, now) =>
      arrived(now, 'pre-prepare').some(({ to, body }) => !committed(now, to).includes(body['n'])),
    'pbft.text.blocked': ofQuorum((now) => !running(now, 'client').some((id) => hasClique(now, id, replicasOf(now)))),
    'pbft.text.divided': isDivided,
    'pbft.text.liar-decides': ofQuorum((now) => allHeard(now, replicasOf(now)) && !allServed(now, honestOf(now))),
    'pbft.text.tolerated': ofQuorum((now) => allHeard(now, honestOf(now))),
    'pbft.text.no-primary': (_, now) => !isHeard(now, replicasOf(now)[0]!, replicasOf(now)),
    'pbft.text.client-stopped': (_, now) => hasStopped(now, 'client') && allServed(now, replicasOf(now)),
    'pbft.text.awaits-replies': ({ node, count }, now) =>
      isWaiting(now, node) && count === (replicasOf(now).length < 7 ? 2 : 3),
    'pbft.text.at-rest': ({ count, countAll }, now) =>
      count === quorumOf(now) &&
      countAll === replicasOf(now).length &&
      !idsOf(now, 'client').some((id) => isWaiting(now, id)),
    ...claimsOf('pbft.note', {
      requested: (now) => sent(now, 'request').length > 0,
      lied: (now) => deceived(now).length > 0 && 2 * deceived(now).length < replicasOf(now).length - 1,
      voted: (now) => deceived(now).length > 0 && !trusts(now) && haveSent(now, 'prepare'),
      trust: (now) => trusts(now) && haveSent(now, 'commit'),
      safe: (now) =>
        deceived(now).length > 0 &&
        deceived(now).every((id) => votes(now, id, 2) < quorumOf(now) && !committed(now, id).includes(2)) &&
        agreement(now),
      split: (now) => trusts(now) && !agreement(now),
    }),
  },
});
