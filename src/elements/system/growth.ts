/** Loads the graph layout for the first system that needs it. */
import type { SystemState } from '../../models/system/state.ts';
import type { Growth } from '../../story/concept.ts';
import { hasGraphLayout, needsGraphLayout, sizing } from './layout.ts';
import { lazyImport } from './lazy-import.ts';

export const loadGraphLayout = (): Promise<unknown> => lazyImport(() => import('./graph/index.ts'));

export const growth: Growth<SystemState> = {
  ...sizing,
  load: (moment) => (!hasGraphLayout() && needsGraphLayout(moment) ? loadGraphLayout() : null),
};
