/** Follows each order through the actions, the delivered messages and the timers. It never reads a node's data. */
import type { Message } from '../../../../src/models/checkout/protocol.ts';
import { pick } from '../../../../src/models/kernel/testing.ts';
import type { Packet, ProtocolState } from '../../../../src/models/protocol/state.ts';
import type { Claim } from '../support/oracle.ts';
import { areLinked, claimsOf, equals, getsThrough, isUp, protocolOracle, runs } from '../protocol/oracle.ts';
import type { Now as NowWith, ProtocolStep, Traffic } from '../protocol/oracle.ts';

interface Order {
  readonly reserve: unknown;
  outcome: 'unpaid' | 'paid' | 'unknown' | 'declined' | 'released' | 'no-mug';
  /** The request that the shop wants answered, or null if it has finished or forgotten the order. */
  awaits: string | null;
  tries: number;
}

interface Orders {
  readonly orders: Order[];
  hasRestarted: boolean;
}

type Ledger = Traffic & Orders;
type Now = NowWith<Orders>;

function noteReply(order: Order, { type, step }: Message, { config }: ProtocolState): void {
  if (order.awaits !== step) return;
  if (type === 'paid' || type === 'declined' || type === 'released') order.outcome = type;
  const next: Record<string, string | null> = {
    'after paid': 'reserve',
    'before reserved': 'charge',
    'before declined': config['onFailure'] === 'undo' ? 'release' : null,
  };
  Object.assign(order, { awaits: next[`${order.reserve} ${type}`] ?? null, tries: 1 });
}

function noteTimer(order: Order, { config }: ProtocolState): void {
  if (order.tries++ <= Number(config['retries'])) return;
  Object.assign(order, { outcome: order.awaits === 'charge' ? 'unknown' : 'no-mug', awaits: null });
}

const bodyOf = ({ body }: Packet) => body as unknown as Message;

function note(ledger: Ledger, { state, action, events, arrived }: ProtocolStep): void {
  if (action?.action === 'order') {
    const reserve = action.args?.['reserve'];
    ledger.orders.push({ reserve, outcome: 'unpaid', awaits: reserve === 'before' ? 'reserve' : 'charge', tries: 0 });
  }
  for (const reply of arrived.filter(({ to }) => to === 'n1').map(bodyOf))
    noteReply(ledger.orders[reply.id]!, reply, state);
  for (const { type, node, data } of events) {
    if (type === 'protocol.timer') noteTimer(ledger.orders[Number(data['name'])]!, state);
    if (type === 'fault.recover' && node === 'n1') ledger.hasRestarted = true;
  }
  if (ledger.down.has('n1') && state.config['keepNote'] === 'memory')
    for (const order of ledger.orders) order.awaits = null;
}

const delivered = ({ ledger }: Now, type: string) => ledger.arrived.map(bodyOf).filter((each) => each.type === type);
const payable = (now: Now) => delivered(now, 'charge').filter(({ card }) => card === 'good');
const charges = (now: Now) => new Set(payable(now).map(({ key }, at) => key ?? at)).size;
const ending = ({ ledger }: Now, outcome: Order['outcome']) =>
  ledger.orders.filter((order) => order.outcome === outcome).length;
const open = ({ ledger }: Now) => ledger.orders.filter(({ awaits }) => awaits).length;
const hasOutbox = ({ state }: Now) => state.config['keepNote'] === 'outbox';

function held(now: Now): number {
  const ids = new Set(delivered(now, 'reserve').map(({ id }) => id));
  for (const { id } of delivered(now, 'release')) ids.delete(id);
  return ids.size;
}

/** The captions tell of a single order. */
const caption =
  (holds: (now: Now) => boolean): Claim<ProtocolState, Ledger> =>
  (_, now) =>
    now.ledger.orders.length === 1 && holds(now);

const isForgotten = ({ ledger }: Now) => ledger.orders.some(({ outcome, awaits }) => outcome === 'unpaid' && !awaits);
const isRequestLost = (now: Now) =>
  charges(now) === 0 &&
  now.ledger.sent.filter(({ body }) => body.type === 'charge').length > delivered(now, 'charge').length;
const isRepeated = (now: Now) => payable(now).length > charges(now);
const some = (outcome: Order['outcome']) => (now: Now) => ending(now, outcome) > 0;
const types = ['charge', 'paid', 'declined', 'reserve', 'reserved', 'release', 'released'];

/** The words in the pictures. */
const drawn: { readonly [key: string]: (now: Now) => boolean } = {
  ...Object.fromEntries(
    types.map((type) => [`message.${type}`, ({ ledger }: Now) => ledger.sent.some(({ body }) => body.type === type)]),
  ),
  'status.unpaid': some('unpaid'),
  // With a number for each order, no two can share a charge.
  'status.paid': (now) => ending(now, 'paid') > 0 && ending(now, 'paid') <= charges(now),
  'status.unknown': some('unknown'),
  'status.refused': ({ ledger }) => ledger.sent.some(({ body }) => body.type === 'declined'),
  'status.undone': some('released'),
  'status.no-mug': some('no-mug'),
  'outbox-note': (now) => hasOutbox(now) && open(now) > 0,
  'memory-note': (now) => !hasOutbox(now) && open(now) > 0,
  'sent-note': (now) => hasOutbox(now) && now.ledger.hasRestarted && open(now) === 0 && now.ledger.sent.length > 0,
  'lost-note': isForgotten,
  'no-charge': (now) => charges(now) === 0,
  repeat: isRepeated,
  'on-hold': (now) => held(now) > 0,
  'for-sale': (now) => held(now) === 0,
  'for-sale-again': (now) => held(now) === 0 && delivered(now, 'release').length > 0,
  'undo-hold': some('released'),
  'callout.unknown': some('unknown'),
  'callout.no-mug': (now) => charges(now) > held(now),
  'callout.survived': (now) => hasOutbox(now) && (now.ledger.hasRestarted || !isUp(now, 'n1')),
  'callout.wiped': isForgotten,
  'callout.known': isRepeated,
  'callout.doubled': (now) => charges(now) > new Set(payable(now).map(({ id }) => id)).size && !isRepeated(now),
};

const isAwaited = ({ ledger }: Now, node: unknown) =>
  ledger.orders.some(({ awaits, tries }) => awaits && tries > 0 && node === (awaits === 'charge' ? 'n2' : 'n3'));
const hasEndedAs = ({ ledger }: Now, outcome: Order['outcome']) =>
  ledger.orders.at(-1)?.outcome === outcome && !ledger.orders.at(-1)!.awaits;

/** The status sentences. */
const statuses: Record<string, Claim<ProtocolState, Ledger>> = {
  'checkout.text.kept': ({ shop, count }, now) =>
    shop === 'n1' && !runs(now, 'n1') && hasOutbox(now) && count === open(now),
  'checkout.text.shop-down': ({ shop }, now) => shop === 'n1' && !runs(now, 'n1'),
  'checkout.text.lost': ({ shop }, now) => shop === 'n1' && hasEndedAs(now, 'unpaid'),
  'checkout.text.unknown': ({ shop }, now) => shop === 'n1' && hasEndedAs(now, 'unknown'),
  'checkout.text.no-mug': ({ shop, stock }, now) => shop === 'n1' && stock === 'n3' && hasEndedAs(now, 'no-mug'),
  'checkout.text.silent': ({ shop, node }, now) =>
    shop === 'n1' && runs(now, 'n1') && !areLinked(now, 'n1', node) && isAwaited(now, node),
  'checkout.text.bank-down': ({ bank }, now) => bank === 'n2' && !getsThrough(now, 'n1', 'n2'),
  'checkout.text.stock-down': ({ stock }, now) => stock === 'n3' && !getsThrough(now, 'n1', 'n3'),
  'checkout.text.waiting': ({ shop, node }, now) => shop === 'n1' && isUp(now, 'n1') && isAwaited(now, node),
  'checkout.text.working': ({ shop }, now) => shop === 'n1' && isUp(now, 'n1') && open(now) > 0,
  'checkout.text.totals': ({ shop, bank, count, countCharges }, now) =>
    shop === 'n1' && bank === 'n2' && count === now.ledger.orders.length && countCharges === charges(now),
};

const order = (timeMs: number, args = {}) => ({ timeMs, action: 'order', args });

export const oracle = protocolOracle<Orders>({
  begin: () => ({ orders: [], hasRestarted: false }),
  note,
  // An order takes about six events, and the reader must act before they run out.
  events: 12,
  actions: (_, random) => [
    {
      action: 'order',
      args: {
        number: random.integer(7, 8),
        reserve: pick(random, ['never', 'before', 'after']),
        card: pick(random, ['good', 'declined']),
      },
    },
    { action: 'duplicate', target: pick(random, ['n1-n2', 'n1-n3']) },
  ],
  scripts: [
    {
      settings: { key: 'order' },
      actions: [
        order(0, { reserve: 'before', card: 'declined' }),
        order(0),
        { timeMs: 1000, action: 'crash', target: 'n3' },
        order(1000, { reserve: 'after' }),
        { timeMs: 2000, action: 'crash', target: 'n2' },
        order(2000),
      ],
      untilMs: 3000,
    },
  ],
  claims: {
    ...claimsOf('checkout', drawn),
    ...statuses,
    'checkout.order-named': (_, { ledger }) => ledger.orders.length === 1,
    'checkout.orders': (_, { ledger }) => ledger.orders.length > 1,
    'checkout.try': ({ tries }, now) => payable(now).some((each) => each.tries === tries),
    'checkout.note.request-lost': caption(isRequestLost),
    'checkout.note.again': caption(({ ledger }) => ledger.orders[0]!.tries === 2),
    'checkout.note.remembers': caption((now) => charges(now) === 1 && isRepeated(now)),
    'checkout.note.no-retry': caption(
      (now) => charges(now) === 1 && ending(now, 'unknown') === 1 && now.ledger.orders[0]!.tries === 2,
    ),
    'checkout.note.charged-unknown': caption((now) => charges(now) > 0 && ending(now, 'unknown') === 1),
    'checkout.note.uncharged-unknown': caption((now) => isRequestLost(now) && ending(now, 'unknown') === 1),
    'checkout.note.two-writes': caption(({ ledger }) =>
      ['before', 'after'].includes(String(ledger.orders[0]!.reserve)),
    ),
    'checkout.note.stock-down': caption((now) => !isUp(now, 'n3')),
    'checkout.note.paid-for-nothing': caption(
      (now) => charges(now) > 0 && held(now) === 0 && ending(now, 'no-mug') === 1,
    ),
    'checkout.note.gap-moves': caption((now) => charges(now) === 0 && now.ledger.orders[0]!.reserve === 'before'),
    'checkout.note.in-memory': caption((now) => !hasOutbox(now) && open(now) === 1),
    'checkout.note.wiped': caption(isForgotten),
    'checkout.note.never-charged': caption(
      (now) => isForgotten(now) && !hasOutbox(now) && now.ledger.sent.length === 0,
    ),
    'checkout.note.delivered': caption((now) => hasOutbox(now) && now.ledger.hasRestarted && ending(now, 'paid') === 1),
    'checkout.note.left-held': caption((now) => ending(now, 'declined') === 1 && held(now) === 1 && open(now) === 0),
    'checkout.say.order': ({ node }, { ledger }) => node === 'n1' && ledger.last!.action?.action === 'order',
    'protocol.say.timer': ({ node, name }, now) =>
      node === 'n1' && isUp(now, 'n1') && Number(name) in now.ledger.orders,
    'checkout.note.asks': caption((now) => isUp(now, 'n1') && open(now) === 1),
    'checkout.note.reply-lost': caption(
      (now) =>
        charges(now) > 0 &&
        now.ledger.sent.filter(({ body }) => body.type === 'paid').length > delivered(now, 'paid').length,
    ),
    'checkout.note.unknown': caption((now) => ending(now, 'unknown') === 1),
    'checkout.note.twice': caption((now) => charges(now) === 2),
    'checkout.note.once': caption((now) => charges(now) === 1 && payable(now).length > 1),
    'checkout.note.half': caption((now) => charges(now) > 0 && held(now) === 0 && !isUp(now, 'n3')),
    'checkout.note.noted': caption((now) => hasOutbox(now) && open(now) === 1),
    'checkout.note.kept': caption((now) => hasOutbox(now) && open(now) === 1 && !isUp(now, 'n1')),
    'checkout.note.resumed': caption((now) => hasOutbox(now) && now.ledger.hasRestarted && isUp(now, 'n1')),
    'checkout.note.steps': caption((now) => isUp(now, 'n1') && now.ledger.orders[0]!.reserve === 'before'),
    'checkout.note.declined': caption((now) => ending(now, 'declined') === 1 && delivered(now, 'reserve').length > 0),
    'checkout.note.undone': caption((now) => ending(now, 'released') === 1 && held(now) === 0 && charges(now) === 0),
  },
  facts: {
    Orders: ({ value }, { ledger }) => Number(value) === ledger.orders.length,
    'Charges on the card': ({ value }, now) => Number(value) === charges(now),
  },
  readouts: {
    charges: equals(charges),
    repeats: equals((now) => payable(now).length - charges(now)),
    firstKey: equals((now) => payable(now)[0]?.key ?? null),
    paid: equals((now) => ending(now, 'paid')),
    unknown: equals((now) => ending(now, 'unknown')),
    unpaid: equals((now) => ending(now, 'unpaid')),
    undone: equals((now) => ending(now, 'released')),
    withoutMug: equals((now) => ending(now, 'no-mug')),
    notes: equals(open),
    held: equals(held),
  },
});
