/** Large proxies with their name on them, and the call that passes from one to the next. */
import { splitService } from '../../../models/service-mesh/state.ts';
import { waysOf } from '../../../models/service-mesh/views.ts';
import { drawPanels } from '../drawing/panels.ts';
import { drawHosts } from '../drawing/hosts.ts';
import { alone, byStage, layoutOf, paired, placeSplit, Plan, roomy } from '../drawing/layout.ts';
import { drawLink } from '../drawing/links.ts';
import type { MeshMoment, MeshPicture } from '../service-mesh.types.ts';
import { twoServices } from './limits.ts';

/** Each proxy stands apart from its service, so that the step between them can be seen. */
function apartLayout(moment: MeshMoment) {
  const { state } = moment;
  const plan = new Plan();
  const x = byStage(moment, 3.7, 4.1, 5);
  placeSplit(state, plan, { x, z: 0, scale: 1.3 }, splitService(state).hosts.length < 3 ? 5.6 : 4.6, 1.8);
  paired(plan, 'h1', { x: -x, z: 0, scale: 1.3 }, 1.8);
  alone(plan, 'o1', { x: -2.6, z: 5.4, scale: 0.9 });
  return layoutOf(state, plan, { ...roomy, proxySize: 1.5, retries: 'arcs' });
}

export const sidecars: MeshPicture = {
  draw(moment, picture) {
    const layout = apartLayout(moment);
    drawPanels(moment, layout, picture);
    for (const way of waysOf(moment.state)) drawLink(moment, layout, way, picture);
    for (const id of moment.state.hosts.keys()) {
      const host = layout.places.get(id)!;
      const proxy = layout.ends.get(id)!;
      const [from, to] = id === 'h1' ? [host, proxy] : [proxy, host];
      const points = (id === 'h1' ? [0.36, 0.74] : [0.26, 0.64]).map((share) => ({
        x: from.x + (to.x - from.x) * share,
        y: 0.5,
        z: proxy.z,
      }));
      picture.paint({ form: 'line', id: `${id}/local`, tone: 'client', arrow: true, points });
      // Among three hosts, the words of a routing rule need this room.
      if (id !== 'h1' && moment.state.hosts.size > 3) continue;
      const look = { role: 'text', priority: 'fact', side: 'centre', ground: 'plain', sure: true } as const;
      const at = { x: proxy.x, y: 0, z: proxy.z + 0.85 };
      picture.label({ id: `${id}/proxy-name`, at, text: moment.text('service-mesh.proxy'), ...look });
    }
    drawHosts(moment, layout, picture);
    return layout;
  },
  omits: ['control-plane', 'versions', 'weights', 'locks', 'results'],
  isCropped: true,
  limit: { ...twoServices, otherwise: 'data-plane' },
};
