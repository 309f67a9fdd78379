/** The length of each backend's queue, to scale. */
import { settings } from '../../../models/load-balancer/settings.ts';
import type { Backend } from '../../../models/load-balancer/state.ts';
import { block } from '../../../scene/ground/outlines.ts';
import type { PictureBuilder } from '../../../scene/picture.ts';
import { shows } from '../../../story/picture/layers.ts';
import { forkLimit, roadLayout } from '../drawing/fork-layouts.ts';
import { placeOf } from '../drawing/layout.ts';
import type { BalancingPicture, Layout } from '../drawing/layout.ts';
import { drawCount, roleOfPath } from '../drawing/tickets.ts';
import type { BalancingMoment } from '../load-balancer.types.ts';
import { drawBranches } from './failover.ts';

/** Requests wait five abreast, so that the longest queue that the settings allow fits in front of its backend. */
const ABREAST = 5;
const ROW = 0.28;

/** Draws a small block for each waiting request, on a lane as long as the queue's limit. */
function drawBacklog(moment: BalancingMoment, layout: Layout, backend: Backend, picture: PictureBuilder): void {
  if (!shows(moment, 'queues')) return;
  const { state } = moment;
  const pitch = (layout.line * ABREAST) / settings.queue.max;
  const head = placeOf(layout, backend.id, { x: layout.lineX, z: -0.3 });
  const length = Math.ceil(state.config.queue / ABREAST) * pitch;
  const points = block({ x: head.x - length / 2, z: head.z }, length, ABREAST * ROW);
  if (length > 0) picture.paint({ form: 'area', id: `${backend.id}/line`, tone: 'lane', edge: 'link', points });
  for (const [at, { path }] of backend.queue.filter(({ probe }) => !probe).entries())
    picture.solid({
      id: `${backend.id}/waiting/${at}`,
      node: backend.id,
      shape: 'block',
      role: roleOfPath(state, path),
      x: head.x - (Math.floor(at / ABREAST) + 0.5) * pitch,
      z: head.z + ((ABREAST - 1) / 2 - (at % ABREAST)) * ROW,
      width: 0.8 * pitch,
      height: 0.12,
    });
  drawCount(moment, layout, backend, picture);
}

export const backlog: BalancingPicture = {
  draw(moment, picture) {
    const road = roadLayout(moment);
    // Behind the low blocks, the count keeps clear of the backend's name.
    const at = { x: road.lineX - road.line / 2, y: 0, z: -1.1 };
    const count = () => ({ at, side: 'above', priority: 'note', strong: true }) as const;
    return drawBranches(moment, { ...road, count }, picture, drawBacklog);
  },
  omits: ['probes', 'slots', 'done', 'shares', 'algorithm'],
  isCropped: true,
  limit: forkLimit,
};
