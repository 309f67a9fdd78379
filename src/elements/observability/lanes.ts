/** The three lanes. Each request is a column across them: its log lines, its latency and, if sampled, its trace. */
import { durationOf } from '../../models/observability/durations.ts';
import type { ObservabilityState } from '../../models/observability/state.ts';
import { columnsOf, isWorthFollowing } from '../../models/observability/views.ts';
import type { Column } from '../../models/observability/views.ts';
import type { PictureBuilder, Role } from '../../scene/picture.ts';
import type { Lane, LaneForm, Layout } from './layout.ts';
import { shortId } from './short-id.ts';
import { drawLog, drawMetrics, drawShelf, drawTrace } from './signals.ts';

export interface LaneWords {
  readonly logs: string;
  readonly metrics: string;
  readonly traces: string;
  /** The followed trace's label, or empty for none. */
  readonly thread: string;
}

export type Focus = 'all' | Lane;

interface LaneOptions {
  readonly focus: Focus;
  readonly exemplars: boolean;
  /** The lanes to draw. Those not in focus are drawn empty. */
  readonly shown: readonly Lane[];
}

/** A column and its offset from the lane's left edge. */
export interface Placed {
  readonly column: Column;
  readonly at: number;
  readonly width: number;
}

const tile = 0.4;
const gap = 0.12;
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

export const roleOfLog: Readonly<Record<string, Role>> = { ERROR: 'fail', WARN: 'warn', INFO: 'log' };

/** The request to follow: the selected one, or else the most interesting one that fits in the lanes. */
export function followedIn(state: ObservabilityState, selected: string | null): Column | null {
  const columns = placedIn(state, { word: 0, end: room }).map(({ column }) => column);
  return (
    columns.find(({ traceId, trace }) => trace !== null && `trace:${traceId}` === selected) ?? isWorthFollowing(columns)
  );
}

/** Scales a duration to a chart position between the shortest and longest shown. */
function scaleOf(placed: readonly Placed[]): (durationUs: number) => number {
  const all = placed.map(({ column }) => column.durationUs);
  const least = Math.min(...all),
    most = Math.max(...all, least + 150_000);
  return (durationUs) => 0.1 + (0.8 * (durationUs - least)) / (most - least);
}

/** Clicking any part of a request selects its trace. */
const entryOf = ({ column }: Placed): { entry?: string } =>
  column.trace === null ? {} : { entry: `trace:${column.traceId}` };

/** Whether a request's first log line includes its trace id. */
const namesTrace = ({ column }: Placed): boolean => column.logs[0] !== undefined && column.logs[0].traceId !== null;

/** A column's log lines: as many as fit above its span, most severe first. */
function tilesOf(
  placed: Placed,
  traced: boolean,
): { id: string; at: number; traced?: boolean; entry?: string; role: Role }[] {
  const { column, at, width } = placed;
  const count = Math.min(column.logs.length, Math.max(1, Math.floor((width + gap) / tile)));
  const from = at + (width - count * tile) / 2;
  // Put the log line where the thread starts in the middle.
  const slots = Array.from({ length: count }, (_, slot) => slot);
  if (traced) slots.unshift(...slots.splice(Math.floor(count / 2), 1));
  return column.logs.slice(0, count).map(({ severity }, index) => ({
    id: `${column.request}-${index}`,
    at: from + (slots[index]! + 0.5) * tile,
    role: roleOfLog[severity] ?? 'log',
    ...entryOf(placed),
    ...(traced && index === 0 ? { traced } : {}),
  }));
}

/**
 * Draws the lanes and their contents. A thread joins the `followed` trace to whatever references it: log lines with its
 * id, and the latency sample if exemplars are enabled.
 */
export function drawLanes(
  picture: PictureBuilder,
  { lanes, plate, large }: Layout,
  placed: readonly Placed[],
  followed: Column | null,
  words: LaneWords,
  { focus, exemplars, shown }: LaneOptions,
): void {
  const shows = (lane: Lane): boolean => shown.includes(lane) && (focus === 'all' || focus === lane);
  const { x: left } = lanes.logs;
  const height = scaleOf(placed);
  const isTraced = ({ column }: Placed): boolean => column.request === followed?.request;
  const signalOf = (each: Placed) => ({
    id: String(each.column.request),
    x: left + each.at + each.width / 2,
    traced: isTraced(each),
    ...entryOf(each),
  });
  for (const lane of shown) drawShelf(picture, lane, lanes[lane], words[lane]);
  const leadsToTrace = (each: Placed): boolean => isTraced(each) && namesTrace(each);
  // A listing has the lines, which a row of pages would only repeat in another order.
  if (shows('logs') && !large.includes('logs'))
    for (const { at, ...log } of placed.flatMap((each) => tilesOf(each, leadsToTrace(each))))
      drawLog(picture, lanes.logs, { ...log, x: left + at });
  if (shows('metrics') && !large.includes('metrics'))
    drawMetrics(
      picture,
      lanes.metrics,
      placed.map((each) => ({
        ...signalOf(each),
        share: height(each.column.durationUs),
        traced: exemplars && isTraced(each),
      })),
    );
  if (shows('traces') && !large.includes('traces'))
    for (const each of placed) {
      drawTrace(picture, lanes.traces, signalOf(each), each.width, each.column.trace !== null);
      drawTorn(picture, lanes.traces, each);
    }
  const traced = placed.find(isTraced);
  // A thread would run across the close-ups.
  if (traced === undefined || large.length > 0 || !shown.includes('traces') || (focus !== 'all' && plate.crop)) return;
  const { x } = signalOf(traced);
  const log = left + (tilesOf(traced, true)[0]?.at ?? 0);
  const points = [
    ...(namesTrace(traced) && shown.includes('logs') ? [{ x: log, z: lanes.logs.z }] : []),
    ...(exemplars && shown.includes('metrics') ? [{ x, z: lanes.metrics.z }] : []),
    { x, z: lanes.traces.z },
  ];
  if (points.length < 2) return;
  picture.paint({ form: 'line', id: 'thread', tone: 'text', width: 0.06, dash: 'dots', points });
  // In a close view, the id matters only as the link to a log line.
  if (words.thread === '' || (plate.crop && !shown.includes('logs'))) return;
  // Lanes that have closed up leave no room between them, so a long trace carries its id.
  const onBar = plate.crop &&
    traced.width > 1 && {
      at: { x, y: 0.2, z: lanes.traces.z },
      text: shortId(traced.column.traceId),
      side: 'centre' as const,
      sure: true,
    };
  picture.label({
    id: 'thread/label',
    at: { x, y: 0, z: lanes.traces.z - 1.1 },
    text: words.thread,
    role: 'span',
    priority: 28,
    side: 'right',
    ground: 'pill',
    small: true,
    ...onBar,
  });
}

/** Draws an orphaned fragment of a trace in front of it, unconnected. */
function drawTorn(picture: PictureBuilder, lane: LaneForm, { column, at, width }: Placed): void {
  const [piece] = column.torn;
  if (piece === undefined) return;
  const length = Math.max(0.2, width * Math.min(1, durationOf(piece) / column.durationUs));
  picture.solid({
    id: `torn/${column.request}`,
    shape: 'block',
    x: lane.x + at + width - length / 2,
    z: lane.z + 0.34,
    width: length,
    depth: 0.15,
    height: 0.1,
    role: 'span',
    shadow: false,
  });
}
