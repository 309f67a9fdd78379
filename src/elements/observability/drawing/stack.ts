/** Draws the views that a picture lists, with the services behind them, and the collector if the picture has it. */
import { collectorId } from '../../../models/observability/state.ts';
import type { PictureBuilder } from '../../../scene/picture.ts';
import { shows, showsNode } from '../../../story/picture/layers.ts';
import type { ObservingMoment } from '../observability.types.ts';
import { shortId } from '../short-id.ts';
import { inColumn, itemOf, placedIn, roleOfLane } from './columns.ts';
import { drawDurations } from './durations.ts';
import { layoutOf } from './layout.ts';
import type { Lane, Layout, Part, Plan } from './layout.ts';
import { causeIn, pagesOf } from './logs.ts';
import { blamedIn, shownIn } from './open-trace.ts';
import { drawCalls, drawClient, drawCollector, drawService } from './services.ts';
import { drawWires } from './wires.ts';

/** A lane's ground, with its name in the first corner. */
function drawPanel({ text, tall }: ObservingMoment, layout: Layout, lane: Lane, picture: PictureBuilder): void {
  picture.island({ id: `${lane}/panel`, outline: layout.panelOf(lane), drop: 0.06 });
  const words = { at: { ...layout.headingOf(lane), y: 0 }, text: text(`observability.${lane}`) };
  picture.label({ ...inColumn, id: `${lane}/word`, ...words, role: roleOfLane[lane], strong: true, small: tall });
}

/** Joins the followed trace to whatever references it: a log line with its id, and the latency sample as an exemplar. */
const drawThread: Part = (moment, layout, followed, picture) => {
  const { lanes, views, collector } = layout;
  const traced = placedIn(moment.state, layout).find(({ column }) => column.request === followed?.request);
  const refers = { logs: causeIn(followed), metrics: moment.state.config.exemplars, traces: true };
  const joined = views.flatMap(({ lane, drawColumns }) => (drawColumns && refers[lane] ? [lane] : []));
  if (!traced || joined.length < 2 || !joined.includes('traces') || joined.some((lane) => !shows(moment, lane))) return;
  const { x, z } = itemOf(layout, 'traces', traced, true);
  const points = joined.map((lane) => ({
    x: lane === 'logs' ? lanes.logs.x + pagesOf(traced, true)[0]! : x,
    z: lanes[lane].z,
  }));
  picture.paint({ form: 'line', id: 'thread', tone: 'text', width: 0.04, dash: 'dots', points });
  // Without the collector, the lanes close up. The id then matters only as the link to a log line.
  if (!layout.namesTrace || (!collector && views[0]!.lane !== 'logs')) return;
  const id = shortId(traced.column.traceId);
  const words =
    !collector && traced.width > 1
      ? ({ at: { x, y: 0.2, z }, text: id, side: 'centre', sure: true } as const)
      : ({ at: { x, y: 0, z: z - 1.1 }, text: moment.text('observability.trace', { id }), side: 'right' } as const);
  picture.label({ id: 'thread/label', ...words, role: 'span', priority: 'detail', ground: 'pill', small: true });
};

export function drawStack(moment: ObservingMoment, picture: PictureBuilder, plan: Plan): Layout {
  const layout = layoutOf(moment, plan);
  const followed = shownIn(moment);
  const shown = layout.views.map(({ lane }) => lane).filter((lane) => shows(moment, lane));
  const filled = layout.views.filter(({ lane }) => shown.includes(lane) && layout.filled.includes(lane));
  const hasCollector = shows(moment, 'collector') && showsNode(moment, collectorId);
  const culprit = layout.blames && shows(moment, 'culprit') ? blamedIn(moment, followed) : null;
  picture.plate(layout.plate);
  for (const lane of shown) drawPanel(moment, layout, lane, picture);
  if (shows(moment, 'columns')) {
    for (const { drawColumns } of filled) drawColumns?.(moment, layout, followed, picture);
    drawThread(moment, layout, followed, picture);
  }
  for (const { drawFinding } of filled) drawFinding?.(moment, layout, followed, picture);
  drawDurations(moment, layout, picture);
  if (hasCollector) drawWires(moment, layout, shown, picture);
  drawCalls(moment, layout, picture);
  drawClient(moment, layout, picture);
  for (const service of moment.state.services.values())
    drawService(moment, layout, service, culprit?.service === service.id ? culprit : null, picture);
  if (hasCollector) drawCollector(moment, layout, picture);
  return layout;
}
