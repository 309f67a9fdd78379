/** What a lane holds at a moment, and how its records are drawn. */
import type { QueueState } from '../../../models/message-queue/cluster.ts';
import { isInput } from '../../../models/message-queue/cluster.ts';
import { defineBody } from '../../../scene/bodies/body.ts';
import type { BodyName } from '../../../scene/bodies/body.ts';
import { record } from '../../../scene/bodies/cargo.ts';
import { at as placed, box, disc, leaning, posed } from '../../../scene/bodies/parts.ts';
import type { Role } from '../../../scene/picture.ts';
import { cargoOf } from '../../../story/picture/bodies.ts';
import { includes, shows } from '../../../story/picture/layers.ts';
import type { QueueMoment } from '../message-queue.types.ts';
import { membersOf } from './groups.ts';
import { rowOf, tileX, wordOn } from './layout.ts';
import type { Layout, Row, Scene } from './layout.ts';
import { lossesIn } from './results.ts';
import type { Loss } from './results.ts';
import { SLANT } from './slant.ts';
import type { ShownRecords, Tile } from './tiles.ts';
import { replicaOf, windowOf } from './tiles.ts';

/** Where a group would resume reading. */
export interface Cursor {
  readonly name: string;
  readonly index: number;
  readonly offset: number;
  readonly members: readonly string[];
}

export interface Lane extends Row, ShownRecords {
  readonly highWatermark: number;
  /** Whether consumers read from it. Only then does it have cursors and losses. */
  readonly isRead: boolean;
  readonly cursors: readonly Cursor[];
  readonly losses: readonly Loss[];
}

/** The cursors of the groups that have members. Before its first commit, only a group with `@earliest` is at `start`. */
const cursorsOf = (state: QueueState, { partition }: Row, start: number | undefined): Cursor[] =>
  [...state.groups.values()].flatMap(({ name, index, committed, reset }) => {
    const offset = committed.get(partition) ?? (reset === 'earliest' ? start : undefined);
    const members = membersOf(state, name);
    return offset !== undefined && members.length > 0 ? { name, index, offset, members } : [];
  });

export function laneOf(moment: QueueMoment, row: Row, shown: ShownRecords, cursors: readonly Cursor[]): Lane {
  const { state } = moment;
  const { leader } = state.controller.parts[row.partition]!;
  const replica = replicaOf(state, row);
  const isRead = replica !== null && (row.replica ?? leader) === leader && isInput(state.config, row.partition);
  const losses = isRead ? lossesIn(moment, row.partition, shown.tiles) : [];
  return {
    ...row,
    ...shown,
    highWatermark: replica?.highWatermark ?? 0,
    isRead,
    cursors: isRead ? cursors : [],
    losses,
  };
}

/** Each row with its newest records. */
export function lanesOf(moment: QueueMoment, layout: Layout): Lane[] {
  const { state } = moment;
  const rows = layout.rows.filter((row) => shows(moment, 'replicas') || row === rowOf(layout, state, row.partition));
  return rows.map((row) => {
    const { log, highWatermark = 0 } = replicaOf(state, row) ?? {};
    const cursors = cursorsOf(state, row, log?.endOffset ? log.startOffset : undefined);
    // Without brokers, records are hidden until they are replicated. At a high rate, they could take every slot.
    const keep = layout.hasBrokers ? Infinity : highWatermark - layout.slots + (layout.isColumn ? 1 : 2);
    return laneOf(moment, row, windowOf(state, row, layout.slots, keep), cursors);
  });
}

/** The first row. A lone bookmark stays in view, with the record before it, or with all of them if they fit. */
export function logOf(moment: QueueMoment, { rows, slots }: Layout): Lane {
  const { state } = moment;
  const row = rows[0]!;
  const cursors = cursorsOf(state, row, replicaOf(state, row)?.log.startOffset);
  const [only, other] = includes(moment, 'cursors') ? cursors : [];
  const keep = !only || other ? Infinity : only.offset < slots - 1 ? 0 : only.offset - 1;
  return laneOf(moment, row, windowOf(state, row, slots, keep), cursors);
}

/** A record without a body leaves a gap. */
type Bodies = { readonly [state in Tile['state']]: BodyName | null };

export const BODIES: Bodies = {
  committed: 'record',
  uncommitted: 'draft',
  open: 'draft',
  aborted: 'missing',
  marker: 'key',
};

/** A record of a lone log, which is turned to show its depth. */
export const block = defineBody('block-record', () => posed({ turn: SLANT }, record(0.5)));
const sheet = defineBody('sheet', () => placed(0, 0, 0, box('tone', 0.54, 0.11, 0.42), { turn: SLANT }));

/** Stands for the older records, which have scrolled out of view. */
export const ellipsis = defineBody('earlier-records', () =>
  leaning([-0.16, 0, 0.16].map((x) => placed(x, 0.06, 0, disc('tone', 0.055)))),
);

const ROLE_OF: { readonly [state in Tile['state']]?: Role } = { marker: 'key', aborted: 'link' };

export function drawRecords(scene: Scene, lane: Lane, bodies = BODIES): void {
  const { state, selected, layout, picture } = scene;
  const { id, replica, partition } = lane;
  const { leader, isr } = state.controller.parts[partition]!;
  const isStale =
    state.brokers.get(replica ?? leader ?? '')?.up !== true || (replica !== null && !isr.includes(replica));
  const role = isStale ? 'idle' : 'broker';
  const z = lane.z + 0.06;
  if (lane.earlier > 0) {
    const at = { x: layout.earlierX, y: 0.15 * layout.size, z };
    picture.prop({ ...at, id: `${id}/earlier`, body: ellipsis, role, tone: 'text', contour: 0, shadow: false });
  }
  const cargo = (!isInput(state.config, partition) && cargoOf(scene, 'response')) || cargoOf(scene, 'item');
  lane.tiles.forEach((tile, at) => {
    const entry = `${id}:${tile.offset}`;
    const body = bodies[tile.state];
    if (!body) return;
    const isLost = tile.diverged || lane.losses.some(({ offset }) => offset === tile.offset);
    picture.prop({
      id: `${id}/${tile.offset}`,
      // A mug cannot turn red.
      body: (tile.state === 'committed' && !isLost && cargo) || body,
      x: tileX(layout, at),
      z,
      ...(tile.state === 'marker'
        ? { size: 0.7 * layout.size, text: '' }
        : { size: layout.size, text: wordOn(layout, tile) }),
      role: isLost ? 'fail' : (tile.role ?? ROLE_OF[tile.state] ?? role),
      ...(tile.state === 'open' && { tone: 'slate' }),
      entry,
      ...(selected === entry ? { edge: 'text', contour: 2.5 } : {}),
    });
  });
}

/** The newest records, which have no room on the lane, as a pile that grows with the root of their number. */
export function drawBacklog({ text, layout, picture }: Scene, lane: Lane): void {
  const { id, later: count } = lane;
  if (count === 0) return;
  const { size, slots } = layout;
  const x = tileX(layout, slots - 1);
  const z = lane.z + 0.06;
  const sheets = Math.min(count, 14, Math.ceil(1.8 * Math.sqrt(count)));
  for (let at = 0; at < sheets; at += 1) {
    const place = { x: x + 0.06 * (at % 2), y: 0.13 * size * at, z };
    picture.prop({ ...place, id: `${id}/later/${at}`, body: sheet, size, role: 'broker', shadow: at === 0 });
  }
  picture.label({
    id: `${id}/later`,
    at: { x, y: 0.13 * size * sheets + 0.2, z },
    text: text('message-queue.more', { count }),
    role: 'text',
    priority: 'note',
    side: 'above',
    ground: 'plain',
    strong: true,
  });
}
