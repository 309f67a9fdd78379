/** The view from outside: how long each request takes, with nothing that says why. */
import { allBut } from '../drawing/layers.ts';
import { drawStack } from '../drawing/stack.ts';
import type { ObservingPicture } from '../drawing/layout.ts';
import { viewsInFocus } from './diagnosis.ts';

export const requests: ObservingPicture = {
  draw: (moment, picture) => drawStack(moment, picture, { views: viewsInFocus(moment) }),
  omits: allBut('services', 'durations'),
  isCropped: true,
  follows: true,
};
