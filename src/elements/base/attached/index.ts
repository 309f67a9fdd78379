/** Base classes of elements that work on a diagram's run: charts, sequence diagrams and sliders. */
export { Attached, attachedSettings } from './attached.ts';
export { isReplay, replay } from './replay.ts';
export { inSlices } from './slices.ts';
export type { Source } from './source.ts';
export { TimeView } from './time-view.ts';
export type { Scene, Size } from './time-view.ts';
export type { TimeAxis } from './scrubber.ts';
