/** The full live picture, which adds messages in flight, queue mode and partition bands. */
import type { PictureBuilder } from '../../scene/picture.ts';
import { drawBands } from './bands.ts';
import { drawLane } from './lane.ts';
import { MOST_LANES } from './layout.ts';
import type { Layout } from './layout.ts';
import type { LiveMarks } from './message-queue.picture.ts';
import { drawSystem } from './message-queue.picture.ts';
import { FRESH_US } from './message-queue.words.ts';
import { drawMessages, shownMessages } from './packets.ts';
import { drawQueue } from './queue.picture.ts';
import { isSparse } from '../../story/picture/layers.ts';
import type { QueueMoment } from './message-queue.types.ts';

export function drawMessageQueue(moment: QueueMoment, picture: PictureBuilder): void {
  const { mode, partitions } = moment.state.config;
  const busy = new Set(shownMessages(moment).map(({ message }) => `${message.from}>${message.to}`));
  const middle = mode === 'queue' ? drawQueue : partitions > MOST_LANES ? drawBands : drawLanes;
  const layout = drawSystem(moment, picture, { busy, middle });
  drawMessages(moment, layout, picture);
  if (isSparse(moment)) drawOutcomes(moment, layout, picture);
  else if (moment.tall) drawDuplicates(moment, layout, picture);
}

/** Shows the counts of lost and duplicated records behind the first lane. */
function drawOutcomes({ state, text }: QueueMoment, layout: Layout, picture: PictureBuilder): void {
  const { losses, duplicates } = state.ledger;
  const words = [
    ...(losses > 0 ? [text('message-queue.losses', { count: losses })] : []),
    ...(duplicates > 0 ? [text('message-queue.duplicates', { count: duplicates })] : []),
  ];
  if (words.length === 0) return;
  const x = layout.tilesX + (layout.slots * layout.slotPitch) / 2;
  picture.label({
    id: 'outcomes',
    at: { x, y: 0, z: (layout.rows[0]?.z ?? layout.middle - 0.8) - 1 },
    text: words.join(text.comma),
    role: losses > 0 ? 'fail' : 'warn',
    priority: 47,
    side: 'centre',
    ground: 'pill',
    strong: true,
  });
}

/** Shows the duplicate count after a recent duplicate, because phones have no readouts beside reading steps. */
function drawDuplicates({ state, nowUs, text }: QueueMoment, { plate }: Layout, picture: PictureBuilder): void {
  const { duplicates: count, latestDuplicate } = state.ledger;
  if (!latestDuplicate || nowUs - latestDuplicate.timeUs >= FRESH_US) return;
  picture.label({
    id: 'duplicates',
    at: { x: plate.width / 2 - 1.1, y: 0, z: plate.depth / 2 - 0.6 },
    text: text('message-queue.duplicates', { count }),
    role: 'warn',
    priority: 26,
    side: 'centre',
    ground: 'pill',
    small: true,
  });
}

const drawLanes: LiveMarks['middle'] = (moment, layout, picture) =>
  layout.rows.forEach((row) => {
    drawLane(moment, layout, row, picture);
  });
