/** Which arcs and keys change hands when a server joins or leaves. */
import type { RingPicture } from '../hash-ring.types.ts';
import { ownership } from './ownership.ts';

export const rebalancing: RingPicture = {
  ...ownership,
  omits: ['shares', 'direction'],
  limit: {
    fits: ({ state }) => state.config.algorithm === 'ring',
    text: 'hash-ring.limit.ring',
    otherwise: 'placement',
  },
};
