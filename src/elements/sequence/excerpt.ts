/** Decides what to show of a recording: the window, the lifelines, and the messages that stand out. */
import type { StripMark } from '../../story/figure/marks.ts';
import { toUs } from '../../story/run/time.ts';
import type { Networked, ShownHandler } from '../../story/notation.ts';
import { chooseArrows } from './arrows.ts';
import { contains, hasExpired, overlaps } from './recording.ts';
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
import type { TimeWindow, WindowInput } from './window.ts';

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
  /** The timeouts that were running when one of them expired. A figure that keeps its routine messages has all. */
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

const involves = (messages: readonly RecordedMessage[], id: string): boolean =>
  messages.some(({ from, to }) => from === id || to === id);

/** The marks of a figure's captions, followed by the remarks of the model. */
function remarksOf(recording: Recording, lifelines: readonly Lifeline[], marks: readonly StripMark[] = []) {
  const ofCaptions = marks.map(({ timeMs, text, node }): RecordedRemark => {
    const lane = lifelines.find(({ addresses }) => addresses.some((address) => address === node))?.id;
    return { ...instant(toUs(timeMs)), kind: 'event', lane, role: 'text', label: 'custom-mark', values: { text } };
  });
  return [...ofCaptions, ...recording.remarks];
}

/** When a role changes, and when a remark or a partition begins or ends. */
function changeTimes(recording: Recording, lifelines: readonly Lifeline[], remarks: readonly Interval[]): number[] {
  const ofRoles = lifelines.flatMap(({ spans }) => spans.map(({ fromUs }) => fromUs));
  const ofOthers = [...remarks, ...recording.partitions].flatMap(({ fromUs, untilUs }) => [fromUs, untilUs]);
  return [...ofRoles, ...ofOthers].filter((timeUs) => timeUs > recording.fromUs && timeUs < Infinity);
}

/** The window, and those of its messages that are drawn as arrows. */
function windowAndArrows(
  { notation }: Replay,
  input: WindowInput,
  lifelines: readonly Lifeline[],
  options: ExcerptOptions,
): { window: TimeWindow; arrows: Set<RecordedMessage> } {
  const { figure, request, nowUs } = options;
  const usualMax = figure ? Math.max(maxStoryArrows, input.length / 25) : 20 + input.length / 30;
  const maxArrows = notation.maxArrows ?? usualMax;

  // A figure shows its whole story with an arrow for each message, if they are few enough.
  const ofStory = figure && storyWindow(input, figure, lifelines, options);
  if (ofStory && ofStory.messages.length <= maxArrows) return { window: ofStory, arrows: new Set(ofStory.messages) };

  const window = notation.followsRequest ? chooseRequest(input, request) : (ofStory ?? chooseWindow(input));
  return { window, arrows: window.request ? new Set(window.messages) : chooseArrows(window, nowUs, maxArrows) };
}

/** Keeps the lifelines that matter most in the window, in their original order. */
function chooseLifelines(
  all: readonly Lifeline[],
  window: TimeWindow,
  arrows: ReadonlySet<RecordedMessage>,
  max: number,
): readonly Lifeline[] {
  // Up to half of the places go to nodes that change their role, and the others to those that send or receive.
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

function racingTimeouts(lifelines: readonly Lifeline[], window: TimeWindow, showsResets: boolean): Excerpt['timeouts'] {
  const all = lifelines.flatMap(({ id, timeouts }) =>
    timeouts.filter((timeout) => overlaps(timeout, window)).map((timeout) => ({ ...timeout, lane: id })),
  );
  if (showsResets) return all;

  // A timeout is in the race if it runs through the second half of one that expires. One that keeps being reset is not.
  const expired = all.filter(hasExpired);
  return all.filter(({ fromUs, untilUs }) =>
    expired.some((first) => untilUs >= first.untilUs && fromUs <= (first.fromUs + first.untilUs) / 2),
  );
}

/** Whether a partition makes a difference to the lifelines that are shown. */
function isFelt(partition: Partition, window: TimeWindow, isShown: (id: string) => boolean): boolean {
  // Behind a shared lifeline, callers may avoid the one node that is cut off.
  const separatesLifelines = partition.severed.some((pair) => pair.every(isShown));
  return (
    separatesLifelines || window.messages.some(({ loss, untilUs }) => loss === 'cut' && contains(partition, untilUs))
  );
}

/**
 * @param length - Approximate length of the time axis in px.
 * @param maxLifelines - How many lifelines fit. Those that the author chose are all shown.
 */
export function excerptOf(replay: Replay, options: ExcerptOptions, length: number, maxLifelines: number): Excerpt {
  const { recording, notation, story } = replay;
  const isInFigure = options.figure !== undefined;
  const all = lifelinesOf(replay, options.nodes);
  const remarks = remarksOf(recording, all, options.marks);

  // Choose the time, and the messages that stand out in it.
  const input = {
    ...options,
    run: recording,
    messages: between(all, recording.messages),
    changesUs: changeTimes(recording, all, remarks),
    paceUs: story.concept.pace * 1000,
    length,
  };
  const { window, arrows } = windowAndArrows(replay, input, all, options);
  const decisive = window.messages.filter((message) => isDecisive(message, recording, options));
  for (const message of decisive) arrows.add(message);

  // Choose the lifelines, unless the author has. A figure has no room for clients that do nothing.
  const isChosenByAuthor = options.nodes.length > 0;
  const dropsClients = isInFigure && !isChosenByAuthor && !involves(window.messages, 'clients');
  const candidates = dropsClients ? all.filter(({ id }) => id !== 'clients') : all;
  const lifelines = isChosenByAuthor ? all : chooseLifelines(candidates, window, arrows, maxLifelines);

  // In a figure, nobody misses a node that never sends or receives.
  const isShown = (id: string): boolean => lifelines.some((lifeline) => lifeline.id === id);
  const isMissed = (id: string): boolean => !isShown(id) && (!isInFigure || involves(recording.messages, id));

  const messages = between(lifelines, window.messages);
  return {
    ...window,
    lifelines,
    isInFigure,
    omitted: candidates.length - lifelines.length,
    showsAll: !lifelinesOf(replay, []).some(({ id }) => isMissed(id)),
    hidesClients: notation.hiddenClients !== undefined && isMissed(notation.hiddenClients),
    messages,
    arrows: new Set(messages.filter((message) => arrows.has(message))),
    decisive: new Set(decisive),
    remarks: remarks.filter((remark) => overlaps(remark, window) && (!remark.lane || isShown(remark.lane))),
    isAnnotated: recording.remarks.some(({ kind }) => kind === 'dot' || kind === 'bar'),
    timeouts: racingTimeouts(lifelines, window, isInFigure && options.keepsRoutine === true),
    partitions: recording.partitions.filter((each) => overlaps(each, window) && isFelt(each, window, isShown)),
  };
}
