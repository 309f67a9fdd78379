/** The services and the signals in `focus`, with nothing that gives the root cause away. */
import { includes } from '../../../story/picture/layers.ts';
import { lanesInFocus } from '../drawing/layout.ts';
import type { LaneView, ObservingPicture } from '../drawing/layout.ts';
import { logLines, logPages } from '../drawing/logs.ts';
import { lowHistogram, metricPins } from '../drawing/metrics.ts';
import { drawStack } from '../drawing/stack.ts';
import { traceBars } from '../drawing/traces.ts';
import type { ObservingMoment } from '../observability.types.ts';

/** A lane on its own has room for its details. */
export function viewsInFocus(moment: ObservingMoment): readonly LaneView[] {
  const lanes = lanesInFocus(moment);
  const hasRoomFor = (layer: string): boolean => lanes.length === 1 && includes(moment, layer);
  const views = [hasRoomFor('lines') ? logLines(4) : logPages, hasRoomFor('histogram') ? lowHistogram : metricPins];
  return [...views, traceBars()].filter(({ lane }) => lanes.includes(lane));
}

export const diagnosis: ObservingPicture = {
  draw: (moment, picture) => drawStack(moment, picture, { views: viewsInFocus(moment) }),
  omits: ['durations', 'collector', 'culprit', 'faults'],
  isCropped: true,
};
