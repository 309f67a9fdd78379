/** Counts the acceptors' votes from the messages that they sent. It never reads a node's data. */
import { arrived, claimsOf, equals, protocolOracle, sent } from '../protocol/oracle.ts';
import type { Now } from '../protocol/oracle.ts';
import { countsMajority, lastSentBy, majorityClaims, running } from '../protocol/quorums.ts';
import type { Packet, ProtocolState } from '../../../../src/models/protocol/state.ts';

interface Proposers {
  readonly wanted: Record<string, unknown>;
  /** The votes that each has received since it last learned a value or crashed. */
  readonly votes: Record<string, Packet[]>;
  readonly learned: Record<string, unknown[]>;
}

const withMajority = (votes: readonly Packet[], { config }: ProtocolState): unknown[] =>
  votes
    .map(({ body }) => body)
    .filter(
      ({ n }) =>
        2 * new Set(votes.flatMap(({ from, body }) => (body['n'] === n ? from : []))).size >
        Number(config['acceptors']),
    )
    .sort((a, b) => Number(a['n']) - Number(b['n']))
    .map(({ value }): unknown => value);

const listed = (values: readonly unknown[]) => [...new Set(values)].join(' and ') || null;
const chosen = (now: Now) => listed(withMajority(sent(now, 'accepted'), now.state));
const reports = ({ body }: Packet, value: unknown) => (body['accepted'] as { value: string } | null)?.value === value;
const isTold = (now: Now, id: string) =>
  sent(now, 'promise').some((each) => each.to === id && reports(each, chosen(now)));
const isHighest = (now: Now, id: string) =>
  [...sent(now, 'prepare')].sort((a, b) => Number(a.body['n']) - Number(b.body['n'])).at(-1)?.from === id;
const isUnaware = (id: string) => (now: Now<Proposers>) =>
  !!now.ledger.wanted[id] && now.ledger.wanted[id] !== chosen(now) && !now.ledger.learned[id] && isHighest(now, id);
const hasAdopted = (id: string) => (now: Now) =>
  isTold(now, id) &&
  isHighest(now, id) &&
  sent(now, 'accept')
    .filter(({ from }) => from === id)
    .at(-1)?.body['value'] === chosen(now);

const majority = majorityClaims('proposer', 'acceptor');

export const oracle = protocolOracle<Proposers>({
  begin: () => ({ wanted: {}, votes: {}, learned: {} }),
  note({ wanted, votes, learned }, step) {
    for (const { type, node = '' } of step.events) {
      if (type === 'protocol.action') wanted[node] = step.action!.args?.['value'] || 'xyzw'[Number(node.slice(1)) - 1];
      if (type === 'fault.crash') [wanted[node], votes[node]] = [null, []];
    }
    for (const vote of step.arrived.filter(({ body }) => body.type === 'accepted')) {
      const { to } = vote;
      (votes[to] ??= []).push(vote);
      const [value] = withMajority(votes[to], step.state);
      if (value === undefined) continue;
      (learned[to] ??= []).push(value);
      [wanted[to], votes[to]] = [null, []];
    }
  },
  invariants: { agreement: (now) => !chosen(now)?.includes(' and ') },
  readouts: {
    chosen: equals(chosen),
    learned: equals(({ ledger }) => listed([...ledger.nodes].flatMap((id) => ledger.learned[id] ?? []))),
    'wanted.<node>': equals(({ ledger }, id) => ledger.wanted[id!] ?? null),
  },
  claims: {
    'paxos.text.reported': ({ value }, now) => arrived(now, 'promise').some((each) => reports(each, value)),
    'paxos.text.had-wanted': ({ value }, { ledger }) =>
      ledger.actions.some(({ node, args }) => value === (args?.['value'] || 'xyzw'[Number(node.slice(1)) - 1])),
    'paxos.text.blocked-chosen': (values, now) => majority.blocked(values, now) && chosen(now) === values['value'],
    'paxos.text.blocked': majority.blocked,
    'paxos.text.divided': majority.divided,
    'paxos.text.tolerated-chosen': (values, now) =>
      majority.tolerated(values, now) &&
      chosen(now) === values['value'] &&
      sent(now, 'accepted').some(
        ({ from, body }) => running(now, 'acceptor').includes(from) && body['value'] === chosen(now),
      ),
    'paxos.text.tolerated': majority.tolerated,
    'paxos.text.proposer-stopped': majority.clientStopped,
    'paxos.text.awaits-promises': ({ node }, now) =>
      !!now.ledger.wanted[String(node)] && lastSentBy(now, node)?.type === 'prepare',
    'paxos.text.awaits-votes': ({ node, value }, now) =>
      !!now.ledger.wanted[String(node)] && lastSentBy(now, node)?.['value'] === value,
    'paxos.text.is-chosen': ({ value }, now) => chosen(now) === value,
    'paxos.text.none-chosen': (values, now) => chosen(now) === null && countsMajority(values, now, 'acceptor'),
    ...claimsOf<Proposers>('paxos.note', {
      first: ({ ledger }) => !!ledger.wanted['n1'],
      chosen: (now) => chosen(now)?.includes(' and ') === false,
      'rival-unaware': isUnaware('n2'),
      'alone-unaware': isUnaware('n1'),
      'rival-told': (now) => sent(now, 'promise').some((each) => reports(each, chosen(now))),
      'rival-adopted': hasAdopted('n2'),
      'alone-adopted': hasAdopted('n1'),
      both: (now) => chosen(now)?.split(' and ').length === 2,
    }),
  },
});
