/** The status sentence. It is recognized by the templates `checkout.text.*`, which translate it. */
import { BANK, SHOP, STOCK } from '../../models/checkout/protocol.ts';
import type { Bank, Shop } from '../../models/checkout/protocol.ts';
import type { ProtocolNodeView } from '../../models/protocol/types.ts';
import type { Reach } from '../protocol/reach.ts';

const counted = (count: number, noun: string): string => `${count} ${noun}${count === 1 ? '' : 's'}`;

/** What became of the latest order, if the shop has stopped working on it without a result. */
function unfinished({ orders, outbox, memory }: Shop): string | undefined {
  const id = orders.length - 1;
  if (id in outbox || id in memory) return undefined;
  const outcome = orders[id]?.status;
  if (outcome === 'unpaid')
    return `The latest order stays marked as unpaid, because ${SHOP} lost its message in a crash.`;
  if (outcome === 'unknown')
    return `${SHOP} has stopped waiting, and cannot tell whether the latest order was charged.`;
  return outcome === 'no-mug'
    ? `${SHOP} has stopped waiting for ${STOCK}, so the latest order is unfinished.`
    : undefined;
}

/** What the shop cannot do without one of its services. */
function without(isMissing: (id: string) => boolean): string | undefined {
  if (isMissing(BANK)) return `No card can be charged without ${BANK}.`;
  return isMissing(STOCK) ? `No mug can be reserved or released without ${STOCK}.` : undefined;
}

function totals({ orders }: Shop, { charges }: Bank): string | undefined {
  if (orders.length === 0) return undefined;
  return `${SHOP} has saved ${counted(orders.length, 'order')}, and ${BANK} has made ${counted(charges.length, 'charge')}.`;
}

export function status(nodes: ProtocolNodeView[], { isRunning, reaches }: Reach): string | undefined {
  const stateOf = (id: string) => nodes.find((node) => node.id === id)!.state;
  const shop = stateOf(SHOP) as Shop;

  if (!isRunning(SHOP)) {
    const kept = Object.keys(shop.outbox).length;
    if (kept > 0) return `The outbox of ${SHOP} still holds ${counted(kept, 'message')}.`;
    const isUnpaid = shop.orders.at(-1)?.status === 'unpaid';
    return (isUnpaid && unfinished(shop)) || `${SHOP} cannot take orders.`;
  }

  const open = Object.values({ ...shop.outbox, ...shop.memory });
  const awaitedAfter = (least: number): string[] =>
    open.filter(({ tries }) => tries >= least).map(({ step }) => (step === 'charge' ? BANK : STOCK));
  // The wait for a first reply is too brief for a sentence of its own.
  const [retried] = awaitedAfter(2);
  const silent = awaitedAfter(1).find((id) => !reaches(SHOP, id) || !reaches(id, SHOP));
  if (silent) return `${SHOP} cannot see the fault, and is waiting for a reply from ${silent}.`;

  return (
    without((id) => !isRunning(id)) ??
    (retried && `${SHOP} is waiting for a reply from ${retried}.`) ??
    (open[0] && `${SHOP} is working on an order.`) ??
    // What a cut has done to an order says more than what it would do to the next one.
    unfinished(shop) ??
    without((id) => !reaches(SHOP, id)) ??
    totals(shop, stateOf(BANK) as Bank)
  );
}
