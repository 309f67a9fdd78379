/**
 * Chooses the time range to show. The run is divided into pages that keep related events together, so the drawing stays
 * still while the playhead crosses it.
 */
import { groupBy } from '../../models/kernel/group-by.ts';
import { FoldedTime } from './folded-time.ts';
import { contains, extentOf, overlaps } from './recording.ts';
import type { Interval, RecordedMessage } from './recording.ts';

export interface TimeWindow extends Readonly<Interval> {
  readonly time: FoldedTime;
  readonly messages: readonly RecordedMessage[];
  /** The playhead positions for which this window stays valid. */
  readonly valid: Interval;
  /** The request being followed. */
  readonly request?: string;
  /** Which messages a figure leaves out: only routine ones, or also others. */
  readonly hides?: 'routine' | 'messages' | undefined;
}

export interface WindowInput {
  /** The recorded part of the run. */
  readonly run: Interval;
  readonly messages: readonly RecordedMessage[];
  /** When a lifeline changes its role, or a partition begins or ends. */
  readonly changesUs: readonly number[];
  /** The bounds set by the author. */
  readonly bounds: Partial<Interval>;
  readonly nowUs: number;
  /** Simulated time per second of playback. */
  readonly paceUs: number;
  /** Length of the time axis in px. */
  readonly length: number;
}

type Episode = readonly [first: number, last: number];

/** Where a page starts and ends, and the playhead positions for which it is shown. All in hops. */
interface Page {
  readonly start: number;
  readonly end: number;
  readonly from: number;
  readonly until: number;
}

const always: Interval = { fromUs: 0, untilUs: Infinity };
export const instant = (timeUs: number): Interval => ({ fromUs: timeUs, untilUs: timeUs });

export function medianHopUs(messages: readonly RecordedMessage[]): number {
  return Float64Array.from(messages, ({ fromUs, dueUs }) => dueUs - fromUs).sort()[messages.length >> 1] ?? 0;
}

/** Groups ascending positions into episodes of at most `width`. A longer one is split at a long pause. */
function* episodes(positions: readonly number[], width: number): Generator<Episode> {
  const pauseAfter = (index: number): number => (positions[index + 1] ?? Infinity) - positions[index]!;
  for (let first = 0; first < positions.length;) {
    const start = positions[first]!;
    let last = first;
    for (let index = first; positions[index]! - start <= width; index += 1)
      if (positions[last]! - start < width / 2 || pauseAfter(index) >= 0.9 * pauseAfter(last)) last = index;
    yield [start, positions[last]!];
    first = last + 1;
  }
}

/** The page for a playhead position: one centred on an episode, or one of those that fill the gap before it. */
function pageAt(now: number, all: readonly Episode[], folds: readonly number[], width: number): Page {
  let gapFrom = 0;
  let gapUntil = Infinity;
  for (const [index, [first, last]] of all.entries()) {
    const start = (first + last - width) / 2;
    if (now < start) {
      gapUntil = start;
      break;
    }
    // End the page at a fold, because whatever follows it would be cut off anyway.
    const end = Math.min(start + width, folds.find((fold) => fold > Math.max(last, start + 0.75 * width)) ?? Infinity);
    const until = Math.min(end, all[index + 1]?.[0] ?? Infinity);
    if (now < until) return { start, end, from: Math.max(start, gapFrom), until };
    gapFrom = until;
  }
  // These pages overlap, so that each starts with some context.
  const gap = gapUntil - gapFrom;
  const stride = gap < Infinity ? gap / Math.ceil(gap / (0.8 * width)) : 0.8 * width;
  const from = gapFrom + Math.floor((now - gapFrom) / stride) * stride;
  return { start: from + stride - width, end: from + stride, from, until: from + stride };
}

export function chooseWindow({ run, messages, changesUs, bounds, nowUs, paceUs, length }: WindowInput): TimeWindow {
  // The lower limit keeps a very fast network from turning several pages a second.
  const hopUs = Math.max(medianHopUs(messages), 0.15 * paceUs);
  const ends = [run.fromUs, run.untilUs, bounds.fromUs ?? run.fromUs, bounds.untilUs ?? run.untilUs];
  const time = new FoldedTime([...messages, ...[...changesUs, ...ends].map(instant)], hopUs);
  const first = time.positionOf(run.fromUs);
  const last = time.positionOf(run.untilUs);

  // A hop gets about 23 px on a phone, 40 px in a text column and 50 px on a wide stage. Heavy traffic gets more.
  const messagesPerHop = messages.length / (last - first);
  const width = Math.max(8, Math.min(11.3 + length / 122, (60 + length / 12) / messagesPerHop));
  const story = messages.filter(({ style, announces }) => announces || style.weight === 'story');
  const times = [...changesUs, ...story.flatMap(({ fromUs, untilUs }) => [fromUs, untilUs])];
  const positions = times.sort((a, b) => a - b).map((timeUs) => time.positionOf(timeUs));
  const folds = time.folds.map(({ fromUs }) => time.positionOf(fromUs));
  const page = pageAt(time.positionOf(nowUs), [...episodes(positions, 0.86 * width)], folds, width);

  let start = Math.max(first, Math.min(last - width, page.start));
  if (bounds.fromUs !== undefined) start = time.positionOf(bounds.fromUs);
  else if (bounds.untilUs !== undefined) start = time.positionOf(bounds.untilUs) - width;
  const end = start === page.start ? page.end : start + width;
  const fitsWhole = last - first <= Math.min(1.25 * width, length / 20);
  const shown = {
    fromUs: bounds.fromUs ?? (fitsWhole ? run.fromUs : Math.max(run.fromUs, Math.floor(time.timeAt(start)))),
    untilUs: Math.min(run.untilUs, bounds.untilUs ?? (fitsWhole ? Infinity : Math.ceil(time.timeAt(end)))),
  };
  return {
    ...shown,
    time,
    messages: messages.filter((message) => overlaps(message, shown)),
    valid:
      (bounds.fromUs ?? bounds.untilUs) === undefined
        ? { fromUs: Math.floor(time.timeAt(page.from)), untilUs: Math.ceil(time.timeAt(page.until)) }
        : always,
  };
}

/** Seconds of playback for which a request is shown. Most requests finish in a fraction of that. */
const secondsPerRequest = 3;

/**
 * A window around one request: the given one, or else the one with the most messages among those that started shortly before the
 * playhead. That favours cache misses and retries, which have the most to show.
 */
export function chooseRequest(input: WindowInput, wanted: string | undefined): TimeWindow {
  const { run, bounds, nowUs, paceUs } = input;
  const requests = groupBy(input.messages, ({ exchange }) => exchange);
  const slotUs = secondsPerRequest * paceUs;
  const slotStartUs = Math.floor(nowUs / slotUs) * slotUs;
  const isFixed = (bounds.fromUs ?? bounds.untilUs) !== undefined;
  const fromUs = bounds.fromUs ?? Math.max(0, (bounds.untilUs ?? slotStartUs) - paceUs);
  const period = { fromUs, untilUs: Math.min(bounds.untilUs ?? Infinity, fromUs + paceUs) };
  const distanceOf = ([first]: readonly RecordedMessage[]): number =>
    contains(period, first!.fromUs) ? 0 : Math.abs(first!.fromUs - period.untilUs);
  const messages =
    requests.get(wanted ?? '') ??
    [...requests.values()].sort((a, b) => distanceOf(a) - distanceOf(b) || b.length - a.length)[0];
  if (!messages) return chooseWindow(input);

  const extent = extentOf(messages);
  const hopUs = Math.max(medianHopUs(messages), (extent.untilUs - extent.fromUs) / 60);
  const shown =
    bounds.fromUs !== undefined && bounds.untilUs !== undefined
      ? { fromUs: bounds.fromUs, untilUs: Math.min(run.untilUs, bounds.untilUs) }
      : { fromUs: Math.max(0, Math.floor(extent.fromUs - hopUs / 2)), untilUs: Math.ceil(extent.untilUs + hopUs / 2) };
  const request = messages[0]!.exchange;
  return {
    ...shown,
    time: new FoldedTime(
      [
        ...messages,
        ...[...input.changesUs, shown.fromUs, shown.untilUs].filter((timeUs) => contains(shown, timeUs)).map(instant),
      ],
      hopUs,
    ),
    messages: messages.filter((message) => overlaps(message, shown)),
    valid: isFixed || request === wanted ? always : { fromUs: slotStartUs, untilUs: slotStartUs + slotUs - 1 },
    request,
  };
}
