/**
 * Chooses the messages of a window that are drawn as arrows. The others are hairlines. The arrows are the story
 * messages (see `isStory`), and some whole exchanges as examples.
 */
import { groupBy } from '../../models/kernel/group-by.ts';
import { contains, extentOf, isStory, overlaps } from './recording.ts';
import type { Interval, RecordedMessage } from './recording.ts';
import type { TimeWindow } from './window.ts';

/** A request and the messages that it causes, in the order they were sent. It is never empty. */
type Exchange = readonly RecordedMessage[];

/** A window with fewer story messages than this also gets examples of ordinary traffic. */
const fewStoryMessages = 6;
/** With more exchanges than this to choose from, the examples are spread over the window. */
const manyExchanges = 6;

/** Whether an exchange is worth showing whole, beside the story messages. */
function isExample(exchange: Exchange, storyCount: number): boolean {
  // A story message such as an error makes more sense with the request that caused it.
  if (exchange.some(isStory)) return !isStory(exchange[0]!);
  return storyCount < fewStoryMessages && exchange.some(({ style }) => style.weight === 'traffic');
}

/** The best example has a story message. After that, it starts in the window, and then it is at the playhead. */
function scoreOf(exchange: Exchange, window: TimeWindow, nowUs: number): number {
  const first = exchange[0]!;
  const startsInWindow = first.id === first.exchange && first.fromUs >= window.fromUs;
  const isAtPlayhead = contains(extentOf(exchange), nowUs);
  return 4 * Number(exchange.some(isStory)) + 2 * Number(startsInWindow) + Number(isAtPlayhead);
}

/** Picks the story messages, and example exchanges that do not overlap. It aims for at most `max` arrows. */
export function chooseArrows(window: TimeWindow, nowUs: number, max: number): Set<RecordedMessage> {
  const { messages, time } = window;
  const storyMessages = messages.filter(isStory);

  // If the story messages alone are too many, only some of their exchanges are shown.
  const isCrowded = storyMessages.length > max;
  const arrows = new Set(isCrowded ? [] : storyMessages);
  // Otherwise they are all shown, and examples are only added while the arrows stay within half of `max`.
  const limit = isCrowded ? max : max / 2;

  const examples = [...groupBy(messages, ({ exchange }) => exchange).values()]
    .filter((exchange) => (isCrowded ? exchange.some(isStory) : isExample(exchange, storyMessages.length)))
    .sort((a, b) => scoreOf(b, window, nowUs) - scoreOf(a, window, nowUs));
  const pauseUs = examples.length > manyExchanges ? 3 * time.hopUs : 0;

  const taken: Interval[] = [];
  for (const exchange of examples) {
    const extent = extentOf(exchange);
    // The best example is shown even if it passes the limit.
    const isFull = taken.length > 0 && arrows.size + exchange.length > limit;
    if (isFull || taken.some((other) => overlaps(other, extent))) continue;

    taken.push({ ...extent, untilUs: extent.untilUs + pauseUs });
    for (const message of exchange.slice(0, max)) arrows.add(message);
  }
  return arrows;
}
