/** With too many partitions for lanes, each broker's band shows a block per partition it leads. Height shows lag. */
import { lagOf } from '../../../models/message-queue/measures.ts';
import type { QueueMoment } from '../message-queue.types.ts';
import { drawLane } from './lane-frame.ts';
import { lanesLayout } from './lanes-layout.ts';
import type { Layout, Scene } from './layout.ts';
import { placeOf } from './layout.ts';

/** Heights for little, some and high lag. */
const HEIGHTS = [0.15, 0.4, 0.75] as const;
const MUCH = 10;

export const bandsLayout = (moment: QueueMoment): Layout => lanesLayout(moment, { rows: [] });

export function drawBands({ state, text, layout, picture }: Scene): void {
  const { tilesX: headX, endX: right } = layout;
  picture.plate({ ...layout.plate, level: true });
  const ledBy = (id: string) =>
    state.controller.parts.filter(({ leader, partition }) => leader === id && partition < state.config.partitions);
  const most = Math.max(1, ...[...state.brokers.keys()].map((id) => ledBy(id).length));
  const room = Math.min(1.9, 9 / state.brokers.size);
  const lines = Math.max(1, Math.min(8, Math.ceil(Math.sqrt((most * room) / (right - headX)))));
  const perLine = Math.ceil(most / lines);
  const pitch = (right - headX - 0.1) / perLine;
  const depth = Math.min(0.8, room / lines);
  const pending = state.groups.keys().next().value ?? '';
  for (const id of state.brokers.keys()) {
    const { z } = placeOf(layout, id);
    drawLane(layout, { id: `band/${id}`, z }, id, picture, { half: (depth * lines + 0.3) / 2 });
    ledBy(id).forEach(({ partition }, at) => {
      const lag = lagOf(state, pending, partition);
      picture.solid({
        id: `band/${partition}`,
        shape: 'block',
        x: headX + 0.05 + (Math.floor(at / lines) + 0.5) * pitch,
        z: z + ((at % lines) - (lines - 1) / 2) * depth,
        width: Math.min(0.6, pitch * 0.8),
        depth: depth * 0.6,
        height: HEIGHTS[lag >= MUCH ? 2 : lag > 2 ? 1 : 0],
        role: 'broker',
        shadow: false,
      });
    });
  }
  const front = Math.max(...[...state.brokers.keys()].map((id) => placeOf(layout, id).z));
  picture.label({
    id: 'bands',
    at: { x: (headX + right) / 2, y: 0, z: front + (depth * lines) / 2 + 1 },
    text: text('message-queue.bands', { partitions: state.config.partitions }),
    role: 'muted',
    priority: 'hint',
    side: 'centre',
    ground: 'plain',
  });
}
