/**
 * Positions of the mesh: callers on pillars on the left, the split service's hosts on one island on the right, and the
 * control plane behind them.
 */
import type { ServiceMeshState } from '../../models/service-mesh/state.ts';
import { splitService } from '../../models/service-mesh/state.ts';
import { pillar, terrace } from '../../scene/ground/outlines.ts';
import type { Floor, NodeMark, Plate } from '../../scene/picture.ts';
import { isSparse, shows, showsNode } from '../../story/picture/layers.ts';
import type { MeshMoment } from './service-mesh.types.ts';

export type Place = Floor & { readonly scale: number } & Pick<NodeMark, 'nameSide' | 'nameOffset'>;

/**
 * What a pared-down picture of two services has room for: the `results` beside each host, one `connection` between two
 * hosts, or the `rollout` of a configuration to a row of proxies.
 */
export type CloseUp = 'results' | 'connection' | 'rollout';

export interface Layout {
  readonly plate: Plate;
  /** Positions of hosts, the control plane, the outsider and, in ambient mode, the ztunnels and the waypoint. */
  readonly places: ReadonlyMap<string, Place>;
  /** The endpoint of links to each id, which is its proxy. */
  readonly ends: ReadonlyMap<string, Floor>;
  /** The outline of the pillar of each node that has its own. */
  readonly pillars: ReadonlyMap<string, readonly Floor[]>;
  /** The outline of the island of the split service, or of each machine. */
  readonly islands: ReadonlyMap<string, readonly Floor[]>;
  /** There are so many hosts that padlocks and wires would hide them. */
  readonly isCrowded: boolean;
  readonly closeUp: CloseUp | undefined;
}

/** A layout under construction. */
interface Plan {
  readonly tall: boolean;
  readonly places: Map<string, Place>;
  readonly ends: Map<string, Floor>;
  readonly pillars: Map<string, Floor[]>;
  readonly islands: Map<string, Floor[]>;
}

/** The scale of a service if there is enough room. */
const SIZE = 1.15;

function closeUpOf(moment: MeshMoment): CloseUp | undefined {
  const { state } = moment;
  const { hosts } = splitService(state);
  if (!isSparse(moment) || state.config.mode === 'ambient' || state.services.size > 2 || hosts.length > 3)
    return undefined;
  if (shows(moment, 'control-plane')) {
    if (!shows(moment, 'calls')) return 'rollout';
  } else if (hosts.filter((id) => showsNode(moment, id)).length === 1) return 'connection';
  return shows(moment, 'results') ? 'results' : undefined;
}

export function layoutOf(moment: MeshMoment): Layout {
  const { state, tall } = moment;
  const isAmbient = state.config.mode === 'ambient';
  const closeUp = closeUpOf(moment);
  const plan: Plan = { tall, places: new Map(), ends: new Map(), pillars: new Map(), islands: new Map() };
  if (isAmbient) placeAmbient(state, plan);
  else if (closeUp === 'connection') placeConnection(state, plan);
  else if (closeUp === 'rollout') placeRollout(state, plan);
  else placeSidecars(state, plan, closeUp === 'results');
  const points = [...plan.pillars.values(), ...plan.islands.values()].flat();
  const [width, depth] = (['x', 'z'] as const).map((axis) => 2 * Math.max(...points.map((at) => Math.abs(at[axis]))));
  return {
    ...plan,
    closeUp,
    isCrowded: state.hosts.size > 9,
    plate: {
      shape: 'rectangle',
      width: width! + 0.3,
      depth: depth!,
      radius: 1.3,
      headroom: closeUp === 'rollout' ? 2.4 : isAmbient || closeUp === 'connection' ? 2 : 1.5,
      frontal: true,
    },
  };
}

/** Stands a node on a pillar of its own, with its name in front. */
function alone({ places, ends, pillars }: Plan, id: string, place: Place, radius = 0.85): void {
  places.set(id, { nameOffset: { z: radius + 0.2 }, ...place });
  ends.set(id, place);
  pillars.set(id, pillar(place, radius));
}

/** Stands a host and its proxy side by side on a pillar. `side` is 1 for a proxy on the right, and -1 on the left. */
function paired({ places, ends, pillars }: Plan, id: string, { x, z }: Floor, scale: number, side: number): void {
  const radius = 1.05 * scale;
  const nameOffset = { x: 0.3 * side * scale, z: radius + 0.4 };
  places.set(id, { x: x - nameOffset.x, z: z - 0.2, scale, nameOffset });
  ends.set(id, { x: x + 0.5 * side * scale, z: z + 0.35 * scale });
  pillars.set(id, pillar({ x, z }, radius));
}

/** The caller faces the one host that is shown, which shares its place with the hidden ones. */
function placeConnection({ hosts }: ServiceMeshState, plan: Plan): void {
  for (const { id, service } of hosts.values()) {
    const side = service === 's1' ? 1 : -1;
    paired(plan, id, { x: -2.9 * side, z: -2.2 }, 1.3, side);
    plan.ends.set(id, { x: -1.9 * side, z: -1.9 });
  }
  alone(plan, 'p1', { x: 0, z: 0, scale: 1 });
  alone(plan, 'o1', { x: -0.7, z: 4.9, scale: 1.25, nameSide: 'left' }, 0.7);
}

/** Every host in one row in front of the control plane, so that each proxy has a wire of its own. */
function placeRollout({ hosts }: ServiceMeshState, plan: Plan): void {
  [...hosts.keys()].forEach((id, at) => {
    const x = 2.9 * (at - (hosts.size - 1) / 2);
    alone(plan, id, { x, z: 3.4, scale: 1 }, 1.3);
    plan.places.set(id, { x: x - 0.6, z: 3.4, scale: 0.85, nameOffset: { x: 0.6, z: 1.6 } });
    plan.ends.set(id, { x: x + 0.5, z: 3.7 });
  });
  alone(plan, 'p1', { x: 0.5, z: -4, scale: 1.3, nameSide: 'left' }, 1);
  alone(plan, 'o1', { x: 1.45 * hosts.size - 0.8, z: -3, scale: 0.9, nameSide: 'above' }, 0.7);
}

/** Sidecar layout: calls run from left to right, and every link ends at a proxy. */
function placeSidecars(state: ServiceMeshState, plan: Plan, hasResults: boolean): void {
  const { tall, places, ends, islands } = plan;
  const split = splitService(state);
  const [entry, hub, , ...others] = [...state.services.values()].map(({ hosts }) => hosts[0]!);
  const isPair = split.id === 's2';
  // More services than fit beside the island get a row in front of it.
  const hasRow = others.length > (tall ? 2 : 3);
  const half = isPair ? (hasResults ? 5.2 : 3.9) : (tall ? 5.3 : 6.6) + (hasRow ? 0.5 : 0);
  const back = hasRow ? -1.3 : 0;

  const { hosts } = split;
  const scale = hosts.length > 3 ? 0.8 : hasResults && hosts.length < 3 ? 1.4 : SIZE;
  const pitch = Math.min(
    hosts.length < 3 ? (hasResults ? 5 : 3.7) : hasResults ? 3.6 : 3,
    7.2 / Math.max(1, hosts.length - 1),
  );
  const middle = { x: half - (hasResults ? 4.2 : isPair ? 1.8 : 2), z: back + 0.3 };
  hosts.forEach((id, at) => {
    const row = at - (hosts.length - 1) / 2;
    const place = { x: middle.x, z: middle.z + row * pitch };
    places.set(id, { ...place, scale, nameSide: 'right' });
    ends.set(id, { x: place.x - 0.82 * scale, z: place.z + 0.4 * scale });
  });
  const corners = hosts.flatMap((id) => [
    ends.get(id)!,
    ...(hasResults ? [-0.2, 1] : [-0.2]).map((ahead) => ({
      x: half - (hasResults ? 0.75 : 0.9),
      z: places.get(id)!.z + ahead,
    })),
  ]);
  islands.set(split.id, terrace(corners, 0.8, 8));

  if (isPair) paired(plan, entry!, { x: 1.5 - half, z: 0 }, SIZE, 1);
  else {
    const size = tall ? 1 : SIZE;
    paired(plan, entry!, { x: 1.5 - half, z: back + (tall ? -3.3 : 0.7) }, size, 1);
    paired(plan, hub!, { x: tall ? -3 : -1.7, z: back + (tall ? 0.7 : -0.4) }, size, 1);
    // Their names would be too close to the services in front of them.
    for (const id of tall ? [entry!] : [entry!, hub!]) places.set(id, { ...places.get(id)!, nameSide: 'above' });
    const span = hasRow ? 2 * half : half + (tall ? -0.2 : 0.6);
    const step = Math.min(2.7, span / others.length);
    others.forEach((id, at) => {
      const x =
        (at + 0.5) * step -
        (hasRow
          ? (others.length * step) / 2
          : half - (others.length === 1 ? half - (tall ? 2.3 : 5.45) : tall ? 0 : 1.5));
      paired(plan, id, { x, z: hasRow ? 6 : 4.6 }, Math.min(size, step / 2.25), x > -2 ? -1 : 1);
    });
  }
  alone(plan, 'p1', {
    x: isPair ? (hasResults ? -2.2 : -0.9) : tall ? -0.7 : -0.2,
    z: back - (isPair && !hasResults ? 4 : 4.9),
    scale: 1,
    nameSide: 'right',
  });
  alone(
    plan,
    'o1',
    { ...(isPair ? { x: hasResults ? -3.3 : -0.9, z: 4.9 } : { x: half - 0.8, z: back - 5.6 }), scale: 0.9 },
    0.7,
  );
}

/** Ambient layout: an island for each machine with its ztunnel at the back, and the waypoint behind them. */
function placeAmbient(state: ServiceMeshState, plan: Plan): void {
  const { tall, places, ends, islands } = plan;
  const tunnels = [...state.proxies.keys()].filter((id) => id !== 'w1');
  const isDeep = state.hosts.size > 4 * tunnels.length;
  const width = ((tall ? 10 : 13.2) + (isDeep ? 2 : 0)) / tunnels.length;
  tunnels.forEach((id, at) => {
    const tunnel = { x: (at - (tunnels.length - 1) / 2) * width, z: -0.9 };
    places.set(id, { ...tunnel, scale: 1.3, nameSide: tall ? 'below' : tunnel.x < 0 ? 'left' : 'right' });
    ends.set(id, tunnel);
    const hosts = [...state.hosts.values()].filter(({ tunnel: on }) => on === id);
    const rows = Math.ceil(hosts.length / 2);
    const scale = Math.min(tall ? 0.9 : SIZE, 1.9 / rows);
    hosts.forEach((host, number) => {
      const column = number === hosts.length - 1 && number % 2 === 0 ? 0 : (number % 2) - 0.5;
      const z = rows === 1 ? 3.2 : 1.6 + (rows > 2 ? 2.35 : 2.9) * Math.floor(number / 2);
      places.set(host.id, { x: tunnel.x + column * 0.45 * width, z, scale });
      ends.set(host.id, tunnel);
    });
    const side = width / 2 - 0.95;
    const corners = [-side, side].flatMap((x) => [-1, isDeep ? 7.5 : 5.2].map((z) => ({ x: tunnel.x + x, z })));
    islands.set(id, terrace(corners, 0.75, 8));
  });
  alone(plan, 'w1', { x: 0, z: -4.6, scale: 1.7, nameSide: 'above' });
  alone(plan, 'p1', { x: tall ? -3.1 : -4.4, z: -5, scale: 1, nameSide: 'above' });
  alone(plan, 'o1', { x: tall ? 3.1 : 4.4, z: -5, scale: 0.9 }, 0.7);
}
