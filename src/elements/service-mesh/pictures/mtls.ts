/** One connection, with a certificate at each end, and a caller that has none. */
import { waysOf } from '../../../models/service-mesh/views.ts';
import { drawPanels } from '../drawing/panels.ts';
import { drawHosts } from '../drawing/hosts.ts';
import { alone, byStage, layoutOf, paired, Plan, roomy } from '../drawing/layout.ts';
import { drawLink, flowOn } from '../drawing/links.ts';
import type { MeshMoment, MeshPicture } from '../service-mesh.types.ts';

const otherHosts = Array.from({ length: 30 }, (_, at) => `h${at + 3}`);

/** The first service faces the one host that is shown, which shares its place with the others. */
function connectionLayout(moment: MeshMoment) {
  const { state, text } = moment;
  const plan = new Plan();
  const half = byStage(moment, 3.3, 4, 5);
  for (const { id, service } of state.hosts.values()) {
    const side = service === 's1' ? 1 : -1;
    paired(plan, id, { x: -half * side, z: -2.4, scale: 1.3 }, 1.05 * side);
  }
  alone(plan, 'o1', { x: -0.6, z: byStage(moment, 3.4, 4.6, 3), scale: 1.1 });
  return layoutOf(state, plan, {
    ...roomy,
    lockSize: 1.05,
    certificateSize: 1.1,
    hasBounceRoom: state.hosts.size < 4,
    outsider: { ...roomy.outsider, stays: true, caption: text('service-mesh.outside') },
  });
}

export const mtls: MeshPicture = {
  draw(moment, picture) {
    const layout = connectionLayout(moment);
    drawPanels(moment, layout, picture);
    for (const way of waysOf(moment.state)) drawLink(moment, layout, { ...way, flow: flowOn(moment, way) }, picture);
    drawHosts(moment, layout, picture);
    return layout;
  },
  omits: ['control-plane', 'versions', 'weights', ...otherHosts],
  isCropped: true,
  follows: true,
  limit: { fits: ({ state }) => state.config.mode === 'sidecar', text: 'service-mesh.limit.sidecars' },
};
