/** Each broker's copy of one partition, and the high watermark across them. */
import { canName, countHiddenLag, drawBookmarks, explainBookmark, nameBookmarks } from '../drawing/bookmarks.ts';
import { drawLaneTray, drawOffline } from '../drawing/lane-frame.ts';
import { drawRecords, lanesOf } from '../drawing/lane.ts';
import type { Lane } from '../drawing/lane.ts';
import { spacedLayout } from '../drawing/lanes-layout.ts';
import { hasOneLog, sceneOf } from '../drawing/layout.ts';
import { drawClaims } from '../drawing/links.ts';
import { drawNodes } from '../drawing/nodes.ts';
import { drawOutcomes } from '../drawing/outcomes.ts';
import { drawTraffic } from '../drawing/packets.ts';
import { drawStanding, drawWatermark, watermarkName } from '../drawing/replicas.ts';
import type { QueuePicture } from '../message-queue.types.ts';
import { PRODUCERS } from './empty.ts';

/** Shows what is committed, and not what a follower has heard about it. */
const committedUpTo = (highWatermark: number, lane: Lane): Lane => ({
  ...lane,
  tiles: lane.tiles.map((tile) =>
    tile.state === 'uncommitted' && !tile.diverged && tile.offset < highWatermark
      ? { ...tile, state: 'committed' }
      : tile,
  ),
});

export const replicas: QueuePicture = {
  draw(moment, picture) {
    const layout = spacedLayout(moment);
    const scene = sceneOf(moment, layout, picture);
    const lanes = lanesOf(moment, layout);
    const committed = lanes.find(({ isRead }) => isRead)?.highWatermark ?? 0;
    const behind = (count: number, status: string) =>
      status === 'in-sync' ? undefined : moment.text('message-queue.lag-count', { count });
    drawClaims(scene);
    for (const lane of lanes) {
      drawLaneTray(scene, lane);
      drawOffline(scene, lane);
      drawRecords(scene, committedUpTo(committed, lane));
      const bookmarks = drawBookmarks(scene, lane);
      (canName(layout, lane) ? nameBookmarks : countHiddenLag)(scene, bookmarks);
      if (!canName(layout, lane)) explainBookmark(scene, bookmarks, 0.55);
      // Clear of the high watermark.
      const place = lane.placeOf(committed);
      drawStanding(scene, lane, {
        x: place === 1 ? layout.endX - 2.4 : layout.tilesX + 1,
        y: 0.1,
        behind,
      });
      const top = lane.isRead && drawWatermark(scene, lane, { height: 1.4, aside: 0.2 });
      if (!top) continue;
      const name = watermarkName(moment, lane, top);
      picture.label({ ...name, priority: 'note' });
      const beyond = { at: { ...top, y: layout.size }, text: moment.text('message-queue.replicating') };
      if (lane.tiles[place]) picture.label({ ...name, ...beyond, id: 'beyond', side: 'right', priority: 'detail' });
    }
    drawNodes(scene, layout.rows.length === 1 ? undefined : ['producer', 'group']);
    drawTraffic(scene);
    drawOutcomes(scene);
  },
  omits: ['dead-letters', 'groups', 'results', 'cause', ...PRODUCERS],
  isCropped: true,
  limit: { fits: hasOneLog, text: 'message-queue.limit.replicas' },
};
