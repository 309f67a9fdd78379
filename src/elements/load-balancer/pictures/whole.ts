/** Every client, balancer and backend. A phone has many clients as one crowd, and leaves out what is in order. */
import { withCrowd } from '../drawing/crowd.ts';
import { isSmall } from '../drawing/layout.ts';
import { largePool, smallPool } from '../drawing/pool-layouts.ts';
import type { BalancingPicture } from '../drawing/layout.ts';
import { drawPool } from './load.ts';

export const whole: BalancingPicture = {
  draw: (all, picture) =>
    withCrowd(all, all.tall ? 4 : Infinity, picture, (moment) => {
      const layout = { ...(isSmall(all) ? smallPool(moment) : largePool(moment)), namesHarm: true };
      return drawPool(
        moment,
        moment.tall ? { ...layout, balancerCaption: 'none', onlyFailures: true } : layout,
        picture,
      );
    }),
  omits: ['done'],
};
