/** A lane for each partition, the consumer that reads it, and how far behind that is. */
import type { PictureBuilder } from '../../../scene/picture.ts';
import { adds } from '../../../story/picture/layers.ts';
import { canName, countHiddenLag, drawBookmarks, explainBookmark, nameBookmarks } from '../drawing/bookmarks.ts';
import type { Bookmark } from '../drawing/bookmarks.ts';
import { drawLagCount, drawLagLines } from '../drawing/lag.ts';
import { drawFrame } from '../drawing/lane-frame.ts';
import { BODIES, drawRecords, lanesOf } from '../drawing/lane.ts';
import { spacedLayout } from '../drawing/lanes-layout.ts';
import type { Scene } from '../drawing/layout.ts';
import { sceneOf } from '../drawing/layout.ts';
import { drawClaims } from '../drawing/links.ts';
import { drawNodesWithHeadings } from '../drawing/headings.ts';
import { drawOutcomes } from '../drawing/outcomes.ts';
import { drawTraffic } from '../drawing/packets.ts';
import { drawLaneWatermark } from '../drawing/replicas.ts';
import type { QueueMoment, QueuePicture } from '../message-queue.types.ts';
import { emptyPictures } from './empty.ts';
import { withSubject } from '../drawing/subject-records.ts';

function drawLag(scene: Scene, marks: readonly Bookmark[]): void {
  const { isColumn, rows } = scene.layout;
  const { members } = scene.state;
  const [only, other] = marks;

  // In a column, the callout about a crash stands in the same place, unless three lanes leave it the sky.
  const hasSky = !scene.tall && rows.length === 3;
  const isTaken = isColumn && !hasSky && [...members.values()].some(({ up }) => !up);
  if (!isTaken && only?.lane.id === rows[0]!.id) explainBookmark(scene, marks);

  // A long name of the topic reaches under the last lane's records, and many consumers leave no room between the others.
  const isOnName = only?.lane.id === rows.at(-1)!.id && scene.state.config.topic.length > 6;
  if (isColumn && (members.size > 4 || isOnName)) return;
  if (only && !other && (scene.tall || scene.readerActions || only.place < 0) && drawLagCount(scene, only)) return;
  drawLagLines(scene, marks);
  countHiddenLag(scene, marks);
}

/** Several groups, and the layers about single records, need the room around the lanes. */
const hasRoomForLag = (moment: QueueMoment) =>
  moment.state.groups.size === 1 && !adds(moment, 'ordering') && !adds(moment, 'interrupted');

export function drawPartitions(moment: QueueMoment, picture: PictureBuilder, layout = spacedLayout(moment)): Scene {
  const scene = sceneOf(moment, layout, picture);
  drawClaims(scene);
  for (const lane of lanesOf(moment, layout)) {
    drawFrame(scene, lane, lane.tiles.length);
    // Without brokers, nothing would explain a record that they are still replicating.
    drawRecords(
      scene,
      layout.isColumn ? withSubject(scene, lane) : lane,
      layout.hasBrokers ? BODIES : { ...BODIES, uncommitted: null },
    );
    const bookmarks = drawBookmarks(scene, lane);
    if (!layout.isColumn) (canName(layout, lane) ? nameBookmarks : drawLag)(scene, bookmarks);
    else if (hasRoomForLag(moment)) drawLag(scene, bookmarks);
    drawLaneWatermark(scene, lane);
  }
  drawNodesWithHeadings(scene);
  drawTraffic(scene);
  return scene;
}

export const partitions: QueuePicture = {
  ...emptyPictures.partitions,
  limit: { ...emptyPictures.partitions.limit, otherwise: 'lag' },
  draw: (moment, picture) => drawOutcomes(drawPartitions(moment, picture)),
};
