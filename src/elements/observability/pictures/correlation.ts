/** The id of a trace leads from its spans to the log line that gives the cause. */
import { allBut } from '../drawing/layers.ts';
import { logSearch } from '../drawing/logs.ts';
import { drawStack } from '../drawing/stack.ts';
import { nameBars, traceBars } from '../drawing/traces.ts';
import type { ObservingPicture } from '../drawing/layout.ts';

export const correlation: ObservingPicture = {
  draw: (moment, picture) =>
    nameBars(moment, drawStack(moment, picture, { views: [logSearch, traceBars({ hasIds: true })] }), picture),
  omits: allBut('logs', 'lines', 'traces', 'columns', 'waterfall', 'culprit'),
  isCropped: true,
};
