/** The checkout is a protocol like an author's, with scenarios and translated words added. */
import { checkout, SHOP, STOCK } from '../../models/checkout/protocol.ts';
import type { Message } from '../../models/checkout/protocol.ts';
import { checkoutScenarios } from './stories/scenarios.ts';
import { isRunning } from '../../models/protocol/state.ts';
import type { ProtocolState } from '../../models/protocol/state.ts';
import type { ProtocolNodeView } from '../../models/protocol/types.ts';
import type { Fact } from '../../story/concept.ts';
import { strings } from '../../languages/en/checkout.ts';
import { choosePicture } from '../../story/picture/choose-picture.ts';
import type { ProtocolMoment } from '../protocol/appearance.ts';
import { builtInProtocol } from '../protocol/built-in.ts';
import { protocolConcept } from '../protocol/protocol.concept.ts';
import type { ProtocolConcept } from '../protocol/protocol.concept.ts';
import { captions } from './stories/conditions.ts';
import { dataOf, messageText, withArrows, withItems } from './labels.ts';
import { status } from './status.ts';
import { tries } from './tries.ts';

const definition = {
  ...checkout,
  status,
  layout: ({ role }: ProtocolNodeView) => [['bank', 'shop', 'stock'].indexOf(role), 0],
  label: ({ id }: ProtocolNodeView) => (id === SHOP ? { body: 'shop' } : {}),
  messageLabel: ({ type }: Message) => ({
    text: type,
    body: type === 'paid' ? 'receipt' : 'envelope',
    color: type === 'declined' ? 'red' : type === 'release' ? 'purple' : undefined,
  }),
};

/** What a sequence diagram is given to say, by the string to show for it. */
const originals = Object.fromEntries([
  ...Object.keys(strings).flatMap((id) => (id.startsWith('checkout.message.') ? [[id, id.split('.')[2]!]] : [])),
  ['checkout.order-saved', 'saved'],
]);
const plain = builtInProtocol('checkout', {
  definition,
  // An outbox makes no difference to a lost reply, so it needs the story with a crash.
  intro: ({ keepNote }) => (keepNote === 'outbox' ? 'outbox' : undefined),
  strings,
  originals,
});
/** Its layouts leave room for arrows. */
const linked = protocolConcept('ds-checkout', { ...definition, links: () => [] });

type Picture = ProtocolConcept['pictures'][string];

const labelled = (spec: Picture, label = withItems): Picture => ({
  ...spec,
  draw: (moment, picture) => spec.draw(label(moment), picture),
});

const pictures = {
  ...plain.pictures,
  ...Object.fromEntries(Object.entries(plain.pictures).map(([name, spec]) => [name, labelled(spec)])),
  saga: labelled(linked.pictures['messages']!, withArrows),
  tries,
};

function facts({ state, text }: ProtocolMoment): Fact[] {
  const { shop, bank } = dataOf(state);
  return [
    { label: text('checkout.orders'), value: text('{count}', { count: shop.orders.length }) },
    { label: text('checkout.charges'), value: text('{count}', { count: bank.charges.length }) },
  ];
}

/** A reader's order needs a new number, or the bank would take it for a repeat. It holds a mug if earlier ones did. */
function nextOrder(state: ProtocolState) {
  const { shop, stock } = dataOf(state);
  const { orders, outbox, memory } = shop;
  const open = Object.values({ ...outbox, ...memory }).at(-1);
  const hasMissedMug = orders.some((each) => each.status === 'no-mug');
  return {
    number: Math.max(6, ...orders.map(({ name }) => Number.parseInt(name))) + 1,
    reserve: open?.reserve ?? (hasMissedMug ? 'after' : Object.keys(stock.holds).length > 0 ? 'before' : 'never'),
  };
}

const order: ProtocolConcept['actions'][number] = {
  action: 'order',
  label: 'checkout.order',
  needs: 'nothing',
  controlArgs: nextOrder,
  verb: { label: 'checkout.order', icon: 'plus', when: ({ members }: ProtocolState) => isRunning(members.get(SHOP)!) },
};
const [, recover, ...faults] = plain.actions;
const nameIds = { n1: 'checkout.shop', n2: 'checkout.bank', n3: 'checkout.stock' } as const;

export const concept: ProtocolConcept = {
  ...plain,
  scenarios: checkoutScenarios,
  captions,
  pictures,
  optionalLayers: ['outbox'],
  growth: {
    ...plain.growth!,
    size(moment, width) {
      const { name } = choosePicture(concept, moment);
      if (name === 'saga') return linked.growth!.size({ ...withArrows(moment), stepPicture: 'messages' }, width);
      return name === 'tries'
        ? { width, height: Math.min(420, 0.8 * width) }
        : plain.growth!.size(withItems(moment), width);
    },
  },
  // An order sends nothing at first, so a sequence would not show that it came before a crash.
  notation: async () => ({
    ...(await plain.notation!()),
    remark: (type, { node }) =>
      type === 'protocol.action'
        ? { kind: 'dot', lane: node, role: 'text', label: 'custom-mark', values: { text: 'saved' } }
        : null,
  }),
  following: { label: messageText },
  forProtocol: { ...plain.forProtocol!, hasOwnLabels: false },
  defaultName: (id, text) => (Object.hasOwn(nameIds, id) ? text(nameIds[id as keyof typeof nameIds]) : id),
  actions: [recover!, order, ...faults],
  events: new Map(plain.events).set('protocol.action', {
    say: (_, text, name) => text('checkout.say.order', { node: name(SHOP) }),
  }),
  // A fault or a repair shows only in what it does to an order.
  freePlay: ({ state }) =>
    state.readouts['notes'] === 0 && isRunning(state.members.get(SHOP)!)
      ? [{ action: 'order', args: nextOrder(state) }]
      : [],
  // The story's picture leaves out the stock service.
  freePicture: ({ readerActions }) => (readerActions?.some(({ target }) => target === STOCK) ? 'exchange' : undefined),
  // Everything in the picture has a label.
  legend: () => [],
  facts,
  cards: (moment) => [{ kind: 'facts', facts: facts(moment) }],
  table: (moment) => plain.table!(withItems(moment)),
  inspect: (moment, kind, id) => plain.inspect!(withItems(moment), kind, id),
};
