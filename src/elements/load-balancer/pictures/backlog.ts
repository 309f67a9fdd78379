/** The length of each backend's queue, to scale. */
import { settings } from '../../../models/load-balancer/settings.ts';
import type { Backend } from '../../../models/load-balancer/state.ts';
import type { PictureBuilder } from '../../../scene/picture.ts';
import { shows } from '../../../story/picture/layers.ts';
import { forkLayout, forkLimit } from '../drawing/fork-layouts.ts';
import { inLine } from '../drawing/layout.ts';
import type { BalancingPicture, Layout } from '../drawing/layout.ts';
import { roleOfPath } from '../drawing/tickets.ts';
import type { BalancingMoment } from '../load-balancer.types.ts';
import { drawFork } from './failover.ts';

/** Requests wait five abreast, so that the longest queue that the settings allow fits in front of its backend. */
const ABREAST = 5;
const ROW = 0.28;

/** Draws a small block for each waiting request, on a lane as long as the queue's limit. */
function drawBacklog(moment: BalancingMoment, layout: Layout, backend: Backend, picture: PictureBuilder): void {
  if (!shows(moment, 'queues')) return;
  const { state } = moment;
  const pitch = (layout.line * ABREAST) / settings.queue.max;
  const placeAt = (behind: number, rank: number) => {
    const { x, z } = inLine(layout, backend.id, behind);
    return { x, z: z + (ABREAST / 2 - rank) * ROW };
  };
  const length = Math.ceil(state.config.queue / ABREAST) * pitch;
  const points = [placeAt(0, 0), placeAt(length, 0), placeAt(length, ABREAST), placeAt(0, ABREAST)];
  if (length > 0) picture.paint({ form: 'area', id: `${backend.id}/line`, tone: 'lane', edge: 'link', points });
  for (const [at, { path }] of backend.queue.filter(({ probe }) => !probe).entries())
    picture.solid({
      id: `${backend.id}/waiting/${at}`,
      node: backend.id,
      shape: 'block',
      role: roleOfPath(state, path),
      ...placeAt((Math.floor(at / ABREAST) + 0.5) * pitch, (at % ABREAST) + 0.5),
      width: 0.8 * pitch,
      height: 0.12,
    });
}

export const backlog: BalancingPicture = {
  draw: (moment, picture) => drawFork(moment, forkLayout(moment), picture, drawBacklog),
  omits: ['probes', 'slots', 'done', 'shares', 'algorithm'],
  isCropped: true,
  limit: forkLimit,
};
