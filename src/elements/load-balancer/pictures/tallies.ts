/** What each backend has received and why, in a pool of any size. */
import { withCrowd } from '../drawing/crowd.ts';
import { forkLimit, talliedFork } from '../drawing/fork-layouts.ts';
import { hasAffinity } from '../drawing/layout.ts';
import type { BalancingPicture } from '../drawing/layout.ts';
import { talliedPool } from '../drawing/pool-layouts.ts';
import { drawFork } from './failover.ts';
import { drawPool } from './load.ts';

export const tallies: BalancingPicture = {
  draw: (whole, picture) =>
    withCrowd(whole, hasAffinity(whole) ? 8 : 3, picture, (moment) =>
      forkLimit.fits(moment) && !hasAffinity(moment)
        ? drawFork(moment, talliedFork(moment), picture)
        : drawPool(moment, { ...talliedPool(moment), isOverview: true }, picture),
    ),
  omits: ['probes', 'queues', 'slots', 'done'],
  isCropped: true,
};
