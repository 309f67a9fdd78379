/** Fills a large histogram with its counts and percentiles. */
import { limits, recentMetrics } from '../../../models/observability/alerts.ts';
import type { PictureBuilder } from '../../../scene/picture.ts';
import { shows } from '../../../story/picture/layers.ts';
import type { ObservingMoment } from '../observability.types.ts';
import { written } from './columns.ts';
import type { Part } from './layout.ts';
import { BUCKETS, drawBars, fullPlot, lowPlot, p95Words, xOf } from './metrics.ts';
import type { Plot } from './metrics.ts';
import { drawPiles } from './piles.ts';

/** A count steps aside for a line. */
const beside = (x: number, line: number): number => (x < line ? Math.min(x, line - 0.3) : Math.max(x, line + 0.3));

/** Draws the bars or piles with their counts, and the p95 as a line. */
function drawCounts(moment: ObservingMoment, plot: Plot, isFull: boolean, picture: PictureBuilder): void {
  const { counts, count: all, p50, p95 } = recentMetrics(moment.state);
  if (all === 0) return;
  const piles = isFull ? drawPiles(moment, plot, counts.slice(BUCKETS.first, BUCKETS.last), picture) : null;
  if (!piles) drawBars(plot, counts, -1, picture);
  const lines = (isFull ? [p50, p95] : [p95]).flatMap((ms) => (ms === null ? [] : xOf(plot, ms)));
  const pitch = plot.width / (BUCKETS.last - BUCKETS.first);
  const look = { ...written, small: moment.tall, sure: true };
  counts.slice(BUCKETS.first, BUCKETS.last).forEach((count, bar) => {
    const x = lines.reduce(beside, plot.x + (bar + 0.5) * pitch);
    const at = { x, y: (piles?.[bar] ?? (plot.height * count) / Math.max(...counts)) + 0.3, z: plot.z };
    if (count > 0) picture.label({ ...look, id: `metrics/count-${bar}`, at, text: String(count), priority: 'note' });
  });
  if (p95 === null) return;

  const top = { x: xOf(plot, p95), y: plot.top, z: plot.z + 0.03 };
  const points = [{ ...top, y: 0 }, top];
  picture.paint({ form: 'line', id: 'metrics/p95/line', tone: 'text', width: 0.03, over: true, points });
  picture.label({
    id: 'metrics/p95',
    at: top,
    ...p95Words(moment, p95),
    priority: 'fact',
    side: 'above',
    ground: 'plain',
    strong: true,
  });
}

/** Above the counts, an arrow spans the bars that hold the 95%. */
function drawShare({ state, text, tall }: ObservingMoment, plot: Plot, picture: PictureBuilder): void {
  const { counts, p95 } = recentMetrics(state);
  if (p95 === null) return;
  const pitch = plot.width / (BUCKETS.last - BUCKETS.first);
  const from = xOf(plot, p95);
  const z = plot.z + 0.03;
  const to = Math.min(from - 1, plot.x + pitch * Math.max(0, counts.findIndex(Boolean) - BUCKETS.first));
  const points = [from, to].map((x) => ({ x, y: plot.top - 0.4, z }));
  picture.paint({ form: 'line', id: 'metrics/p95/faster', tone: 'text', arrow: true, points });
  // The words are longer than the shortest arrow, and must not cross the line.
  const at = { x: Math.min(from - 1.4, (to + Math.min(from, xOf(plot, limits.latencyMs))) / 2), y: plot.top - 0.05, z };
  const words = { at, text: text('observability.p95-share') };
  picture.label({ ...written, id: 'metrics/p95/faster', ...words, priority: 'fact', sure: true, small: tall });
}

/** A lower, dashed line marks the median. Its words stay on the left of the p95's line. */
function drawMedian({ state, text, tall }: ObservingMoment, plot: Plot, picture: PictureBuilder): void {
  const { p50, p95 } = recentMetrics(state);
  if (p50 === null || p95 === null) return;
  const id = 'metrics/median';
  const top = { x: xOf(plot, p50), y: plot.top - 1.2, z: plot.z + 0.03 };
  picture.paint({
    form: 'line',
    id,
    tone: 'text',
    width: 0.025,
    dash: 'dash',
    over: true,
    points: [{ ...top, y: 0 }, top],
  });
  const at = { ...top, x: Math.min(top.x, xOf(plot, p95) - 1.5), y: top.y + 0.3 };
  const words = { at, text: text('observability.median', { ms: Math.round(p50) }) };
  picture.label({ ...written, id, ...words, priority: 'fact', strong: true, sure: true, small: tall });
}

export const fillLowHistogram: Part = (moment, layout, _, picture) => {
  if (shows(moment, 'histogram')) drawCounts(moment, lowPlot(layout), false, picture);
};

export const fillFullHistogram: Part = (moment, layout, _, picture) => {
  if (!shows(moment, 'histogram')) return;

  const plot = fullPlot(layout);
  drawCounts(moment, plot, true, picture);
  drawShare(moment, plot, picture);
  drawMedian(moment, plot, picture);
};
