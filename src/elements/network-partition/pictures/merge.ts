import type { PartitionPicture } from '../drawing/layout.ts';
import { drawPair, isPair, tableLayout } from '../drawing/table.ts';
import { canCompare } from './comparable.ts';
import { splitBrain } from './split-brain.ts';

export const MERGE_ROWS = 4;

/** A split brain, with what each node held above the result of the merge. */
export const merge: PartitionPicture = {
  ...splitBrain,
  limit: { fits: (moment) => canCompare(moment), text: 'network-partition.limit.merge', otherwise: 'split-brain' },
  draw(moment, picture) {
    if (!isPair(moment)) return splitBrain.draw(moment, picture);
    const layout = tableLayout(moment, MERGE_ROWS);
    drawPair(moment, layout, picture);
    return layout;
  },
};
