/**
 * Lays out a short system from left to right, even on a phone. Its routes have room for a broad arrow and its numbers,
 * and its parts for all their workers.
 */
import type { NodeConfig, SystemConfig } from '../../../models/system/config.ts';
import { FORESHORTENING } from '../../../scene/chart-view.ts';
import { placeInColumns, ranksOf } from '../../../scene/layout/columns.ts';
import type { Floor } from '../../../scene/picture.ts';
import { footOf, formOf, MARGIN, zoneDepth } from './footprints.ts';
import type { Form } from './footprints.ts';
import type { Layout, Place } from './layout.contract.ts';
import { queueOn } from './queue.ts';
import { nameWidth } from './small-layout.ts';

/** The most units that fit across a phone and across a text column. */
const widest = { tall: 11.6, wide: 20 } as const;
/** The least length of a route. */
const ROUTE = 2.6;
/** The distance between two rows on screen. */
const ROW = 4.7;
/** The width of the links that lead on to the panels of two zones. */
const BRANCH = 1.1;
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
  const pitch = STAND.depth + 1.5 * zones;
  const feet = Array.from({ length: bodies }, (_, at) => ({
    x: ((at % columns) + (1 - columns) / 2) * STAND.width,
    z: one.feet[0]!.z - 0.25 + (Math.floor(at / columns) + (1 - rows) / 2) * pitch,
  }));
  const depth = one.depth + 0.5 + (rows - 1) * pitch;
  return { ...one, width: Math.max(1.8, columns * STAND.width), depth, size: bodies > 1 ? 0.9 : one.size, feet };
}

const hasZoneRows = ({ feet }: Form): boolean => feet.at(-1)!.z - feet[0]!.z > STAND.depth + 1;

/** Returns undefined if the system is too long or has more than two rows. */
export function flowLayout({ nodes, links }: SystemConfig, isTall: boolean): Layout | undefined {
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
  const spare = (forms: readonly Form[]): number => room - placed(forms, ROUTE).width - (isChain ? 0 : MARGIN.x);
  const forms = [isChain, false]
    .map((hasRoom) => nodes.map((node) => formFor(node, hasRoom)))
    .find((each) => spare(each) >= (each.some(({ feet }) => feet.length > 1) ? 1 : 0));
  if (!forms || last < 1 || nodes.some((node) => nameWidth(node) > 140)) return undefined;
  const gap = ROUTE + Math.min(forms.some(hasZoneRows) ? 4 : isChain ? 1.3 : 2.4, spare(forms) / last);
  const grid = placed(forms, gap);
  if (grid.depth > 2.1 * ROW) return undefined;
  const isOneRow = isChain && forms.every(({ depth }) => depth < STAND.depth);
  const feet = grid.places.map(({ x, z }) => ({ x, z: z / FORESHORTENING - 0.5 }));
  /** A link aims a little above the feet. It ends further from two zones, and branches there. */
  const gateOf = (at: number, side: number): Floor => ({
    x: feet[at]!.x + side * (forms[at]!.width / 2 + (side < 0 && hasZoneRows(forms[at]!) ? BRANCH : -0.05)),
    z: feet[at]!.z - 0.4,
  });
  const routes = links.map(({ from, to }) => [gateOf(from, 1), gateOf(to, -1)]);
  const width = Math.min(2.1, 0.45 * gap);
  const places = forms.map((form, at): Place => {
    const { x, z } = feet[at]!;
    const [route, other] = routes.filter((_, link) => links[link]!.to === at);
    const beside = { x: x + (form.width + width) / 2 + 0.1, z: z - 1.5, width, side: 1 };
    return { x, z: z - footOf(form), form, queue: route && !other ? queueOn(route, width) : beside };
  });
  const reach = (of: (place: Place) => number): number => 2 * Math.max(...places.map(of));
  return {
    plate: {
      shape: 'rectangle',
      width: reach(({ x, form }) => Math.abs(x) + form.width / 2 + MARGIN.x),
      depth: reach(({ z, form }) => Math.abs(z) + form.depth / 2 + MARGIN.z) + 0.6,
      radius: 0.9,
      // Room for the signs on the bodies, and for a callout above them.
      headroom: isOneRow ? 2.4 : 1.9,
      elevation: 32,
      level: true,
      crop: { x: 0, z: 0 },
    },
    isDown: false,
    isCrowded: false,
    isShort: true,
    places,
    routes,
  };
}
