/** Floor positions of the corners, replicas and clients. Pure geometry. */
import type { CapState } from '../../models/cap-theorem/state.ts';
import { pillar, terrace } from '../../scene/ground/outlines.ts';
import { banksOf, crackAt } from '../../scene/kits/banks.ts';
import type { Floor, IslandMark, Plate } from '../../scene/picture.ts';

type Place = readonly [x: number, z: number];

/**
 * Replica positions right of the partition, by replica count; the left is mirrored. Inside the triangle, in front of P.
 */
const SIDE: readonly (readonly Place[])[] = [
  [[2.4, 0.9]],
  [
    [1.4, -1.35],
    [3.1, 2.5],
  ],
  [
    [1.45, -2.5],
    [3.7, 1.2],
    [1.65, 2.8],
  ],
  [
    [1.3, -2.6],
    [2.75, -0.4],
    [1.45, 1.7],
    [3.7, 2.7],
  ],
  [
    [1.2, -3],
    [2.5, -1.1],
    [1.3, 0.7],
    [3.9, 1.7],
    [2.4, 3],
  ],
  [
    [1.2, -3.1],
    [2.5, -1.4],
    [1.25, 0.1],
    [3.9, 1.2],
    [2.6, 2],
    [1.35, 3.5],
  ],
];
/** The scale of the replicas, by the most on one side. */
const SCALES = [1.25, 1.15, 1, 0.85, 0.75, 0.7];

const CORNERS = { p: [0, -5.7], a: [-6.3, 4], c: [6.3, 4] } as const;
/** Moves the triangle to the middle of the plate. */
const FORWARD = -(CORNERS.p[1] + CORNERS.c[1]) / 2;
/** Client positions on the right, back to front. The left is mirrored. */
const CLIENTS: readonly Place[] = [
  [4, -5.7],
  [6.5, -3.5],
];

export interface Layout {
  readonly plate: Plate;
  readonly islands: readonly IslandMark[];
  readonly corners: { readonly c: Floor; readonly a: Floor; readonly p: Floor };
  readonly places: ReadonlyMap<string, Floor>;
  /** Scale of the replicas. */
  readonly scale: number;
  /** The partition's path, from back to front. */
  readonly crack: readonly Floor[];
  /** The width of the chasm. */
  readonly gap: number;
}

/** The sides of the current partition, or else of the planned one, or else two halves. */
function sidesOf({
  config,
  replicas,
  network,
}: CapState): readonly [left: readonly string[], right: readonly string[]] {
  const ids = [...replicas.keys()];
  const [first] = network.groups ?? config.partition;
  const left = ids.filter((id) => first?.includes(id));
  if (left.length > 0 && left.length < ids.length) return [left, ids.filter((id) => !left.includes(id))];
  const half = Math.ceil(ids.length / 2);
  return [ids.slice(0, half), ids.slice(half)];
}

/** With `tall`, the plate is narrower and deeper, for phones. */
export function layoutOf(state: CapState, tall: boolean): Layout {
  const stretch = tall ? { x: 0.84, z: 1.19 } : { x: 1.3, z: 1.3 };
  const at = ([x, z]: Place, mirrored = false): Floor => ({
    x: (mirrored ? -x : x) * stretch.x,
    z: (z + FORWARD) * stretch.z,
  });
  const places = new Map<string, Floor>();
  const sides = sidesOf(state);
  sides.forEach((ids, side) => {
    const row = SIDE[Math.min(ids.length, SIDE.length) - 1] ?? [];
    ids.forEach((id, place) => {
      places.set(id, at(row[place] ?? [3, 1.8], side === 0));
    });
  });
  state.clients.forEach(({ id }, order) => {
    // Two on each side, in this order.
    places.set(id, at(CLIENTS[order % 2] ?? [5, 0], order < 2));
  });
  const most = Math.max(...sides.map((ids) => ids.length));
  const corners = { p: at(CORNERS.p), a: at(CORNERS.a), c: at(CORNERS.c) };
  const [back, front] = [corners.p.z - 1.1, corners.c.z + 1.1];
  return {
    plate: {
      shape: 'rectangle',
      width: 2 * corners.c.x + 2.4,
      depth: front - back,
      radius: 1.1,
      headroom: tall ? 1.2 : 1.9,
    },
    islands: [
      { id: 'land', outline: terrace(Object.values(corners), 1, 24) },
      ...state.clients.map(({ id }) => ({ id: `${id}/pillar`, outline: pillar(places.get(id)!, 0.85), drop: 0.2 })),
    ],
    corners,
    places,
    scale: (SCALES[most - 1] ?? 0.7) * (most <= 2 ? 1 : tall ? 0.92 : 1.2),
    // The chasm starts at P.
    crack: crackAt(0, corners.p.z + 1.9, front - 0.3),
    gap: tall ? 0.8 : 1,
  };
}

/** The layout without the triangle: two banks with their replicas in rows, and the visible clients in front. */
export function bareLayoutOf(state: CapState, isShown: (id: string) => boolean): Layout {
  const whole = layoutOf(state, false);
  const places = new Map(whole.places);
  const sides = sidesOf(state).map((ids) => ids.filter(isShown));
  const clients = [0, 2].map((first) => state.clients.slice(first, first + 2).filter(({ id }) => isShown(id)));
  const most = Math.max(...sides.map((ids) => ids.length));
  const columns = Math.max(1, Math.min(2, most));
  const depth = 6.8 + (columns - 1) * 1.4 + Math.max(0, Math.ceil(most / 2) - 1) * 4.2;
  const front = depth / 2;
  const [left, right] = sides.map((ids, side) => {
    const sign = side === 0 ? -1 : 1;
    const count = Math.max(ids.length, clients[side]!.length);
    const width = count === 0 ? 0 : count === 1 ? 4.4 : 5.4;
    ids.forEach((id, order) => {
      const z = front - 5.3 - 1.4 * (order % 2) - 4.2 * Math.floor(order / 2);
      places.set(id, { x: sign * (2.05 + 2.1 * (order % 2)), z });
    });
    clients[side]!.forEach(({ id }, order) => places.set(id, { x: sign * (width - 1.1 - 2 * order), z: front - 0.8 }));
    return width;
  }) as [number, number];
  const borders = left > 0 && right > 0 ? [-left, 0, right] : [-left - 0.2, right + 0.2];
  return {
    ...whole,
    plate: { shape: 'rectangle', width: 2 * Math.max(left, right) + 0.4, depth, radius: 0.9, headroom: 1.9 },
    islands: [{ id: 'land/banks', outline: banksOf(borders, -front, front).outline }],
    places,
    scale: columns === 1 ? 1.25 : 1.15,
    crack: crackAt(0, 0.65 - front, front - 0.65),
    gap: 1.35,
  };
}

/** The fraction of a path at which it crosses the crack, or null if it does not. */
export function crossing(from: Floor, to: Floor): number | null {
  return from.x < 0 === to.x < 0 ? null : Math.abs(from.x) / Math.abs(to.x - from.x);
}
