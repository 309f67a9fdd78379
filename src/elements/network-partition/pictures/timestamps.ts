import type { PartitionPicture } from '../drawing/layout.ts';
import { canCompare } from './comparable.ts';
import { drawEmptyTable, lastWriteWins } from './last-write-wins.ts';

/** A split brain, with the true order of the two writes above that of their stamps. */
export const timestamps: PartitionPicture = {
  ...lastWriteWins,
  limit: { fits: (moment) => canCompare(moment, 'lww'), text: 'network-partition.limit.lww', otherwise: 'split-brain' },
  draw: drawEmptyTable(true),
};
