/** Positions of the services, lanes and collector. Calls run left to right at the back, and telemetry flows forward. */
import { calleesOf, depthOf } from '../../models/observability/topology.ts';
import type { Callers } from '../../models/observability/topology.ts';
import { ELEVATION } from '../../scene/camera.ts';
import type { Floor, Plate } from '../../scene/picture.ts';

export const lanesInOrder = ['logs', 'metrics', 'traces'] as const;
export type Lane = (typeof lanesInOrder)[number];

/** `x` is the left edge, and `z` the centre line. */
export interface LaneForm {
  readonly x: number;
  readonly z: number;
  readonly width: number;
  readonly depth: number;
}

export interface Layout {
  readonly plate: Plate;
  readonly places: ReadonlyMap<string, Floor>;
  readonly serviceScale: number;
  readonly collector: Floor;
  readonly collectorScale: number;
  /** Where telemetry lands on the road to the collector. */
  readonly inlet: Floor;
  readonly lanes: { readonly [lane in Lane]: LaneForm };
  /** How far in front of a lane its finding is written. */
  readonly note: number;
  /** `x` is the left edge, and `height` is the height of the tallest bar. Null if there is no room. */
  readonly histogram: (Floor & { readonly width: number; readonly height: number }) | null;
  /** The lanes that have room for their close-up. */
  readonly large: readonly Lane[];
  /** Rows for the latest requests' durations, in place of the lanes. Null if there are none. */
  readonly durations: Layout['waterfall'] | null;
  /** Rows of text under the logs. */
  readonly listing: LaneForm & { readonly rows: number };
  /** `names` is the width of the column of names. */
  readonly waterfall: LaneForm & { readonly rows: number; readonly names: number };
  /** Telemetry lies between these distances from a lane's left edge. Its name comes first. */
  readonly word: number;
  readonly end: number;
}

/** Assigns rows to services. Each leaf gets its own, and callers are centred on their callees. */
function rowsOf(callers: Callers): ReadonlyMap<number, number> {
  const rows = new Map<number, number>();
  let next = 0;
  const place = (number: number): number => {
    const below = calleesOf(number, callers).map(place);
    const row = below.length === 0 ? next++ : below.reduce((sum, each) => sum + each, 0) / below.length;
    rows.set(number, row);
    return row;
  };
  place(1);
  return rows;
}

/** The depth of floor that takes one unit of height on screen. Text needs such heights, so the layout is built from them. */
const deep = 1 / Math.sin((ELEVATION * Math.PI) / 180);

/** Heights on screen: of a line of text, of the things on each lane, of the tallest bar of a large histogram, and of half a shelf. */
const heights = {
  line: { tall: 0.44, wide: 0.36 },
  logs: 0.62,
  metrics: 0.74,
  traces: 0.46,
  bars: 1.15,
  shelf: 0.2,
} as const;

interface Contents {
  readonly shown?: readonly Lane[];
  readonly large?: readonly Lane[];
  readonly hasServices?: boolean;
  readonly hasCollector?: boolean;
  readonly hasWaterfall?: boolean;
  readonly hasDurations?: boolean;
}

/** The services from back to front, then a shelf for each visible lane. Tall stages have the collector in front. */
export function layoutOf(
  callers: Callers,
  tall: boolean,
  {
    shown = lanesInOrder,
    large = [],
    hasServices = true,
    hasCollector = true,
    hasWaterfall = true,
    hasDurations = false,
  }: Contents = {},
): Layout {
  const rows = rowsOf(callers);
  const lastRow = Math.max(...rows.values());
  const deepest = Math.max(1, ...[...rows.keys()].map((number) => depthOf(number, callers)));
  // A larger tree makes the whole picture smaller, but not its text.
  const crowding = 1 + 0.06 * Math.max(0, lastRow - 1);
  const line = heights.line[tall ? 'tall' : 'wide'] * crowding;
  const isBeside = hasCollector && !tall;
  const isFull = tall && shown.length === 3;
  const width = (isBeside ? 12.8 : shown.length === 3 ? 9.1 : 8.2) * crowding;
  const roomy = (shown.length === 0 ? (hasDurations ? 1.1 : 1.3) : isFull ? 0.72 : 0.95) / Math.max(1, lastRow) ** 0.2;
  const serviceScale = Math.min(roomy, width / (deepest + 1) / 1.6);
  // In two rows of a deeper tree, one service stands right in front of another.
  const isStacked = lastRow === 1 && deepest > 1 && shown.length < 3;
  const rowGap =
    lastRow > 1 ? Math.max(1.1 * line, serviceScale) : (isStacked ? 1.9 : shown.length ? 1.15 : 1.4) * serviceScale;
  const spans = Math.min(rows.size, !tall ? 5 : lastRow > 2 ? 3 : 4);

  const backRow = 1.3 * line + 0.95 * serviceScale;
  let bottom = hasServices ? backRow + lastRow * rowGap + 0.45 * serviceScale + 0.12 : line;
  const timed = { top: bottom + 0.5, rows: 2, pitch: 1.5 * line };
  if (hasDurations) bottom = timed.top + timed.rows * timed.pitch;
  // Without the collector, the histogram stands under its lane if there is room.
  const isUnder = !hasCollector && !tall && hasWaterfall;
  const alone = shown.length === 1 ? shown[0]! : null;
  const listedLines = hasServices ? 4 : alone ? 10 : 5;
  const bars = heights.bars * (alone && !hasServices ? 2.6 : large.includes('traces') ? 0.85 : hasServices ? 1.2 : 1.6);
  const above = {
    logs: heights.logs,
    metrics: large.includes('metrics') ? bars + (hasServices ? 3.2 : 4.4) * line : heights.metrics,
    traces: large.includes('traces') ? (alone ? 5.5 : 3.6) * heights.traces : heights.traces,
  };
  const below = {
    logs: heights.shelf + (large.includes('logs') ? listedLines + (alone ? 0.3 : 0.9) : 1.1) * line,
    metrics: isUnder && !large.includes('metrics') ? 1.9 - 0.25 * shown.length : heights.shelf + 1.1 * line,
    traces: heights.shelf + (hasWaterfall ? spans + 0.3 : 1.1) * line,
  };
  const [logs, metrics, traces] = lanesInOrder.map((lane) => {
    const foot = bottom + above[lane];
    if (shown.includes(lane)) bottom = foot + below[lane];
    return foot;
  }) as [number, number, number];
  if (hasCollector)
    bottom = Math.max(bottom, (alone === 'logs' ? logs : alone === 'metrics' ? metrics : traces) + (alone ? 2.1 : 1.7));
  // The camera adds room for a cliff in front of the plate, which the last rows can use.
  const depth = (bottom - ((shown.length > 0 || hasDurations) && !(alone && hasCollector) ? 0.5 : 0)) * deep;
  const zOf = (height: number): number => height * deep - depth / 2;

  const left = 0.1 - width / 2;
  const length = isBeside ? width - 3.5 : width - (hasCollector ? 0.8 : 0.2);
  const laneAt = (foot: number): LaneForm => ({
    x: left,
    z: zOf(foot),
    width: length,
    depth: 2 * heights.shelf * deep,
  });
  const rowsUnder = (foot: number, count: number): Layout['listing'] => ({
    x: left,
    z: zOf(foot + heights.shelf + (count / 2 + 0.15) * line),
    width: hasCollector && tall ? width - 1.9 : length,
    depth: count * line * deep,
    rows: count,
  });
  const span = Math.min(width - 2.4 * crowding, deepest * 3.4);
  // Of two rows, the front one stands further right, so that it hides no service behind it.
  const lean = lastRow === 1 && !isStacked ? (deepest === 1 && shown.length > 0 ? 1.8 : 1.1) * serviceScale : 0;
  const road = isBeside ? width / 2 - 1.5 : left + length + 0.3;
  return {
    plate: {
      shape: 'rectangle',
      width,
      depth,
      radius: 0.1,
      headroom: 0,
      frontal: shown.length > 0 || hasDurations,
      ...(!hasCollector && { crop: { x: 0, z: 0 } }),
    },
    places: new Map(
      [...rows]
        .sort(([a], [b]) => a - b)
        .map(([number, row]) => [
          `s${number}`,
          {
            x:
              span * (depthOf(number, callers) / deepest - 0.5) +
              lean * (Math.floor(row) - (deepest === 1 ? 0.6 : 0)) -
              (deepest === 1 ? 0.3 : 0.05),
            z: zOf(backRow + row * rowGap),
          },
        ]),
    ),
    serviceScale,
    collector: isBeside
      ? { x: road, z: zOf(Math.min(metrics, bottom - 1)) }
      : { x: width / 2 - 0.95, z: zOf(bottom - 0.6) },
    collectorScale: tall ? 0.72 : 1.05,
    inlet: { x: road, z: zOf(logs) },
    lanes: { logs: laneAt(logs), metrics: laneAt(metrics), traces: laneAt(traces) },
    note: (heights.shelf + 0.1 + line / 2) * deep,
    histogram: large.includes('metrics')
      ? { x: left + 3.8 * line, z: zOf(metrics), width: length - 3.8 * line - 0.4, height: bars }
      : isBeside
        ? { x: road - 1.1, z: zOf(bottom - 0.75), width: 2.2, height: 0.9 }
        : isUnder
          ? { x: left + length - 2.8, z: zOf(metrics + below.metrics - 0.3), width: 2.6, height: below.metrics - 0.6 }
          : null,
    large,
    durations: hasDurations
      ? {
          x: left,
          z: zOf(timed.top + (timed.rows * timed.pitch) / 2),
          width: Math.min(length, width - 1.1),
          depth: timed.rows * timed.pitch * deep,
          rows: timed.rows,
          names: 7.2 * line,
        }
      : null,
    listing: rowsUnder(logs, listedLines),
    waterfall: { ...rowsUnder(traces, spans), names: (large.includes('logs') ? 9 : 7.2) * line },
    word: 0.2 + 3.6 * line,
    end: length - 0.2,
  };
}
