import { adds } from '../../../story/picture/layers.ts';
import type { PartitionPicture } from '../drawing/layout.ts';
import { comparesWrites, comparisonLayout, drawHeadings, drawPair, drawPanel } from '../drawing/table.ts';
import { canCompare } from './comparable.ts';
import { splitBrain } from './split-brain.ts';

export const drawEmptyTable =
  (hasAxes: boolean): PartitionPicture['draw'] =>
  (moment, picture) => {
    if (!comparesWrites(moment)) return splitBrain.draw(moment, picture);
    const layout = comparisonLayout(moment, hasAxes);
    drawPair(moment, layout, picture);
    drawPanel(layout, picture);
    if (!adds(moment, 'version-tables')) drawHeadings(moment, layout, picture);
    return layout;
  };

/** A split brain, with the two writes side by side in a table, and their timestamps. */
export const lastWriteWins: PartitionPicture = {
  ...splitBrain,
  omits: ['heartbeats', 'epochs', 'clocks', 'majority', 'sides'],
  limit: {
    fits: (moment) => canCompare(moment, 'lww', 5),
    text: 'network-partition.limit.lww-five',
    otherwise: 'split-brain',
  },
  draw: drawEmptyTable(false),
};
