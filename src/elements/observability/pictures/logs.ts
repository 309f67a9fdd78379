/** The latest log lines, among which the one that matters is easy to miss. */
import { allBut } from '../drawing/layers.ts';
import { logLines } from '../drawing/logs.ts';
import { drawStack } from '../drawing/stack.ts';
import type { ObservingPicture } from '../drawing/layout.ts';

export const logs: ObservingPicture = {
  draw: (moment, picture) => drawStack(moment, picture, { views: [logLines(10)] }),
  omits: allBut('logs', 'lines'),
  isCropped: true,
};
