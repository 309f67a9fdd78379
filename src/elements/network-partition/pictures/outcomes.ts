/** Fills the tables of the pictures that end on a conflict. They are empty in a first picture, so it loads without this. */
import { adds } from '../../../story/picture/layers.ts';
import { drawBeforeAndAfter } from '../drawing/before-and-after.ts';
import { drawCause, drawComparison } from '../drawing/comparison.ts';
import type { PartitionPicture } from '../drawing/layout.ts';
import { latestWrites, rivalsOf } from '../drawing/rivals.ts';
import {
  comparesWrites,
  comparisonLayout,
  drawHeadings,
  drawPair,
  drawPanel,
  isPair,
  tableLayout,
} from '../drawing/table.ts';
import { drawTimeAxes, fitsAxes } from '../drawing/time-axes.ts';
import { drawVersionTables } from '../drawing/version-tables.ts';
import { pictures } from './index.ts';
import { MERGE_ROWS } from './merge.ts';
import { splitBrain } from './split-brain.ts';

type Draw = PartitionPicture['draw'];

const drawRivals =
  (hasAxes: boolean): Draw =>
  (moment, picture) => {
    const rivals = rivalsOf(moment);
    // A larger network leaves no room for a table, so its other nodes go once there is an outcome.
    if (!rivals && !comparesWrites(moment)) return splitBrain.draw(moment, picture);
    const hasTables = isPair(moment) && adds(moment, 'version-tables');
    // The two that stay are those that accepted the writes.
    const columns = isPair(moment) ? undefined : rivals?.slice().sort((a, b) => a.client.localeCompare(b.client));
    const layout = { ...comparisonLayout(moment, hasAxes, columns), isOutcome: hasTables || rivals !== undefined };
    const writes = rivals ?? latestWrites(moment);
    drawPair(moment, layout, picture);
    drawPanel(layout, picture);
    if (hasTables) drawVersionTables(moment, layout, picture);
    else if (hasAxes && fitsAxes(writes)) drawTimeAxes(moment, layout, writes, picture);
    else {
      drawHeadings(moment, layout, picture);
      drawComparison(moment, layout, writes, picture);
      if (rivals) drawCause(moment, layout, rivals, picture);
    }
    return layout;
  };

const drawMerge: Draw = (moment, picture) => {
  const layout = pictures.merge.draw(moment, picture);
  return {
    ...layout,
    isOutcome: isPair(moment) && drawBeforeAndAfter(moment, tableLayout(moment, MERGE_ROWS), picture),
  };
};

export const livePictures = {
  ...pictures,
  'last-write-wins': { ...pictures['last-write-wins'], draw: drawRivals(false) },
  siblings: { ...pictures.siblings, draw: drawRivals(false) },
  timestamps: { ...pictures.timestamps, draw: drawRivals(true) },
  merge: { ...pictures.merge, draw: drawMerge },
};
