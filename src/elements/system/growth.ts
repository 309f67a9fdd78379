/** Loads the graph layout for the first system that needs it. */
import type { Growth } from '../../story/concept.ts';
import { hasGraphLayout, needsGraphLayout } from './drawing/layout.ts';
import { sizing } from './drawing/sizing.ts';
import { lazyImport } from './lazy-import.ts';
import type { SystemMoment } from './system.types.ts';

export const loadGraphLayout = (): Promise<unknown> => lazyImport(() => import('./graph/index.ts'));

export const growth: Growth<SystemMoment> = {
  ...sizing,
  load: (moment) => (!hasGraphLayout() && needsGraphLayout(moment) ? loadGraphLayout() : null),
};
