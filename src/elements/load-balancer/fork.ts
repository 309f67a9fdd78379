/** Draws the ground, and the links that fan out from the balancers. */
import { inFlightBetween, isCut } from '../../models/kernel/network-state.ts';
import { isInRotation } from '../../models/load-balancer/views.ts';
import { terrace } from '../../scene/ground/outlines.ts';
import type { LinkMark, PictureBuilder } from '../../scene/picture.ts';
import { ROLES } from '../../scene/roles.ts';
import { LINK } from '../../scene/shapes.ts';
import { mouthOf, placeOf, plugOf } from './layout.ts';
import type { Layout } from './layout.ts';
import type { BalancingMoment } from './load-balancer.types.ts';

/** One level ground, so that no cliff lies under a link or a label. */
export function drawGround({ plate, isTable }: Layout, picture: PictureBuilder): void {
  const corners = [-1, 1].flatMap((x) =>
    [-1, 1].map((z) => ({
      x: x * (plate.width / 2 - 0.8),
      z: z * (plate.depth / 2 - 0.5) + (isTable || z < 0 ? 0 : 0.9),
    })),
  );
  picture.island({ id: 'ground', outline: terrace(corners, 0.7, 16), drop: 0.4 });
}

/** A link stays whole for as long as the balancer uses it, even if the backend at its end has crashed. */
export function drawRoads(moment: BalancingMoment, layout: Layout, flow: boolean, picture: PictureBuilder): void {
  const { state } = moment;
  const { network } = state;
  const balancers = [...state.balancers.values()];
  const hopSeconds = Math.max(1, state.config.latencyUs) / moment.usPerViewingMs / 1000;
  const draw = (from: string, to: string, isOpen: boolean, look: Pick<LinkMark, 'from' | 'to' | 'role'>): void => {
    const count = inFlightBetween(network, from, to).length;
    const cut = isCut(network, from, to) || isCut(network, to, from);
    const rate = flow && !cut ? Math.round(count / hopSeconds) : 0;
    picture.link({
      id: `${from}-${to}`,
      ...look,
      state: cut || !isOpen ? 'blocked' : 'live',
      weight: look.role === 'backend' ? 1.2 : count > 0 ? 1.1 : 0.7,
      ...(cut && { role: 'fail' }),
      road: 0,
      trim: 0,
      ...(rate > 0 && { flow: rate }),
    });
  };
  [...state.clients.keys()].forEach((id, at) => {
    const { id: to, up } = balancers[at % balancers.length]!;
    draw(id, to, up, { from: plugOf(layout, id), to: placeOf(layout, to), role: 'client' });
  });
  for (const backend of state.backends.values()) {
    const { id } = backend;
    const isUsed = isInRotation(state, backend);
    const [mouth, { x, z }] = [mouthOf(layout, id), placeOf(layout, id)];
    for (const balancer of balancers)
      draw(balancer.id, id, balancer.up && isUsed, { from: placeOf(layout, balancer.id), to: mouth, role: 'backend' });
    picture.paint({
      form: 'line',
      id: `${id}/way`,
      points: [mouth, { x: x - 0.68 * layout.backendScale, z }],
      width: 1.2 * LINK.width,
      ...(isUsed ? { tone: ROLES.backend.line, arrow: true } : { tone: 'link', dash: 'dash' }),
    });
  }
}
