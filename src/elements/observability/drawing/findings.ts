/** Each lane says in words what it knows. A tag with the request's name stands for the id of its trace. */
import { recentMetrics } from '../../../models/observability/alerts.ts';
import type { Column } from '../../../models/observability/views.ts';
import type { PictureBuilder } from '../../../scene/picture.ts';
import { shows } from '../../../story/picture/layers.ts';
import type { ObservingMoment } from '../observability.types.ts';
import { requestName } from './columns.ts';
import type { Lane, LaneView, Layout } from './layout.ts';
import { causeIn, drawListing } from './logs.ts';
import { p95Words } from './metrics.ts';
import { traceBars } from './traces.ts';

/** Nothing stands on these shelves. */
const above = 0.3;

/** The tag follows the lane's name. */
function drawTag(
  moment: ObservingMoment,
  { lanes, word }: Layout,
  lane: Lane,
  { request }: Column,
  picture: PictureBuilder,
): void {
  const at = { x: lanes[lane].x + word + 1.4, y: 0.1, z: lanes[lane].z };
  const look = { role: 'span', priority: 'fact', side: 'centre', ground: 'disc', sure: true } as const;
  picture.label({ id: `${lane}/tag`, at, text: requestName(moment, request), ...look });
}

/** The most severe log line that has the id of the followed trace. */
export const taggedLine: LaneView = {
  lane: 'logs',
  room: ({ line }) => ({ above, below: 1.5 * line }),
  drawFinding(moment, layout, followed, picture) {
    const line = causeIn(followed);
    const cause = line?.traceId === followed?.traceId ? line : undefined;
    const board = { ...layout.boardOf('logs', 1), width: layout.lanes.logs.width };
    drawListing(moment, { board, rows: 1, lines: cause ? [cause] : [], cause }, picture);
    if (followed && cause) drawTag(moment, layout, 'logs', followed, picture);
  },
};

export const p95InWords: LaneView = {
  lane: 'metrics',
  room: () => ({ above, below: 0.2 }),
  drawFinding(moment, { lanes: { metrics }, word }, _, picture) {
    const { p95 } = recentMetrics(moment.state);
    if (p95 === null) return;
    const at = { x: metrics.x + word, y: 0.1, z: metrics.z };
    const look = { priority: 'fact', side: 'right', ground: 'plain', strong: true, small: moment.tall } as const;
    picture.label({ id: 'metrics/p95', at, ...p95Words(moment, p95), ...look });
  },
};

const bars = traceBars({ keepsBoard: true });

/** The followed trace, opened into its spans. */
export const taggedTrace: LaneView = {
  lane: 'traces',
  room: (measures) => ({ ...bars.room(measures), above }),
  drawFinding(moment, layout, followed, picture) {
    bars.drawFinding(moment, layout, followed, picture);
    if (followed && shows(moment, 'waterfall')) drawTag(moment, layout, 'traces', followed, picture);
  },
};
