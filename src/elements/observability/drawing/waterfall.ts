/** A trace, opened into its spans. The first picture has no trace, so it does not load this. */
import { ownIntervals, ownTimeOf } from '../../../models/observability/diagnosis.ts';
import { slowTraceUs } from '../../../models/observability/durations.ts';
import type { Span, StoredTrace } from '../../../models/observability/state.ts';
import { nestedSpans, rootCauseOf } from '../../../models/observability/views.ts';
import type { PictureBuilder, SolidMark } from '../../../scene/picture.ts';
import { block } from '../../../scene/shapes.ts';
import { adds, includes, shows } from '../../../story/picture/layers.ts';
import { inColumn, requestName } from './columns.ts';
import { INDENT } from './layout.ts';
import type { Part, Waterfall } from './layout.ts';
import { blamedIn } from './open-trace.ts';
import { rowName } from './row-name.ts';

export interface WaterfallRow {
  readonly span: Span;
  readonly depth: number;
  /** Start and length, as fractions of the time axis. */
  readonly from: number;
  readonly share: number;
  readonly ms: number;
}

/**
 * Lists each span below its caller. With more than `most` spans, keeps the root cause and the longest others. The time
 * axis is as long as the trace, or as `leastUs` if that is longer.
 */
export function waterfallOf(trace: StoredTrace, most: number, leastUs = 1): readonly WaterfallRow[] {
  const { spans } = trace;
  const startUs = Math.min(...spans.map((span) => span.startUs));
  const wholeUs = Math.max(leastUs, ...spans.map((span) => span.endUs - startUs));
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

/** The opacity of a span while it waits for its calls. A caller's bar is the longest even if it did little itself. */
const WAITING = 0.3;

/** Solid pieces on a pale bar, which starts at its `x`. */
function drawOwnWork(bar: SolidMark, span: Span, picture: PictureBuilder, spans: readonly Span[]): void {
  const perUs = bar.width / (span.endUs - span.startUs);
  ownIntervals(span, spans).forEach(({ startUs, endUs }, at) => {
    const x = bar.x + ((startUs + endUs) / 2 - span.startUs) * perUs;
    // Faces in the same plane as the bar's would flicker in 3D.
    const size = { y: 0.01, width: (endUs - startUs) * perUs + 0.01, depth: bar.depth! + 0.02 };
    picture.solid({ ...bar, id: `${bar.id}-${at}`, x, ...size });
  });
}

/** The followed trace, one named row for each span, with the root cause outlined. */
export const waterfallPart =
  ({ namesRequest = true }: Waterfall): Part =>
  (moment, { boardOf, spans, line, views, lanes, isFitted, isLong, word }, followed, picture) => {
    const { text } = moment;
    if (!shows(moment, 'waterfall')) return;
    const board = boardOf('traces', spans);
    if (!followed?.trace) return;
    const culprit = includes(moment, 'culprit') ? blamedIn(moment, followed) : null;
    const nameOf = (service: string): string => rowName(moment, service, isFitted ? 22 : undefined);
    const longest = Math.max(...[...moment.state.services.keys()].map((service) => nameOf(service).length));
    const names = isFitted ? 0.18 * (longest + 9) : isLong ? word : 7.8 * line;
    const length = board.width - names - 0.2;
    // A span would not be seen to grow on an axis that grows with it.
    const grows = adds(moment, 'open-spans');
    const rows = waterfallOf(followed.trace, spans, grows ? slowTraceUs : 1);
    const zOf = (row: number): number => board.z + board.depth * ((row + 0.5) / spans - 0.5);
    // The layout keeps a column free for the names.
    const look = { ...inColumn, small: moment.tall || isFitted || views.length > 2 };
    // Without the columns, nothing else would show that the trace of another request has taken its place.
    if (namesRequest && moment.settings.requestName && !shows(moment, 'columns')) {
      const at = { x: board.x + names + length / 2, y: 0, z: lanes.traces.z };
      picture.label({ ...look, id: 'traces/request', at, side: 'centre', text: requestName(moment, followed.request) });
    }
    // The trace cannot tell when a missing span ran, so its gap is as long as the whole.
    followed.torn.slice(0, spans - rows.length).forEach((piece, at) => {
      const gap = `traces/gap-${at}`;
      const z = zOf(rows.length + at);
      const points = block({ x: board.x + names + length / 2, z }, length, 0.42);
      picture.paint({ form: 'line', id: gap, tone: 'fail', width: 0.04, dash: 'dash', closed: true, points });
      const name = nameOf(nestedSpans(piece.spans)[0]!.span.service);
      const words = { at: { x: board.x + INDENT, y: 0, z }, text: text('observability.no-span', { name }) };
      picture.label({ ...look, id: gap, ...words, role: 'fail', strong: true });
    });
    rows.forEach(({ span, from, share, ms }, row) => {
      const z = zOf(row);
      const isMarked = span === culprit && shows(moment, 'culprit');
      // A stripe leads from the name to its bar.
      const points = block({ x: board.x + board.width / 2, z }, board.width - INDENT, (0.88 * board.depth) / spans);
      picture.paint({ form: 'area', id: `traces/row-${row}`, tone: 'lane', points });
      const waits = ownTimeOf(span, followed.trace!.spans) < span.endUs - span.startUs;
      const bar = {
        shape: 'block',
        // An outline goes around the top face only, so that bar is flat.
        ...(span === culprit ? { z, depth: 0.42, height: 0.01 } : { z: z + 0.08, depth: 0.24, height: 0.1 }),
        ...(grows && span.endUs === moment.nowUs && { moves: true }),
        role: span.error ? 'fail' : 'span',
        shadow: false,
        entry: `trace:${followed.traceId}`,
      } as const;
      const left = board.x + names + from * length;
      const width = share * length;
      picture.solid({
        ...bar,
        id: `traces/span-${row}`,
        x: left + width / 2,
        width: Math.max(0.1, width),
        ...(isMarked && { edge: 'text', contour: 1.5 }),
        ...(waits && { opacity: WAITING }),
      });
      if (waits) drawOwnWork({ ...bar, id: `traces/own-${row}`, x: left, width }, span, picture, followed.trace!.spans);
      picture.label({
        ...look,
        id: `traces/span-${row}/text`,
        at: { x: board.x + INDENT, y: 0, z },
        text: `${nameOf(span.service)} ${text('observability.ms', { ms })}`,
        brief: rowName(moment, span.service),
        ...(isMarked && { role: 'span', strong: true }),
      });
    });
  };
