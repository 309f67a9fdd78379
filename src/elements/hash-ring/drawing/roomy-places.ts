/** The layer `full-names` places the racks so that each has room for its whole name, its weight and its share. */
import { serverId, schemeOf } from '../../../models/hash-ring/state.ts';
import type { HashRingState } from '../../../models/hash-ring/state.ts';
import { textWidth } from '../../../scene/layout/widths.ts';
import type { Floor } from '../../../scene/picture.ts';
import { adds, includes } from '../../../story/picture/layers.ts';
import type { RingMoment } from '../hash-ring.types.ts';

export interface Places {
  readonly rows: number;
  readonly pitch: number;
  readonly scale: number;
  /** Height of the tallest rack, as a fraction of the maximum. */
  readonly tallest: number;
  readonly places: ReadonlyMap<number, Floor>;
  /** Whether every name fits as it is. */
  readonly isRoomy?: boolean;
  /** The size of the whole scene, if the racks stand on both sides of the ring. */
  readonly flanks?: { readonly width: number; readonly depth: number; readonly elevation: number };
  /** A row stands behind the ring, which leaves no room for names below it. */
  readonly isBehindRing?: boolean;
}

export const isWeighted = (state: HashRingState): boolean =>
  schemeOf(state).weighs && state.servers.some(({ weight }) => weight !== 1);

/** In px. */
export const widestName = ({ state, name }: RingMoment): number =>
  Math.max(...state.servers.map(({ number }) => textWidth(name(serverId(number)), 13, 650)));

/** `along` counts from the middle of a line, and `side` is -1 for the first line and 1 for the second. */
const inLines = ({ servers }: HashRingState, perLine: number, place: (along: number, side: number) => Floor) => ({
  isRoomy: true,
  places: new Map(
    servers.map(({ number }, n) => [
      number,
      n < perLine ? place(n - (perLine - 1) / 2, -1) : place(n - (servers.length + perLine - 1) / 2, 1),
    ]),
  ),
});

/** A column on each side of the ring or, on a phone, a row above and below it if the names fit. */
function placesOutside(moment: RingMoment, half: number): Places {
  const { state, tall } = moment;
  const outside = { rows: 3, scale: half > 4 ? 0.68 : 0.9, tallest: half > 2 || tall ? 0.7 : 1 };
  const textPx = Math.max(widestName(moment) + 6, isWeighted(state) ? 100 : 56);
  if (tall && textPx * half <= 360) {
    const pitch = 11 / half;
    const rows = inLines(state, half, (along, side) => ({ x: along * pitch, z: side * 5.3 + 0.6 }));
    return {
      ...rows,
      ...outside,
      pitch,
      isBehindRing: true,
      flanks: { width: 11, depth: 15.5, elevation: 36 },
    };
  }

  // A phone has more height than width to spare, so the ring shrinks between longer columns.
  const depth = tall ? 17 : 10;
  const pitch = depth / Math.max(2.5, half);
  const width = 10.8 / (1 - Math.min(0.5, textPx / (tall ? 185 : 290)));
  // A short column has its names under the racks, and a long one has them on the outer side.
  const x = half > 3 ? 4.7 : 1.9 + width / 4;
  const columns = inLines(state, half, (along, side) => ({ x: side * x, z: along * pitch + 0.3 }));
  return {
    ...columns,
    ...outside,
    ...(tall && { scale: 1 }),
    pitch,
    flanks: { width, depth, elevation: 46 },
  };
}

/** Orders the racks like their slots, so that a range is not taken for that of another rack beside it. */
function clockwise(racks: Places): Places {
  const sorted = [...racks.places.values()].sort((a, b) => Math.atan2(-a.x, a.z) - Math.atan2(-b.x, b.z));
  return { ...racks, places: new Map([...racks.places.keys()].map((number, at) => [number, sorted[at]!])) };
}

/** Tries one row, then two, and then a line on each side of the ring. Undefined if the usual rows will do. */
export function roomyPlaces(moment: RingMoment): Places | undefined {
  const { state, tall } = moment;
  const { length } = state.servers;
  if (!adds(moment, 'full-names') || length > 12 || includes(moment, 'direction')) return undefined;

  const hasShares = includes(moment, 'shares');
  const isCompared = state.config.compare !== 'none';
  // Long names need a wider gap, or they read as one.
  const namePx = isWeighted(state) ? widestName(moment) + 32 : 1.15 * widestName(moment) + 4;
  const px = Math.max(namePx, hasShares || state.config.replicas > 1 ? 40 : 22);
  const needed = px / (tall ? 41 : 46);
  if (needed * length <= (isCompared ? 3.5 : 4.1)) return undefined;

  const half = Math.ceil(length / 2);
  if (!isCompared && needed * length <= 5.25) {
    const pitch = (tall ? 5 : 4.8) / length;
    const row = inLines(state, length, (along) => ({ x: along * pitch, z: length > 3 ? 0 : 0.3 }));
    return { ...row, rows: 1, pitch, scale: Math.min(0.8, pitch * 0.7), tallest: 0.85 };
  }
  if (!isCompared && !isWeighted(state) && needed * half <= 4.4 && !hasShares) {
    const pitch = 4.3 / half;
    const rows = inLines(state, half, (along, side) => ({ x: along * pitch, z: side * 1.15 - 0.3 }));
    return { ...rows, rows: 2, pitch, scale: 0.52, tallest: 0.7 };
  }

  const outside = placesOutside(moment, half);
  return state.config.algorithm === 'slots' ? clockwise(outside) : outside;
}
