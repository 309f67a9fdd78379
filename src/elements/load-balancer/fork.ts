/** Draws the ground, which forks at the balancers, and the roads on it. */
import { inFlightBetween, isCut } from '../../models/kernel/network-state.ts';
import { isInRotation } from '../../models/load-balancer/views.ts';
import { causeway, terrace } from '../../scene/ground/outlines.ts';
import type { Floor, LinkMark, PictureBuilder } from '../../scene/picture.ts';
import { ROLES } from '../../scene/roles.ts';
import { LINK } from '../../scene/shapes.ts';
import { mouthOf, placeOf } from './layout.ts';
import type { Layout } from './layout.ts';
import type { BalancingMoment } from './load-balancer.types.ts';

export function drawGround({ state }: BalancingMoment, layout: Layout, picture: PictureBuilder): void {
  const { backendScale, clientScale, endX, isDense } = layout;
  const placesOf = (nodes: ReadonlyMap<string, unknown>): Floor[] => [...nodes.keys()].map((id) => placeOf(layout, id));
  const [clients, balancers] = [placesOf(state.clients), placesOf(state.balancers)];
  const hub = { x: balancers[0]!.x, z: 0 };
  const width = (isDense ? 1.5 : 1.9) * backendScale;
  const mouths = [...state.backends.keys()].map((id) => mouthOf(layout, id));
  const entrance = clients.length === 1 ? [...clients, hub] : clients;
  picture.island({ id: 'entrance', outline: terrace(entrance, 0.2 + 0.45 * clientScale, 8) });
  picture.island({ id: 'hub', outline: terrace(balancers, 1.2, 8) });
  // Many branches leave no room for gaps between their roads.
  const isFan = mouths.length > 2 || balancers.length > 1;
  if (isFan) picture.island({ id: 'fan', outline: terrace([...balancers, ...mouths], width / 2, 36) });
  for (const id of state.backends.keys()) {
    const mouth = mouthOf(layout, id);
    const path = [...(isFan ? [] : [hub]), mouth, ...[endX - 0.45, endX].map((x) => ({ ...mouth, x }))];
    const outline = causeway(path, (share) => (share === 1 ? 0.4 * width : width));
    picture.island({ id: `${id}/branch`, outline, drop: isDense ? 0.8 : 1.6 });
  }
}

/** A road stays whole for as long as the balancer uses it, even if the backend at its end has crashed. */
export function drawRoads(moment: BalancingMoment, layout: Layout, flow: boolean, picture: PictureBuilder): void {
  const { state } = moment;
  const { network } = state;
  const balancers = [...state.balancers.values()];
  const hopSeconds = Math.max(1, state.config.latencyUs) / moment.usPerViewingMs / 1000;
  const draw = (from: string, to: string, isOpen: boolean, look: Pick<LinkMark, 'to' | 'role' | 'road'>): void => {
    const count = inFlightBetween(network, from, to).length;
    const cut = isCut(network, from, to) || isCut(network, to, from);
    const rate = flow && !cut ? Math.round(count / hopSeconds) : 0;
    picture.link({
      id: `${from}-${to}`,
      from: placeOf(layout, from),
      ...look,
      state: cut || !isOpen ? 'blocked' : look.role === 'backend' || count > 0 ? 'live' : 'idle',
      ...(cut && { role: 'fail' }),
      trim: 0,
      ...(rate > 0 && { flow: rate }),
    });
  };
  [...state.clients.keys()].forEach((id, at) => {
    const { id: to, up } = balancers[at % balancers.length]!;
    const road = state.clients.size > 8 ? 0 : state.clients.size > 1 ? 0.24 : 0.6;
    draw(id, to, up, { to: placeOf(layout, to), role: 'client', road });
  });
  const road = 0.55 * layout.backendScale;
  for (const backend of state.backends.values()) {
    const { id } = backend;
    const isUsed = isInRotation(state, backend);
    const points = [mouthOf(layout, id), placeOf(layout, id)];
    for (const balancer of balancers)
      draw(balancer.id, id, balancer.up && isUsed, { to: points[0]!, role: 'backend', road });
    picture.island({
      id: `${id}/road`,
      outline: causeway([placeOf(layout, balancers[0]!.id), ...points], road),
      tone: 'grid',
      drop: 0.1,
    });
    picture.paint({
      form: 'line',
      id: `${id}/way`,
      points,
      width: LINK.width,
      ...(isUsed ? { tone: ROLES.backend.line } : { tone: 'link', dash: 'dash' }),
    });
  }
}
