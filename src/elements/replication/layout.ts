/**
 * Where the servers stand: one terrace each, with the current primary at the back. Logs run to the right, and parallel
 * bridges on the left carry the messages. Pure geometry.
 */
import { sideOf } from '../../models/kernel/network-state.ts';
import { endOf } from '../../models/replication/log.ts';
import type { ReplicationState } from '../../models/replication/state.ts';
import { pitchOf, widthFor } from '../../scene/kits/log-rail.ts';
import type { Floor, Plate } from '../../scene/picture.ts';

export interface Layout {
  readonly plate: Plate;
  /** The servers' feet, from back to front. */
  readonly places: ReadonlyMap<string, Floor>;
  /** Shared by all logs, so that equal positions line up in columns. */
  readonly rail: { readonly x: number; readonly length: number; readonly size: number; readonly width: number };
  readonly slots: number;
  /** The x of the bridge to the next row, and the distance to each further one. */
  readonly bridges: { readonly x: number; readonly pitch: number };
  /** A crack between each pair of adjacent rows on different sides of a partition. */
  readonly cracks: readonly (readonly Floor[])[];
  /** Scale of the servers. */
  readonly scale: number;
  /** Names stand between the servers and their logs, because the rows are too close for them. */
  readonly isCrowded: boolean;
  readonly client: Floor;
}

/** The extra distance between two rows with a crack between them. */
const CRACK = 1.3;

const sideIn = ({ network: { groups } }: ReplicationState, id: string): number => (groups ? sideOf(groups, id) : 0);

/**
 * Row order: a depth-first walk from the current primary, then unattached servers, grouped by side of the partition.
 */
function orderOf(state: ReplicationState): readonly string[] {
  const order: string[] = [];
  const visit = (id: string): void => {
    if (order.includes(id)) return;
    order.push(id);
    for (const server of state.servers.values())
      if (server.role === 'standby' && server.upstream === id) visit(server.id);
  };
  visit(state.primary);
  for (const id of state.servers.keys()) visit(id);
  const own = sideIn(state, state.primary);
  const rank = (id: string): number => (sideIn(state, id) === own ? -1 : sideIn(state, id));
  return order.sort((a, b) => rank(a) - rank(b));
}

/** A sparse picture has fewer and larger records, and room in the sky for a callout. */
export function layoutOf(state: ReplicationState, tall: boolean, sparse = false): Layout {
  const order = orderOf(state);
  const isCrowded = order.length > 4;
  const scale = isCrowded ? Math.max(0.55, 4.6 / order.length) : order.length > 3 ? 0.95 : 1.2;
  const size = isCrowded ? 1 : order.length > 3 ? 1.15 : 1.25;
  const width = widthFor(String(endOf(state.servers.get(state.primary)!.log)).length);
  const pitch = pitchOf({ width, size });
  const room = sparse ? (tall ? 4.1 : 4.9) : tall ? 4.5 : 7.4;
  const slots = Math.max(3, Math.floor(room / pitch));
  // From the left: the client and the bridges, the servers, their logs, and a label.
  const [before, between] = [
    Math.min(tall ? 4.6 : 6, (tall && !sparse ? 2.4 : 3) + 0.7 * Math.max(1, order.length - 1)),
    0.9 * scale + (isCrowded ? 1.3 : 0),
  ];
  const whole = before + between + Math.max(room, slots * pitch) + (sparse ? 0.3 : tall ? 1.2 : isCrowded ? 4.5 : 2);
  const x = before - whole / 2;
  const isCut = order.map((id, row) => row > 0 && sideIn(state, id) !== sideIn(state, order[row - 1]!));
  const step = isCrowded ? 0.3 + 3.2 * scale : (order.length > 2 ? 1.25 : 1.6) + 3 * scale;
  let depth = -step;
  const zs = isCut.map((cut) => (depth += step + (cut ? CRACK : 0))).map((z) => z - depth / 2);
  // A single bridge has room to keep clear of the primary's name.
  const first = x - 0.6 * scale - (sparse && order.length === 2 ? 1 : 0.55);
  return {
    plate: {
      shape: 'rectangle',
      width: whole,
      depth: depth + 2.2 * scale,
      radius: 0.3,
      headroom: 1.3 * scale + (sparse ? 0.9 : isCrowded ? 0 : 0.75),
    },
    places: new Map(order.map((id, row) => [id, { x, z: zs[row]! }])),
    rail: { x: x + between, length: slots * pitch, size, width },
    slots,
    bridges: { x: first, pitch: isCrowded ? Math.min(0.75, (first + whole / 2 - 1.2) / (order.length - 2)) : 0.75 },
    cracks: zs.flatMap((z, row) =>
      isCut[row] ? [crackAt(z - 0.43 * (step + CRACK), -whole / 2, x + between + slots * pitch + 0.4)] : [],
    ),
    scale,
    isCrowded,
    client: { x: 0.8 - whole / 2, z: zs[0]! - 0.45 * scale },
  };
}

/** A jagged line from left to right. */
const crackAt = (z: number, left: number, right: number): Floor[] =>
  Array.from({ length: 13 }, (_, at) => ({ x: left + ((right - left) * at) / 12, z: z + (at % 2 ? 0.22 : -0.22) }));

/** The ends of the bridge between two servers. One that spans more rows is further left, so that none cross. */
export function bridgeOf({ places, bridges }: Layout, from: string, to: string): { from: Floor; to: Floor } {
  const ids = [...places.keys()];
  const x = bridges.x - (Math.abs(ids.indexOf(from) - ids.indexOf(to)) - 1) * bridges.pitch;
  return { from: { x, z: places.get(from)!.z }, to: { x, z: places.get(to)!.z } };
}

/** The x of the middle of a slot, counted from 0. */
export const slotX = ({ rail }: Layout, slot: number): number => rail.x + (slot + 0.5) * pitchOf(rail);
