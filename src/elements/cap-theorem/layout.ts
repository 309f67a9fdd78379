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
    [1.75, -1.2],
    [3.3, 2.6],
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
  [1.9, -5.7],
  [6.6, -1.2],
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
  /** Whether the clients stand in front of their replicas. */
  readonly isClose?: boolean;
}

/** The sides of the current partition, or else of the planned one, or else two halves. The first client stays on the left. */
function sidesOf({
  config,
  replicas,
  network,
  clients,
}: CapState): readonly [left: readonly string[], right: readonly string[]] {
  const ids = [...replicas.keys()];
  const [first] = network.groups ?? config.partition;
  const isLeft = (id: string): boolean => first?.includes(id) === first?.includes(clients[0]!.anchor);
  const left = ids.filter(isLeft);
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
    // A client is on the same side as its replica.
    state.clients
      .filter(({ anchor }) => ids.includes(anchor))
      .forEach(({ id }, place) => places.set(id, at(CLIENTS[place] ?? [5, 0], side === 0)));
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

/** The distance between two replicas side by side, and between two rows of them. */
const [COLUMN, ROW] = [2.9, 5];

/** The layout without the triangle: two banks, on which each visible client stands in front of its replica. */
export function bareLayoutOf(state: CapState, isShown: (id: string) => boolean, hasItems = false): Layout {
  const whole = layoutOf(state, false);
  const places = new Map(whole.places);
  const clients = state.clients.filter(({ id }) => isShown(id));
  const banks = sidesOf(state).map((side) => {
    const ids = side.filter(isShown);
    const own = clients.filter(({ anchor }) => side.includes(anchor));
    const served = ids.filter((id) => own.some(({ anchor }) => anchor === id));
    // Beside two others in a row, a link would pass through the one in the middle.
    const first = served.length > 0 || (clients.length > 0 && state.replicas.size > 2) ? served : ids.slice(0, 1);
    return { own, first, others: ids.filter((id) => !first.includes(id)) };
  });
  const rows = Math.ceil(Math.max(...banks.map(({ others }) => others.length)) / 2);
  const depth = rows > 0 ? 6.6 + rows * ROW : 7.8;
  const front = depth / 2;
  // Until a chasm opens there, a single replica at the back stands in the middle.
  const inner = state.network.groups === null && banks.flatMap(({ others }) => others).length === 1 ? 0 : 1.8;
  const [left, right] = banks.map(({ own, first, others }, side) => {
    const sign = side === 0 ? -1 : 1;
    // The first row makes way for the links to those behind it.
    const start = rows > 0 && first.length < 2 ? 4 : 2.4;
    first.forEach((id, order) => {
      const column = side === 0 ? first.length - 1 - order : order;
      places.set(id, { x: sign * (start + COLUMN * column), z: front - (rows > 0 ? 5.4 : 5.75) });
    });
    others.forEach((id, order) =>
      places.set(id, { x: sign * (inner + COLUMN * (order % 2)), z: front - 5.4 - ROW * (1 + Math.floor(order / 2)) }),
    );
    const outer = Math.max(
      start + COLUMN * (first.length - 1) + (rows > 0 ? 1.9 : 2.3),
      others.length > 1 ? 5.9 : 4 * others.length,
      1.5 * own.length + 1.2,
    );
    const pitch = Math.min(COLUMN + 1.4, (outer - 2.6) / Math.max(1, own.length - 1));
    (side === 0 ? own : [...own].reverse()).forEach(({ id }, order) =>
      places.set(id, { x: sign * (outer - 0.9 - pitch * order), z: front - 0.6 }),
    );
    return first.length + others.length > 0 ? outer : 0;
  }) as [number, number];
  const borders = left > 0 && right > 0 ? [-left, 0, right] : [-left - 0.2, right + 0.2];
  return {
    ...whole,
    plate: {
      shape: 'rectangle',
      width: 2 * Math.max(left, right) + 0.4,
      depth,
      radius: 0.9,
      headroom: rows === 0 ? 2.2 : hasItems ? 3.1 : 2.6,
    },
    islands: [{ id: 'land/banks', outline: banksOf(borders, -front, front).outline }],
    places,
    // A card is wider than its replica, and would leave no room for labels.
    scale: rows > 1 ? 1.15 : hasItems ? 1.5 : 1.2,
    crack: crackAt(0, 0.65 - front, front - 0.65),
    gap: 1.5,
    isClose: true,
  };
}

/** The triangle around two large replicas. Undefined if there are more, or more than one client for each. */
export function closeLayoutOf(state: CapState, isShown: (id: string) => boolean): Layout | undefined {
  const clients = state.clients.filter(({ id }) => isShown(id));
  if (state.replicas.size !== 2 || new Set(clients.map(({ anchor }) => anchor)).size < clients.length) return undefined;
  const whole = layoutOf(state, false);
  const places = new Map(whole.places);
  const sideOf = (id: string): number => Math.sign(whole.places.get(id)!.x);
  for (const id of state.replicas.keys()) places.set(id, { x: 2.45 * sideOf(id), z: -1 });
  for (const { id, anchor } of clients) places.set(id, { x: 2.6 * sideOf(anchor), z: 5.6 });
  const corners = { p: { x: 0, z: -5.4 }, a: { x: -5.5, z: 1.6 }, c: { x: 5.5, z: 1.6 } };
  const front = [-5.5, 5.5].map((x) => ({ x, z: 5.2 }));
  return {
    plate: { shape: 'rectangle', width: 14.4, depth: 12.4, radius: 1.1, headroom: 1.9 },
    islands: [{ id: 'land', outline: terrace([...Object.values(corners), ...front], 1.1, 24) }],
    corners,
    places,
    scale: 1.45,
    crack: crackAt(0, -4, 5.6),
    gap: 1.1,
    isClose: true,
  };
}

/** The fraction of a path at which it crosses the crack, or null if it does not. */
export function crossing(from: Floor, to: Floor): number | null {
  return from.x < 0 === to.x < 0 ? null : Math.abs(from.x) / Math.abs(to.x - from.x);
}
