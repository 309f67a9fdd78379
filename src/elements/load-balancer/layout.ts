/** Positions, left to right in request order: clients, balancers, and a row for each backend. */
import type { LoadBalancerState } from '../../models/load-balancer/state.ts';
import type { Floor, Plate } from '../../scene/picture.ts';

export interface Layout {
  readonly plate: Plate;
  readonly places: ReadonlyMap<string, Floor>;
  readonly clientScale: number;
  readonly backendScale: number;
  /** The distance between rows of backends. */
  readonly pitch: number;
  /** The x at which the links to the backends end or become parallel. */
  readonly mouthX: number;
  /** The head of a backend's queue relative to it, and the room for waiting requests to the left of that. */
  readonly lineX: number;
  readonly line: number;
  /** The start of a backend's probe results, relative to it. */
  readonly probesX: number;
  /** The start of a backend's slots relative to it, and the room for them. */
  readonly benchX: number;
  readonly bench: number;
  /** The room for finished requests, which starts at `benchX`. */
  readonly shelf: number;
  /** Scales the waiting requests. */
  readonly ticket: number;
  /** Whether the backends are so few that each has room for all its labels, at any width. */
  readonly isClose: boolean;
  /** Whether the ground forks into a branch for each backend: a close view that the author has cropped. */
  readonly isFork: boolean;
  /** Whether the details of the backends, their queues too, form columns to their right. */
  readonly isTable: boolean;
  /** Whether the probe results and the load have columns of their own. */
  readonly isWideTable: boolean;
  /** Whether the rows are too close together for text between them. */
  readonly isDense: boolean;
}

/** The parts beside a backend that need room. */
export interface Shown {
  readonly queues: boolean;
  /** The most slots that any backend has, or 0 to leave them out. */
  readonly slots: number;
  readonly probes: boolean;
  /** The requests that it finished last. They take the place of the slots and probes, and only at a fork. */
  readonly done?: boolean;
}

export const WIDEST_SLOT = 0.54;
/** The depth that the rows may take, and the depth of a backend with its name. */
const [SPAN, ROW] = [16, 4];

/** Lays out ids in columns, each centred on z = 0. */
function grid(
  ids: readonly string[],
  rows: number,
  pitch: number,
  origin: (column: number) => Floor,
): (readonly [string, Floor])[] {
  return ids.map((id, at) => {
    const { x, z } = origin(Math.floor(at / rows));
    return [id, { x, z: z + ((at % rows) - (rows - 1) / 2) * pitch }];
  });
}

export function layoutOf(
  { clients, balancers, backends }: Pick<LoadBalancerState, 'clients' | 'balancers' | 'backends'>,
  tall: boolean,
  shown: Shown = { queues: true, slots: 8, probes: true },
  isCropped = false,
): Layout {
  const columns = backends.size > 8 ? 2 : 1;
  const rows = Math.max(1, Math.ceil(backends.size / columns));
  const isClose = rows <= 3 && clients.size <= 4;
  const isFork = isCropped && isClose && backends.size > 0;
  const isDense = rows > 4;
  const isTable = !isClose && columns === 1;
  const isWideTable = isTable && !tall;
  // Probes are for watching a backend fail, and its smoke must stay clear of the name behind it.
  const forkPitch = shown.probes ? 7.8 : 6.2;
  const pitch = Math.min(tall && shown.queues ? 7 : isFork ? forkPitch : 5.6, SPAN / rows);
  const backendScale = isDense ? pitch / 3.2 : isClose ? (isFork && rows < 3 ? 1.3 : 1.15) : rows === 4 ? 0.78 : 0.92;
  const clientColumns = Math.ceil(clients.size / 12);
  const clientRows = Math.ceil(clients.size / clientColumns);
  const depth = Math.max(rows * pitch, Math.min(SPAN, Math.max(clientRows, balancers.size) * ROW));
  const clientPitch = Math.min(ROW, depth / clientRows);
  const clientScale = Math.min(clientRows > 1 ? 1 : 1.15, clientPitch / (clientRows > 4 && clientRows < 9 ? 3.7 : 3.1));
  // The names in a crowd stand to the left of their clients.
  const clientWidth = clientRows > 4 ? 1.45 : isFork ? 1.25 : 1.2;

  const stretch = (tall ? 1 : 1.6) / (columns > 1 ? 1.9 : 1);
  const bench = Math.min(shown.slots * WIDEST_SLOT, isWideTable ? 3 : (isDense ? 1.5 : 2.1) * stretch);
  const shelf = isFork && shown.done && bench === 0 && !shown.probes ? 2.25 : 0;
  const queue = isTable
    ? tall
      ? 1.3
      : 2.1
    : isDense
      ? 1.7 * stretch
      : Math.max(2.1 * stretch, (tall ? (isFork ? 3.5 : 3.9) : 5.5) - bench);
  const line = shown.queues ? queue : isTable ? 0 : 0.4;
  // In dense rows, the name stands between a backend and its details.
  // At a fork, they keep clear of a crashed backend, which leans towards them.
  const probesX =
    (isFork ? 1.02 : 0.8) * backendScale + (isDense ? (columns > 1 ? 1 : tall ? 1.2 : 1.6) : isWideTable ? 0.2 : 0);
  const hasProbes = shown.probes && !isDense;
  const lineX = isTable ? probesX + (isWideTable && hasProbes ? 1.65 : 0) + line : -0.7 * backendScale;
  const benchX = isTable ? lineX + 0.25 : probesX;
  const approach = isTable ? 0.68 * backendScale + (tall ? 0.45 : 0.6) : line - lineX;
  const cell =
    approach +
    Math.max(benchX + bench + shelf, hasProbes ? probesX + 1.7 : 0) +
    (isWideTable ? 1.4 : isTable ? 0.3 : isFork && shelf === 0 ? 0.5 : 0.2);
  const toBalancer =
    clientColumns * clientWidth +
    (tall ? (clientRows > 8 || isTable ? 2.1 : isFork ? (shelf > 0 ? 2.15 : shown.queues ? 2.5 : 2) : 1.65) : 2.8);
  const toMouth =
    toBalancer + (tall ? 1 : 1.9) + (isTable ? 0.15 : isFork && shelf === 0 ? 0.75 : 0) + 0.35 * balancers.size;
  const width = toMouth + columns * cell + 0.3;
  const left = -width / 2;
  return {
    plate: {
      shape: 'rectangle',
      width,
      depth: depth - (isTable && clientRows <= 8 ? -1 : Math.min(pitch / 3, clientPitch - 0.7)),
      radius: 0,
      headroom: isClose ? 1.2 : isTable ? 0.4 : 0.9,
      frontal: isTable,
    },
    places: new Map([
      ...grid([...clients.keys()], clientRows, clientPitch, (at) => ({
        x: left + (at + 1) * clientWidth - (isTable ? 0.05 : 0.25),
        z: 0,
      })),
      ...grid([...balancers.keys()], balancers.size, ROW, () => ({ x: left + toBalancer, z: 0 })),
      // The road to a second column passes in front of the first.
      ...grid([...backends.keys()], rows, pitch, (at) => ({
        x: left + toMouth + at * cell + approach,
        z: (at - (columns - 1) / 2) * 0.55,
      })),
    ]),
    clientScale,
    backendScale,
    pitch,
    mouthX: left + toMouth,
    lineX,
    line,
    probesX,
    benchX,
    bench,
    shelf,
    ticket:
      isFork && tall && bench === 0
        ? 1.14
        : isDense
          ? backendScale
          : isClose && (!tall || bench < 1.5)
            ? 1.3
            : isTable
              ? 0.7
              : tall
                ? 0.95
                : 1.15,
    isClose,
    isFork,
    isTable,
    isWideTable,
    isDense,
  };
}

export const placeOf = (layout: Layout, id: string): Floor => layout.places.get(id) ?? { x: 0, z: 0 };

/** Where a client's link starts: at its side, so that it is not taken for that of the client in front. */
export function plugOf(layout: Layout, id: string): Floor {
  const { x, z } = placeOf(layout, id);
  return { x: x + 0.35 * layout.clientScale, z: z - (layout.isFork ? 0 : 0.6 * layout.clientScale) };
}

/** Where a client's messages reach a balancer at a fork: at its side, because they would hide where it points. */
export function inletOf(layout: Layout, id: string): Floor {
  const { x, z } = placeOf(layout, id);
  return { x: x - 0.6, z };
}

/** Where a balancer's links to the backends start. At a fork that is at its side, so that they pass its name. */
export function outletOf(layout: Layout, id: string): Floor {
  const { x, z } = placeOf(layout, id);
  return { x: x + (layout.isFork ? Math.min(1.2, (layout.mouthX - x) / 2) : 0), z };
}

/** Where the link to a backend reaches its row. */
export const mouthOf = (layout: Layout, id: string): Floor => ({ x: layout.mouthX, z: placeOf(layout, id).z });
