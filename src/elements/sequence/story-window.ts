/**
 * The window of a sequence inside a figure: the whole story at once, without the routine messages that would bury it.
 * The story is the interval that the figure plays. A message has the weight `story` if its notation finds it important.
 */
import { groupBy } from '../../models/kernel/group-by.ts';
import { FoldedTime } from './folded-time.ts';
import { contains, hasExpired, typeOf } from './recording.ts';
import type { Interval, Lifeline, RecordedMessage } from './recording.ts';
import { instant, medianHopUs } from './window.ts';
import type { TimeWindow, WindowInput } from './window.ts';

/** More arrows than this leave no room for their labels on a phone. */
export const maxStoryArrows = 12;
/** In hops: how much of a silence stays on each side of its fold. A silence is often the lesson, so more is better. */
export const foldMargins = [6, 3, 1.5, 0.8];
export const usualFoldMargin = 3;

export interface StoryOptions {
  readonly keepsRoutine?: boolean;
  /** The types of message that the author chose, each with an optional sender. */
  readonly types?: readonly string[];
  readonly foldMargin?: number;
}

/** The time to show: the story within the author's bounds, or a later page once the playhead has passed its end. */
function pageOf(story: Interval, { bounds, nowUs }: WindowInput): Interval & Pick<TimeWindow, 'valid'> {
  // A later page is as long as the story, and starts with the second half of the page before it.
  const strideUs = Math.ceil((story.untilUs - story.fromUs) / 2);
  const shiftUs = strideUs * Math.ceil((nowUs - story.untilUs) / strideUs);
  if (shiftUs > 0) {
    const untilUs = story.untilUs + shiftUs;
    return { fromUs: story.fromUs + shiftUs, untilUs, valid: { fromUs: untilUs - strideUs + 1, untilUs } };
  }

  // The bounds may not suit the other position of the figure's switch, whose story has another length. The page
  // therefore starts at the first of these that is before its end: the author's bound, the story's start, or 0.
  const endUs = Math.min(bounds.untilUs ?? Infinity, story.untilUs);
  const fromUs = [bounds.fromUs ?? Infinity, story.fromUs].find((timeUs) => timeUs < endUs) ?? 0;
  return { fromUs, untilUs: endUs, valid: { fromUs: 0, untilUs: story.untilUs } };
}

/** Whether a message adds nothing to the last one with the same ends and the same label. */
function repeats({ loss, style, fromUs, dueUs }: RecordedMessage, before: RecordedMessage, isCrowded: boolean) {
  // One loss stands for those that follow it, unless they are important in themselves.
  if (loss && before.loss && style.weight !== 'story') return true;

  // In a crowd, a message that arrives and is not routine stands for one that follows it within three hops.
  const isSoon = fromUs - before.fromUs < 3 * (dueUs - fromUs);
  return isCrowded && isSoon && !before.loss && before.style.weight !== 'routine';
}

function withoutRepeats(messages: readonly RecordedMessage[]): RecordedMessage[] {
  const isCrowded = messages.length > maxStoryArrows;
  const kinds = groupBy(messages, ({ from, to, style }) => JSON.stringify([from, to, style.label, style.values]));
  const repeated = new Set(
    [...kinds.values()].flatMap((alike) =>
      alike.filter((message, index) => index > 0 && repeats(message, alike[index - 1]!, isCrowded)),
    ),
  );
  return messages.filter((message) => !repeated.has(message));
}

/** The messages of one exchange that a story needs: those that are not routine, and those that explain something. */
function neededIn(exchange: readonly RecordedMessage[], lifelines: readonly Lifeline[]): RecordedMessage[] {
  const needed: RecordedMessage[] = [];
  for (const [index, message] of exchange.entries()) {
    const { from, to, style, fromUs, untilUs, loss, announces } = message;
    const receiver = lifelines.find(({ id }) => id === to)!;
    const request = exchange
      .slice(0, index)
      .reverse()
      .find((earlier) => earlier.from === to && earlier.to === from);

    const answersStory = request && request.style.weight !== 'routine' && !announces;
    if (style.weight !== 'routine' || answersStory || loss) needed.push(message);

    // A message that changes the receiver's role is shown with the request that it answers.
    const changesRole = receiver.spans.some((span) => span.fromUs === untilUs);
    if (changesRole) needed.push(message);
    if (changesRole && request) needed.push(request);

    // The last message before a timeout expires is shown with those that were sent together with it.
    const isLastHeard = receiver.timeouts.some((timeout) => hasExpired(timeout) && timeout.fromUs === untilUs);
    if (isLastHeard) needed.push(...exchange.filter((other) => other.fromUs === fromUs));
  }
  return needed;
}

function withoutRoutine(messages: readonly RecordedMessage[], lifelines: readonly Lifeline[]): RecordedMessage[] {
  const distinct = withoutRepeats(messages);
  const exchanges = [...groupBy(distinct, ({ exchange }) => exchange).values()];
  const needed = new Set(exchanges.flatMap((exchange) => neededIn(exchange, lifelines)));
  return distinct.filter((message) => needed.has(message));
}

const hasType = (message: RecordedMessage, types: readonly string[]): boolean =>
  types.includes(typeOf(message)) || types.includes(`${message.from}:${typeOf(message)}`);

function hiddenKind(all: readonly RecordedMessage[], shown: ReadonlySet<RecordedMessage>): TimeWindow['hides'] {
  const hidden = all.filter((message) => !shown.has(message));
  if (hidden.length === 0) return undefined;
  return hidden.every(({ style }) => style.weight === 'routine') ? 'routine' : 'messages';
}

/** The usual time of a message. A window without any counts as 12 hops, and none counts as more than 10,000. */
function hopIn(messages: readonly RecordedMessage[], durationUs: number): number {
  return Math.max(medianHopUs(messages) || durationUs / 12, durationUs / 1e4, 1);
}

export function storyWindow(
  input: WindowInput,
  story: Interval,
  lifelines: readonly Lifeline[],
  { keepsRoutine = false, types = [], foldMargin: margin = usualFoldMargin }: StoryOptions,
): TimeWindow {
  const page = pageOf(story, input);
  const fromUs = Math.max(page.fromUs, input.run.fromUs);
  const untilUs = Math.min(page.untilUs, input.run.untilUs);

  const inside = input.messages.filter((message) => message.untilUs > fromUs && message.fromUs < untilUs);
  const relevant = keepsRoutine ? inside : withoutRoutine(inside, lifelines);
  // The author chose the messages for the story, and not for what a reader does after it.
  const usesTypes = types.length > 0 && input.nowUs <= story.untilUs;
  const messages = usesTypes ? relevant.filter((each) => each.untilUs <= untilUs && hasType(each, types)) : relevant;

  const instants = [fromUs, untilUs, ...input.changesUs.filter((timeUs) => contains(page, timeUs))].map(instant);
  const hopUs = hopIn(messages, untilUs - fromUs);
  const time = new FoldedTime([...messages, ...instants], hopUs, { margin, minSilence: 2 * margin + 2 });

  return { fromUs, untilUs, valid: page.valid, time, messages, hides: hiddenKind(inside, new Set(messages)) };
}
