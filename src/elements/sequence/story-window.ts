/** The window of a sequence inside a figure: the whole story at once, without the routine messages that would bury it. */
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

export interface StoryOptions {
  readonly keepsRoutine?: boolean;
  /** The types of message that the author chose, each with an optional sender. */
  readonly types?: readonly string[];
  readonly foldMargin?: number;
}

/** Free play after the ending turns pages of the story's length, each starting with half of the last one. */
function pageOf(story: Interval, { bounds, nowUs }: WindowInput): Interval & Pick<TimeWindow, 'valid'> {
  const strideUs = Math.ceil((story.untilUs - story.fromUs) / 2);
  const shiftUs = strideUs * Math.ceil((nowUs - story.untilUs) / strideUs);
  const untilUs = story.untilUs + shiftUs;
  if (shiftUs > 0)
    return { fromUs: story.fromUs + shiftUs, untilUs, valid: { fromUs: untilUs - strideUs + 1, untilUs } };
  // The bounds may not suit the other position of the switch, whose story has another length.
  const endUs = Math.min(bounds.untilUs ?? Infinity, story.untilUs);
  const fromUs = [bounds.fromUs ?? Infinity, story.fromUs].find((timeUs) => timeUs < endUs) ?? 0;
  return { fromUs, untilUs: endUs, valid: { fromUs: 0, untilUs: story.untilUs } };
}

/** Whether a message only repeats the one before it: as a further loss or, in a crowd, within three hops. */
function repeats({ loss, style, fromUs, dueUs }: RecordedMessage, before: RecordedMessage, isCrowded: boolean) {
  if (loss && before.loss && style.weight !== 'story') return true;
  const isSoon = fromUs - before.fromUs < 3 * (dueUs - fromUs);
  return isCrowded && isSoon && !before.loss && before.style.weight !== 'routine';
}

/** The messages that are not routine, their replies, and the routine ones that explain a change. */
function telling(messages: readonly RecordedMessage[], lifelines: readonly Lifeline[]): RecordedMessage[] {
  const kinds = groupBy(messages, ({ from, to, style }) => JSON.stringify([from, to, style.label, style.values]));
  const repeated = new Set(
    [...kinds.values()].flatMap((alike) =>
      alike.slice(1).filter((message, at) => repeats(message, alike[at]!, messages.length > maxStoryArrows)),
    ),
  );
  const rest = messages.filter((message) => !repeated.has(message));
  const kept = new Set<RecordedMessage>();
  for (const exchange of groupBy(rest, (message) => message.exchange).values())
    for (const [at, message] of exchange.entries()) {
      const { from, to, style, untilUs, loss, announces } = message;
      const { spans, timeouts } = lifelines.find(({ id }) => id === to)!;
      const request = exchange
        .slice(0, at)
        .reverse()
        .find((earlier) => earlier.from === to && earlier.to === from);
      const isReply = request && request.style.weight !== 'routine' && !announces;
      const changesRole = spans.some(({ fromUs }) => fromUs === untilUs);
      const isLastHeard = timeouts.some((timeout) => hasExpired(timeout) && timeout.fromUs === untilUs);
      if (style.weight !== 'routine' || isReply || loss || changesRole) kept.add(message);
      if (isLastHeard) for (const each of exchange) if (each.fromUs === message.fromUs) kept.add(each);
      if (changesRole && request) kept.add(request);
    }
  return rest.filter((message) => kept.has(message));
}

export function storyWindow(
  input: WindowInput,
  story: Interval,
  lifelines: readonly Lifeline[],
  { keepsRoutine = false, types = [], foldMargin: margin = 3 }: StoryOptions,
): TimeWindow {
  const page = pageOf(story, input);
  const fromUs = Math.max(page.fromUs, input.run.fromUs);
  const untilUs = Math.min(page.untilUs, input.run.untilUs);
  const inside = input.messages.filter((message) => message.untilUs > fromUs && message.fromUs < untilUs);
  const isChosen = (message: RecordedMessage): boolean =>
    message.untilUs <= untilUs && ['', `${message.from}:`].some((sender) => types.includes(sender + typeOf(message)));
  const told = keepsRoutine ? inside : telling(inside, lifelines);
  // The author chose the messages for the story, and not for what a reader does after it.
  const messages = types.length > 0 && input.nowUs <= story.untilUs ? told.filter(isChosen) : told;
  const shown = new Set(messages);
  const hidden = inside.filter((message) => !shown.has(message));
  const hides = hidden[0] && (hidden.every(({ style }) => style.weight === 'routine') ? 'routine' : 'messages');
  const hopUs = Math.max(medianHopUs(messages) || (untilUs - fromUs) / 12, (untilUs - fromUs) / 1e4, 1);
  const instants = [fromUs, untilUs, ...input.changesUs.filter((timeUs) => contains(page, timeUs))].map(instant);
  const time = new FoldedTime([...messages, ...instants], hopUs, { margin, minSilence: 2 * margin + 2 });
  return { fromUs, untilUs, valid: page.valid, time, messages, hides };
}
