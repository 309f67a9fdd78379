/** Servers on pillars, each with a rail of records in front of it: in a ring, or on the sides of a chasm. */
import { crackAt } from './banks.ts';
import { pitchOf, widthFor } from './log-rail.ts';
import { pillar as round, terrace } from '../ground/outlines.ts';
import type { Floor, PictureBuilder, Plate } from '../picture.ts';

/**
 * The right half of the ring for one to nine servers, clockwise from the back: x in pillar widths, then z. A server
 * hides the floor behind it, so rows are far apart.
 */
// prettier-ignore
const HALVES: readonly (readonly (readonly [x: number, z: number])[])[] = [
  [[0, 0]],
  [[0.65, 0]],
  [[0, 0], [0.7, 5.8]],
  [[0.65, 0], [0.65, 7]],
  [[0, 0], [1, 1.8], [0.54, 8]],
  [[0, 0], [1.03, 1.6], [1.03, 8.2], [0, 9.8]],
  [[0, 0], [1, 0.4], [1.08, 6.6], [0.5, 11.8]],
  [[0, 0], [1, 0.2], [1.08, 6.1], [1, 12], [0, 12.2]],
  [[0, 0], [1.05, 0.2], [1.5, 5.8], [1.5, 11.8], [0.5, 12]],
];

/** Five servers whose rails are too long to stand three abreast on a phone. */
// prettier-ignore
const NARROW_FIVE = [[0, 0], [0.7, 3.9], [0.5, 10]] as const;

function ringOf(count: number, isNarrow: boolean): readonly (readonly [x: number, z: number])[] {
  const half = isNarrow && count === 5 ? NARROW_FIVE : HALVES[count - 1];
  // There are more than nine servers only while joining and leaving ones overlap.
  if (!half)
    return Array.from({ length: count }, (_, at) => (2 * Math.PI * at) / count).map((turn) => [
      0.26 * count * Math.sin(turn),
      0.8 * count * (1 - Math.cos(turn)),
    ]);
  const left = half.filter(([x]) => x > 0).map(([x, z]) => [-x, z] as const);
  return count === 2 || count === 4 ? [left[0]!, ...half, ...left.slice(1)] : [...half, ...left.reverse()];
}

/** The room for a chasm between two sides. */
const CHASM = 1;

/** The sides of a partition from left to right, each a block of rows. The borders are the x of each chasm. */
function blocksOf(sides: readonly (readonly string[])[], column: number, row: number) {
  const rows = sides.flat().length > 6 ? 3 : 2;
  const places = new Map<string, Floor>();
  let left = 0;
  const borders = sides.map((side) => {
    const columns = Math.ceil(side.length / rows);
    const used = Math.ceil(side.length / columns);
    // Rows fill from the front.
    const spare = used * columns - side.length;
    side.forEach((id, at) => {
      const slot = at < columns - spare ? at + spare / 2 : at + spare;
      const z = row * (Math.floor(slot / columns) + rows - used);
      places.set(id, { x: left + column * ((slot % columns) + 0.5), z });
    });
    return (left += columns * column + CHASM) - CHASM / 2;
  });
  return { places, borders: borders.slice(0, -1) };
}

export interface Layout {
  readonly plate: Plate;
  /** The feet of the servers, and of the client. */
  readonly places: ReadonlyMap<string, Floor>;
  readonly cracks: readonly (readonly Floor[])[];
  /** Half the width and depth of a pillar, and how far its centre is in front of its server. */
  readonly pillar: { readonly x: number; readonly z: number; readonly ahead: number };
  /** The number of records in a log, and the width of one. */
  readonly slots: number;
  readonly width: number;
  /** Scale of the servers. */
  readonly scale: number;
}

export interface Needs {
  readonly tall: boolean;
  /** The servers on each side of a partition. */
  readonly sides?: readonly (readonly string[])[];
  /** Its id, if it is drawn. */
  readonly client?: string | undefined;
  /** The length of the longest text on a record. Wider records leave room for fewer. */
  readonly digits?: number;
  /** A fixed number of records. By default it depends on the room. */
  readonly slots?: number;
  readonly hasLogs?: boolean;
  /** Room in the sky for a callout. */
  readonly hasAnswers?: boolean;
}

/** Larger clusters get smaller servers and shorter logs. Wide stages get longer logs. */
export function layoutOf(ids: readonly string[], needs: Needs): Layout {
  const { tall, sides = [], client, digits = 1, hasLogs = true, hasAnswers } = needs;
  const count = Math.max(1, ids.length);
  const scale = count <= 3 ? 1.25 : count <= 5 ? 1.1 : tall && count > 7 ? 0.8 : 0.9;
  const width = widthFor(digits);
  // A callout takes some of a phone's height, so a small cluster spreads out instead.
  const isLow = tall && count <= 3 && hasAnswers;
  const room = (count > 8 ? 3 : 4) + (!tall || isLow ? 2 : 0);
  const length = needs.slots ? needs.slots * pitchOf({ width }) : room * pitchOf({});
  const pillar = { x: length / 2 + 0.42 * scale, z: 1.45 * scale, ahead: hasLogs ? 0.7 * scale : 0 };
  const column = 2 * pillar.x + (tall ? 0.05 : 0.4);
  const stretch = isLow
    ? { x: 0.84, z: 0.92 }
    : !tall
      ? { x: 1, z: 1 }
      : { x: count === 3 ? 3.75 / column : 1, z: count > 5 ? 1 : 1.12 };
  const ring = new Map(
    ringOf(count, tall && length > 3).map(([x, z], at) => [
      ids[at] ?? '',
      { x: x * column * stretch.x, z: z * stretch.z },
    ]),
  );
  // Each server stays as near as it can to its place in the ring.
  const middle = (side: readonly string[]): number => side.reduce((sum, id) => sum + ring.get(id)!.x, 0) / side.length;
  const inOrder = sides
    .map((side) => [...side].sort((a, b) => ring.get(a)!.z - ring.get(b)!.z || ring.get(a)!.x - ring.get(b)!.x))
    .sort((a, b) => middle(a) - middle(b));
  const { places, borders } =
    sides.length > 1 ? blocksOf(inOrder, column, Math.min(7.5, 2 + 5 * scale)) : { places: ring, borders: [] };
  if (client) {
    const left = Math.min(...[...places.values()].map(({ x }) => x)) - pillar.x;
    const [alone] = inOrder.filter((side) => borders.length > 0 && count > 2 && side.length === 1).flat();
    // The client takes an empty corner if there is one: behind a lone server, or beside the first of three.
    const corner = alone ? { x: places.get(alone)!.x + 0.5, z: 0 } : count === 3 && { x: left + 0.9, z: 0 };
    places.set(client, corner || { x: left - 1.1, z: 1 });
  }
  const xs = [...places].flatMap(([id, { x }]) => [-1, 1].map((way) => x + way * (id === client ? 1 : pillar.x)));
  const zs = [...places.values()].map(({ z }) => z + pillar.ahead);
  const [across, deep] = [spanOf(xs), spanOf(zs)];
  const depth = deep.length + 2 * pillar.z;
  return {
    plate: {
      shape: 'rectangle',
      width: Math.max(6, across.length),
      depth,
      radius: 0.9,
      headroom: (hasLogs ? 1.5 : 1.1) * scale + (hasAnswers ? 0.6 : 0),
    },
    places: new Map([...places].map(([id, { x, z }]) => [id, { x: x - across.middle, z: z - deep.middle }])),
    cracks: borders.map((x) => crackAt(x - across.middle, -depth / 2, depth / 2)),
    pillar,
    slots: Math.max(2, Math.floor(length / pitchOf({ width }) + 1e-6)),
    width,
    scale,
  };
}

/** A pillar for each node, as wide as its rail needs. In a partition, ground joins the servers that are still together. */
export function drawGround(picture: PictureBuilder, { plate, places, cracks, pillar }: Layout, client?: string): void {
  const { x, z, ahead } = pillar;
  const rims: Floor[] = [];
  picture.plate(plate);
  for (const [id, at] of places) {
    const oval = round({ x: 0, z: 0 }, 1).map((way) => ({
      x: at.x + way.x * (ahead ? x : z),
      z: at.z + ahead + way.z * z,
    }));
    picture.island({ id: `${id}/pillar`, outline: id === client ? round(at, 0.9) : oval });
    if (id !== client) rims.push(...oval);
  }
  if (cracks.length > 0) picture.island({ id: 'sides', outline: terrace(rims, 0, 24) });
  cracks.forEach((points, at) => picture.wall({ id: `cut-${at}`, state: 'open', points }));
}

function spanOf(values: readonly number[]): { readonly middle: number; readonly length: number } {
  const [low, high] = [Math.min(...values), Math.max(...values)];
  return { middle: (low + high) / 2, length: high - low };
}
