import { drawBeforeAndAfter, mergeOf } from '../drawing/before-and-after.ts';
import { storyLayout } from '../drawing/layout.ts';
import type { PartitionPicture } from '../drawing/layout.ts';
import { canCompare } from '../drawing/rivals.ts';
import { splitBrain } from './split-brain.ts';

/** A split brain until the nodes agree again, and then what each of them held, above the result of the merge. */
export const merge: PartitionPicture = {
  ...splitBrain,
  limit: { fits: (moment) => canCompare(moment), text: 'network-partition.limit.merge', otherwise: 'split-brain' },
  draw(moment, picture) {
    const merged = mergeOf(moment);
    return merged ? drawBeforeAndAfter(moment, storyLayout(moment), merged, picture) : splitBrain.draw(moment, picture);
  },
};
