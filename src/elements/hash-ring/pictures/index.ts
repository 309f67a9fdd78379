/** The hash ring's pictures. */
import { schemeOf } from '../../../models/hash-ring/state.ts';
import type { ImpliedPicture } from '../../../story/concept.ts';
import type { RingMoment, RingPicture } from '../hash-ring.types.ts';
import { lookup } from './lookup.ts';
import { ownership } from './ownership.ts';
import { placement } from './placement.ts';
import { remainder } from './remainder.ts';
import { whole } from './whole.ts';

const tokens: RingPicture = {
  ...ownership,
  omits: ['keys'],
  limit: { fits: ({ state }) => schemeOf(state).tokens, text: 'hash-ring.limit.tokens', otherwise: 'ownership' },
};

const rebalancing: RingPicture = {
  ...ownership,
  omits: ['shares', 'direction'],
  limit: {
    fits: ({ state }) => state.config.algorithm === 'ring',
    text: 'hash-ring.limit.ring',
    otherwise: 'placement',
  },
};

const comparison: RingPicture = { ...whole, omits: [...whole.omits!, 'shares', 'direction'] };

export const pictures = { whole, tokens, ownership, lookup, rebalancing, placement, remainder, comparison };

export const impliedPicture: ImpliedPicture<RingMoment> = ({ hidden, follows }) => {
  if (!hidden.has('ring')) return follows ? 'lookup' : 'ownership';
  return follows && !hidden.has('cause') ? 'remainder' : 'placement';
};
