/** Searches for seeds with which a figure, as it is written, meets a condition. */
import type { Diagram } from '../../../document/source/diagram.ts';
import { seedsOf, whenMet } from './run-seeds.ts';
import type { Found, Wish } from './run-seeds.ts';
import { duration } from '../../../story/markup/write-markup.ts';
import { startRun, storyLength } from '../../../story/story.ts';
import { entryOf } from '../../../story/text/measures.ts';
import type { Measures } from '../../../story/text/measures.ts';
import { withIds } from '../../../story/text/node-ids.ts';
import { openingTime } from '../../../story/times.ts';
import { applyEdits, setAttribute } from '../../post/edits.ts';
import { readPost } from '../../post/post.ts';
import { diagramOf } from '../tools/diagram.ts';
import type { OpenWish } from './wish.ts';

export interface SeedOrder {
  readonly text: string;
  readonly figure: number;
  readonly wish: OpenWish;
  readonly from: number;
  readonly to: number;
}

export interface Match extends Found {
  /** It comes before the moment at which the diagram opens, so readers do not see it happen. */
  readonly isEarly: boolean;
}

export interface SeedProgress {
  /** The last seed tried. */
  readonly tried: number;
  /** How much of each run is searched, in simulated ms. */
  readonly byMs: number;
  readonly match: Match | undefined;
}

const mostMatches = 5;
const everyMs = 100;

/** Where playback stops. Infinity if it goes on, as it does after an introduction. */
const endOf = (diagram: Diagram): number => Math.min(diagram.endMs, diagram.rehearsal ? diagram.span!.endMs : Infinity);

async function completed(wish: OpenWish, diagram: Diagram): Promise<Wish> {
  const { story, concept } = diagram;
  const endMs = endOf(diagram);
  const { byMs = endMs < Infinity ? endMs : storyLength(story) } = wish;
  if (byMs > endMs)
    throw new Error(
      `The story ends at ${duration(endMs)}, before ${duration(byMs)}. Search until an earlier time, or set a later until.`,
    );
  const measures: Measures = concept.measures ?? {};
  if (wish.of === 'event' || measures[entryOf(wish.name, measures) ?? ''] !== 'name') return { ...wish, byMs };
  const { state } = startRun(story).timeline;
  const { target } = withIds({ action: '', target: String(wish.value) }, concept.nodes(state), story.nameOf.at(state));
  return { ...wish, byMs, value: target };
}

/** Ends after a few matches, or at the last seed. Rejects with a message for the user. */
export async function searchSeeds(order: SeedOrder, send: (progress: SeedProgress) => void): Promise<void> {
  const { text, figure, from, to } = order;
  const post = readPost(text);
  const diagram = await diagramOf(text, figure);
  const { story } = diagram;
  const wish = await completed(order.wish, diagram);

  /** A seed can also move the end of the story, so a match counts only if it holds in the text that the author gets. */
  async function confirm(seed: number): Promise<Match | undefined> {
    const edits = setAttribute(post, post.figures[figure]!, 'seed', String(seed));
    const written = await diagramOf(applyEdits(text, edits), figure);
    const timeMs = whenMet(written.story, wish);
    if (timeMs === null || timeMs > endOf(written)) return undefined;
    return { seed, timeMs, isEarly: timeMs < (written.plan.steps[0]?.atMs ?? openingTime(written)) };
  }

  let matches = 0;
  let sentMs = -Infinity;
  for (const { tried, found } of seedsOf(story, wish, from)) {
    const match = found ? await confirm(tried) : undefined;
    const isLast = (match && ++matches === mostMatches) || tried >= to;
    if (!match && !isLast && performance.now() - sentMs < everyMs) continue;
    sentMs = performance.now();
    send({ tried, byMs: wish.byMs, match });
    if (isLast) return;
  }
}
