/** The lane of traces: a bar for each, with one opened as a waterfall, or a chart of what sampling kept. */
import { durationOf } from '../../../models/observability/durations.ts';
import { textWidth } from '../../../scene/layout/widths.ts';
import type { PictureBuilder } from '../../../scene/picture.ts';
import { shows } from '../../../story/picture/layers.ts';
import type { ObservingMoment } from '../observability.types.ts';
import { itemOf, placedIn, written } from './columns.ts';
import { deep } from './layout.ts';
import type { LaneView, Layout, Part, Waterfall } from './layout.ts';

/** A trace is as long as its duration. One that was not kept is only an outline. */
const drawBars: Part = ({ state }, layout, followed, picture) => {
  for (const placed of placedIn(state, layout)) {
    const { column, width } = placed;
    const isTraced = column.request === followed?.request;
    const bar = { ...itemOf(layout, 'traces', placed, isTraced), shape: 'block', width, depth: 0.3 } as const;
    picture.solid(
      column.trace
        ? // An outline goes around the top face only, so the followed trace is flat.
          { ...bar, ...(isTraced ? { y: 0.08, depth: 0.56, height: 0.01 } : { height: 0.16 }) }
        : { ...bar, id: `out/${column.request}`, height: 0, role: 'link', finish: 'outline' },
    );
    // An orphaned fragment lies in front of its trace, unconnected, unless the waterfall has a row for it.
    const [piece] = column.torn;
    if (!piece || (isTraced && layout.spans > column.trace!.spans.length)) continue;
    const length = Math.max(0.2, width * Math.min(1, durationOf(piece) / column.durationUs));
    const torn = { x: bar.x + (width - length) / 2, z: bar.z + 0.34, width: length, depth: 0.15, height: 0.1 };
    picture.solid({ id: `torn/${column.request}`, shape: 'block', ...torn, role: 'span', shadow: false });
  }
};

/** How long the oldest open request has waited, or 0 if none is open. */
export function unansweredUs({ state, nowUs }: ObservingMoment): number {
  const [open] = state.services.get('s1')!.handling.values();
  return open ? nowUs - open.startUs : 0;
}

/** The free part of the shelf explains the bars. A request that outlasts them all has no bar yet, so it is timed there. */
export function nameBars(moment: ObservingMoment, layout: Layout, picture: PictureBuilder): Layout {
  const { state, text } = moment;
  const placed = placedIn(state, layout);
  const free = placed.at(-1)?.at ?? 0;
  if (free < layout.word + 3.6 || !shows(moment, 'traces') || !shows(moment, 'columns')) return layout;
  const openUs = unansweredUs(moment);
  const isLate = placed.every(({ column }) => column.durationUs < openUs);
  const words = text(`observability.${isLate ? 'unanswered' : 'per-request'}`, { ms: Math.floor(openUs / 1000) });
  const look = { ...written, ...(isLate && ({ role: 'warn', strong: true } as const)) } as const;
  const { x, z } = layout.lanes.traces;
  // The words are centred, so their place depends on how many px a unit has. They end just before the first bar.
  const { width, height } = moment.room ?? { width: moment.tall ? 340 : 680, height: Infinity };
  const scale = Math.min(width / layout.plate.width, height / (layout.plate.depth / deep + 0.6));
  const half = textWidth(words, 13, isLate ? 650 : 400) / scale / 2;
  const at = { x: x + free - half - 0.12, y: 0.05, z };
  picture.label({ ...look, id: 'traces/key', at, text: words, priority: 'fact', small: true, sure: true });
  return layout;
}

export const traceBars = (waterfall: Waterfall = {}): LaneView => ({
  lane: 'traces',
  room: ({ spans, line }) => (spans > 0 ? { below: (spans + 0.5) * line } : { below: 0.1 }),
  drawColumns: drawBars,
  waterfall,
});

export const traceSample: LaneView = {
  lane: 'traces',
  widest: 10,
  room: ({ line }) => ({ above: 4.4, below: 1.1 * line }),
  live: 'sample',
};
