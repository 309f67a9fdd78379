/** The services, all three signals and the collector. Lanes that are not in `focus` stay empty. */
import { lanesInFocus } from '../drawing/layout.ts';
import { logPages } from '../drawing/logs.ts';
import { metricPins } from '../drawing/metrics.ts';
import { drawStack } from '../drawing/stack.ts';
import { traceBars } from '../drawing/traces.ts';
import type { ObservingPicture } from '../drawing/layout.ts';

const views = [logPages, metricPins, traceBars()];

export const whole: ObservingPicture = {
  draw(moment, picture) {
    const filled = lanesInFocus(moment);
    // Only a trace can say which service took the time.
    const blames = filled.includes('traces');
    return drawStack(moment, picture, {
      views,
      filled,
      blames,
      namesTrace: !moment.tall,
      isCropped: false,
      namesHarm: true,
    });
  },
  omits: ['lines', 'durations'],
};
