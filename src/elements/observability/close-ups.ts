/** What there is room for in a pared-down picture: log lines, a large histogram, sampled traces, and durations. */
import { limits, recentMetrics } from '../../models/observability/alerts.ts';
import { boundsUs } from '../../models/observability/histogram.ts';
import type { Column } from '../../models/observability/views.ts';
import { block } from '../../scene/ground/outlines.ts';
import type { PictureBuilder } from '../../scene/picture.ts';
import { shows, showsNode } from '../../story/picture/layers.ts';
import { BUCKETS, drawBars, p95Words } from './findings.ts';
import { roleOfLog } from './lanes.ts';
import type { Layout } from './layout.ts';
import type { ObservingMoment } from './observability.types.ts';
import { shortId } from './short-id.ts';

/** As many characters as fit in a row on a phone. */
const rowLength = 48;

/** The lines that the collector stored last, newest at the bottom. The root cause's line takes the first row. */
export function drawListing(
  moment: ObservingMoment,
  { listing: { x, z, width, depth, rows } }: Layout,
  followed: Column | null,
  picture: PictureBuilder,
): void {
  const cause = shows(moment, 'culprit') ? followed?.logs.slice(0, 1).filter(({ traceId }) => traceId) : undefined;
  picture.island({ id: 'logs/listing', outline: block({ x: x + width / 2, z }, width, depth + 0.3), drop: 0.8 });
  const hasIds =
    followed?.trace &&
    shows(moment, 'traces') &&
    ![...moment.state.services.keys()].some((id) => showsNode(moment, id));
  // Beside its trace, the listing is a search for the trace's id.
  const isSearch = hasIds && cause?.length === 1;
  const latest = moment.state.stores.logs
    .filter((line) => line !== cause?.[0] && (!isSearch || line.traceId === followed.traceId))
    .slice((cause?.length ?? 0) - rows);
  const lines = [...(cause ?? []), ...latest];
  const pitch = depth / (isSearch ? Math.max(lines.length, rows - 2) : rows);
  const zOf = (row: number): number => z - depth / 2 + (row + 0.5) * pitch;
  if (isSearch && lines[0]!.severity !== 'INFO') {
    const points = block({ x: x + width / 2, z: zOf(0) }, width - 0.1, 0.9 * pitch);
    picture.paint({ form: 'area', id: 'logs/found', tone: 'pill', edge: 'text', points });
  }
  lines.forEach(({ service, body, severity, traceId }, row) => {
    const text = [hasIds && traceId && shortId(traceId), moment.name(service), body].filter(Boolean).join(' · ');
    const isNotable = severity !== 'INFO';
    // Coloured text alone would be fainter than the lines around it.
    if (isNotable && !(isSearch && row === 0)) {
      const points = block({ x: x + width / 2, z: zOf(row) }, width - 0.1, pitch);
      picture.paint({
        form: 'area',
        id: `logs/band-${row}`,
        tone: `${roleOfLog[severity]!}-body`,
        opacity: 0.5,
        edge: roleOfLog[severity]!,
        points,
      });
    }
    picture.label({
      id: `logs/row-${row}`,
      at: { x: x + 0.15, y: 0, z: zOf(row) },
      text: text.length > rowLength ? `${text.slice(0, rowLength - 1)}…` : text,
      role: isNotable && isSearch && row === 0 ? roleOfLog[severity]! : 'text',
      strong: isNotable,
      priority: 32,
      side: 'right',
      ground: 'plain',
      small: moment.tall,
    });
  });
}

/** A duration's position on the axis, from 0 to 1. Each bucket is equally wide, and linear inside, as the p95 assumes. */
function alongAxis(us: number): number {
  const bucket = boundsUs.findIndex((bound, at) => at >= BUCKETS.first && (us <= bound || at === BUCKETS.last - 1));
  const [from, to] = [boundsUs[bucket - 1]!, boundsUs[bucket]!];
  const inside = Math.max(0, Math.min(1, (us - from) / (to - from)));
  return (bucket - BUCKETS.first + inside) / (BUCKETS.last - BUCKETS.first);
}

const ticksMs = [50, limits.latencyMs, 1000];

export function drawHistogram(
  moment: ObservingMoment,
  { histogram, note }: Layout,
  _: Column | null,
  picture: PictureBuilder,
): void {
  if (!histogram) return;
  const { z, height } = histogram;
  const xOf = (ms: number): number => histogram.x + histogram.width * alongAxis(ms * 1000);
  const [limit, end] = [xOf(limits.latencyMs), histogram.x + histogram.width + 0.4];
  // Under the services, the bars need the room of the arrow.
  const hasArrow = height > 2;
  const lineHeight = height + (hasArrow ? 1.6 : 0.95);
  // The zone rises above the bars, so that none of them hides where it starts.
  const tooSlow = [
    { x: limit, y: 0 },
    { x: end, y: 0 },
    { x: end, y: lineHeight },
    { x: limit, y: lineHeight },
  ].map((corner) => ({ ...corner, z: z + 0.3 }));
  picture.paint({ form: 'area', id: 'metrics/too-slow', tone: 'fail', opacity: 0.3, points: tooSlow });
  picture.label({
    id: 'metrics/too-slow',
    at: { x: end, y: lineHeight - 0.35, z: z + 0.3 },
    text: moment.text('observability.too-slow'),
    role: 'text',
    priority: 20,
    side: 'left',
    ground: 'plain',
    small: moment.tall,
  });
  for (const ms of ticksMs) {
    const x = xOf(ms);
    const points = [0.25, 0.65].map((ahead) => ({ x, z: z + ahead * 0.6 }));
    picture.paint({ form: 'line', id: `metrics/tick-${ms}`, tone: 'text', width: 0.03, points });
    picture.label({
      id: `metrics/tick-${ms}/text`,
      at: { x, y: 0, z: z + note },
      text: moment.text('observability.ms', { ms }),
      role: ms === limits.latencyMs ? 'fail' : 'text',
      priority: 30,
      side: 'centre',
      ground: 'plain',
      small: moment.tall,
    });
  }
  const { counts, p95 } = recentMetrics(moment.state);
  if (p95 === null) return;
  drawBars(histogram, counts, -1, picture);
  const top = { x: xOf(p95), y: lineHeight, z: z + 0.3 };
  const pitch = histogram.width / (BUCKETS.last - BUCKETS.first);
  counts.slice(BUCKETS.first, BUCKETS.last).forEach((count, bar) => {
    const offset = histogram.x + (bar + 0.5) * pitch - top.x;
    // A count steps aside for the line.
    const x = top.x + (offset < 0 ? Math.min(offset, -0.3) : Math.max(offset, 0.3));
    const at = { x, y: (height * count) / Math.max(...counts) + 0.45, z };
    if (count > 0)
      picture.label({
        id: `metrics/count-${bar}`,
        at,
        text: String(count),
        role: 'text',
        priority: 31,
        side: 'centre',
        ground: 'plain',
        small: moment.tall,
        sure: true,
      });
  });
  const points = [{ ...top, y: 0 }, top];
  picture.paint({ form: 'line', id: 'metrics/p95/line', tone: 'text', width: 0.07, over: true, points });
  picture.label({
    id: 'metrics/p95',
    at: { ...top, y: top.y + (hasArrow ? 0.15 : 0) },
    ...p95Words(moment, p95),
    priority: 44,
    side: 'above',
    ground: 'pill',
  });
  if (!hasArrow) return;
  // Above the counts, an arrow spans the bars that hold the 95%.
  const first = histogram.x + pitch * Math.max(0, counts.findIndex(Boolean) - BUCKETS.first);
  const faster = [top.x, Math.min(first, top.x - 1)].map((x) => ({ ...top, x, y: lineHeight - 0.4 }));
  picture.paint({ form: 'line', id: 'metrics/p95/faster', tone: 'text', width: 0.05, arrow: true, points: faster });
  picture.label({
    id: 'metrics/p95/faster',
    at: { ...faster[1]!, x: (faster[1]!.x + Math.min(top.x, limit)) / 2, y: lineHeight - 0.05 },
    text: moment.text('observability.p95-share'),
    role: 'text',
    priority: 45,
    side: 'centre',
    ground: 'plain',
    sure: true,
    small: moment.tall,
  });
}

const perRow = 7;

/** A record for each of the latest requests: solid if its trace was kept, and an outline if not. */
export function drawSample(
  { state, text, tall }: ObservingMoment,
  { lanes: { traces }, word, end, note, large }: Layout,
  _: Column | null,
  picture: PictureBuilder,
): void {
  // On its own, the lane has room for a row of earlier requests above it.
  const latest = state.finished.slice(-perRow * (large.length === 1 ? 2 : 1));
  const pitch = (end - word) / perRow;
  const xOf = (at: number): number => traces.x + word + ((at % perRow) + 0.5) * pitch;
  const lastRow = Math.floor((latest.length - 1) / perRow) * perRow;
  const kept = latest.map(({ traceId }) => state.stores.traces.has(traceId));
  const place = { z: traces.z, size: Math.min(1.7, pitch / 0.66), shadow: false };
  latest.forEach(({ traceId }, at) => {
    const look = kept[at]
      ? ({ body: 'record', role: 'span', entry: `trace:${traceId}` } as const)
      : ({ body: 'missing', role: 'muted' } as const);
    picture.prop({
      id: `traces/sample-${at}`,
      ...look,
      ...place,
      x: xOf(at),
      y: 1.45 * Math.ceil((lastRow - at) / perRow),
    });
  });
  const firstKept = kept.indexOf(true, lastRow);
  // Only the head's decision is final at once. The two words need room between them.
  const firstDropped = latest.findIndex(
    (request, at) => at >= lastRow && !request.sampled && (firstKept < 0 || Math.abs(at - firstKept) > 2),
  );
  for (const [key, at, role] of [
    ['kept', firstKept, 'span'],
    ['dropped', firstDropped, 'text'],
  ] as const)
    if (at >= 0)
      picture.label({
        id: `traces/${key}`,
        at: { x: xOf(at), y: 0, z: traces.z + note },
        text: text(`observability.trace-${key}`),
        role,
        priority: 30,
        side: 'centre',
        ground: 'plain',
        small: tall,
      });
}

/** How long the latest requests took, as seen from outside. A bar grows while its request is in progress. */
export function drawDurations(
  { state, nowUs, text, tall }: ObservingMoment,
  { durations }: Layout,
  picture: PictureBuilder,
): void {
  if (!durations) return;
  const { x, z, width, depth, rows, names } = durations;
  const open = [...state.services.get('s1')!.handling.values()].map(({ request, startUs }) => ({
    request,
    durationUs: nowUs - startUs,
    error: false,
  }));
  const latest = [...state.finished, ...state.ending.values(), ...open]
    .sort((a, b) => a.request - b.request)
    .slice(-rows);
  const longestUs = Math.max(350_000, ...latest.map(({ durationUs }) => durationUs));
  picture.island({ id: 'durations/board', outline: block({ x: x + width / 2, z }, width, depth + 0.3), drop: 0.3 });
  latest.forEach(({ request, durationUs, error }, row) => {
    const rowZ = z + depth * ((row + 0.5) / rows - 0.5);
    const length = Math.max(0.05, ((width - names - 0.4) * durationUs) / longestUs);
    picture.solid({
      id: `durations/bar-${row}`,
      shape: 'block',
      x: x + names + 0.2 + length / 2,
      z: rowZ + 0.2,
      width: length,
      depth: 0.4,
      height: 0.24,
      role: error ? 'fail' : 'service',
      shadow: false,
      moves: true,
    });
    picture.label({
      id: `durations/bar-${row}/text`,
      at: { x: x + names / 2 + 0.1, y: 0, z: rowZ },
      text: text('observability.duration', { number: request, ms: Math.round(durationUs / 1000) }),
      role: 'text',
      priority: 32,
      sure: true,
      side: 'centre',
      ground: 'plain',
      small: tall,
    });
  });
}
