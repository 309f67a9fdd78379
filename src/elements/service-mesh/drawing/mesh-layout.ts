/** Layouts for a mesh of any size. With sidecars, calls run from left to right, and every link ends at a proxy. */
import { splitService } from '../../../models/service-mesh/state.ts';
import { adds, includes } from '../../../story/picture/layers.ts';
import type { MeshMoment } from '../service-mesh.types.ts';
import { BUS } from './control-plane.ts';
import { alone, BESIDE, layoutOf, paired, passed, placeSplit, Plan, SIZE } from './layout.ts';
import type { Layout, Look } from './layout.ts';
import { showsOutcomes } from './results-layout.ts';

/** The entry service calls a hub, which calls all others. */
function placeChain({ state, tall }: MeshMoment, plan: Plan): void {
  const half = tall ? 5.4 : 6.6;
  const split = splitService(state);
  const callers = [...state.services.values()].flatMap((each) => (each === split ? [] : each.hosts[0]!));
  const [entry, hub, ...others] = callers;
  const { length } = split.hosts;
  // More services than fit beside the split service get a row in front of it.
  const hasRow = others.length > (tall ? 2 : 3);
  const z = hasRow ? -1.8 : 0.3;
  const column = { x: hub ? half - 0.7 : 3.2, z, scale: length > 3 ? 0.8 : SIZE };
  placeSplit(state, plan, column, (tall ? 13.6 : 11) / Math.max(2, length - 1));
  if (hub) {
    passed(plan, entry!, { x: -half, z, scale: SIZE });
    passed(plan, hub, { x: -1.9, z, scale: SIZE });
  } else paired(plan, entry!, { ...column, x: -3.6 });

  const from = -half - 1.2;
  const to = hasRow ? -from : -0.4;
  const front = (hasRow ? 7.6 : 4.9) + Number(tall);
  const step = (to - from) / others.length;
  others.forEach((id, at) => {
    const x = from + (at + 0.5) * step;
    paired(plan, id, { x, z: front, scale: Math.min(SIZE, step / 2.3) }, x > -1.5 ? -BESIDE : BESIDE);
  });
  // The bus, which runs in front of these, leads straight into the last proxy at the back.
  const back = {
    z: Math.min(z - 4.8, plan.ports.get(split.hosts[0]!)!.z) - BUS,
    scale: 0.9,
    nameSide: 'above',
  } as const;
  alone(plan, 'p1', { ...back, x: plan.ends.get(hub ?? entry!)!.x });
  alone(plan, 'o1', { ...back, x: hub ? 0.6 - half : 0.2 });
}

/** Ambient layout: a panel for each machine with its ztunnel at the back, and the waypoint behind them. */
function placeAmbient(moment: MeshMoment, plan: Plan): void {
  const { state, tall } = moment;
  const tunnels = [...state.proxies.keys()].filter((id) => id !== 'w1');
  const isDeep = state.hosts.size > 4 * tunnels.length;
  const hasFullNames = adds(moment, 'host-names');
  const width = ((tall ? 10 : hasFullNames && tunnels.length > 2 ? 16.5 : 13.2) + (isDeep ? 2 : 0)) / tunnels.length;
  tunnels.forEach((id, at) => {
    const tunnel = { x: (at - (tunnels.length - 1) / 2) * width, z: -0.9 };
    alone(plan, id, { ...tunnel, scale: 1.3 });
    const hosts = hostsOn(state, id);
    const rows = Math.ceil(hosts.length / 2);
    // Two long names do not fit side by side.
    const isStaggered =
      hasFullNames && hosts.length === 2 && hosts.map((host) => moment.name(host)).join('').length > 16;
    const scale = Math.min(tall ? 0.9 : SIZE, 1.9 / rows);
    hosts.forEach((host, number) => {
      const column = number === hosts.length - 1 && number % 2 === 0 ? 0 : (number % 2) - 0.5;
      const rowZ = rows === 1 ? 4.2 : 3 + (rows > 2 ? 2.35 : 3.2) * Math.floor(number / 2);
      const z = isStaggered ? 3 + 2.8 * number : rowZ;
      plan.places.set(host, { x: tunnel.x + column * 0.45 * width, z, scale });
      plan.ends.set(host, tunnel);
    });
    plan.groups.set(id, [id, ...hosts]);
    plan.extents.set(
      id,
      [-1, 1].map((side) => ({ x: tunnel.x + side * (width / 2 - 0.2), z: isDeep ? 9 : 5.4 })),
    );
  });
  if (showsOutcomes(moment, {})) plan.outcomes = { x: tall ? 3.2 : 4.2, z: -6.4 };
  alone(plan, 'w1', { x: 0, z: -5.6, scale: 1.7, nameSide: 'above' });
  alone(plan, 'p1', { x: tall ? -3.1 : -4.4, z: -5.6, scale: 1, nameSide: 'above' });
  alone(plan, 'o1', { x: tall ? 3.1 : 4.4, z: -5.6, scale: 0.9, nameSide: 'above' });
}

const hostsOn = ({ hosts }: MeshMoment['state'], machine: string): string[] =>
  [...hosts.values()].flatMap(({ id, tunnel }) => (tunnel === machine ? id : []));

/** Whether machines lie in rows, because on a phone three columns would be too narrow for the names on them. */
export const hasMachineRows = (moment: MeshMoment): boolean =>
  moment.state.config.mode === 'ambient' &&
  moment.state.services.size > 2 &&
  moment.tall &&
  adds(moment, 'host-names') &&
  !includes(moment, 'control-plane');

/** Ambient layout: the waypoint on the left, and a row for each machine that starts with its ztunnel. */
function placeMachineRows({ state, name }: MeshMoment, plan: Plan): void {
  const tunnelX = -3.6;
  const right = 7;

  ['z1', 'z2', 'z3'].forEach((id, row) => {
    const z = 6.2 * (row - 1);
    const tunnel = { x: tunnelX, z };
    alone(plan, id, { ...tunnel, scale: 1.4 });

    const hosts = hostsOn(state, id);
    // Each host gets room in proportion to its name.
    const lengths = hosts.map((host) => name(host).length + 4);
    const before = (end: number) => lengths.slice(0, end).reduce((sum, length) => sum + length, 0);
    const step = (right - tunnelX - 1.4) / before(hosts.length);
    hosts.forEach((host, at) => {
      plan.places.set(host, { x: tunnelX + 1.4 + step * (before(at) + lengths[at]! / 2), z, scale: 1.05 });
      plan.ends.set(host, tunnel);
    });
    plan.groups.set(id, [id, ...hosts]);
    plan.extents.set(id, [{ x: right, z }]);
  });

  const x = -6.9;
  alone(plan, 'w1', { x, z: 0, scale: 1.9, nameSide: 'above' });
  alone(plan, 'p1', { x, z: -5, scale: 1 });
  alone(plan, 'o1', { x, z: 8.2, scale: 0.9 });
}

export function meshLayout(moment: MeshMoment, look: Partial<Look>): Layout {
  const plan = new Plan();
  const placeMachines = hasMachineRows(moment) ? placeMachineRows : placeAmbient;
  (moment.state.config.mode === 'ambient' ? placeMachines : placeChain)(moment, plan);
  return layoutOf(moment.state, plan, look);
}
