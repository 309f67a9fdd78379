/** Draws the state of replication: the high watermark, and how each replica stands. */
import type { Point } from '../../../scene/picture.ts';
import { shows } from '../../../story/picture/layers.ts';
import type { Key, QueueMoment } from '../message-queue.types.ts';
import type { Lane } from './lane.ts';
import { TRAY_FRONT, tileX } from './layout.ts';
import type { Scene } from './layout.ts';

/** A bar across every copy of a lane, after the last record that consumers may read. Returns its top. */
export function drawWatermark(
  scene: Scene,
  lane: Lane,
  { height, aside } = { height: 0.72, aside: 0 },
): Point | undefined {
  const { state, layout, picture } = scene;
  const at = lane.placeOf(lane.highWatermark);
  if (at <= 0 || state.config.replicationFactor === 1 || !shows(scene, 'replicas')) return undefined;
  const copies = layout.rows.filter(({ partition }) => partition === lane.partition);
  // A tall bar stands off the middle of the gap, where it would hide a bookmark.
  const top = { x: tileX(layout, at - 0.5) + aside, y: height * layout.size, z: copies[0]!.z - 0.2 };
  const points = [top, { x: top.x, z: copies.at(-1)!.z + TRAY_FRONT * layout.size }];
  picture.paint({ form: 'line', id: `${lane.id}/watermark`, tone: 'text', over: true, points });
  return top;
}

export const watermarkName = ({ text }: QueueMoment, { id }: Lane, at: Point) =>
  ({
    id: `${id}/watermark`,
    at,
    text: text('message-queue.watermark'),
    role: 'text',
    side: 'above',
    ground: 'rim',
    small: true,
  }) as const;

/** A low watermark for a partition's only lane. The first lane names it. */
export function drawLaneWatermark(scene: Scene, lane: Lane): void {
  const { tall, layout, picture } = scene;
  const top = drawWatermark(scene, lane);
  if (top && !tall && lane.id === layout.rows[0]!.id)
    picture.label({ ...watermarkName(scene, lane, top), priority: 'hint' });
}

interface Standing {
  readonly x: number;
  readonly y: number;
  /** The badge of a running replica that lacks records. */
  readonly behind: (count: number, status: Key<'copy.'>) => string | undefined;
}

function statusOf({ state }: QueueMoment, { partition, replica }: Lane): Key<'copy.'> {
  const { leader, isr } = state.controller.parts[partition]!;
  if (state.brokers.get(replica!)?.up !== true) return 'down';
  return leader === replica ? 'leads' : isr.includes(replica!) ? 'in-sync' : 'out-of-sync';
}

/** Labels one of several replicas with its status, such as in sync or how far behind it is. */
export function drawStanding(scene: Scene, lane: Lane, { x, y, behind }: Standing): void {
  const { state, text, name, layout, picture } = scene;
  if (layout.rows.length === 1 || !shows(scene, 'replicas')) return;
  const { tiles, partition } = lane;
  const leader = state.brokers.get(state.controller.parts[partition]!.leader ?? '')?.replicas.get(partition);
  const status = statusOf(scene, lane);
  const lacks = leader && status !== 'down' ? leader.log.endOffset - lane.endOffset : 0;
  const count = tiles.filter((tile) => tile.diverged).length + (tiles.at(-1)?.diverged ? lane.later : 0);
  const badge = count > 0 ? text('message-queue.to-cut', { count }) : lacks > 0 && behind(lacks, status);
  picture.label({
    id: `${lane.id}/standing`,
    at: { x, y, z: lane.z + TRAY_FRONT * layout.size },
    role: count > 0 || status === 'out-of-sync' ? 'fail' : status === 'down' ? 'idle' : 'broker',
    priority: 'note',
    side: 'below',
    ground: 'plain',
    text: text(`message-queue.copy.${status}`, { name: name(lane.replica!) }),
    ...(badge && { badge }),
  });
}
