/** The findings that need telemetry. The first picture has none, so it does not load them. */
import { recentMetrics } from '../../../models/observability/alerts.ts';
import type { LogRecord } from '../../../models/observability/state.ts';
import type { PictureBuilder } from '../../../scene/picture.ts';
import { shows } from '../../../story/picture/layers.ts';
import type { ObservingMoment } from '../observability.types.ts';
import { shortId } from '../short-id.ts';
import { followedIn, inColumn, itemOf, placedIn } from './columns.ts';
import { fillFullHistogram, fillLowHistogram } from './histogram.ts';
import type { Lane, Layout, Part } from './layout.ts';
import { causeIn, drawRows, pagesOf, roleOfLog } from './logs.ts';
import { p95Words } from './metrics.ts';
import { shownIn } from './open-trace.ts';
import { rowName } from './row-name.ts';
import { drawSample, drawVerdicts } from './sampling.ts';
import { waterfallPart } from './waterfall.ts';

const onShelf = { ...inColumn, small: true } as const;

const afterName = ({ lanes, line }: Layout, lane: Lane) => ({
  x: lanes[lane].x + 0.2 + 4.2 * line,
  y: 0,
  z: lanes[lane].z,
});

const drawLine: Part = (moment, layout, followed, picture) => {
  const line = followed?.logs[0] ?? moment.state.stores.logs.at(-1);
  if (!line || !shows(moment, 'culprit')) return;

  const text = `${rowName(moment, line.service, moment.tall ? 16 : 32)} · ${line.body}`;
  const look = { ...onShelf, role: roleOfLog[line.severity]!, ...(!moment.tall && { badge: line.severity }) };
  picture.label({ ...look, id: 'logs/line', at: afterName(layout, 'logs'), text });
};

const drawP95: Part = (moment, layout, _, picture) => {
  const { p95 } = recentMetrics(moment.state);
  const at = afterName(layout, 'metrics');
  if (p95 !== null) picture.label({ ...onShelf, id: 'metrics/p95', at, ...p95Words(moment, p95) });
};

const rows = 5;

/** The latest lines, each with its trace id if it has one. The latest sign of a service's fault stays in view. */
const drawWarning: Part = (moment, { boardOf }, _, picture) => {
  const { stores, services } = moment.state;
  const showsFault = ({ service, severity }: LogRecord): boolean => {
    const { slow, failShare } = services.get(service)!;
    return (severity === 'WARN' && slow.factor > 1) || (severity === 'ERROR' && failShare !== null);
  };
  const cause = stores.logs.filter(showsFault).at(-1);
  const latest = stores.logs.slice(-rows);
  const lines = !cause || latest.includes(cause) ? latest : [cause, ...latest.slice(1)];
  const listing = { board: boardOf('logs', 7.5), rows, lines, cause, nameLength: moment.tall ? 16 : 22 };
  drawRows(moment, { ...listing, idOf: ({ traceId }) => traceId && shortId(traceId) }, picture);
};

/** Joins the followed trace to whatever references it: a log line with its id, and the latency sample as an exemplar. */
const drawThread: Part = (moment, layout, followed, picture) => {
  const { lanes, views, collector } = layout;
  const traced = placedIn(moment.state, layout).find(({ column }) => column.request === followed?.request);
  const refers = { logs: causeIn(followed), metrics: moment.state.config.exemplars, traces: true };
  const joined = views.flatMap(({ lane, drawColumns }) =>
    drawColumns && refers[lane] && layout.filled.includes(lane) ? [lane] : [],
  );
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

const parts = {
  logs: drawLine,
  metrics: drawP95,
  warning: drawWarning,
  sample: drawSample,
  verdicts: drawVerdicts,
  lowHistogram: fillLowHistogram,
  fullHistogram: fillFullHistogram,
};

export function drawLiveFindings(moment: ObservingMoment, picture: PictureBuilder, layout: Layout): void {
  const shown = shownIn(moment);
  if (shows(moment, 'columns')) drawThread(moment, layout, shown, picture);
  for (const { lane, waterfall } of layout.views)
    if (waterfall && shows(moment, lane) && layout.filled.includes(lane))
      waterfallPart(waterfall)(moment, layout, shown, picture);
  for (const { lane, live } of layout.views)
    if (live && shows(moment, lane)) parts[live](moment, layout, followedIn(moment.state, moment.selected), picture);
}
