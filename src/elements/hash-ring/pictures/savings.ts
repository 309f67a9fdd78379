/** How few keys a change moves on the ring, beside the number that hash mod N would have moved. */
import { drawWalk } from '../drawing/lookups.ts';
import { walksAt } from '../hash-ring.free-play.ts';
import { drawSavings } from '../drawing/moved.ts';
import { ownersLayout } from '../drawing/owners-layout.ts';
import type { RingPicture } from '../hash-ring.types.ts';
import { drawOwners } from './ownership.ts';
import { rebalancing } from './rebalancing.ts';

export const savings: RingPicture = {
  ...rebalancing,
  draw(moment, picture) {
    const owners = ownersLayout(moment);
    // The counts get a line of their own, above the keys.
    const layout = { ...owners, headroom: owners.headroom + 0.8, headline: owners.headroom + 0.7, countZ: undefined };
    drawSavings(moment, layout.headline, picture);
    drawOwners(moment, layout, picture, () => {
      for (const walk of walksAt(moment)) drawWalk(moment, walk, layout, picture);
    });
    return layout;
  },
};
