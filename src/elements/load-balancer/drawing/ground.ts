/** Draws the ground, and the links that fan out from the balancers. */
import { inFlightBetween, isCut } from '../../../models/kernel/network-state.ts';
import { isInRotation } from '../../../models/load-balancer/views.ts';
import { causeway, terrace } from '../../../scene/ground/outlines.ts';
import type { Floor, LinkMark, PictureBuilder } from '../../../scene/picture.ts';
import { ROLES } from '../../../scene/roles.ts';
import { LINK } from '../../../scene/shapes.ts';
import type { ForkLayout } from './fork-layouts.ts';
import { mouthOf, outletOf, placeOf, plugOf, uncropped } from './layout.ts';
import type { Layout } from './layout.ts';
import type { BalancingMoment } from '../load-balancer.types.ts';
import { isFlow } from './pace.ts';
import { shelfOf } from './tickets.ts';

/** On a phone, an overview leaves a margin beside its ground, which fills the layout's plate. */
const plateOf = (moment: BalancingMoment, layout: Layout): Layout['plate'] =>
  moment.tall && layout.isOverview ? { ...uncropped(layout), width: layout.plate.width + 0.8 } : layout.plate;

/** Ground that narrows from the clients to the balancers, and then fans out into a pier for each row of backends. */
export function drawPiers({ state }: BalancingMoment, layout: Layout, picture: PictureBuilder): void {
  const { plate, mouthX, backendScale, nameSide } = layout;
  picture.plate(plate);
  const all = (nodes: ReadonlyMap<string, unknown>): Floor[] => [...nodes.keys()].map((id) => placeOf(layout, id));
  const slab = (id: string, points: readonly Floor[], margin: number, sides: number): void =>
    picture.island({ id, outline: terrace(points, margin, sides) });
  const balancers = all(state.balancers).flatMap(({ x, z }) => [-0.6, 1.4].map((dz) => ({ x, z: z + dz })));
  const clients = all(state.clients).flatMap((at) => [at, { x: 0.75 - plate.width / 2, z: at.z + 0.4 }]);
  slab('funnel', [...clients, ...balancers], 0.65, 24);
  const backends = all(state.backends);
  // A name that is not beside its backend needs ground in front of it.
  const [back, front] =
    layout.pier ?? (nameSide ? [0.7 * backendScale, 0.7 * backendScale] : [0.8, Math.min(2, layout.pitch - 1.75)]);
  const row = (x: number, z: number): Floor[] => [z - back + 0.3, z + front - 0.3].map((edge) => ({ x, z: edge }));
  const rows = backends.filter(({ x }) => x === backends[0]!.x);
  slab('fan', [...balancers, ...rows.flatMap(({ z }) => row(mouthX, z))], 0.3, 24);
  const pier = ({ z }: Floor): Floor[] => [...row(mouthX, z), ...row(plate.width / 2 - 0.35, z)];
  // Two columns leave no room for gaps between the rows.
  if (rows.length < backends.length) slab('deck', backends.flatMap(pier), 0.3, 8);
  else rows.forEach((each, at) => slab(`pier-${at}`, pier(each), 0.3, 8));
}

/** The width of a road. */
const ROAD = 1.1;
/** How far the ground reaches behind a road. */
const BACK = 1.2;
/** How far the ground reaches in front of a road, where the names stand. */
const FRONT = 2;

/** Ground that forks at the balancers, with a road along each branch. */
export function drawFork(moment: BalancingMoment, layout: ForkLayout, picture: PictureBuilder): void {
  const { state, tall } = moment;
  const endX = layout.plate.width / 2;
  picture.plate(plateOf(moment, layout));
  const clients = [...state.clients.keys()];
  const balancers = [...state.balancers.keys()];
  const across = ({ x, z }: Floor, margin: number): Floor[] => [
    { x, z: z - BACK + margin },
    { x, z: z + FRONT - margin },
  ];
  const road = (id: string, path: readonly Floor[]): void =>
    picture.island({ id: `${id}/road`, outline: causeway(path, ROAD), tone: 'grid', drop: 0.1 });
  const stands = [
    ...clients.map((id) => ({ ...placeOf(layout, id), x: 0.35 - endX })),
    ...balancers.map((id) => outletOf(layout, id)),
  ];
  // On a phone, a balancer's name can take two lines.
  const trunk = stands.flatMap((at) => [...across(at, 0.2), { ...at, z: at.z + FRONT + (tall ? 0.4 : 0) }]);
  picture.island({ id: 'trunk', outline: terrace(trunk, 0.45, 8) });
  clients.forEach((id, at) => road(id, [placeOf(layout, id), outletOf(layout, balancers[at % balancers.length]!)]));
  for (const [id, backend] of state.backends) {
    const unused = 0.85 * (layout.shelf - shelfOf(moment, layout, backend));
    const mouth = mouthOf(layout, id);
    const arm = [mouth, { ...mouth, x: endX - 0.35 - unused }].flatMap((at) => across(at, 0.5));
    picture.island({ id: `${id}/branch`, outline: terrace(arm, 0.5, 8) });
    for (const balancer of balancers) {
      const outlet = outletOf(layout, balancer);
      const ramp = [{ ...outlet, x: outlet.x - 0.7 }, outlet, mouth].flatMap((at) => across(at, 0.8));
      picture.island({ id: `${balancer}-${id}/ramp`, outline: terrace(ramp, 0.8, 24) });
      road(`${balancer}-${id}`, [outlet, mouth, placeOf(layout, id)]);
    }
  }
}

/**
 * A link stays whole for as long as the balancer uses it, even if the backend at its end has crashed.
 *
 * @param open - The state of such a link. An idle one has no line, unless it carries a long-lived connection.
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
  const draw = (from: string, to: string, isOpen: boolean, look: Pick<LinkMark, 'from' | 'to' | 'role'>): void => {
    const count = inFlightBetween(network, from, to).length;
    const cut = isCut(network, from, to) || isCut(network, to, from);
    const rate = isFlow(moment) && isOpen && !cut ? Math.round(count / hopSeconds) : 0;
    picture.link({
      id: `${from}-${to}`,
      ...look,
      state: cut || !isOpen ? 'blocked' : stateAt(from, to),
      weight: look.role === 'backend' ? 1.2 : count > 0 ? 1.1 : 0.7,
      ...(cut && { role: 'fail' }),
      // An idle link without any road would get a line again.
      road: stateAt(from, to) === 'idle' && isOpen && !cut ? 0.01 : 0,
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
    const mouth = mouthOf(layout, id);
    const { x, z } = placeOf(layout, id);
    for (const balancer of balancers)
      draw(balancer.id, id, balancer.up && isUsed, { from: outletOf(layout, balancer.id), to: mouth, role: 'backend' });
    if (stateAt(id) === 'idle' && isUsed) continue;
    picture.paint({
      form: 'line',
      id: `${id}/way`,
      points: [mouth, { x: x - 0.68 * layout.backendScale, z }],
      width: 1.2 * LINK.width,
      ...(isUsed ? { tone: ROLES.backend.line, arrow: true } : { tone: 'link', dash: 'dash' }),
    });
  }
}
