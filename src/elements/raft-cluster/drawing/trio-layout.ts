/** Up to three servers, each with its log in front. Links run between their bodies, clear of the logs. */
import { crackAt } from '../../../scene/kits/crack.ts';
import { pitchOf, widthFor } from '../../../scene/kits/log-rail.ts';
import type { Floor } from '../../../scene/picture.ts';
import { includes } from '../../../story/picture/layers.ts';
import type { RaftMoment } from '../raft-cluster.types.ts';
import { middleOf, needsOf, placeOf } from './layout.ts';
import type { ClusterLayout, Guest } from './layout.ts';

const SCALE = 1.45;
/** The distance between the rows. */
const ROW = 7.4;
/** How far a client stands behind the server at the back, so that its link passes above the links to the front row. */
const BEHIND = 1.1;
/** The room between the logs of a row, for a link or a crack. */
const BETWEEN = 1.6;

type Sides = readonly (readonly string[])[];

interface Design extends Pick<ClusterLayout, 'records' | 'size'>, Guest {
  /** The length of a log, in records of one digit. */
  readonly count: number;
  /** The right server of the front row, seen from the server at the back, if the links must be longer than usual. */
  readonly front?: Floor;
}

export const isTrio = ({ state }: RaftMoment): boolean => state.members.size > 0 && state.members.size <= 3;

/** The limit of a picture that needs this layout. */
export const upToThree = { fits: isTrio, text: 'raft-cluster.limit.three' } as const;

/** Up to two servers stand in a row, as do three that are all apart. */
function rowOf(ids: readonly string[], sides: Sides, apart: number) {
  const row = ids.length < 3 ? ids : [ids[2]!, ids[0]!, ids[1]!];
  return {
    places: new Map(row.map((id, at) => [id, { x: (at - (row.length - 1) / 2) * apart, z: 0 }])),
    cracks: sides.slice(1).map((_, at) => crackAt((at + 1 - row.length / 2) * apart, -2, 3)),
  };
}

/** A slanted crack cuts off a server in front, so that no server moves. One at the back changes places for that. */
function triangleOf([first = '', second = '', left = '']: readonly string[], sides: Sides, front: Floor) {
  const alone = sides.find((side) => side.length === 1)?.[0];
  const [back, right] = alone === first ? [second, first] : [first, second];
  const slant = (alone === left ? -1 : 1) * (1.9 + 0.5 * front.x);
  const end = front.z + 3;
  const crack = crackAt(0, -0.5, end).map(({ x, z }) => ({ x: x + slant * (1 - z / (end + 1)), z }));
  const places = new Map([[back, { x: 0, z: 0 }]]).set(right, front).set(left, { ...front, x: -front.x });
  return { places, cracks: alone === undefined ? [] : [crack] };
}

/** The end of the picture at which the client stands, so that no crack separates it from its server. */
function sideOf({ x, z }: Floor, cracks: readonly (readonly Floor[])[]): number {
  const border = cracks.at(-1)?.find((point) => point.z >= z);
  return border && x > border.x ? 1 : -1;
}

export function trioLayout(moment: RaftMoment, design: Design): ClusterLayout {
  const { records, size, client, contact = '' } = design;
  const { ids, sides, digits, hasLogs } = needsOf(moment, records);
  const width = widthFor(digits);
  const room = design.count * pitchOf({});
  const length = hasLogs ? room * size : 0;
  const half = hasLogs ? length / 2 + 0.3 : 1.7;
  const { front = { x: moment.tall ? 4 : hasLogs ? 5.4 : 4.8, z: ROW } } = design;
  const isRow = ids.length < 3 || sides.length > 2;
  const { places, cracks } = isRow ? rowOf(ids, sides, 2 * half + BETWEEN) : triangleOf(ids, sides, front);
  const last = isRow ? 0 : front.z;
  const edge = Math.max(...[...places.values()].map(({ x }) => x)) + half;
  // The client takes a corner at the back, or the end of a row.
  const way = sideOf(placeOf({ places }, contact), cracks);
  const more = client && isRow ? 2.4 : 0;
  const depth = last + 5.5;
  const centred = ({ x, z }: Floor): Floor => ({ x: x - (way * more) / 2, z: z - last / 2 - 1.15 });
  const feet = [...places].map(([id, at]) => [id, centred(at)] as const);
  const guest = centred({ x: way * (edge + more - 1.1), z: isRow ? 0 : -BEHIND });
  const all = { scale: SCALE, places: new Map(client ? [...feet, [client, guest]] : feet) };
  /** A link between the rows leaves from the shoulder, so that it passes the log at the back. */
  const endOf = (id: string, other: string): Floor => {
    const { x, z } = middleOf(all, id);
    const far = middleOf(all, other);
    if (far.z === z) return { x, z: z + 0.4 };
    if (Math.abs(far.z - z) < 2 * BEHIND) return { x, z: Math.min(z, far.z) + 0.4 };
    return { x: x + (far.z > z ? 0.5 * Math.sign(far.x - x) : 0), z: z - 0.8 };
  };
  // The list of voters takes the corner opposite the client. A single row has none, so there the list goes over it.
  const listAt = isRow ? { x: 0, y: 3.2, z: -2 } : { x: 0.68 * edge, y: moment.tall ? 1.6 : 2.7, z: 1.3 - depth / 2 };
  const sky = client && isRow && includes(moment, 'voters') ? 1.2 : 0;
  return {
    ...all,
    plate: {
      shape: 'rectangle',
      width: Math.max(6, 2 * edge + more),
      depth,
      radius: 0.9,
      headroom: 2.8 + sky,
      spreads: true,
    },
    logs: new Map(feet.map(([id, { x, z }]) => [id, { x, z: z + 1.45 + 0.65 * size }])),
    cracks: cracks.map((points) => points.map(centred)),
    length,
    slots: Math.max(2, Math.floor(room / pitchOf({ width }) + 1e-6)),
    width,
    form: 'trio',
    records,
    size,
    timerSize: 1.25,
    listAt,
    wayOf: (from, to) => ({ from: endOf(from, to), to: endOf(to, from) }),
  };
}
