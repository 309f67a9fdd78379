/** Which backends get requests, in a pool of any size. */
import { forkLimit } from '../drawing/fork-layouts.ts';
import type { BalancingPicture } from '../drawing/layout.ts';
import { namedPool } from '../drawing/pool-layouts.ts';
import { failover } from './failover.ts';
import { drawPool } from './load.ts';

export const rotation: BalancingPicture = {
  draw: (moment, picture) =>
    forkLimit.fits(moment) ? failover.draw(moment, picture) : drawPool(moment, namedPool(moment), picture),
  omits: ['queues', 'slots', 'done', 'shares', 'algorithm'],
  isCropped: true,
};
