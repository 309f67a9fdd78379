/** Searches for a seed whose run meets an author's condition, such as a split vote within 800 ms. */
import type { Plain } from '../../../models/kernel/model.ts';
import { rootFor } from '../../../story/text/measures.ts';
import { startRun } from '../../../story/story.ts';
import { momentOf } from '../../../story/moment.ts';
import type { Story, StoryRun } from '../../../story/story.ts';
import { settleAtOnce } from '../../../story/figure/settle.ts';

export interface Wish {
  /** Counts the events of a type, such as `raft.leader`, or reads a readout, such as `lastMove.share`. */
  readonly of: 'event' | 'readout';
  readonly name: string;
  /** `least`: reached at some point up to `byMs`. `most`: never exceeded until then. `is`: equal at `byMs`. */
  readonly is: 'least' | 'most' | 'is';
  readonly value: number | string;
  /** Simulated ms. */
  readonly byMs: number;
}

export interface Found {
  readonly seed: number;
  /** When the condition was met. */
  readonly timeMs: number;
}

/** Number of samples up to `byMs`. A seed that reaches a value only between samples is passed over. */
const sampleCount = 40;

/** Resolves a dotted path in the readouts. Undefined if it does not exist yet. */
function read(readouts: Plain, name: string): Plain | undefined {
  let value: Plain | undefined = rootFor(name, readouts);
  for (const part of name.split('.'))
    value =
      typeof value === 'object' && value !== null && Object.hasOwn(value, part)
        ? (value as { readonly [key: string]: Plain })[part]
        : undefined;
  return value;
}

/** The time at which a run meets the condition, or null if it never does. */
function fulfilled(story: Story, run: StoryRun, wish: Wish): number | null {
  let count = 0;
  for (let look = 1; look <= sampleCount; look += 1) {
    // A new run is already past the events at time 0.
    const opening = look === 1 ? run.events(0, 0.001) : [];
    const events = opening.concat(run.advance((wish.byMs * look) / sampleCount, () => false).events);
    const fitting = wish.of === 'event' ? events.filter(({ type }) => type === wish.name) : [];
    count += fitting.length;
    const value = wish.of === 'event' ? count : read(story.concept.readouts(momentOf(story, run)), wish.name);
    if (value === undefined || value === null) continue;
    if (wish.is === 'most' && value > wish.value) return null;
    if (wish.is === 'least' && value >= wish.value)
      return (fitting.at(Number(wish.value) - count - 1)?.timeUs ?? run.timeline.nowUs) / 1000;
    if (look === sampleCount && wish.is !== 'least' && (wish.is === 'most' || String(value) === String(wish.value)))
      return wish.byMs;
  }
  return null;
}

/** Whether a readout exceeds its limit at any instant. This is slow, so it only confirms what the samples suggest. */
function exceeds(story: Story, run: StoryRun, { name, value, byMs }: Wish): boolean {
  let isOver = false;
  run.timeline.watch(() => {
    isOver ||= (read(story.concept.readouts(momentOf(story, run)), name) ?? value) > value;
  });
  run.runOn(byMs, () => !isOver);
  return isOver;
}

/** When a story meets the condition with its own seed, or null if it does not. Its waits must be settled. */
export function whenMet(story: Story, wish: Wish): number | null {
  const timeMs = fulfilled(story, startRun(story), wish);
  const needsProof = timeMs !== null && wish.is === 'most' && wish.of === 'readout';
  return needsProof && exceeds(story, startRun(story), wish) ? null : timeMs;
}

type Results = Generator<{ readonly tried: number; readonly found: Found | null }>;

/**
 * Yields the result for each seed, starting at `from`, until the caller stops.
 *
 * @param story - With ids as targets.
 */
export function* seedsOf(story: Story, wish: Wish, from: number): Results {
  for (let seed = from; ; seed += 1) {
    const seeded = { ...story, recipe: { ...story.recipe, seed: String(seed) } };
    const timeMs = whenMet(settleAtOnce(seeded), wish);
    yield { tried: seed, found: timeMs === null ? null : { seed, timeMs } };
  }
}
