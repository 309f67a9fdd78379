/** The footprint of each part: its floor area, and where its replicas and worker slots stand. */
import type { NodeConfig } from '../../../models/system/config.ts';
import type { Floor } from '../../../scene/picture.ts';
import { roundedRectangle } from '../../../scene/shapes.ts';

export interface Form {
  readonly width: number;
  readonly depth: number;
  /** The scale of each body. */
  readonly size: number;
  /** Where the bodies stand, relative to the centre. */
  readonly feet: readonly Floor[];
  /** Worker slots in front of each body. */
  readonly slots: number;
  /** Further depth for slots that take the whole width. */
  readonly bench?: number;
  /** The depth of the status panel along the front edge; see `fleet.ts`. */
  readonly panel: number;
}

/** Above this many parts, each is drawn as simply as possible. */
const crowd = 12;
export const isCrowd = (count: number): boolean => count > crowd;

/** The space that a body of size 1 may fill. `rise` is how far it reaches above its footprint on screen. */
export const BODY = { width: 1.25, depth: 1.05, height: 1.45, rise: 0.84 } as const;
export const SLOTS_DEPTH = 0.7;
/** The space around a part's footprint. */
export const MARGIN = { x: 0.3, z: 0.4 } as const;
/** The depth that a zone's name takes on its panel. */
export const ZONE_NAME = 1.3;
export const zoneDepth = ({ zones }: NodeConfig, bodies: number): number =>
  bodies > 1 && zones.length > 1 ? ZONE_NAME : 0;
const BENCH = 0.9;

export const outlineOf = (left: number, right: number, back: number, front: number, corner: number): Floor[] =>
  roundedRectangle(right - left, front - back, corner, 2).map(({ x, z }) => ({
    x: x + (left + right) / 2,
    z: z + (back + front) / 2,
  }));

/** How far the middle of a part's bodies is in front of its centre. Its links lead there. */
export const footOf = ({ feet }: Form): number => (feet[0]!.z + feet.at(-1)!.z) / 2;

/** Whether requests or messages can wait for a part. */
export const hasQueue = ({ kind }: NodeConfig): boolean => kind !== 'clients' && kind !== 'cache';

/** Whether enough requests are waiting to draw a labelled queue, rather than a few that will be served shortly. */
export const isQueued = (waiting: number): boolean => waiting > 3;

function panelDepth(node: NodeConfig): number {
  const shards = node.balance === 'hash' || node.balance === 'range' ? 0.9 : 0;
  const gauge = node.autoscale || node.cores || node.contention || node.coherency ? 0.45 : 0;
  const lamps = node.healthIntervalUs ?? node.restartUs ?? node.startupUs ?? node.needs ?? node.overflow;
  return shards + gauge > 0 || lamps !== undefined ? shards + gauge + 0.8 : 0;
}

/** Up to ten replicas each have a body (`all`), a few stand side by side or in two rows, or one body stands for all. */
export type Lineup = 'all' | 'line' | 'rows' | 'one';

/** A part that stands alone with its caller has room for slots that are large enough to count. */
export const withBench = (form: Form): Form =>
  form.slots === 0 || form.feet.length > 1
    ? form
    : {
        ...form,
        width: 2.3,
        depth: form.depth + BENCH,
        feet: [{ x: 0, z: form.feet[0]!.z - BENCH / 2 }],
        bench: BENCH,
      };

/** Whether a part has more replicas than fit in a line, but few enough to count at a glance. */
export const isCountable = ({ replicas }: NodeConfig): boolean => replicas > 4 && replicas <= 10;

function sizeOf(bodies: number, count: number): number {
  if (bodies === 1) return count > 6 ? 1 : 1.15;
  return bodies > 8 ? 0.62 : bodies > 4 ? 0.72 : bodies > 2 ? 0.82 : 0.95;
}

/** The more parts there are, the fewer replicas are drawn of each. */
export function formOf(node: NodeConfig, count: number, lineup: Lineup): Form {
  const { kind, replicas, workers } = node;
  const hasWorkers = !isCrowd(count) && (kind === 'service' || kind === 'database');
  const isSplit = lineup !== 'one' && (hasWorkers || (kind === 'cache' && !isCrowd(count)));
  const isAll = isSplit && lineup === 'all' && count <= 8 && isCountable(node);
  const bodies = isAll ? replicas : isSplit ? Math.min(replicas || 1, count > 8 ? 2 : 4) : 1;
  const size = sizeOf(bodies, count);
  const rows = (isAll || lineup === 'rows') && node.zones.length < 2 ? Math.min(2, bodies) : 1;
  const columns = Math.ceil(bodies / rows);
  const across = (BODY.width + 0.06) * size;
  const deep = 3.6 * size;
  const panel = panelDepth(node);
  const width = (columns + (rows - 1) * 0.3) * across;
  const depth =
    BODY.depth * size + (rows - 1) * deep + (hasWorkers ? SLOTS_DEPTH : 0) + zoneDepth(node, bodies) + panel;
  const feet = Array.from({ length: bodies }, (_, at) => {
    const row = Math.floor(at / columns);
    return {
      x: ((at % columns) + 0.5 + (rows - 1 - row) * 0.3) * across - width / 2,
      z: (BODY.depth * size - depth) / 2 + row * deep,
    };
  });
  return { width, depth, size, feet, slots: hasWorkers ? Math.min(bodies > 1 ? 4 : 5, workers) : 0, panel };
}
