/**
 * A shop that runs on one machine, apart from the others. Its customers wait in line, and each gets a mug only if that
 * machine is running when their turn comes. The machine fails only through an action.
 */
import type { World } from './world.ts';

/** The id of the shop's machine. */
export const SHOP = 'shop';
/** The time from one order to the next. */
export const ORDER_US = 2_000_000;
/** Whenever a customer leaves the line, another joins it. */
const LINE = 3;
/** How many customers are remembered after their order, for drawing. */
const LEAVING = 2;

export interface Customer {
  /** From 1, in order of arrival. */
  readonly number: number;
  readonly outcome: 'waiting' | 'served' | 'turned-away';
}

export interface Shop {
  readonly id: typeof SHOP;
  up: boolean;
  frozen: boolean;
  /** In order of arrival. The array is replaced, never mutated. */
  customers: readonly Customer[];
  /** The time of the last order, or 0. */
  orderedUs: number;
  served: number;
  turnedAway: number;
}

export const isOpen = ({ up, frozen }: Shop): boolean => up && !frozen;

export function openShop(world: World): Shop {
  world.schedule(ORDER_US, 'order', null);
  const customers = Array.from({ length: LINE }, (_, at): Customer => ({ number: at + 1, outcome: 'waiting' }));
  return { id: SHOP, up: true, frozen: false, customers, orderedUs: 0, served: 0, turnedAway: 0 };
}

/** Answers the first customer in line. */
export function takeOrder(shop: Shop, world: World): void {
  const number = shop.served + shop.turnedAway + 1;
  const ok = isOpen(shop);
  const answered: Customer = { number, outcome: ok ? 'served' : 'turned-away' };
  const joining: Customer = { number: number + LINE, outcome: 'waiting' };
  shop.customers = [...shop.customers.map((each) => (each.number === number ? answered : each)), joining].slice(
    -LINE - LEAVING,
  );
  shop[ok ? 'served' : 'turnedAway'] += 1;
  shop.orderedUs = world.nowUs;
  world.emit('overview.order', { node: SHOP, customer: number, ok });
  world.schedule(ORDER_US, 'order', null);
}
