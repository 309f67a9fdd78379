/** The services, all three signals and the collector. Lanes that are not in `focus` stay empty. */
import { lanesInFocus } from '../drawing/layout.ts';
import { logPages } from '../drawing/logs.ts';
import { metricPins } from '../drawing/metrics.ts';
import { drawStack } from '../drawing/stack.ts';
import { traceBars } from '../drawing/traces.ts';
import type { ObservingPicture } from '../drawing/layout.ts';

const views = [logPages, metricPins, traceBars()];

export const whole: ObservingPicture = {
  draw: (moment, picture) =>
    drawStack(moment, picture, { views, filled: lanesInFocus(moment), namesTrace: !moment.tall, isCropped: false }),
  omits: ['lines', 'durations'],
};
