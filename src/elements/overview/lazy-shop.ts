/** Loads the shop's picture and bodies, which only a diagram with a shop needs. */
import type { Growth } from '../../story/concept.ts';
import type { OverviewMoment } from './overview.types.ts';
import type * as shop from './shop.picture.ts';

export let drawShop: typeof shop.drawShop | undefined;

/** The stage waits for the shop, but the run does not. */
export const growth: Growth<OverviewMoment> = {
  load: ({ state }) =>
    state.shop && !drawShop ? import('./shop.picture.ts').then((loaded) => ({ drawShop } = loaded)) : null,
  size: () => undefined,
  firstPose: () => undefined,
  viewport: () => undefined,
};
