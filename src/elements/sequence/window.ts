/**
 * Chooses the time range to show. The run is divided into pages that keep related events together, so the drawing stays
 * still while the playhead crosses it. Positions and widths are in hops of `FoldedTime`.
 *
 *     events        · ·· ·                             ··  · ·
 *     pages      [ an episode ][ filler ][ filler ][ an episode ]
 */
import { groupBy } from '../../models/kernel/group-by.ts';
import { FoldedTime } from './folded-time.ts';
import { contains, extentOf, isStory, overlaps } from './recording.ts';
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

/** The positions of the first and the last of some events that belong together. */
type Episode = readonly [first: number, last: number];

/** In hops. Neighbouring pages may show the same time, but the playhead is only ever on one of them. */
interface Page {
  /** What the page shows. */
  readonly start: number;
  readonly end: number;
  /** The playhead positions for which it is shown. */
  readonly from: number;
  readonly until: number;
}

const always: Interval = { fromUs: 0, untilUs: Infinity };
/** The share of a page that an episode may take, which leaves it a margin on each side. */
const episodeShare = 0.86;
/** The share of a filler page that is new. The rest repeats the page before it, for context. */
const fillerShare = 0.8;
/** Seconds of playback for which a request is shown. Most requests finish in a fraction of that. */
const secondsPerRequest = 3;

export const instant = (timeUs: number): Interval => ({ fromUs: timeUs, untilUs: timeUs });

const isFixed = ({ fromUs, untilUs }: Partial<Interval>): boolean => fromUs !== undefined || untilUs !== undefined;

export function medianHopUs(messages: readonly RecordedMessage[]): number {
  const sorted = Float64Array.from(messages, ({ fromUs, dueUs }) => dueUs - fromUs).sort();
  return sorted[Math.floor(sorted.length / 2)] ?? 0;
}

/**
 * The index of the last event of the episode that begins at `first`. Among the events in the second half of
 * `maxLength`, it prefers a late one before a long pause. If there are none, it is the last one of the first half.
 */
function endOfEpisode(positions: readonly number[], first: number, maxLength: number): number {
  const lengthTo = (index: number): number => (positions[index] ?? Infinity) - positions[first]!;
  const pauseAfter = (index: number): number => (positions[index + 1] ?? Infinity) - positions[index]!;

  let last = first;
  for (let index = first; lengthTo(index) <= maxLength; index += 1) {
    const isTooShort = lengthTo(last) < maxLength / 2;
    const pausesAboutAsLong = pauseAfter(index) >= 0.9 * pauseAfter(last);
    if (isTooShort || pausesAboutAsLong) last = index;
  }
  return last;
}

/** Groups the changes and the messages of the story into episodes of at most `maxLength`. */
function episodesOf({ messages, changesUs }: WindowInput, time: FoldedTime, maxLength: number): Episode[] {
  const timesUs = [...changesUs, ...messages.filter(isStory).flatMap(({ fromUs, untilUs }) => [fromUs, untilUs])];
  const positions = timesUs.sort((a, b) => a - b).map((timeUs) => time.positionOf(timeUs));

  const episodes: Episode[] = [];
  let first = 0;
  while (first < positions.length) {
    const last = endOfEpisode(positions, first, maxLength);
    episodes.push([positions[first]!, positions[last]!]);
    first = last + 1;
  }
  return episodes;
}

/** The page for a playhead position in a gap between episodes. The gap is divided evenly. */
function fillerPage(now: number, gapFrom: number, gapUntil: number, width: number): Page {
  const gap = gapUntil - gapFrom;
  const maxStride = fillerShare * width;
  const stride = gap < Infinity ? gap / Math.ceil(gap / maxStride) : maxStride;
  const from = gapFrom + Math.floor((now - gapFrom) / stride) * stride;
  return { start: from + stride - width, end: from + stride, from, until: from + stride };
}

/** The page for a playhead position: one centred on an episode, or one of those that fill the gap before it. */
function pageAt(now: number, episodes: readonly Episode[], folds: readonly number[], width: number): Page {
  let previousUntil = 0;
  for (const [index, [first, last]] of episodes.entries()) {
    const start = (first + last - width) / 2;
    if (now < start) return fillerPage(now, previousUntil, start, width);

    // End the page at a fold in its last quarter, because whatever follows that would be cut off anyway.
    const lateFold = folds.find((fold) => fold > Math.max(last, start + 0.75 * width)) ?? Infinity;
    const end = Math.min(start + width, lateFold);

    const nextEpisode = episodes[index + 1]?.[0] ?? Infinity;
    const until = Math.min(end, nextEpisode);
    if (now < until) return { start, end, from: Math.max(start, previousUntil), until };
    previousUntil = until;
  }
  return fillerPage(now, previousUntil, Infinity, width);
}

/** The time axis of the whole recorded run. No fold hides a message, a change or one of the author's bounds. */
function foldedTimeOf({ run, messages, changesUs, bounds, paceUs }: WindowInput): FoldedTime {
  // The lower limit keeps a very fast network from turning several pages a second.
  const hopUs = Math.max(medianHopUs(messages), 0.15 * paceUs);
  const endsUs = [run.fromUs, run.untilUs, bounds.fromUs ?? run.fromUs, bounds.untilUs ?? run.untilUs];
  return new FoldedTime([...messages, ...[...changesUs, ...endsUs].map(instant)], hopUs);
}

/** How many hops a page shows on an axis of `length` px. */
function pageWidth(length: number, messagesPerHop: number): number {
  // A hop gets about 23 px on a phone, 40 px in a text column and 50 px on a wide stage. Heavy traffic gets more.
  const usual = 11.3 + length / 122;
  const maxMessages = 60 + length / 12;
  return Math.max(8, Math.min(usual, maxMessages / messagesPerHop));
}

/** Where a page must start to keep one of the author's bounds, if there is any. */
function boundedStart({ fromUs, untilUs }: Partial<Interval>, time: FoldedTime, width: number): number | undefined {
  if (fromUs !== undefined) return time.positionOf(fromUs);
  if (untilUs !== undefined) return time.positionOf(untilUs) - width;
  return undefined;
}

export function chooseWindow(input: WindowInput): TimeWindow {
  const { run, messages, bounds, nowUs, length } = input;
  const time = foldedTimeOf(input);
  const runStart = time.positionOf(run.fromUs);
  const runEnd = time.positionOf(run.untilUs);
  const width = pageWidth(length, messages.length / (runEnd - runStart));

  // Find the page of the playhead, and move it into the run or to the author's bound.
  const folds = time.folds.map(({ fromUs }) => time.positionOf(fromUs));
  const page = pageAt(time.positionOf(nowUs), episodesOf(input, time, episodeShare * width), folds, width);
  const start = boundedStart(bounds, time, width) ?? Math.max(runStart, Math.min(runEnd - width, page.start));
  // A page may end early at a fold, but one that has moved gets the full width.
  const end = start === page.start ? page.end : start + width;
  const timesOf = (from: number, until: number): Interval => ({
    fromUs: Math.floor(time.timeAt(from)),
    untilUs: Math.ceil(time.timeAt(until)),
  });

  // A run that is little longer than a page is shown whole, if that leaves each hop 20 px.
  const fitsWhole = runEnd - runStart <= Math.min(1.25 * width, length / 20);
  const wanted = fitsWhole ? run : timesOf(start, end);
  const shown = {
    fromUs: bounds.fromUs ?? Math.max(run.fromUs, wanted.fromUs),
    untilUs: Math.min(run.untilUs, bounds.untilUs ?? wanted.untilUs),
  };

  return {
    ...shown,
    time,
    messages: messages.filter((message) => overlaps(message, shown)),
    valid: isFixed(bounds) ? always : timesOf(page.from, page.until),
  };
}

/**
 * The request with the most messages among those that start in the second of playback before a time, or at the author's
 * bounds. That favours cache misses and retries, which have the most to show. If none starts then, it is the nearest.
 */
function bestRequest(requests: RecordedMessage[][], { bounds, paceUs }: WindowInput, beforeUs: number) {
  const fromUs = bounds.fromUs ?? Math.max(0, (bounds.untilUs ?? beforeUs) - paceUs);
  const period = { fromUs, untilUs: Math.min(bounds.untilUs ?? Infinity, fromUs + paceUs) };
  const distanceOf = (request: readonly RecordedMessage[]): number => {
    const startUs = request[0]!.fromUs;
    return contains(period, startUs) ? 0 : Math.abs(startUs - period.untilUs);
  };
  return requests.sort((a, b) => distanceOf(a) - distanceOf(b) || b.length - a.length)[0];
}

/** A window around one request: the wanted one, or else a good one from shortly before the playhead. */
export function chooseRequest(input: WindowInput, wanted: string | undefined): TimeWindow {
  const { run, bounds, nowUs, paceUs } = input;

  // Playback is divided into slots, each of which shows one request.
  const slotUs = secondsPerRequest * paceUs;
  const slotStartUs = Math.floor(nowUs / slotUs) * slotUs;
  const slot = { fromUs: slotStartUs, untilUs: slotStartUs + slotUs - 1 };

  const requests = groupBy(input.messages, ({ exchange }) => exchange);
  const messages = requests.get(wanted ?? '') ?? bestRequest([...requests.values()], input, slot.fromUs);
  if (!messages) return chooseWindow(input);

  // The window has half a hop on each side of the request, unless the author gave both bounds.
  const extent = extentOf(messages);
  const hopUs = Math.max(medianHopUs(messages), (extent.untilUs - extent.fromUs) / 60);
  const shown =
    bounds.fromUs !== undefined && bounds.untilUs !== undefined
      ? { fromUs: bounds.fromUs, untilUs: Math.min(run.untilUs, bounds.untilUs) }
      : { fromUs: Math.max(0, Math.floor(extent.fromUs - hopUs / 2)), untilUs: Math.ceil(extent.untilUs + hopUs / 2) };

  const instantsUs = [...input.changesUs, shown.fromUs, shown.untilUs].filter((timeUs) => contains(shown, timeUs));
  const request = messages[0]!.exchange;
  return {
    ...shown,
    time: new FoldedTime([...messages, ...instantsUs.map(instant)], hopUs),
    messages: messages.filter((message) => overlaps(message, shown)),
    valid: isFixed(bounds) || request === wanted ? always : slot,
    request,
  };
}
