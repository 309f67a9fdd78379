/** Which consumer of a queue has crashed, and which one gets its message. */
import { drawHandover } from '../drawing/handover.ts';
import { drawOutcomes } from '../drawing/outcomes.ts';
import type { QueuePicture } from '../message-queue.types.ts';
import { drawWorkQueue, queue } from './queue.ts';

export const redelivery: QueuePicture = {
  ...queue,
  omits: queue.omits!.filter((name) => name !== 'cause'),
  draw(moment, picture) {
    const scene = drawWorkQueue(moment, picture, true);
    const hasHandover = drawHandover(scene);
    if (!hasHandover) drawOutcomes(scene);
    return hasHandover;
  },
};
