import { drawStage } from '../../../scene/kits/server-ring.ts';
import type { PictureBuilder } from '../../../scene/picture.ts';
import type { ClusterLayout } from '../drawing/layout.ts';
import { drawSpokes } from '../drawing/links.ts';
import { drawLogs } from '../drawing/logs.ts';
import { isTrio, trioLayout } from '../drawing/trio-layout.ts';
import { ringLayout } from '../drawing/ring-layout.ts';
import { drawCause, drawServers } from '../drawing/servers.ts';
import type { RaftMoment, RaftPicture } from '../raft-cluster.types.ts';

export function drawNumbered(moment: RaftMoment, picture: PictureBuilder, records: 'indexes' | 'terms'): ClusterLayout {
  // A term is wider than an index.
  const size = records === 'terms' ? { size: 1.1, count: 6 } : { size: 1.28, count: 4 };
  const layout = isTrio(moment) ? trioLayout(moment, { records, ...size }) : ringLayout(moment, { records });
  drawStage(picture, layout);
  drawSpokes(moment, layout, picture);
  drawLogs(moment, layout, picture);
  drawCause(moment, layout, picture);
  drawServers(moment, layout, picture);
  return layout;
}

/** The leader copies numbered entries, so that every log grows in the same order. */
export const logs: RaftPicture = {
  omits: ['timers', 'heartbeats', 'client', 'cause', 'voters'],
  isCropped: true,
  draw: (moment, picture) => drawNumbered(moment, picture, 'indexes'),
};
