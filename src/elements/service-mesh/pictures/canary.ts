/** The latest results beside each host of the called service, and its share of the calls. */
import { splitService } from '../../../models/service-mesh/state.ts';
import { waysOf, wireOf } from '../../../models/service-mesh/views.ts';
import { includes } from '../../../story/picture/layers.ts';
import { drawPlane } from '../drawing/control-plane.ts';
import { drawGrounds } from '../drawing/grounds.ts';
import { drawHosts, statusTag } from '../drawing/hosts.ts';
import type { Tag } from '../drawing/hosts.ts';
import { alone, layoutOf, paired, Plan, roomy, SIZE } from '../drawing/layout.ts';
import { drawLink, isBlocked, percentOf } from '../drawing/links.ts';
import { placeSplit } from '../drawing/mesh-layout.ts';
import type { MeshMoment, MeshPicture } from '../service-mesh.types.ts';
import { twoServices } from './limits.ts';

function resultsLayout({ state }: MeshMoment) {
  const plan = new Plan();
  const hasTwo = splitService(state).hosts.length < 3;
  const covers = [-0.2, 1].map((z) => ({ x: 3.45, z }));
  placeSplit(state, plan, { x: 1, z: 0.3, scale: hasTwo ? 1.4 : SIZE, pitch: hasTwo ? 5.4 : 3.6, covers });
  paired(plan, 'h1', { x: -3.7, z: 0 }, SIZE, 1);
  alone(plan, 'p1', { x: -2.2, z: -4.9, scale: 1, nameSide: 'right' });
  alone(plan, 'o1', { x: -3.3, z: 4.9, scale: 0.9 }, 0.7);
  // Like the results, a caller from outside stays until the next one.
  const outsider = { ...roomy.outsider, stays: true };
  return layoutOf(state, plan, { ...roomy, outsider, retries: 'results', hasBounceRoom: hasTwo });
}

/** The body tells of a fault, so the badge has the share of calls, which keeps it off the link. */
const shareTag: Tag = (moment, host, status) => {
  const way = waysOf(moment.state).find(({ to }) => to === host.id);
  const tag = statusTag(moment, host, status);
  if (!way) return tag;
  const badge = percentOf(moment, way);
  // "Failing 10%" would read as an error rate.
  return { badge, caption: status === 'failing' && badge ? '' : tag.caption };
};

export const canary: MeshPicture = {
  draw(moment, picture) {
    const { state } = moment;
    const layout = resultsLayout(moment);
    drawGrounds(moment, layout, picture);
    for (const way of waysOf(state)) {
      const isUnused = wireOf(state, way.from, way.to) === 'none' && !isBlocked(state, way);
      // An unused link would cross the wires of the control plane. A flow's dashes would look like an ejected host's.
      if (!(isUnused && includes(moment, 'control-plane')))
        drawLink(moment, layout, { ...way, hasArrow: true }, picture);
    }
    drawPlane(moment, layout, picture);
    drawHosts(moment, layout, picture, shareTag);
    return layout;
  },
  omits: ['control-plane', 'locks'],
  isCropped: true,
  limit: { ...twoServices, otherwise: 'data-plane' },
};
