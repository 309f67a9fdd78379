/** Which of the latest traces were kept. */
import { allBut } from '../drawing/layers.ts';
import { drawStack } from '../drawing/stack.ts';
import { traceSample } from '../drawing/traces.ts';
import type { ObservingPicture } from '../drawing/layout.ts';

export const sampling: ObservingPicture = {
  draw: (moment, picture) => drawStack(moment, picture, { views: [traceSample] }),
  omits: allBut('traces'),
  isCropped: true,
};
