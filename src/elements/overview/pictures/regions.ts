/** The machines of each region, and how one request gets past a crash. */
import { drawRegions } from '../drawing/regions.ts';
import type { whole } from './whole.ts';

export const regions: typeof whole = {
  draw: drawRegions,
  limit: { fits: ({ state }) => state.config.nodes <= 120 && !state.shop, text: 'overview.limit.regions' },
};
