/** Ties the results of a group's latest transaction to the bookmark that was saved with them. */
import { outputPartition } from '../../models/message-queue/cluster.ts';
import type { PictureBuilder } from '../../scene/picture.ts';
import { shows } from '../../story/picture/layers.ts';
import { DECK, tileX } from './lane-frame.ts';
import type { Layout } from './layout.ts';
import type { QueueMoment } from './message-queue.types.ts';
import { windowOf } from './tiles.ts';

/** Whether there is only one lane of input, and one of output in front of it. */
export const showsTransaction = (moment: QueueMoment, { rows }: Layout): boolean =>
  moment.state.config.delivery === 'exactly-once' &&
  moment.state.config.partitions === 1 &&
  rows.length === 2 &&
  shows(moment, 'cause') &&
  shows(moment, 'cursors');

/** A result's id is its transaction's name, then the partition and offset of its input. */
const partsOf = (id: string): readonly string[] => id.split(/\/\d+:/);

export function drawTransaction(moment: QueueMoment, layout: Layout, picture: PictureBuilder): void {
  const { state, text } = moment;
  const [input, output] = [layout.rows[0]!, layout.rows[1]!];
  const { tiles } = windowOf(state, output, layout.slots);
  const last = tiles.map((tile) => tile.state).lastIndexOf('committed');
  if (last < 0 || output.partition !== outputPartition(state.config, 0)) return;
  const [name, offset] = partsOf(tiles[last]!.id);
  const committed = [...state.groups.values()][0]!.committed.get(input.partition);
  const place = windowOf(state, input, layout.slots).placeOf(committed ?? 0);
  // The bookmark may have been moved by hand since.
  if (committed !== Number(offset) + 1 || place < 0) return;
  const first = tiles.findIndex(({ id }) => partsOf(id)[0] === name);
  const { size } = layout;
  const x = tileX(layout, place - 0.5);
  // One box on the floor, around the results and the bookmark.
  const room = 0.35 * size;
  const [from, to] = [Math.min(tileX(layout, first - 0.5), x - room), Math.max(tileX(layout, last + 0.5), x) + room];
  const [front, back] = [output.z + (DECK + 0.25) * size, input.z - 2.1 * size];
  const points = [
    { x: from, z: front },
    { x: to, z: front },
    { x: to, z: back },
    { x: from, z: back },
  ];
  picture.paint({
    form: 'line',
    id: 'transaction/outline',
    tone: 'text',
    width: 0.08,
    over: true,
    closed: true,
    points,
  });
  picture.label({
    id: 'transaction',
    at: { x: (from + to) / 2, y: 0, z: front + (moment.tall ? 0.2 : 0.6) },
    text: text('message-queue.transaction'),
    role: 'text',
    priority: 45,
    side: 'below',
    ground: 'plain',
    strong: true,
  });
}
