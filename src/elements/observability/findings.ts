/** What each signal reveals, drawn next to its lane: the log line, the p95 with its histogram, and the trace as a waterfall. */
import { limits, recentMetrics } from '../../models/observability/alerts.ts';
import { boundsUs } from '../../models/observability/histogram.ts';
import type { ObservabilityState, Span, StoredTrace } from '../../models/observability/state.ts';
import { nestedSpans, rootCauseOf } from '../../models/observability/views.ts';
import type { Column } from '../../models/observability/views.ts';
import { block } from '../../scene/ground/outlines.ts';
import type { LabelMark, PictureBuilder } from '../../scene/picture.ts';
import { roleOfLog } from './lanes.ts';
import type { Layout } from './layout.ts';
import { shortId } from './short-id.ts';
import { isSparse, isTerse, shows } from '../../story/picture/layers.ts';
import type { ObservingMoment } from './observability.types.ts';

/** The histogram buckets that are shown: nearly all requests take between 25 ms and 2.5 s. */
export const BUCKETS = { first: 3, last: 11 } as const;

export interface WaterfallRow {
  readonly span: Span;
  readonly depth: number;
  /** Start and length, as fractions of the whole trace. */
  readonly from: number;
  readonly share: number;
  readonly ms: number;
}

/** Lists each span below its caller. With more than `most` spans, keeps the root cause and the longest others. */
export function waterfallOf(trace: StoredTrace, most: number): readonly WaterfallRow[] {
  const { spans } = trace;
  const startUs = Math.min(...spans.map((span) => span.startUs));
  const wholeUs = Math.max(1, ...spans.map((span) => span.endUs - startUs));
  const culprit = rootCauseOf(trace);
  const weight = (span: Span): number => (span === culprit ? Infinity : span.endUs - span.startUs);
  const shown = new Set([...spans].sort((a, b) => weight(b) - weight(a)).slice(0, most));
  return nestedSpans(spans)
    .filter(({ span }) => shown.has(span))
    .map(({ span, depth }) => ({
      span,
      depth,
      from: (span.startUs - startUs) / wholeUs,
      share: Math.max(0.02, (span.endUs - span.startUs) / wholeUs),
      ms: Math.round((span.endUs - span.startUs) / 1000),
    }));
}

/** The bucket whose exemplar is the followed request; -1 if there is none. */
export const exemplarBucket = ({ config }: ObservabilityState, followed: Column | null): number =>
  followed?.trace && config.exemplars ? boundsUs.findIndex((bound) => followed.durationUs <= bound) : -1;

/** The text of the largest page: the most severe log line that carries the id of the followed trace. */
export function drawLogLine(
  moment: ObservingMoment,
  { plate, lanes: { logs }, note }: Layout,
  followed: Column | null,
  picture: PictureBuilder,
): void {
  const line = followed?.logs[0];
  if (!line?.traceId || !shows(moment, 'culprit')) return;
  picture.label({
    id: 'logs/line',
    at: { x: logs.x + logs.width * (moment.tall && !plate.crop ? 0.4 : 0.5), y: 0, z: logs.z + note },
    text: `${moment.name(line.service)} · ${line.body}`,
    badge: isTerse(moment) ? line.severity : `${line.severity} ${shortId(line.traceId)}`,
    role: roleOfLog[line.severity] ?? 'log',
    priority: 29,
    side: 'centre',
    ground: 'pill',
    small: true,
  });
}

/** The p95 against its alert threshold. */
export function p95Words({ state, text }: ObservingMoment, p95: number): Pick<LabelMark, 'text' | 'badge' | 'role'> {
  const fires = state.alerts.some(({ name, firing }) => name === 'HighLatency' && firing);
  const [value, limit] = [p95, limits.latencyMs].map((ms) => text('observability.ms', { ms: Math.round(ms) }));
  return {
    text: `p95 ${value} ${Math.round(p95) === limits.latencyMs ? '≈' : p95 > limits.latencyMs ? '>' : '<'} ${limit}`,
    ...(fires && { badge: text('observability.firing') }),
    role: fires ? 'warn' : 'metric',
  };
}

/** A bar for each bucket that is not empty, and a ball on the bucket `exemplar`. */
export function drawBars(
  histogram: NonNullable<Layout['histogram']>,
  counts: readonly number[],
  exemplar: number,
  picture: PictureBuilder,
): void {
  const pitch = histogram.width / (BUCKETS.last - BUCKETS.first);
  const { z } = histogram;
  for (let bucket = BUCKETS.first; bucket < BUCKETS.last; bucket += 1) {
    const x = histogram.x + (bucket - BUCKETS.first + 0.5) * pitch;
    const height = 0.02 + (histogram.height * (counts[bucket] ?? 0)) / Math.max(...counts);
    const bar = { x, z, width: pitch * 0.8, depth: Math.min(0.4, pitch * 0.8), shadow: false };
    // Seen from above, even a flat bar looks like a count.
    if (counts[bucket])
      picture.solid({ ...bar, id: `metrics/bucket-${bucket}`, shape: 'block', height, role: 'metric' });
    if (bucket === exemplar)
      picture.prop({
        id: 'metrics/exemplar',
        body: 'ball',
        x,
        y: height,
        z,
        size: bar.depth / 0.6,
        shadow: false,
        role: 'span',
        edge: 'text',
        contour: 1.5,
      });
  }
}

/** Draws the p95, and the histogram that it is estimated from. */
export function drawLatency(
  moment: ObservingMoment,
  { plate, lanes: { metrics }, note, histogram }: Layout,
  followed: Column | null,
  picture: PictureBuilder,
): void {
  const { state, text } = moment;
  const { counts, p95 } = recentMetrics(state);
  if (p95 === null) return;
  picture.label({
    id: 'metrics/p95',
    at: { x: metrics.x + 2.5, y: 0, z: metrics.z + note },
    ...p95Words(moment, p95),
    priority: 29,
    side: 'centre',
    ground: 'pill',
    small: true,
  });
  if (!histogram || !shows(moment, 'histogram')) return;
  const { z, width } = histogram;
  drawBars(histogram, counts, exemplarBucket(state, followed), picture);
  const middle = { x: histogram.x + width / 2, z };
  picture.island({ id: 'metrics/histogram', outline: block(middle, width + 0.4, 0.75), drop: 0.12 });
  if (plate.crop) return;
  const [from, to] = [BUCKETS.first, BUCKETS.last].map((bucket) => boundsUs[bucket - 1]! / 1000);
  picture.label({
    id: 'metrics/axis',
    at: { ...middle, y: 0, z: z + note },
    text: text('observability.histogram', { from: from!, to: to! }),
    role: 'muted',
    priority: 12,
    side: 'centre',
    ground: 'plain',
    small: true,
  });
}

/** The followed trace, one named row for each span, with the root cause outlined. */
export function drawWaterfall(
  moment: ObservingMoment,
  { waterfall, large }: Layout,
  followed: Column | null,
  picture: PictureBuilder,
): void {
  const { name, text } = moment;
  const { x, z, width, depth, rows, names } = waterfall;
  if (!shows(moment, 'waterfall') || (!followed?.trace && isSparse(moment))) return;
  const outline = block({ x: x + width / 2, z }, width, depth + 0.3);
  picture.island({ id: 'traces/waterfall', outline, drop: 0.8 });
  if (!followed?.trace) return;
  const culprit = shows(moment, 'culprit') ? rootCauseOf(followed.trace) : null;
  const length = width - names - 0.2;
  // The id is what leads from the spans to the log lines above them.
  const id = large.includes('logs') ? `${shortId(followed.traceId)} · ` : '';
  waterfallOf(followed.trace, rows).forEach(({ span, from, share, ms }, row) => {
    const rowZ = z + depth * ((row + 0.5) / rows - 0.5);
    picture.solid({
      id: `traces/span-${row}`,
      shape: 'block',
      x: x + names + (from + share / 2) * length,
      z: rowZ + 0.1,
      width: Math.max(0.1, share * length),
      depth: 0.26,
      height: 0.13,
      role: span.error ? 'fail' : 'span',
      shadow: false,
      entry: `trace:${followed.traceId}`,
      // An outline goes around the top face only, so this bar is flat.
      ...(span === culprit && { edge: 'text', contour: 1.5, z: rowZ, depth: 0.42, height: 0.01 }),
    });
    picture.label({
      id: `traces/span-${row}/text`,
      at: { x: x + names / 2, y: 0, z: rowZ },
      text: `${id}${name(span.service)} ${text('observability.ms', { ms })}`,
      brief: name(span.service),
      role: span === culprit ? 'span' : 'text',
      strong: span === culprit,
      priority: span === culprit ? 33 : 32,
      // The layout keeps a column free for these names.
      sure: true,
      side: 'centre',
      ground: 'plain',
      small: true,
    });
  });
}
