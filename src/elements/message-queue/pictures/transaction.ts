/** A log of input and a log of results, with a box around what one transaction has saved. */
import { above, drawBookmarks, nameBookmarks } from '../drawing/bookmarks.ts';
import { drawFrame } from '../drawing/lane-frame.ts';
import { BODIES, drawBacklog, drawRecords, logOf } from '../drawing/lane.ts';
import { spacedLayout } from '../drawing/lanes-layout.ts';
import { sceneOf } from '../drawing/layout.ts';
import { drawClaims } from '../drawing/links.ts';
import { fitsLog } from '../drawing/log-layout.ts';
import { drawNodes } from '../drawing/nodes.ts';
import { drawOutcomes } from '../drawing/outcomes.ts';
import { drawTraffic } from '../drawing/packets.ts';
import { drawLaneWatermark } from '../drawing/replicas.ts';
import { drawTransaction, fitsTransaction, outputOf } from '../drawing/transaction.ts';
import type { QueuePicture } from '../message-queue.types.ts';
import { emptyPictures } from './empty.ts';
import { drawLog } from './offsets.ts';

const omits = emptyPictures.partitions.omits.filter((name) => name !== 'cause');
const allButResults = new Set(omits.filter((name) => name !== 'results'));

export const transaction: QueuePicture = {
  draw(moment, picture) {
    // For comparison: without transactions, results have no log of their own, and can be repeated.
    if (!fitsTransaction(moment)) return drawLog({ ...moment, omitted: allButResults }, picture);
    const layout = spacedLayout(moment);
    const scene = sceneOf(moment, layout, picture);
    drawClaims(scene);
    const lanes = [logOf(moment, layout), outputOf(scene)];
    for (const lane of lanes) {
      drawFrame(scene, lane, lane.tiles.length + lane.later);
      // The box already shows where a transaction ends.
      drawRecords(scene, lane, { ...BODIES, marker: null });
      drawBacklog(scene, lane);
      nameBookmarks(scene, drawBookmarks(scene, lane), above(layout));
      drawLaneWatermark(scene, lane);
    }
    drawTransaction(scene, lanes);
    drawNodes(scene);
    drawTraffic(scene);
    drawOutcomes(scene);
  },
  omits,
  isCropped: true,
  limit: {
    fits: (moment) => fitsTransaction(moment) || fitsLog(moment),
    text: 'message-queue.limit.results',
    otherwise: 'partitions',
  },
};
