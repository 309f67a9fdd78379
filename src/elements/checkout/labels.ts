/** What the nodes and messages show. A protocol's own labels are part of its run, so they could not be translated. */
import { BANK, heldIn, SHOP, STOCK } from '../../models/checkout/protocol.ts';
import type { Bank, Message, Shop, Status, Stock } from '../../models/checkout/protocol.ts';
import type { Arrow, Label, Member, Packet, ProtocolState } from '../../models/protocol/state.ts';
import type { ProtocolColor } from '../../models/protocol/types.ts';
import { cargoOf } from '../../story/picture/bodies.ts';
import { adds } from '../../story/picture/layers.ts';
import type { ProtocolMoment } from '../protocol/appearance.ts';
import { keyName } from '../../story/text/node-names.ts';

type Item = NonNullable<Label['items']>[number];

export function dataOf({ members }: ProtocolState) {
  const [shop, bank, stock] = [SHOP, BANK, STOCK].map((id): unknown => members.get(id)!.data);
  return { shop: shop as Shop, bank: bank as Bank, stock: stock as Stock };
}

const item = (body: Item['body'], caption: string, color?: ProtocolColor, text = ''): Item => ({
  body,
  caption,
  color,
  text,
});
const colors: { readonly [status in Status]?: ProtocolColor } = {
  paid: 'green',
  unknown: 'yellow',
  refused: 'red',
  'no-mug': 'red',
};

function shopCallout({ state, text }: ProtocolMoment): string | undefined {
  const {
    shop: { orders, outbox, found },
    bank,
    stock,
  } = dataOf(state);
  const status = orders.at(-1)?.status;
  if (status === 'unknown') return text('checkout.callout.unknown');
  if (status === 'no-mug' && bank.charges.length > heldIn(stock)) return text('checkout.callout.no-mug');
  const isOwed = orders.some((each) => each.status === 'unpaid');
  const survivors = state.members.get(SHOP)!.up ? found : isOwed ? Object.keys(outbox).length : null;
  return survivors === null ? undefined : text(`checkout.callout.${survivors > 0 ? 'survived' : 'wiped'}`);
}

function shopLabel(moment: ProtocolMoment): Partial<Label> {
  const { state, text } = moment;
  const { orders, outbox, memory, found } = dataOf(state).shop;
  // A note in memory matters only until its first request has left.
  const unsent = Object.values(memory).filter(({ tries }) => tries === 0);
  // The note of a lone order that met a crash leaves a trace, or the ending would not show what became of it.
  const isGone = orders.length === 1 && !(0 in outbox) && !(0 in memory);
  const isLost = isGone && orders[0]!.status === 'unpaid';
  const stored = adds(moment, 'outbox') ? 'outbox' : 'envelope';
  return {
    // This line explains the tags above it.
    ...(orders[0] && { text: text(`checkout.${orders[1] ? 'orders' : 'order-named'}`, { name: orders[0].name }) }),
    // An empty callout keeps the room for one, so that no node moves when it comes.
    callout: shopCallout(moment) ?? '',
    // The sign of a crash stands on the right, where it would seem to strike out a note.
    items: [
      ...Object.values(outbox).map(() => item(stored, text('checkout.outbox-note'), 'purple')),
      ...unsent.map(() => item('envelope', text('checkout.memory-note'), 'purple')),
      ...(isLost ? [item('missing', text('checkout.lost-note'), 'red')] : []),
      ...(isGone && !isLost && found ? [item(stored, text('checkout.sent-note'), 'purple')] : []),
      ...orders.map(({ name, status }) => item('ticket', text(`checkout.status.${status}`), colors[status], name)),
    ],
  };
}

/** At most this many orders were charged. A charge does not name its order, so only a higher count proves a double one. */
function chargeableOrders(state: ProtocolState): number {
  const { orders, outbox, memory } = dataOf(state).shop;
  const underway = [...state.network.inFlight.values()].map(({ message }) => message.body as unknown as Message);
  return orders.filter(({ status }, id) => {
    const note = outbox[id] ?? memory[id];
    if (note?.step !== 'charge') return status !== 'refused' && status !== 'undone';
    return note.tries > underway.filter((each) => each.type === 'charge' && each.id === id).length;
  }).length;
}

function bankLabel({ state, text, name }: ProtocolMoment): Partial<Label> {
  const { charges, repeats } = dataOf(state).bank;
  const isDoubled = charges.filter(({ key }) => key === null).length > 1 && charges.length > chargeableOrders(state);
  // Once the bank has charged for another key, "no new charge" is no longer true.
  const lastKey = charges.flatMap(({ key }) => key ?? []).at(-1);
  const repeat = repeats.find((key) => key === lastKey);
  // Both callouts say what the bank does with a request.
  const isUp = state.members.get(BANK)!.up;
  return {
    callout: isUp && (repeat || isDoubled) ? text(`checkout.callout.${repeat ? 'known' : 'doubled'}`) : undefined,
    items: [
      ...(charges.length === 0 ? [item('missing', text('checkout.no-charge'), 'gray')] : []),
      ...charges.map(({ key, tries }) =>
        item(
          'coin',
          (key && keyName(name, key)) ?? (isDoubled ? text('checkout.try', { tries }) : keyName(name, '€12')),
        ),
      ),
      // Two coins leave no room for it.
      ...(repeat && charges.length === 1
        ? [item('ticket', text('checkout.repeat'), 'purple', repeat.split(' ').at(-1))]
        : []),
    ],
  };
}

function stockLabel(moment: ProtocolMoment, hasRoom = true): Partial<Label> {
  const { state, text } = moment;
  const goods = cargoOf(moment, 'item') ?? 'mug';
  const { stock } = dataOf(state);
  if (heldIn(stock) > 0) return { items: [item(goods, text('checkout.on-hold'), 'yellow')] };
  const caption = text(
    hasRoom && Object.keys(stock.holds).length > 0 ? 'checkout.for-sale-again' : 'checkout.for-sale',
  );
  return { items: [item(goods, caption, state.members.get(STOCK)!.up ? 'green' : 'gray')] };
}

export function messageText({ body }: Packet, { state, text, name }: ProtocolMoment): string {
  const { type, key, tries } = body as unknown as Message;
  const word = text(`checkout.message.${type}`);
  if (type === 'charge' && key) return word + text.comma + keyName(name, key);
  return type === 'paid' && Number(state.config['retries']) > 0 ? `${word} ${tries}` : word;
}

/** The shop is the client of the others. A refusal must not look like delivered goods. */
const messageBody = ({ from, body, cargo }: Packet, moment: ProtocolMoment) =>
  (body.type !== 'declined' && cargoOf(moment, from === SHOP ? 'request' : 'response')) || cargo;

type Look = Pick<Member, 'place' | 'arrows'> & { readonly label?: Partial<Label> };

function withLooks(moment: ProtocolMoment, looks: Readonly<Record<string, Look>>): ProtocolMoment {
  const { state } = moment;
  const worded = <Sent extends { readonly message: Packet }>(sent: Sent): Sent => ({
    ...sent,
    message: { ...sent.message, label: messageText(sent.message, moment), cargo: messageBody(sent.message, moment) },
  });
  const members = new Map(
    [...state.members].map(([id, member]) => [
      id,
      { ...member, ...looks[id], label: { ...member.label, ...looks[id]!.label } },
    ]),
  );
  const inFlight = new Map([...state.network.inFlight].map(([id, sent]) => [id, worded(sent)]));
  const network = { ...state.network, inFlight, lost: state.network.lost.map(worded) };
  return { ...moment, state: { ...state, members, network } };
}

/** The nodes in a row, each with what it holds. */
export const withItems = (moment: ProtocolMoment): ProtocolMoment =>
  withLooks(moment, {
    [BANK]: { label: bankLabel(moment) },
    [SHOP]: { label: shopLabel(moment) },
    [STOCK]: { label: stockLabel(moment, !moment.tall) },
  });

/** The nodes in a triangle, with an arrow for a refusal and one for its undo. */
export function withArrows(moment: ProtocolMoment): ProtocolMoment {
  const { state, text } = moment;
  const status = dataOf(state).shop.orders.at(-1)?.status;
  const line = { dashed: false, background: false };
  const refusal: Arrow = { ...line, from: BANK, to: SHOP, text: text('checkout.status.refused'), color: 'red' };
  const undo: Arrow = { ...line, from: SHOP, to: STOCK, text: text('checkout.undo-hold'), color: 'purple' };
  return withLooks(moment, {
    [BANK]: { place: [0, 1], label: { items: bankLabel(moment).items! } },
    [SHOP]: { arrows: status === 'undone' ? [refusal, undo] : status === 'refused' ? [refusal] : [] },
    [STOCK]: { place: [2, 1], label: stockLabel(moment) },
  });
}
