/** Each request is a column across the lanes: its log lines, its latency and, if sampled, its trace. */
import type { ObservabilityState } from '../../../models/observability/state.ts';
import { columnsOf, isArriving, isWorthFollowing } from '../../../models/observability/views.ts';
import type { Column } from '../../../models/observability/views.ts';
import type { ObservingMoment } from '../observability.types.ts';
import type { Lane, Layout } from './layout.ts';

/** A column and its offset from the lane's left edge. */
export interface Placed {
  readonly column: Column;
  readonly at: number;
  readonly width: number;
}

export const tile = 0.4;
export const gap = 0.12;
/** Drawn length of a span, per ms. */
const perMs = 0.0036;

/** The room for columns in the narrowest layout. */
const room = 6.05;

/** Places as many columns as fit, from right to left, newest first. Every layout shows the same ones. */
export function placedIn(state: ObservabilityState, { word, end }: Pick<Layout, 'word' | 'end'>): readonly Placed[] {
  const stretch = (end - word) / room;
  const placed: Placed[] = [];
  let right = room;
  for (const column of columnsOf(state)) {
    const width = Math.max(tile, Math.min(2.6, (column.durationUs / 1000) * perMs));
    if (right < width) break;
    placed.push({ column, at: word + (right - width) * stretch, width: width * stretch });
    right -= width + gap;
  }
  return placed;
}

/** The request to follow: the selected one, or else the most interesting one that fits in the lanes. */
export function followedIn(state: ObservabilityState, selected: string | null): Column | null {
  const columns = placedIn(state, { word: 0, end: room }).map(({ column }) => column);
  const chosen = columns.find(({ traceId, trace }) => trace !== null && `trace:${traceId}` === selected);
  if (chosen) return chosen;
  const best = isWorthFollowing(columns);
  if (!best || !isArriving(state, best)) return best;
  // The previous trace stays open until the next one is complete.
  return isWorthFollowing(columns.filter((column) => !isArriving(state, column))) ?? best;
}

/** A request in words, with the author's name for requests if there is one. */
export function requestName({ settings, text }: ObservingMoment, number: number): string {
  const own = String(settings.requestName ?? '');
  return own ? `${own} ${number}` : text('observability.request-number', { number });
}

/** A request and its duration. */
export function durationWords(
  moment: ObservingMoment,
  { request, durationUs }: Pick<Column, 'request' | 'durationUs'>,
): string {
  const ms = Math.round(durationUs / 1000);
  return moment.settings.requestName
    ? moment.text('observability.named-duration', { request: requestName(moment, request), ms })
    : moment.text('observability.duration', { number: request, ms });
}

export const roleOfLane = { logs: 'log', metrics: 'metric', traces: 'span' } as const;

/** An item in a column. Clicking it selects its trace. One that belongs to the followed trace is outlined. */
export const itemOf = ({ lanes }: Layout, lane: Lane, { column, at, width }: Placed, isTraced: boolean) => ({
  id: `${lane}/${column.request}`,
  x: lanes[lane].x + at + width / 2,
  z: lanes[lane].z,
  role: roleOfLane[lane],
  shadow: false,
  ...(column.trace && { entry: `trace:${column.traceId}` }),
  ...(isTraced && { edge: 'text', contour: 1.5 }),
});

/** The look of most text here: it is written at a place that the layout keeps free. */
export const written = { role: 'text', side: 'centre', ground: 'plain' } as const;

/** Text that starts at its place, so that the lines of a column share one edge. */
export const inColumn = { ...written, side: 'right', priority: 'fact', sure: true } as const;

/** An upright bar of a chart. With more depth, its top would add to its height. */
export const flatBar = { shape: 'block', depth: 0.04, shadow: false } as const;
