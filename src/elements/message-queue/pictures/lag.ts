/** A block for each partition, behind the broker that leads it. Its height is the first group's lag. */
import { bandsLayout, drawBands } from '../drawing/bands.ts';
import { sceneOf } from '../drawing/layout.ts';
import { drawNodes } from '../drawing/nodes.ts';
import { drawOutcomes } from '../drawing/outcomes.ts';
import { drawTraffic } from '../drawing/packets.ts';
import type { QueuePicture } from '../message-queue.types.ts';
import { PRODUCERS } from './empty.ts';

export const lag: QueuePicture = {
  draw(moment, picture) {
    const scene = sceneOf(moment, bandsLayout(moment), picture);
    drawBands(scene);
    drawNodes(scene);
    drawTraffic(scene);
    drawOutcomes(scene);
  },
  omits: ['dead-letters', 'groups', 'replicas', 'cursors', 'results', 'cause', ...PRODUCERS],
  isCropped: true,
  limit: { fits: ({ state }) => state.config.mode === 'stream', text: 'message-queue.limit.stream' },
};
