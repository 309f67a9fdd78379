/**
 * Lays out a short system from left to right, even on a phone. Its roads have room for a broad arrow and its numbers,
 * its parts for all their workers, and piles stand clear of both.
 */
import type { NodeConfig, SystemConfig } from '../../../models/system/config.ts';
import { FORESHORTENING } from '../../../scene/chart-view.ts';
import { along } from '../../../scene/kits/road.ts';
import { placeInColumns, ranksOf } from '../../../scene/layout/columns.ts';
import { formOf, hasHeap, zoneDepth } from './footprints.ts';
import type { Form } from './footprints.ts';
import { MARGIN, terraceOf } from './ground.ts';
import type { Layout, Place } from './layout.contract.ts';
import { nameWidth } from './small-layout.ts';

/** The most units that fit across a phone and across a text column. */
const widest = { tall: 11.6, wide: 20 } as const;
/** The least length of a road. */
const ROAD = 2.6;
/** The distance between two rows on screen. */
const ROW = 5.4;
/** The width of a pile. */
const PILE = 1.4;
/** The room for each of several replicas. */
const STAND = { width: 1.25, depth: 4.8 } as const;

/** With room, up to eight replicas have a body each. Two zones have a row each. */
function formFor(node: NodeConfig, hasRoom: boolean): Form {
  const one = formOf(node, 1, 'one');
  if (one.slots === 0) return one;
  const bodies = hasRoom ? Math.min(8, node.replicas || 1) : 1;
  const rows = bodies > 4 || (bodies > 1 && node.zones.length === 2) ? 2 : 1;
  const columns = Math.ceil(bodies / rows);
  const zones = zoneDepth(node, bodies);
  const pitch = STAND.depth + 0.8 * zones;
  const feet = Array.from({ length: bodies }, (_, at) => ({
    x: ((at % columns) + (1 - columns) / 2) * STAND.width,
    z: one.feet[0]!.z - 0.25 - zones / 2 + (Math.floor(at / columns) + (1 - rows) / 2) * pitch,
  }));
  const depth = one.depth + 0.5 + zones + (rows - 1) * pitch;
  return { ...one, width: Math.max(1.8, columns * STAND.width), depth, size: bodies > 1 ? 0.9 : one.size, feet };
}

/**
 * Returns undefined if the system is too long or has more than two rows.
 * @param slope - How far a chain rises per unit of width.
 */
export function flowLayout({ nodes, links }: SystemConfig, isTall: boolean, slope: number): Layout | undefined {
  const ranks = ranksOf(nodes.length, links);
  const last = Math.max(...ranks);
  const isChain = last === nodes.length - 1;
  const room = widest[isTall ? 'tall' : 'wide'] - 2 * MARGIN.x;
  const placed = (forms: readonly Form[], rankGap: number) =>
    placeInColumns(
      forms.map(({ width }) => ({ left: width / 2, right: width / 2, top: ROW / 2, bottom: ROW / 2 })),
      links,
      { isDown: false, gap: 0, spread: 0, zigzag: 0, rankGap },
    );
  const spare = (forms: readonly Form[]): number => room - placed(forms, ROAD).width - (isChain ? 0 : MARGIN.x);
  const forms = [isChain, false]
    .map((hasRoom) => nodes.map((node) => formFor(node, hasRoom)))
    .find((each) => spare(each) >= (each.some(({ feet }) => feet.length > 1) ? 1 : 0));
  if (!forms || last < 1 || nodes.some((node) => nameWidth(node) > 140)) return undefined;
  const grid = placed(forms, ROAD + Math.min(isChain && last > 1 ? 0.3 : 1.4, spare(forms) / last));
  if (grid.depth > 2.1 * ROW) return undefined;
  const isOneRow = isChain && forms.every(({ depth }) => depth < STAND.depth);
  const places = grid.places.map((spot, at): Place => {
    const form = forms[at]!;
    const { x } = spot;
    // The road to a fork rises too, which takes its numbers out of the row of names.
    const isEntry = last > 1 && ranks.every((rank, other) => (rank === 0) === (other === at));
    const z = (spot.z - (isOneRow ? slope * x : isEntry && isTall && !isChain ? -2.5 : 0)) / FORESHORTENING;
    // The roads of a fork arrive from behind, so there a pile is on the far side.
    const isBeyond = ranks[at] === last && links.some(({ from, to }) => to === at && grid.places[from]!.z < spot.z);
    const heap = isBeyond
      ? { x: x + form.width / 2, z: z - 1.5 }
      : { x: x - form.width / 2 - (form.feet.length > 1 ? 0.75 : 0.1), z: z - (spot.z > 1 ? 1.7 : 2.3) };
    return { x, z, form, heap: { ...heap, width: PILE, side: isBeyond ? 1 : -1 } };
  });
  const beds = links.map(({ from, to }) => {
    const start = places[from]!;
    const end = places[to]!;
    return [
      { x: start.x + start.form.width / 2 - 0.6, z: start.z },
      { x: end.x - end.form.width / 2 + 0.6, z: end.z },
    ] as const;
  });
  const grounds = places.map(({ x, z, form: { width, depth }, heap }, at) => {
    const pile = hasHeap(nodes[at]!) ? heap : { x, z };
    return {
      left: Math.min(x - width / 2 - MARGIN.x, pile.x - PILE / 2),
      right: Math.max(x + width / 2 + MARGIN.x, pile.x + PILE / 2),
      back: Math.min(z - depth / 2, pile.z) - MARGIN.z,
      front: z + depth / 2 + 0.2,
    };
  });
  const reach = (...sides: readonly (keyof (typeof grounds)[number])[]): number =>
    2 * Math.max(...grounds.flatMap((ground) => sides.map((side) => Math.abs(ground[side]))));
  return {
    plate: {
      shape: 'rectangle',
      width: reach('left', 'right'),
      // The name of a part in front needs room too.
      depth: reach('back', 'front') + (isOneRow ? 0.6 : 1.6),
      radius: 0.9,
      headroom: isOneRow ? 1.9 + (isTall ? slope : 0) : isChain ? 1.5 : 0.7,
      elevation: 32,
      level: true,
      // Cropping would follow the piles as they come and go.
      crop: { x: 0, z: 0 },
    },
    islands: grounds.map(({ left, right, back, front }, at) => ({
      id: `${nodes[at]!.id}/pillar`,
      outline: terraceOf(left, right, back, front, 0.4),
    })),
    isDown: false,
    isCrowded: false,
    hasClearRoads: true,
    places,
    beds,
    roads: beds.map((bed) => [0.62, bed[1].x - bed[0].x - 0.62].map((x) => along(bed, x / (bed[1].x - bed[0].x)))),
  };
}
