/** Which backends get requests, in a pool of any size. */
import { withCrowd } from '../drawing/crowd.ts';
import { forkLayout, forkLimit } from '../drawing/fork-layouts.ts';
import type { BalancingPicture } from '../drawing/layout.ts';
import { probedPool } from '../drawing/pool-layouts.ts';
import { drawFork } from './failover.ts';
import { drawPool } from './load.ts';

export const rotation: BalancingPicture = {
  draw: (whole, picture) =>
    withCrowd(whole, 4, picture, (moment) =>
      forkLimit.fits(moment)
        ? drawFork(moment, forkLayout(moment, true), picture)
        : drawPool(moment, { ...probedPool(moment), isOverview: true }, picture),
    ),
  omits: ['queues', 'slots', 'done', 'shares', 'algorithm'],
  isCropped: true,
};
