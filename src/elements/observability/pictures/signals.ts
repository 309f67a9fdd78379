/** The services with their faults, and how each signal in `focus` reveals them. */
import type { ObservingPicture } from '../drawing/layout.ts';
import { drawStack } from '../drawing/stack.ts';
import { viewsInFocus } from './diagnosis.ts';

export const signals: ObservingPicture = {
  draw: (moment, picture) =>
    drawStack(moment, picture, { views: viewsInFocus(moment), namesTrace: false, hasInset: false }),
  isCropped: true,
  omits: ['durations', 'collector'],
};
