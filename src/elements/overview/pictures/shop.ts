/** A shop on one machine, with the larger system as its backdrop. */
import { whole } from './whole.ts';

export const shop: typeof whole = {
  ...whole,
  omits: ['names', 'heartbeats'],
  limit: { fits: ({ state }) => state.shop !== undefined, text: 'overview.limit.shop', otherwise: 'failures' },
};
