/** The nine islands, one per chapter of the guide: their positions and their machines. */
import { cos, sin } from '../../../scene/bodies/parts.ts';
import { ELEVATION } from '../../../scene/camera.ts';
import type { Floor } from '../../../scene/picture.ts';

/** In chapter order. Each is a value of `data-ds-island`. A bridge leads from each to the next. */
export const islands = [
  'cap-theorem',
  'raft-cluster',
  'replication',
  'network-partition',
  'observability',
  'service-mesh',
  'hash-ring',
  'load-balancer',
  'message-queue',
] as const;

export type Slug = (typeof islands)[number];

/** The centre of a pillar, and the scale of it and of all that stands on it. */
export interface Place extends Floor {
  readonly scale: number;
}

/** The arrangement of the islands on a stage. */
export interface Layout {
  readonly width: number;
  readonly depth: number;
  readonly places: readonly Place[];
  /** Whether the rows are so close that pillars must be short, with their names below them. */
  readonly isLow?: boolean;
  readonly shop?: Place;
}

/** Pillars are turned like the machines on them, in degrees. */
export const TURN = -26;

/** A point on a pillar, measured along its sides. */
export const on = ({ x, z, scale }: Place, across: number, ahead: number): Floor => ({
  x: x + scale * (across * cos(TURN) + ahead * sin(TURN)),
  z: z + scale * (ahead * cos(TURN) - across * sin(TURN)),
});

/** Layouts are given as they appear on screen, with y pointing down. */
const seenAt = (x: number, y: number, scale = 1): Place => ({ x, z: y / sin(ELEVATION), scale });

const laidOut = (width: number, height: number, place: (at: number) => Place): Layout => ({
  width,
  depth: height / sin(ELEVATION),
  places: islands.map((_, at) => place(at)),
});

/** Two staggered rows, for a frameless stage. */
const wide = laidOut(17.2, 8.2, (at) => seenAt((at - 4) * 1.73, at % 2 ? 2 : -2.5));

/** Three rows, which the bridges run through to and fro. */
const rows = (width: number, across: number, scale: number): Layout => ({
  ...laidOut(width, 8.3, (at) => {
    const row = Math.floor(at / 3) - 1;
    return seenAt(((at % 3) - 1) * (row ? across : -across), row * 3.2 - 0.05, scale);
  }),
  isLow: true,
});
const phone = rows(10.6, 3.65, 1);
const grid = rows(14.4, 4.7, 1.03);

/** A frameless phone stage is more than twice as tall as it is wide. */
const columns = laidOut(7.4, 15.8, (at) => seenAt(at % 2 ? -2 : 2, (at - 4) * 1.72 - 0.2));

/** The islands stand around the shop, the last four as a mirror image of the first four. */
const around = (width: number, height: number, left: readonly Place[], shop: Place): Layout => ({
  ...laidOut(width, height, (at) => left[at] ?? { ...left[8 - at]!, x: -left[8 - at]!.x }),
  shop,
});

const wideShop = around(
  15.4,
  13,
  [
    seenAt(-6.4, 1.2, 0.8),
    seenAt(-4.1, -1.5, 0.8),
    seenAt(-6.4, -4.2, 0.8),
    seenAt(-3.2, -5.5, 0.8),
    seenAt(0, -6, 0.8),
  ],
  seenAt(0.1, 3, 1.08),
);

const tallShop = around(
  10.6,
  14.8,
  [
    seenAt(-4.1, 0.3, 0.68),
    seenAt(-2.5, -2.4, 0.68),
    seenAt(-4.1, -5, 0.68),
    seenAt(-1.9, -7, 0.68),
    seenAt(0, -4.6, 0.68),
  ],
  seenAt(0, 4.1, 1),
);

/** The course of the bridge from an island to the next. Between rows, it goes round the name under the first. */
export function bridgeOf({ places, isLow }: Layout, at: number): Floor[] {
  const from = places[at]!;
  const to = places[at + 1]!;
  if (!isLow || from.x !== to.x) return [from, to];
  const x = from.x + Math.sign(from.x) * 1.5 * from.scale;
  return [from, { x, z: from.z }, { x, z: to.z }, to];
}

export function layoutOf(tall: boolean, withFrame: boolean, withShop: boolean): Layout {
  if (withShop) return tall ? tallShop : wideShop;
  return tall ? (withFrame ? phone : columns) : withFrame ? grid : wide;
}

/** With more machines than this, each island shows a count. */
export const MOST_DRAWN = 64;

/** Nodes are assigned to islands round-robin. */
export const islandOf = (node: number): number => node % islands.length;

/** An island's nodes, in ascending order. */
export const nodesOf = (island: number, nodes: number): number[] =>
  Array.from({ length: nodes }, (_, node) => node).filter((node) => islandOf(node) === island);
