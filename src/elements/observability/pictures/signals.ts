/** The services with their faults, the collector, and how each signal in `focus` reveals them. */
import { hasLargeTree } from '../drawing/layout.ts';
import type { LaneView, ObservingPicture } from '../drawing/layout.ts';
import { drawStack } from '../drawing/stack.ts';
import { nameBars } from '../drawing/traces.ts';
import { rowsOf } from '../drawing/tree-layout.ts';
import type { ObservingMoment } from '../observability.types.ts';
import { viewsInFocus } from './diagnosis.ts';

/** A shelf with its finding written on it, which leaves room for a large tree and all of its spans. */
const slim = (lane: 'logs' | 'metrics'): LaneView => ({ lane, room: () => ({ above: 0.2, below: 0 }), live: lane });

function usualViews(moment: ObservingMoment): readonly LaneView[] {
  const { state, tall } = moment;
  const views = viewsInFocus(moment);
  const rows = state.services.size + 2 * Math.max(...rowsOf(state.callers).values());
  return views.length > 2 && rows > (tall ? 5 : 7) ? [slim('logs'), slim('metrics'), views[2]!] : views;
}

/** @param board - Takes the place of the usual lanes, and of the collector. */
export const signalsWith = (board?: LaneView): ObservingPicture => ({
  draw(moment, picture) {
    const views = board ? [board] : usualViews(moment);
    const isFitted = hasLargeTree(moment, 3) || views.some(({ live }) => live);
    // Only an open trace can say which service took the time.
    const blames = views.some(({ lane, live }) => lane === 'traces' && !live);
    const layout = drawStack(moment, picture, { views, isFitted, blames, namesTrace: false, hasInset: false });

    // Without the other lanes, the bars of whole traces could be taken for spans.
    return blames && views.length === 1 ? nameBars(moment, layout, picture) : layout;
  },
  isCropped: true,
  omits: board ? ['durations', 'collector'] : ['durations'],
});

export const signals = signalsWith();
