/** Loads the shop's picture and bodies, which only a diagram with a shop needs. */
import type { Growth } from '../../../story/concept.ts';
import type { OverviewMoment } from '../overview.types.ts';
import type * as shop from './shop-front.ts';

export let drawShop: typeof shop.drawShop | undefined;

/** The stage waits for the shop, and grows taller for the islands around it. The run does not wait. */
export const growth: Growth<OverviewMoment> = {
  load: ({ state }) =>
    state.shop && !drawShop ? import('./shop-front.ts').then((loaded) => ({ drawShop } = loaded)) : null,
  size: ({ state, tall, settings }, width) =>
    state.shop && settings.picture !== 'one-machine'
      ? { width, height: Math.min(720, width * (tall ? 20 / 13 : 15 / 16)) }
      : undefined,
  firstPose: () => undefined,
  viewport: () => undefined,
};
