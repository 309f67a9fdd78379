import { storyLayout } from '../drawing/layout.ts';
import type { PartitionPicture } from '../drawing/layout.ts';
import { rivalsOf } from '../drawing/rivals.ts';
import { drawTimeAxes, fitsAxes } from '../drawing/time-axes.ts';
import { lastWriteWins } from './last-write-wins.ts';

/** A split brain until its conflict is settled, and then the true order of the two writes above that of their stamps. */
export const timestamps: PartitionPicture = {
  ...lastWriteWins,
  draw(moment, picture) {
    const rivals = rivalsOf(moment);
    if (!rivals || !fitsAxes(rivals)) return lastWriteWins.draw(moment, picture);
    return drawTimeAxes(moment, storyLayout(moment), rivals, picture);
  },
};
