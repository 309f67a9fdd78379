/** Loads the graph layout for the first system that needs it, and tells the stage how high to be. */
import type { SystemState } from '../../models/system/state.ts';
import { chartSize } from '../../scene/chart-view.ts';
import type { Growth } from '../base/concept.ts';
import { loadPart } from '../base/page/index.ts';
import type * as Graph from './graph/index.ts';
import { layoutOf, needsGraphLayout } from './layout.ts';

let graph: typeof Graph | undefined;

export async function loadGraphLayout(): Promise<void> {
  graph ??= await loadPart(() => import('./graph/index.ts'));
}

export const growth: Growth<SystemState> = {
  load: (moment) => (!graph && needsGraphLayout(moment) ? loadGraphLayout() : null),
  size(moment, width) {
    const { plate } = layoutOf({ ...moment, room: { width, height: Infinity } });
    return plate.scale === undefined ? undefined : chartSize(plate);
  },
  viewport: (host) => graph && new graph.PanZoom(host),
};
