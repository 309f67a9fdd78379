/** The id of a trace leads from its spans to the log line that gives the cause. */
import { taggedSearch, timedTrace } from '../drawing/findings.ts';
import { allBut } from '../drawing/layers.ts';
import { drawStack } from '../drawing/stack.ts';
import type { ObservingPicture } from '../drawing/layout.ts';

export const correlation: ObservingPicture = {
  draw: (moment, picture) => drawStack(moment, picture, { views: [taggedSearch, timedTrace] }),
  omits: allBut('logs', 'lines', 'traces', 'waterfall', 'culprit'),
  isCropped: true,
};
