/** Each lane says in words what it knows. The trace id is a tag, which looks the same on a trace and on its log line. */
import { recentMetrics } from '../../../models/observability/alerts.ts';
import type { Column } from '../../../models/observability/views.ts';
import { block } from '../../../scene/shapes.ts';
import type { Floor, PictureBuilder } from '../../../scene/picture.ts';
import { includes, shows } from '../../../story/picture/layers.ts';
import { shortId } from '../short-id.ts';
import { inColumn } from './columns.ts';
import { INDENT } from './layout.ts';
import type { Lane, LaneView, Layout } from './layout.ts';
import { causeIn, drawRows, fitted, logSearch, roleOfLog } from './logs.ts';
import { p95Words } from './metrics.ts';
import { rowName } from './row-name.ts';
import { traceBars, unansweredUs } from './traces.ts';

/** Nothing stands on these shelves. */
const above = 0.3;

function drawTag(lane: Lane, at: Floor, { traceId }: Column, picture: PictureBuilder): void {
  const look = { ...inColumn, role: 'span', ground: 'disc' } as const;
  picture.label({ id: `${lane}/tag`, at: { ...at, y: 0 }, text: `trace_id=${shortId(traceId)}`, ...look });
}

const afterName = ({ lanes, word }: Layout, lane: Lane): Floor => ({ x: lanes[lane].x + word + 0.2, z: lanes[lane].z });

/** The most severe log line that has the id of the followed trace. */
function lineOf(followed: Column | null) {
  const line = causeIn(followed);
  return line?.traceId === followed?.traceId ? line : undefined;
}

/** That line in one row, under its tag. */
export const taggedLine: LaneView = {
  lane: 'logs',
  room: ({ line }) => ({ above, below: 1.5 * line }),
  drawFinding(moment, layout, followed, picture) {
    const cause = lineOf(followed);
    const board = { ...layout.boardOf('logs', 1), width: layout.lanes.logs.width };
    drawRows(moment, { board, rows: 1, lines: cause ? [cause] : [], cause }, picture);
    if (followed && cause) drawTag('logs', afterName(layout, 'logs'), followed, picture);
  },
};

/** That line as a structured log, whose first field is the tag. */
export const structuredLine: LaneView = {
  lane: 'logs',
  room: ({ line }) => ({ above, below: 3 * line }),
  drawFinding(moment, { boardOf, lanes }, followed, picture) {
    if (!shows(moment, 'lines')) return;
    const board = { ...boardOf('logs', 2.6), width: lanes.logs.width };
    const cause = lineOf(followed);
    if (!followed || !cause || !shows(moment, 'culprit')) return;
    const role = roleOfLog[cause.severity]!;
    const points = block({ x: board.x + board.width / 2, z: board.z }, board.width - INDENT, board.depth);
    picture.paint({ form: 'area', id: 'logs/band', tone: `${role}-body`, opacity: 0.5, edge: role, points });
    const first = board.z - 0.22 * board.depth;
    const second = board.z + 0.28 * board.depth;
    const x = board.x + INDENT;
    drawTag('logs', { x, z: first }, followed, picture);
    const look = { ...inColumn, small: moment.tall };
    const service = `service=${rowName(moment, cause.service)}`;
    picture.label({ ...look, id: 'logs/service', at: { x: x + 3.7, y: 0, z: first }, text: service });
    picture.label({ ...look, id: 'logs/message', at: { x, y: 0, z: second }, text: fitted(`msg="${cause.body}"`) });
  },
};

/** All lines with the id of the followed trace, under its tag. */
export const taggedSearch: LaneView = {
  ...logSearch,
  drawFinding(moment, layout, followed, picture) {
    logSearch.drawFinding!(moment, layout, followed, picture);
    if (followed?.trace && lineOf(followed) && includes(moment, 'culprit'))
      drawTag('logs', afterName(layout, 'logs'), followed, picture);
  },
};

export const p95InWords: LaneView = {
  lane: 'metrics',
  room: () => ({ above, below: 0.1 }),
  drawFinding(moment, { lanes: { metrics }, word }, _, picture) {
    const { p95 } = recentMetrics(moment.state);
    if (p95 === null) return;
    const at = { x: metrics.x + word + 0.2, y: 0, z: metrics.z };
    const look = { ...inColumn, strong: true, small: moment.tall };
    picture.label({ ...look, id: 'metrics/p95', at, ...p95Words(moment, p95) });
  },
};

const bars = traceBars({ namesRequest: false });

/** The followed trace, opened into its spans. */
export const taggedTrace: LaneView = {
  lane: 'traces',
  waterfall: bars.waterfall!,
  room: (measures) => ({ ...bars.room(measures), above }),
  drawFinding(moment, layout, followed, picture) {
    if (followed && shows(moment, 'waterfall')) drawTag('traces', afterName(layout, 'traces'), followed, picture);
  },
};

/** The same, with the time of a request that already outlasts it and has no trace yet. */
export const timedTrace: LaneView = {
  ...taggedTrace,
  drawFinding(moment, layout, followed, picture) {
    taggedTrace.drawFinding!(moment, layout, followed, picture);
    const openUs = unansweredUs(moment);
    if (!followed || openUs <= followed.durationUs || !shows(moment, 'waterfall')) return;
    const { x, z } = layout.lanes.traces;
    const text = moment.text('observability.unanswered', { ms: Math.floor(openUs / 1000) });
    const look = { ...inColumn, side: 'left', role: 'warn', strong: true, small: true } as const;
    picture.label({ ...look, id: 'traces/key', at: { x: x + layout.end - 0.15, y: 0, z }, text });
  },
};
