/**
 * Up to three servers, each with its log in front. A replica stands as far to the right as its latency is long, and every
 * server keeps its place after a failover. Pure geometry.
 */
import { destroyed } from '../../../models/replication/lag.ts';
import { endOf } from '../../../models/replication/log.ts';
import { latencyUs } from '../../../models/replication/state.ts';
import type { ReplicationState } from '../../../models/replication/state.ts';
import { crackAt } from '../../../scene/kits/crack.ts';
import { pitchOf, widthFor } from '../../../scene/kits/log-rail.ts';
import type { Floor } from '../../../scene/picture.ts';
import { sideIn } from './layout.ts';
import type { Layout } from './layout.ts';
import { firstShown } from '../lanes.ts';
import { fontFor } from './tiles.ts';

/** How much further the farthest replica stands than the nearest. */
const RANGE = { wide: 3.4, tall: 1.8 } as const;
/** The latency at the near end of that range. The scale is logarithmic, so that a region and an ocean both fit. */
const NEAR_US = 25_000;
/** The latency at the far end of that range. */
const FAR_US = 900_000;
/** The share of that range at which the picture is symmetric: about 200 ms. */
const USUAL = 0.58;
/** The distance between the rows of values. */
const STEP = 1.6;
/** The feet of the client, the primary and the replicas at a usual latency, by the number of replicas. */
// prettier-ignore
const FEET = {
  wide: [
    [[-2.6, 0], [2.6, 0]],
    [[0, 0], [-4.6, 7.7], [4.6, 7.7]],
    [[-5.8, 0], [-2.2, 8.4], [5, 0], [5, 8.4]],
  ],
  tall: [
    [[-2.6, 0], [2.6, 0]],
    [[0, 0], [-3.5, 7.4], [3.5, 7.4]],
    [[-4.4, 0], [-1.9, 10], [3.7, 0], [3.7, 10]],
  ],
} as const;

const farness = (us: number): number => Math.min(1, Math.log(Math.max(1, us / NEAR_US)) / Math.log(FAR_US / NEAR_US));

/** Whether there are up to three servers, and no partition separates the replicas from each other. */
export function fitsTrio(state: ReplicationState): boolean {
  const replicas = [...state.servers.keys()].slice(1);
  return replicas.length < 3 && new Set(replicas.map((id) => sideIn(state, id))).size <= 1;
}

/** Values replace the log, unless it has writes without a key. */
const hasLog = ({ keys, servers }: ReplicationState): boolean =>
  !keys || [...servers.values()].some(({ log }) => log.records.some(({ entry }) => !entry));

/** How much deeper the rows of values make a server. */
export const valueDepth = (state: ReplicationState): number =>
  STEP * ((state.keys?.length ?? 0) - (hasLog(state) ? 0 : 1));

/** The place of the row in front of a node, and the room that a record takes there. */
export const rowAt = ({ x, z }: Floor, scale: number) => ({
  x,
  z: z + 0.7 + 1.3 * scale,
  width: 0.85,
  depth: 0.6,
  height: 0.8,
});

/** The part of a layout that follows from where the servers stand. */
export function stacksAt(state: ReplicationState, tall: boolean, places: Layout['places'], scale: number) {
  const more = valueDepth(state);
  const width = widthFor(String(endOf(state.servers.get(state.primary)!.log)).length);
  const pitch = pitchOf({ width, size: 1.18 });
  const slots = Math.max(3, Math.floor(3.05 / pitch));
  // A rail is only as long as the longest log, so that its records are centred under their server.
  const longest = Math.max(1, ...[...state.servers.values()].map(({ log }) => endOf(log) + destroyed(state)));
  const length = (state.keys ? slots : Math.min(slots, longest)) * pitch;

  return {
    cracks: [],
    places,
    scale,
    logOf: (id) => ({ x: places.get(id)!.x - length / 2, z: rowAt(places.get(id)!, scale).z, node: id }),
    rail: { length, size: 1.18, width },
    slots,
    font: fontFor(tall, places.size > 2 || more > STEP),
    first: firstShown(state, slots),
    ...(state.keys && { values: { step: STEP, hasLog: hasLog(state) } }),
    key: { x: (0.4 - slots / 2) * pitch, z: places.get('p1')!.z - 1.9 - 0.5 * scale, length: slots * pitch },
    // The server's own cross is right above the record.
    lostLook: 'solid' as const,
    packets: {
      isOutward: ({ from, to }) => to.x > from.x,
      scale: 1,
      recordScale: 1.15,
      // A tick goes against its link, so it needs a trail.
      ack: { body: 'tick', scale: 1.5, plain: false, labelSide: tall ? 'right' : 'above' },
    },
  } satisfies Partial<Layout>;
}

/** The plate is never cropped, because the camera would follow a replica that moves. */
export const fixedPlate = { shape: 'rectangle', radius: 0.9, spreads: true, crop: { x: 0, z: 0 } } as const;

export function trioOf(state: ReplicationState, tall: boolean, headroom = 2.6): Layout {
  const ids = [...state.servers.keys()];
  const [first = '', ...replicas] = ids;
  const form = tall ? 'tall' : 'wide';
  const more = valueDepth(state);
  const shifts = [0, 0, ...replicas.map((id) => RANGE[form] * (farness(latencyUs(state, first, id)) - USUAL))];
  const spare = replicas.length > 0 ? RANGE[form] * (1 - USUAL) : 0.4;
  const given = FEET[form][replicas.length]!.map(([x, z]) => ({ x, z: z && z + (replicas.length > 1 ? more : 0) }));
  const depth = given.at(-1)!.z + more + (replicas.length > 0 ? 5.5 : 4.4);
  const [client, ...feet] = given.map(({ x, z }, at): Floor => ({ x: x + shifts[at]!, z: z + 1.1 - depth / 2 }));
  const [home, ...others] = feet as [Floor, ...Floor[]];
  const isCut = replicas.length > 0 && sideIn(state, first) !== sideIn(state, replicas[0]!);
  const border = (home.x + Math.min(...others.map(({ x }) => x))) / 2;
  return {
    ...stacksAt(state, tall, new Map(ids.map((id, at) => [id, feet[at]!])), replicas.length > 1 ? 1.3 : 1.5),
    plate: { ...fixedPlate, width: 2 * (given.at(-1)!.x + spare + 1.6), depth, headroom },
    // The crack starts in front of the client, which reaches both sides.
    cracks: isCut ? [crackAt(border, replicas.length > 1 ? client!.z + 0.5 : home.z - 2.2, depth / 2 - 0.3)] : [],
    client: client!,
  };
}
