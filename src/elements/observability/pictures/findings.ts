/** The services and the collector, with what each of the three signals says in words. */
import { p95InWords, taggedLine, taggedTrace } from '../drawing/findings.ts';
import type { ObservingPicture } from '../drawing/layout.ts';
import { drawStack } from '../drawing/stack.ts';

export const findings: ObservingPicture = {
  draw: (moment, picture) => drawStack(moment, picture, { views: [taggedLine, p95InWords, taggedTrace] }),
  omits: ['histogram', 'columns', 'durations'],
  isCropped: true,
};
