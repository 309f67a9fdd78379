/** Follows lookups through the messages, and compares the stored successors with the nodes' order on the ring. */
import type { Packet } from '../../../../src/models/protocol/state.ts';
import {
  areAllLinked,
  arrived,
  claimsOf,
  equals,
  getsThrough,
  isUp,
  protocolOracle,
  runs,
  sent,
} from '../protocol/oracle.ts';
import type { Now } from '../protocol/oracle.ts';

interface Own {
  /** The answer that each node still holds. */
  readonly answers: Map<string, { readonly reply: Packet; readonly nowUs: number }>;
}

const numberOf = (id: string) => Number(id.slice(1));
const placeOf = (id: string) => (7 * (numberOf(id) - 1)) % 32;
const ahead = (id: string, place: number) => ((place - placeOf(id) + 31) % 32) + 1;
const clockwise = ({ ledger }: Now, id: string) =>
  [...ledger.nodes].sort((a, b) => ahead(id, placeOf(a)) - ahead(id, placeOf(b)));
const fingersOf = ({ state }: Now, id: string) => state.members.get(id)!.data['fingers'] as (string | null)[];
const isLookup = ({ body }: Packet) => 'key' in body && !('finger' in body);
const hops = (now: Now) => arrived(now, 'find').filter(isLookup);
const hasFingers = (now: Now) => fingersOf(now, 'n1').length > 1;
const looksUp = ({ ledger }: Now) => ledger.actions.some(({ node }) => node === 'n1');

const latest = ({ ledger }: Now<Own>) =>
  [...ledger.answers.values()].sort((a, b) => b.nowUs - a.nowUs || numberOf(b.reply.to) - numberOf(a.reply.to))[0]
    ?.reply;

/** Whether a chain of so many delivered queries leads from the origin to the node that answered. */
function took(now: Now<Own>, count: number): boolean {
  const { from, to: origin, body } = latest(now)!;
  const queries = hops(now).filter((each) => each.body['origin'] === origin && each.body['key'] === body['key']);
  let reached = new Set([origin]);
  for (let hop = 0; hop < count; hop++)
    reached = new Set(queries.filter((each) => reached.has(each.from)).map(({ to }) => to));
  return reached.has(from);
}

const successorOf = (now: Now, id: unknown) => fingersOf(now, String(id))[0];
const nextTo = (now: Now, id: unknown) => clockwise(now, String(id))[0];
const hasFound = (now: Now<Own>) => latest(now) !== undefined && took(now, latest(now)!.body['hops']);

function isWaiting({ ledger }: Now<Own>, id: string, key: number): boolean {
  const lookup = ledger.actions.filter(({ node }) => node === id).at(-1);
  return lookup !== undefined && Number(lookup.args?.['key'] ?? 26) === key && !ledger.answers.has(id);
}

export const oracle = protocolOracle<Own>({
  begin: () => ({ answers: new Map() }),
  note({ answers }, step) {
    for (const { type, node } of step.events)
      if (type === 'protocol.action' || type === 'fault.crash') answers.delete(node!);
    for (const reply of step.arrived.filter(isLookup))
      if (reply.body.type === 'found') answers.set(reply.to, { reply, nowUs: step.nowUs });
  },
  invariants: {
    ringOrder: (now) =>
      [...now.ledger.nodes].every((id) => {
        const [order, [successor]] = [clockwise(now, id), fingersOf(now, id)];
        return (
          !successor ||
          order.slice(0, order.indexOf(successor)).every((each) => numberOf(each) > now.state.config.nodes)
        );
      }),
  },
  readouts: {
    members: equals(({ ledger }) => ledger.nodes.size),
    correctSuccessors: equals(
      (now) => [...now.ledger.nodes].filter((id) => fingersOf(now, id)[0] === clockwise(now, id)[0]).length,
    ),
    owner: equals((now) => latest(now)?.body['owner'] ?? null),
    hops: (value, now) =>
      latest(now) ? value === latest(now)!.body['hops'] && took(now, Number(value)) : value === null,
  },
  claims: {
    'chord.text.status-gap': ({ node }, now) => runs(now, node) && !getsThrough(now, node, successorOf(now, node)),
    'chord.text.status-no-detour': (_, now) => !areAllLinked(now),
    'chord.text.status-incomplete': ({ node, peer }, now) =>
      nextTo(now, node) === peer && successorOf(now, node) !== peer,
    'chord.text.status-waiting': ({ node, number }, now) =>
      isUp(now, String(node)) && isWaiting(now, String(node), Number(number)),
    'chord.text.status-whole': (_, now) =>
      areAllLinked(now) && [...now.ledger.nodes].every((id) => successorOf(now, id) === nextTo(now, id)),
    ...claimsOf<Own>('chord.note', {
      'looks-up': (now) => looksUp(now) && hasFingers(now),
      'no-shortcuts': (now) => looksUp(now) && !hasFingers(now),
      jumps: (now) =>
        hops(now).length > 0 &&
        hasFingers(now) &&
        hops(now).every(({ from, to, body }) => ahead(from, placeOf(to)) < ahead(from, body['key'])),
      walks: (now) => hops(now).length > 0 && !hasFingers(now),
      answers: (now) => sent(now, 'found').filter(isLookup).length > arrived(now, 'found').filter(isLookup).length,
      'few-hops': (now) => hasFound(now) && hasFingers(now),
      'many-hops': (now) =>
        hasFound(now) && !hasFingers(now) && hops(now).every(({ from, to }) => to === successorOf(now, from)),
    }),
  },
  scripts: [{ settings: { nodes: '9' }, actions: [{ timeMs: 0, action: 'lookup', target: 'n1' }], untilMs: 500 }],
});
