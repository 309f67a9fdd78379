/** The keys that each server holds, and those that had to move, without the ring. */
import { binsLayout, drawBins, drawLookups } from '../drawing/bins.ts';
import type { RingPicture } from '../hash-ring.types.ts';

export const placement: RingPicture = {
  draw(moment, picture) {
    const layout = binsLayout(moment, 0.4);
    drawBins(moment, layout, picture);
    drawLookups(moment, layout, picture);
    return layout;
  },
  omits: ['ring', 'shares', 'direction', 'changes'],
  isCropped: true,
};
