/** Decides what to show of a recording: the window, the lifelines, and the messages that stand out. */
import { groupBy } from '../../models/kernel/group-by.ts';
import type { StripMark } from '../../story/figure/marks.ts';
import { toUs } from '../../story/run/time.ts';
import type { Networked, ShownHandler } from '../../story/notation.ts';
import { contains, extentOf, hasExpired, overlaps } from './recording.ts';
import type {
  Interval,
  Lifeline,
  Partition,
  RecordedMessage,
  RecordedRemark,
  Recording,
  Timeout,
} from './recording.ts';
import type { Replay } from './replay.ts';
import { maxStoryArrows, storyWindow } from './story-window.ts';
import type { StoryOptions } from './story-window.ts';
import { chooseRequest, chooseWindow, instant } from './window.ts';
import type { TimeWindow } from './window.ts';

export interface Excerpt extends TimeWindow {
  readonly lifelines: readonly Lifeline[];
  /** How many lifelines were left out for lack of room. */
  readonly omitted: number;
  readonly hidesClients: boolean;
  readonly isInFigure: boolean;
  /** Whether all nodes are shown, so that it is safe to count or compare them. */
  readonly showsAll: boolean;
  /** The messages drawn as arrows. The others are hairlines. */
  readonly arrows: ReadonlySet<RecordedMessage>;
  /** The arrows of the handler that is shown, or else those that arrive at a violation. They get their labels first. */
  readonly decisive: ReadonlySet<RecordedMessage>;
  /** The timeouts that were running when one of them expired. */
  readonly timeouts: readonly (Timeout & { readonly lane: string })[];
  readonly partitions: readonly Partition[];
  readonly remarks: readonly RecordedRemark[];
  /** Whether the run has dots or bars, which then replace the labels for changes of state. */
  readonly isAnnotated: boolean;
}

export interface ExcerptOptions extends StoryOptions {
  readonly bounds: Partial<Interval>;
  /** The lifelines chosen by the author, in order. Empty to choose automatically. */
  readonly nodes: readonly string[];
  readonly nowUs: number;
  /** The story of the figure that the sequence is in. */
  readonly figure?: Interval | undefined;
  readonly marks?: readonly StripMark[];
  /** The request that the reader has selected. */
  readonly request?: string;
  /** The handler that the reader has stepped to. */
  readonly handler?: ShownHandler<Networked> | undefined;
}

/** The lifelines to choose from. */
export function lifelinesOf({ recording, notation }: Replay, nodes: readonly string[]): readonly Lifeline[] {
  return nodes.length > 0
    ? nodes.flatMap((id) => recording.lifelines.get(id) ?? [])
    : [...recording.lifelines.values()].filter(({ id }) => id !== notation.hiddenClients);
}

function between(lifelines: readonly Lifeline[], messages: readonly RecordedMessage[]): readonly RecordedMessage[] {
  const ids = new Set(lifelines.map(({ id }) => id));
  return messages.filter(({ from, to }) => ids.has(from) && ids.has(to));
}

/**
 * Picks the key messages and, if there are few, non-overlapping example exchanges. At most `max`, in whole exchanges.
 */
function chooseArrows({ messages, fromUs, time }: TimeWindow, nowUs: number, max: number): Set<RecordedMessage> {
  const isStory = ({ style, announces }: RecordedMessage): boolean => announces || style.weight === 'story';
  const story = messages.filter(isStory);
  const isCrowded = story.length > max;
  const arrows = new Set(isCrowded ? [] : story);
  const isExample = (exchange: readonly RecordedMessage[]): boolean => {
    if (isCrowded) return exchange.some(isStory);
    // An error makes more sense with the request that caused it.
    if (exchange.some(isStory)) return !isStory(exchange[0]!);
    return story.length < 6 && exchange.some(({ style }) => style.weight === 'traffic');
  };
  const exchanges = [...groupBy(messages, ({ exchange }) => exchange).values()].filter(isExample);
  const rankOf = (exchange: readonly RecordedMessage[]): number => {
    const [first] = exchange;
    const startsHere = first!.id === first!.exchange && first!.fromUs >= fromUs;
    return 4 * Number(exchange.some(isStory)) + 2 * Number(startsHere) + Number(contains(extentOf(exchange), nowUs));
  };
  // With many to choose from, spread the examples over the window.
  const pauseUs = exchanges.length > 6 ? 3 * time.hopUs : 0;
  const taken: Interval[] = [];
  for (const exchange of exchanges.sort((a, b) => rankOf(b) - rankOf(a))) {
    const extent = extentOf(exchange);
    const isFull = taken.length > 0 && arrows.size + exchange.length > (isCrowded ? max : max / 2);
    if (isFull || taken.some((other) => overlaps(other, extent))) continue;
    taken.push({ ...extent, untilUs: extent.untilUs + pauseUs });
    for (const message of exchange.slice(0, max)) arrows.add(message);
  }
  return arrows;
}

/** Keeps the lifelines that matter most in the window, in their original order. */
function chooseLifelines(
  all: readonly Lifeline[],
  window: TimeWindow,
  arrows: ReadonlySet<RecordedMessage>,
  max: number,
): readonly Lifeline[] {
  const changed = all.filter(({ spans }) => spans.filter((span) => overlaps(span, window)).length > 1);
  const ranked = new Set([
    ...changed.slice(0, max / 2).map(({ id }) => id),
    ...[...arrows, ...window.messages].flatMap(({ from, to }) => [from, to]),
    ...all.map(({ id }) => id),
  ]);
  const kept = [...ranked].slice(0, max);
  return all.filter(({ id }) => kept.includes(id));
}

function isDecisive(
  { id, untilUs, loss }: RecordedMessage,
  { remarks }: Recording,
  { handler }: ExcerptOptions,
): boolean {
  if (handler) return id === handler.arrived || handler.sent.includes(id);
  return !loss && remarks.some(({ kind, fromUs }) => kind === 'alarm' && fromUs === untilUs);
}

function racingTimeouts(lifelines: readonly Lifeline[], window: TimeWindow, showsResets = false): Excerpt['timeouts'] {
  const all = lifelines.flatMap(({ id, timeouts }) =>
    timeouts.filter((timeout) => overlaps(timeout, window)).map((timeout) => ({ ...timeout, lane: id })),
  );
  if (showsResets) return all;
  const expired = all.filter(hasExpired);
  // A timeout that heartbeats keep resetting is not in the race.
  return all.filter(({ fromUs, untilUs }) =>
    expired.some((first) => untilUs >= first.untilUs && fromUs <= (first.fromUs + first.untilUs) / 2),
  );
}

/**
 * @param length - Approximate length of the time axis in px.
 * @param maxLifelines - How many lifelines fit. Those that the author chose are all shown.
 */
export function excerptOf(replay: Replay, options: ExcerptOptions, length: number, maxLifelines: number): Excerpt {
  const { recording, notation, story } = replay;
  const { hiddenClients } = notation;
  const all = lifelinesOf(replay, options.nodes);
  const marks = (options.marks ?? []).map(({ timeMs, text, node }): RecordedRemark => {
    const lane = all.find(({ addresses }) => addresses.includes(node!))?.id;
    return { ...instant(toUs(timeMs)), kind: 'event', lane, role: 'text', label: 'custom-mark', values: { text } };
  });
  const remarks = [...marks, ...recording.remarks];
  const input = {
    ...options,
    run: recording,
    messages: between(all, recording.messages),
    changesUs: [
      ...all.flatMap(({ spans }) => spans.map(({ fromUs }) => fromUs)),
      ...remarks.flatMap(({ fromUs, untilUs }) => [fromUs, untilUs]),
      ...recording.partitions.flatMap(({ fromUs, untilUs }) => [fromUs, untilUs]),
    ].filter((timeUs) => timeUs > recording.fromUs && timeUs < Infinity),
    paceUs: story.concept.pace * 1000,
    length,
  };
  const maxArrows = notation.maxArrows ?? (options.figure ? Math.max(maxStoryArrows, length / 25) : 20 + length / 30);
  const told = options.figure && storyWindow(input, options.figure, all, options);
  const isSparse = told !== undefined && told.messages.length <= maxArrows;
  const window =
    notation.followsRequest && !isSparse ? chooseRequest(input, options.request) : (told ?? chooseWindow(input));
  const arrows = window.request || isSparse ? new Set(window.messages) : chooseArrows(window, options.nowUs, maxArrows);
  const decisive = window.messages.filter((message) => isDecisive(message, recording, options));
  for (const message of decisive) arrows.add(message);
  const talks = (id: string | undefined, among: readonly RecordedMessage[]): boolean =>
    !told || among.some(({ from, to }) => from === id || to === id);
  // A figure has no room for clients that do nothing.
  const cast = all.filter(({ id }) => options.nodes.length > 0 || id !== 'clients' || talks(id, window.messages));
  const lifelines = options.nodes.length > 0 ? all : chooseLifelines(cast, window, arrows, maxLifelines);
  const isShown = (id: string): boolean => lifelines.some((lifeline) => lifeline.id === id);
  // Behind a shared lifeline, callers may avoid the one node that is cut off.
  const isFelt = (partition: Partition): boolean =>
    partition.severed.some((pair) => pair.every(isShown)) ||
    window.messages.some(({ loss, untilUs }) => loss === 'cut' && contains(partition, untilUs));
  const messages = between(lifelines, window.messages);
  return {
    ...window,
    lifelines,
    isInFigure: told !== undefined,
    omitted: cast.length - lifelines.length,
    showsAll: lifelinesOf(replay, []).every(({ id }) => isShown(id) || !talks(id, recording.messages)),
    hidesClients: hiddenClients !== undefined && !isShown(hiddenClients) && talks(hiddenClients, recording.messages),
    messages,
    arrows: new Set(messages.filter((message) => arrows.has(message))),
    decisive: new Set(decisive),
    remarks: remarks.filter((remark) => overlaps(remark, window) && (!remark.lane || isShown(remark.lane))),
    isAnnotated: recording.remarks.some(({ kind }) => kind === 'dot' || kind === 'bar'),
    timeouts: racingTimeouts(lifelines, window, told && options.keepsRoutine),
    partitions: recording.partitions.filter((partition) => overlaps(partition, window) && isFelt(partition)),
  };
}
