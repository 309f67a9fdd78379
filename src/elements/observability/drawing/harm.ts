/** What the signals make of slow requests: the alert's limit among the latencies, and a callout on the finding. */
import { limits } from '../../../models/observability/alerts.ts';
import { ownTimeOf } from '../../../models/observability/diagnosis.ts';
import { causeLook } from '../../../scene/marks/label.ts';
import type { PictureBuilder } from '../../../scene/picture.ts';
import { shows, showsNode } from '../../../story/picture/layers.ts';
import type { ObservingMoment } from '../observability.types.ts';
import { inColumn, placedIn } from './columns.ts';
import type { Layout } from './layout.ts';
import { pinScale } from './metrics.ts';
import { blamedIn, shownIn } from './open-trace.ts';

const hasLane = (moment: ObservingMoment, { filled }: Layout, lane: 'metrics' | 'traces'): boolean =>
  filled.includes(lane) && shows(moment, lane);

/** A line across the pins, at the latency above which the p95 raises the alert. */
function drawLimit(moment: ObservingMoment, layout: Layout, picture: PictureBuilder): void {
  const placed = placedIn(moment.state, layout);
  if (!placed.some(({ column }) => column.durationUs > 1000 * limits.latencyMs)) return;

  const { x, z } = layout.lanes.metrics;
  const y = pinScale(placed)(1000 * limits.latencyMs);
  const points = [layout.word, layout.end].map((along) => ({ x: x + along, y, z }));
  picture.paint({ form: 'line', id: 'metrics/limit', tone: 'warn', width: 0.03, dash: 'dash', points });
  if (!layout.isLong) return;

  // It follows the lane's name, because the p95 has the row below.
  const heading = layout.headingOf('metrics');
  const at = { x: heading.x + 4.4 * layout.line, y: 0, z: heading.z };
  const text = moment.text('observability.harm.limit', { ms: limits.latencyMs });
  picture.label({ ...inColumn, id: 'metrics/limit', at, text, role: 'warn', small: true });
}

function nameFinding(moment: ObservingMoment, layout: Layout, picture: PictureBuilder): void {
  const { state, text, name } = moment;
  const shown = shownIn(moment);
  const culprit = hasLane(moment, layout, 'traces') && blamedIn(moment, shown);
  if (culprit && !culprit.error && showsNode(moment, culprit.service)) {
    const node = culprit.service;
    const [own, total] = [ownTimeOf(culprit, shown!.trace!.spans), shown!.durationUs].map((us) =>
      Math.round(us / 1000),
    );
    const words = text('observability.harm.found', { name: name(node), own: own!, total: total! });
    picture.label({
      id: 'harm',
      node,
      at: { ...layout.places.get(node)!, y: 0 },
      text: words,
      role: 'fail',
      ...causeLook,
    });
  }
  const isFiring = state.alerts.some((alert) => alert.name === 'HighLatency' && alert.firing);
  if (isFiring && layout.filled.length === 1 && hasLane(moment, layout, 'metrics')) {
    const { x, z } = layout.lanes.metrics;
    const at = { x: x + (layout.word + layout.end) / 2, y: 0.5, z };
    picture.label({ id: 'harm', at, text: text('observability.harm.unknown'), role: 'text', ...causeLook });
  }
}

export function drawHarm(moment: ObservingMoment, picture: PictureBuilder, layout: Layout): void {
  if (!layout.namesHarm) return;
  if (hasLane(moment, layout, 'metrics') && shows(moment, 'columns')) drawLimit(moment, layout, picture);
  if (moment.readerActions && shows(moment, 'culprit')) nameFinding(moment, layout, picture);
}
