/** How hash mod N picks a server for the latest key. */
import { shows } from '../../../story/picture/layers.ts';
import { binsLayout, drawBins } from '../drawing/bins.ts';
import { drawRemainder } from '../drawing/remainder.ts';
import type { RingPicture } from '../hash-ring.types.ts';

/** The distance from the servers' names to where the sum is worked out. */
const bench = 3.9;

export const remainder: RingPicture = {
  draw(moment, picture) {
    const layout = binsLayout(moment, bench + 1);
    drawBins(moment, layout, picture);
    if (shows(moment, 'cause')) drawRemainder(moment, layout.places, layout.front + bench, picture);
    return { ...layout, pointsAtOwner: true };
  },
  omits: ['ring', 'keys', 'key-names', 'shares', 'direction', 'changes'],
  isCropped: true,
  limit: {
    fits: ({ state }) => state.config.algorithm === 'modulo',
    text: 'hash-ring.limit.modulo',
    otherwise: 'placement',
  },
};
