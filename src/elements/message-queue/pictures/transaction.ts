/** A log of input and a log of results, with a tint under what one transaction has saved, if there are any. */
import { drawBookmarks, nameBookmarks } from '../drawing/bookmarks.ts';
import { drawCauses } from '../drawing/causes.ts';
import { drawFrame } from '../drawing/lane-frame.ts';
import { drawBacklog, drawRecords, logOf } from '../drawing/lane.ts';
import { lanesLayout } from '../drawing/lanes-layout.ts';
import { sceneOf } from '../drawing/layout.ts';
import { drawClaims } from '../drawing/links.ts';
import { fitsLog } from '../drawing/log-layout.ts';
import { drawNodes } from '../drawing/nodes.ts';
import { drawOutcomes } from '../drawing/outcomes.ts';
import { drawTraffic } from '../drawing/packets.ts';
import { drawLaneWatermark } from '../drawing/replicas.ts';
import {
  drawPlainResults,
  drawTransaction,
  drawWrites,
  fitsTransaction,
  nameUncounted,
  outputOf,
} from '../drawing/transaction.ts';
import type { QueuePicture } from '../message-queue.types.ts';
import { emptyPictures } from './empty.ts';
import { drawLog } from './offsets.ts';

const omits = emptyPictures.partitions.omits.filter((name) => name !== 'cause');
const allButResults = new Set(omits.filter((name) => name !== 'results'));
const ROWS = [0, 1].map((partition) => ({ id: `P${partition}`, partition, replica: null }));

export const transaction: QueuePicture = {
  draw(moment, picture) {
    const { state } = moment;
    if (state.groups.size !== 1) return drawLog({ ...moment, omitted: allButResults }, picture);
    const layout = lanesLayout(moment, {
      rows: ROWS,
      row: 4.8,
      apron: 1.2,
      pitch: 1,
      length: moment.tall ? 5 : 5.9,
      nameRoom: moment.tall ? 0.4 : 0,
      gap: moment.tall ? 2.3 : 3,
    });
    const scene = sceneOf(moment, layout, picture);
    // The callout stands above the tint.
    picture.plate({ ...layout.plate, headroom: 2.3 });
    drawClaims(scene);
    drawWrites(scene);
    const input = logOf(moment, layout);
    const hasTransactions = fitsTransaction(moment);
    const lanes = hasTransactions ? [input, outputOf(scene)] : [input];
    for (const lane of lanes) {
      drawFrame(scene, lane, lane.tiles.length + lane.later);
      drawRecords(scene, lane);
      drawBacklog(scene, lane);
      nameBookmarks(scene, drawBookmarks(scene, lane), ({ tail, place }) => ({
        // Between the lanes, and outside the tint of a transaction.
        at: { ...tail, x: tail.x + 0.45 },
        pointsAt: tail,
        ...(place >= 0 && { text: moment.text('message-queue.bookmark') }),
      }));
      drawLaneWatermark(scene, lane);
    }
    if (hasTransactions) drawTransaction(scene, lanes);
    else drawPlainResults(scene, input);
    if (lanes[1]) nameUncounted(scene, lanes[1]);
    const cause = drawCauses(scene, input);
    drawNodes(scene);
    drawTraffic(scene);
    if (!cause) drawOutcomes(scene);
  },
  omits,
  isCropped: true,
  limit: {
    fits: (moment) => fitsTransaction(moment) || fitsLog(moment),
    text: 'message-queue.limit.results',
    otherwise: 'partitions',
  },
};
