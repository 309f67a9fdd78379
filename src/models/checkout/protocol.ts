/**
 * A shop charges a card at a bank, and may reserve a mug before or after. Its settings add retries, keys, an outbox and
 * undoing. It leaves out keys that expire, back-off between tries, and a mug that is out of stock.
 */
import type { ProtocolNode, ProtocolNodeView, ProtocolOptions } from '../protocol/types.ts';

export const SHOP = 'n1';
export const BANK = 'n2';
export const STOCK = 'n3';

const settings = {
  retries: { default: 0, min: 0, max: 5 },
  key: ['none', 'order', 'customer', 'try', 'parcel'],
  keepNote: ['memory', 'outbox'],
  onFailure: ['undo', 'stop'],
} as const;

/** How long the shop takes to act on a note. */
const DELAY_MS = 200;
/** How long the shop waits for a reply. */
const TIMEOUT_MS = 500;

type Key = (typeof settings.key)[number];
type Step = 'charge' | 'reserve' | 'release';
export type Status = 'unpaid' | 'paid' | 'unknown' | 'refused' | 'undone' | 'no-mug';

interface Order {
  readonly number: number;
  readonly parcel: number;
  readonly reserve: string;
  readonly card: string;
  /** Overrides the setting for this order. */
  readonly key?: Key;
}

/** What is still to do for an order. */
interface Note extends Order {
  readonly id: number;
  step: Step;
  tries: number;
}

export interface Shop {
  readonly orders: { readonly name: string; status: Status }[];
  readonly outbox: Record<string, Note>;
  readonly memory: Record<string, Note>;
  /** The number of notes that it found when it restarted with an unpaid order. */
  found: number | null;
}

export interface Bank {
  readonly charges: { readonly key: string | null; readonly tries: number }[];
  readonly repeats: string[];
}

export interface Stock {
  readonly holds: Record<string, boolean>;
}

export interface Message {
  readonly type: Step | 'paid' | 'declined' | 'reserved' | 'released';
  readonly id: number;
  readonly step: Step;
  readonly card: string;
  readonly key: string | null;
  readonly tries: number;
}

type Node<State> = ProtocolNode<State, Message, typeof settings>;

const parcelOf = ({ number, parcel }: Order): string => `${number}${' abcdefgh'[parcel] ?? `/${parcel}`}`.trim();

const keysOf = (note: Note) => ({
  none: null,
  order: `order ${note.number}`,
  customer: 'Paris',
  try: `x${note.id}${note.tries}`,
  parcel: `no. ${parcelOf(note)}`,
});

/** Notes survive a crash only in the outbox. */
const notesOf = (node: Node<Shop>) => node.state[node.settings.keepNote];

function order(node: Node<Shop>, { key, ...given }: Omit<Order, 'key'> & { readonly key: Key | 'auto' }): void {
  // Saved runs have a hash of the notes, so a note has this field only if it needs it.
  const args: Order = key === 'auto' ? given : { ...given, key };
  const id = node.state.orders.push({ name: parcelOf(args), status: 'unpaid' }) - 1;
  notesOf(node)[id] = { ...args, id, step: args.reserve === 'before' ? 'reserve' : 'charge', tries: 0 };
  node.setTimer(String(id), DELAY_MS);
}

function attempt(node: Node<Shop>, timer: string): void {
  const note = notesOf(node)[timer]!;
  const { id, step, card } = note;
  if (note.tries > node.settings.retries) {
    node.state.orders[id]!.status = step === 'charge' ? 'unknown' : 'no-mug';
    return void delete notesOf(node)[id];
  }
  note.tries += 1;
  const key = keysOf(note)[note.key ?? node.settings.key];
  node.send(step === 'charge' ? BANK : STOCK, { type: step, id, step, card, key, tries: note.tries });
  node.setTimer(timer, TIMEOUT_MS);
}

const statusAfter: { readonly [type in Message['type']]?: Status } = {
  paid: 'paid',
  declined: 'refused',
  released: 'undone',
};

function stepAfter(type: Message['type'], { reserve }: Note, undoes: boolean): Step | undefined {
  if (type === 'paid' && reserve === 'after') return 'reserve';
  if (type === 'reserved' && reserve === 'before') return 'charge';
  return type === 'declined' && reserve === 'before' && undoes ? 'release' : undefined;
}

function onReply(node: Node<Shop>, { type, id, step }: Message): void {
  const note = notesOf(node)[id];
  if (note?.step !== step) return;
  const saved = node.state.orders[id]!;
  saved.status = statusAfter[type] ?? saved.status;
  node.clearTimer(String(id));
  const next = stepAfter(type, note, node.settings.onFailure === 'undo');
  if (!next) return void delete notesOf(node)[id];
  Object.assign(note, { step: next, tries: 0 });
  attempt(node, String(id));
}

function restart(node: Node<Shop>): void {
  const { orders, outbox } = node.state;
  node.state.found = orders.some(({ status }) => status === 'unpaid') ? Object.keys(outbox).length : null;
  for (const id of Object.keys(outbox)) node.setTimer(id, DELAY_MS);
}

function charge(node: Node<Bank>, request: Message): void {
  const { key, card, tries } = request;
  const { charges, repeats } = node.state;
  if (card === 'declined') return node.send(SHOP, { ...request, type: 'declined' });
  // The key and the charge are saved together, so a repeat finds either both or neither.
  if (key !== null && charges.some((each) => each.key === key)) repeats.push(key);
  else charges.push({ key, tries });
  node.send(SHOP, { ...request, type: 'paid' });
}

function hold(node: Node<Stock>, request: Message): void {
  const { type, id } = request;
  // A late copy of "reserve" must not undo a release.
  if (type === 'release' || !(id in node.state.holds)) node.state.holds[id] = type === 'reserve';
  node.send(SHOP, { ...request, type: type === 'reserve' ? 'reserved' : 'released' });
}

export const heldIn = ({ holds }: Stock): number => Object.values(holds).filter(Boolean).length;

const of =
  <State, Value>(id: string, read: (state: State) => Value) =>
  (nodes: ProtocolNodeView[]) =>
    read(nodes.find((node) => node.id === id)!.state as State);
const having = (status: Status) =>
  of(SHOP, ({ orders }: Shop) => orders.filter((each) => each.status === status).length);

const readouts = {
  charges: of(BANK, ({ charges }: Bank) => charges.length),
  repeats: of(BANK, ({ repeats }: Bank) => repeats.length),
  firstKey: { unit: 'text', value: of(BANK, ({ charges }: Bank) => charges[0]?.key) },
  paid: having('paid'),
  unknown: having('unknown'),
  notes: of(SHOP, ({ outbox, memory }: Shop) => Object.keys({ ...outbox, ...memory }).length),
  unpaid: having('unpaid'),
  undone: having('undone'),
  withoutMug: having('no-mug'),
  held: of(STOCK, heldIn),
} satisfies ProtocolOptions['readouts'];

export const checkout = {
  settings,
  readouts,
  // The usual faults. Stating them rules out `join` and `leave`: the readouts and pictures need exactly these nodes.
  tolerates: {},
  roles: {
    shop: {
      init: (): Shop => ({ orders: [], outbox: {}, memory: {}, found: null }),
      durable: ['orders', 'outbox'],
      actions: {
        order: {
          args: {
            number: 7,
            parcel: 0,
            reserve: ['never', 'before', 'after'],
            card: ['good', 'declined'],
            key: ['auto', ...settings.key],
          },
          run: order,
        },
      },
      onStart: restart,
      onTimer: attempt,
      onMessage: onReply,
    },
    bank: {
      shape: 'database',
      init: (): Bank => ({ charges: [], repeats: [] }),
      durable: ['charges', 'repeats'],
      onMessage: charge,
    },
    stock: { shape: 'database', init: (): Stock => ({ holds: {} }), durable: ['holds'], onMessage: hold },
  },
};
