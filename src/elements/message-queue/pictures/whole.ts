/** Every part of the system, as a queue, a lone log, lanes, or bands of many partitions. */
import { adds } from '../../../story/picture/layers.ts';
import { bandsLayout, drawBands } from '../drawing/bands.ts';
import { above, countHiddenLag, drawBookmarks, explainBookmark } from '../drawing/bookmarks.ts';
import { drawLagLines } from '../drawing/lag.ts';
import { drawDirection, drawFrame } from '../drawing/lane-frame.ts';
import { drawRecords, lanesOf } from '../drawing/lane.ts';
import { MOST_LANES, sceneOf } from '../drawing/layout.ts';
import type { Scene } from '../drawing/layout.ts';
import { drawClaims } from '../drawing/links.ts';
import { fitsLog } from '../drawing/log-layout.ts';
import { drawNodes } from '../drawing/nodes.ts';
import { drawFreshOutcomes } from '../drawing/outcomes.ts';
import { drawTraffic } from '../drawing/packets.ts';
import { drawQueue, queueLayout } from '../drawing/queue.ts';
import { drawLaneWatermark, drawStanding } from '../drawing/replicas.ts';
import { withSubject } from '../drawing/subject-records.ts';
import { topicLayout } from '../drawing/topic-layout.ts';
import { drawTransaction, fitsTransaction } from '../drawing/transaction.ts';
import type { QueueMoment, QueuePicture } from '../message-queue.types.ts';
import { wholeCaptions } from './empty.ts';
import { drawLog } from './offsets.ts';

function drawLanes(scene: Scene): void {
  const { text, tall, layout } = scene;
  const behind = (count: number): string => text('message-queue.behind', { count });
  const hasTransaction = fitsTransaction(scene);
  drawClaims(scene);
  const lanes = lanesOf(scene, layout);
  for (const lane of lanes) {
    drawFrame(scene, lane, lane.tiles.length);
    drawRecords(scene, layout.isTopic ? withSubject(scene, lane) : lane);
    const bookmarks = drawBookmarks(scene, lane);
    if (adds(scene, 'interrupted') && lane === lanes.at(-1) && !tall) explainBookmark(scene, bookmarks);
    // On a phone, a small topic has the lanes' names where these lines would be. Those of several groups would be a thicket.
    if (!layout.isTopic || (!tall && scene.state.groups.size === 1)) drawLagLines(scene, bookmarks);
    if (!layout.isTopic) countHiddenLag(scene, bookmarks, hasTransaction ? above(layout) : undefined);
    if (lane.replica === null) drawLaneWatermark(scene, lane);
    else drawStanding(scene, lane, { x: (layout.tilesX + layout.endX) / 2, y: -0.1, behind });
  }
  if (hasTransaction) drawTransaction(scene, lanes);
}

function middleOf(moment: QueueMoment) {
  const { mode, partitions } = moment.state.config;
  if (mode === 'queue') return { layout: queueLayout(moment), drawMiddle: drawQueue };
  if (partitions > MOST_LANES) return { layout: bandsLayout(moment), drawMiddle: drawBands };
  return { layout: topicLayout(moment), drawMiddle: drawLanes };
}

export const whole: QueuePicture = {
  draw(moment, picture) {
    if (fitsLog(moment)) return drawLog(moment, picture, wholeCaptions(moment));
    const { layout, drawMiddle } = middleOf(moment);
    const scene = sceneOf(moment, layout, picture);
    drawMiddle(scene);
    drawNodes(scene, wholeCaptions(moment));
    drawDirection(scene);
    drawTraffic(scene);
    drawFreshOutcomes(scene);
  },
};
