/** Large proxies with their name on them, and the call that passes from one to the next. */
import { splitService } from '../../../models/service-mesh/state.ts';
import { waysOf } from '../../../models/service-mesh/views.ts';
import { drawGrounds } from '../drawing/grounds.ts';
import { drawHosts } from '../drawing/hosts.ts';
import { alone, layoutOf, Plan, roomy } from '../drawing/layout.ts';
import { drawLink } from '../drawing/links.ts';
import { placeSplit } from '../drawing/mesh-layout.ts';
import type { MeshMoment, MeshPicture } from '../service-mesh.types.ts';
import { twoServices } from './limits.ts';

/** Each proxy stands apart from its service, so that the step between them can be seen. */
function apartLayout({ state }: MeshMoment) {
  const plan = new Plan();
  const { hosts } = splitService(state);
  const pitch = hosts.length < 3 ? 5.6 : 4.2;
  placeSplit(state, plan, {
    x: 3.3,
    z: 0,
    scale: 1.3,
    pitch,
    aside: 1.7,
    covers: [
      { x: 0.9, z: 1.8 },
      { x: -2.4, z: 1.8 },
      { x: 0.9, z: -0.2 },
    ],
  });
  // A phone has no room for a long name beside a host, and would put it between the two.
  if (hosts.length < 3)
    for (const id of hosts)
      plan.places.set(id, { ...plan.places.get(id)!, nameSide: 'below', nameOffset: { z: 1.35 } });
  alone(plan, 'h1', { x: -3, z: 0.5, scale: 1.3 }, 2.1);
  plan.places.set('h1', { x: -4.1, z: 0, scale: 1.3, nameOffset: { z: 1.9 } });
  plan.ends.set('h1', { x: -1.9, z: 0.5 });
  alone(plan, 'o1', { x: -3.3, z: 5.4, scale: 0.9 }, 0.7);
  return layoutOf(state, plan, { ...roomy, proxySize: 1.7, retries: 'arcs' });
}

export const sidecars: MeshPicture = {
  draw(moment, picture) {
    const layout = apartLayout(moment);
    drawGrounds(moment, layout, picture);
    for (const way of waysOf(moment.state)) drawLink(moment, layout, { ...way, hasArrow: true }, picture);
    for (const id of moment.state.hosts.keys()) {
      const host = layout.places.get(id)!;
      const proxy = layout.ends.get(id)!;
      const [from, to] = id === 'h1' ? [host, proxy] : [proxy, host];
      const points = [0.3, 0.68].map((share) => ({ x: from.x + (to.x - from.x) * share, y: 0.35, z: proxy.z }));
      picture.paint({ form: 'line', id: `${id}/local`, tone: 'client', width: 0.08, arrow: true, points });
      // Among three hosts, the words of a routing rule need this room.
      if (id !== 'h1' && moment.state.hosts.size > 3) continue;
      const look = { role: 'text', priority: 'fact', side: 'centre', ground: 'plain', sure: true } as const;
      const at = { x: proxy.x, y: 0, z: proxy.z + 1.15 };
      picture.label({ id: `${id}/proxy-name`, at, text: moment.text('service-mesh.proxy'), ...look });
    }
    drawHosts(moment, layout, picture);
    return layout;
  },
  omits: ['control-plane', 'versions', 'weights', 'locks', 'results'],
  isCropped: true,
  limit: { ...twoServices, otherwise: 'data-plane' },
};
