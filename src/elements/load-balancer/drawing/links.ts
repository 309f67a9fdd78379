/** Draws the links that fan out from the balancers. */
import { inFlightBetween, isCut } from '../../../models/kernel/network-state.ts';
import { isInRotation } from '../../../models/load-balancer/views.ts';
import type { Floor, PictureBuilder } from '../../../scene/picture.ts';
import { ROLES } from '../../../scene/roles.ts';
import { bendOf, inletOf, placeOf } from './layout.ts';
import type { Layout } from './layout.ts';
import type { BalancingMoment } from '../load-balancer.types.ts';
import { isFlow } from './pace.ts';

/**
 * A link stays whole for as long as the balancer uses it, even if the backend at its end has crashed.
 *
 * @param open - The state of such a link. One that carries a long-lived connection is always live.
 */
export function drawLinks(
  moment: BalancingMoment,
  layout: Layout,
  open: 'live' | 'idle',
  picture: PictureBuilder,
): void {
  const { state } = moment;
  const { network } = state;
  const balancers = [...state.balancers.values()];
  const hopSeconds = Math.max(1, state.config.latencyUs) / moment.usPerViewingMs / 1000;
  const connected = new Set([
    ...(state.config.keepAlive ? state.clients.keys() : []),
    ...balancers.flatMap(({ connections }) => [...(connections?.values() ?? [])]),
  ]);
  const stateAt = (...ends: string[]) => (ends.some((id) => connected.has(id)) ? 'live' : open);
  const draw = (from: string, to: string, isOpen: boolean, role: 'client' | 'backend', bend?: Floor): void => {
    const count = inFlightBetween(network, from, to).length;
    const cut = isCut(network, from, to) || isCut(network, to, from);
    const rate = isFlow(moment) && isOpen && !cut ? Math.round(count / hopSeconds) : 0;
    picture.link({
      id: `${from}-${to}`,
      from: placeOf(layout, from),
      to: bend ?? (role === 'backend' ? inletOf : placeOf)(layout, to),
      state: cut || !isOpen ? 'blocked' : stateAt(from, to),
      role: cut ? 'fail' : role,
      ...(bend ? { trim: 0 } : role === 'backend' && { arrow: 0.85 * layout.backendScale }),
      ...(rate > 0 && { flow: rate }),
    });
  };
  [...state.clients.keys()].forEach((id, at) => {
    const { id: to, up } = balancers[at % balancers.length]!;
    draw(id, to, up, 'client');
  });
  for (const backend of state.backends.values()) {
    const { id } = backend;
    const isUsed = isInRotation(state, backend);
    const bend = bendOf(layout, id);
    for (const balancer of balancers) draw(balancer.id, id, balancer.up && isUsed, 'backend', bend);
    if (!bend) continue;
    const look = isUsed ? { tone: ROLES.backend.line } : ({ tone: 'link', dash: 'dash' } as const);
    const points = [bend, placeOf(layout, id, { x: -0.68 * layout.backendScale, z: 0 })];
    picture.paint({ form: 'line', id: `${id}/way`, points, arrow: true, ...look });
  }
}
