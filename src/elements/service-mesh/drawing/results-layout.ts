import { splitService } from '../../../models/service-mesh/state.ts';
import type { MeshMoment } from '../service-mesh.types.ts';
import { alone, layoutOf, paired, Plan, roomy, SIZE } from './layout.ts';
import type { Layout, Look } from './layout.ts';
import { placeSplit } from './mesh-layout.ts';

/** The caller faces a column of hosts, each with room for its results. */
export function resultsLayout({ state }: MeshMoment, look: Partial<Look> = {}, plan = new Plan()): Layout {
  const hasTwo = splitService(state).hosts.length - plan.standIns.size < 3;
  const covers = [-0.2, 1].map((z) => ({ x: 3.45, z }));
  placeSplit(state, plan, { x: 1, z: 0.3, scale: hasTwo ? 1.4 : SIZE, pitch: hasTwo ? 5.4 : 3.6, covers });
  paired(plan, 'h1', { x: -3.7, z: 0 }, SIZE, 1);
  alone(plan, 'p1', { x: -2.2, z: -4.9, scale: 1, nameSide: 'right' });
  alone(plan, 'o1', { x: -3.3, z: 4.9, scale: 0.9 }, 0.7);
  // Like the results, a caller from outside stays until the next one.
  const outsider = { ...roomy.outsider, stays: true };
  return layoutOf(state, plan, { ...roomy, outsider, retries: 'results', hasBounceRoom: hasTwo, ...look });
}
