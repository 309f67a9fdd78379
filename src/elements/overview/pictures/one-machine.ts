/** The shop and its machine, without the larger system. */
import { drawShop } from '../drawing/lazy-shop.ts';
import type { OverviewMoment } from '../overview.types.ts';
import { shop } from './shop.ts';

export const isShopAlone = ({ state, settings }: Pick<OverviewMoment, 'state' | 'settings'>): boolean =>
  state.shop !== undefined && settings.picture === 'one-machine';

export const oneMachine: typeof shop = {
  ...shop,
  draw(moment, picture) {
    picture.plate({ shape: 'rectangle', width: 10, depth: 13, radius: 0, headroom: 3, crop: { x: 0, z: 0 } });
    drawShop?.(moment, picture, moment.state.shop!, { x: 0, z: -0.3, scale: 1 });
  },
};
