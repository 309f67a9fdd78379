/** One connection, with a certificate at each end, and a caller that has none. */
import { waysOf } from '../../../models/service-mesh/views.ts';
import { drawGrounds } from '../drawing/grounds.ts';
import { drawHosts } from '../drawing/hosts.ts';
import { alone, layoutOf, paired, Plan, roomy } from '../drawing/layout.ts';
import { drawLink, flowOn } from '../drawing/links.ts';
import type { MeshMoment, MeshPicture } from '../service-mesh.types.ts';

const otherHosts = Array.from({ length: 30 }, (_, at) => `h${at + 3}`);

/** The first service faces the one host that is shown, which shares its place with the others. */
function connectionLayout({ state, text }: MeshMoment) {
  const plan = new Plan();
  for (const { id, service } of state.hosts.values()) {
    const side = service === 's1' ? 1 : -1;
    paired(plan, id, { x: -2.9 * side, z: -2.2 }, 1.3, side);
    plan.ends.set(id, { x: -1.9 * side, z: -1.9 });
  }
  alone(plan, 'o1', { x: -0.7, z: 4.9, scale: 1.25, nameSide: 'left' }, 0.7);
  return layoutOf(state, plan, {
    ...roomy,
    headroom: 2,
    lockSize: 1.4,
    certificate: { aside: 0.3, y: 0.6, size: 1.6 },
    hasBounceRoom: state.hosts.size < 4,
    outsider: { ...roomy.outsider, stays: true, caption: text('service-mesh.outside') },
  });
}

export const mtls: MeshPicture = {
  draw(moment, picture) {
    const layout = connectionLayout(moment);
    drawGrounds(moment, layout, picture);
    for (const way of waysOf(moment.state)) drawLink(moment, layout, { ...way, flow: flowOn(moment, way) }, picture);
    drawHosts(moment, layout, picture);
    return layout;
  },
  omits: ['control-plane', 'versions', 'weights', ...otherHosts],
  isCropped: true,
  follows: true,
  limit: { fits: ({ state }) => state.config.mode === 'sidecar', text: 'service-mesh.limit.sidecars' },
};
