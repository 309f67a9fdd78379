/** The services, and the latest log lines of one of them. */
import { allBut } from '../drawing/layers.ts';
import type { ObservingPicture } from '../drawing/layout.ts';
import { logRoll } from '../drawing/logs.ts';
import { drawStack } from '../drawing/stack.ts';

export const diary: ObservingPicture = {
  draw: (moment, picture) => drawStack(moment, picture, { views: [logRoll] }),
  omits: allBut('services', 'logs', 'lines'),
  isCropped: true,
};
