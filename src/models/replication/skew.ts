import { taking } from '../kernel/action-table.ts';
import type { World } from '../kernel/model.ts';
import { done } from '../kernel/refusal.ts';
import { actionTable } from './action-table.ts';

/** Sets a clock ahead by `by` ms (behind if negative). With a primary, this affects measurements, but never decisions. */
export const skew = taking(
  actionTable.skew,
  ({ by }, server: { readonly id: string; skewUs: number }, { world }: { readonly world: Pick<World, 'emit'> }) => {
    server.skewUs = Math.round(by * 1000);
    world.emit('fault.skew', { node: server.id, by });
    return done;
  },
);
