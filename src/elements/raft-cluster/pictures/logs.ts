import { drawGround } from '../../../scene/kits/server-ring.ts';
import { drawSpokes } from '../drawing/links.ts';
import { drawLogs } from '../drawing/logs.ts';
import { fitsPillars, pillarLayout, roomForSpokes } from '../drawing/pillar-layout.ts';
import { ringLayout } from '../drawing/ring-layout.ts';
import { drawCause, drawServers } from '../drawing/servers.ts';
import type { RaftMoment, RaftPicture } from '../raft-cluster.types.ts';

/** A wide stage is short of height, so the front row moves up beside the server at the back. */
const spacing = (moment: RaftMoment, half: number) => ({
  ...roomForSpokes(moment, half),
  ...(!moment.tall && { front: { x: 2 * half, z: 4.6 } }),
});

/** The leader copies numbered entries, so that every log grows in the same order. */
export const logs: RaftPicture = {
  omits: ['timers', 'heartbeats', 'client', 'cause', 'voters'],
  isCropped: true,
  draw(moment, picture) {
    const layout = fitsPillars(moment)
      ? pillarLayout(moment, { records: 'indexes', size: 1.28, count: 4, spacing })
      : ringLayout(moment);
    drawGround(picture, layout);
    drawSpokes(moment, layout, picture);
    drawLogs(moment, layout, picture);
    drawCause(moment, layout, picture);
    drawServers(moment, layout, picture);
    return layout;
  },
};
