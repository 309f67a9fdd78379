/** Which consumer has crashed, and which one reads its partition now. */
import { drawHandover } from '../drawing/handover.ts';
import { drawNewOutcomes } from '../drawing/outcomes.ts';
import type { QueuePicture } from '../message-queue.types.ts';
import { drawPartitions, partitions } from './partitions.ts';
import { takeoverLayout } from '../drawing/column-layout.ts';

export const takeover: QueuePicture = {
  ...partitions,
  omits: partitions.omits!.filter((name) => name !== 'cause'),
  draw(moment, picture) {
    const scene = drawPartitions(moment, picture, takeoverLayout(moment));
    // A picture has one callout, which may already point at a record.
    if (picture.picture().labels.some(({ id }) => id === 'cause')) return true;

    const hasHandover = drawHandover(scene);
    if (!hasHandover) drawNewOutcomes(scene);
    return hasHandover;
  },
};
