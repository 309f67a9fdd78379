/** Every client, balancer and backend. A phone leaves out what is in order. */
import { isSmall } from '../drawing/layout.ts';
import { largePool, smallPool } from '../drawing/pool-layouts.ts';
import type { BalancingPicture } from '../drawing/layout.ts';
import { drawPool } from './load.ts';

export const whole: BalancingPicture = {
  draw(moment, picture) {
    const layout = isSmall(moment) ? smallPool(moment) : largePool(moment);
    return drawPool(moment, moment.tall ? { ...layout, balancerCaption: 'none', onlyFailures: true } : layout, picture);
  },
  omits: ['done'],
};
