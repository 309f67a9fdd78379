/** Replays a story to check the claims of its steps and notes. Needs no DOM, and is loaded only if there are claims. */
import { excerpt } from '../../models/kernel/grammar.ts';
import type { Claim } from '../markup/claims.ts';
import { startRun } from '../story.ts';
import type { Story } from '../story.ts';
import type { Phrase } from '../text/strings.ts';
import { failedConditions, readAny, readValue } from './readout-conditions.ts';
import { checkMessage } from './check-message.ts';
import { grammarLoader } from './grammar-loader.ts';
import { measuredAt } from './measured-at.ts';
import { runWhenIdle } from '../run/slices.ts';

export interface FailedClaim {
  readonly claim: Claim;
  readonly phrase: Phrase;
}

/** Bounds the work that a mistyped time, such as `2h` for `2s`, can cause. */
const maxEvents = 2_000_000;

/**
 * Returns one entry for each condition that fails, in order of time.
 *
 * @param endMs - End of the story, or Infinity.
 * @param isWanted - The replay stops early once this returns false.
 */
export async function failedClaims<Config extends object, State>(
  claims: readonly Claim[],
  story: Story<Config, State>,
  endMs: number,
  isWanted: () => boolean = () => true,
): Promise<readonly FailedClaim[]> {
  const { concept } = story;
  const measures = concept.measures ?? {};
  const written = claims.flatMap(({ attribute, expect }) => (attribute === 'data-ds-readout' ? [] : expect));
  const grammar = await grammarLoader(concept as unknown as Story['concept'], written, measures)?.();
  const run = startRun(story);
  const failed: FailedClaim[] = [];
  for (const claim of [...claims].sort((a, b) => a.timeMs - b.timeMs)) {
    const { attribute, expect, timeMs, nextStepMs } = claim;
    const fail = (condition: string, why: Phrase): void => {
      const values = { attribute, value: excerpt(condition), time: nextStepMs ?? timeMs, why };
      const id = nextStepMs === undefined ? 'expect.failed' : 'expect.failed-before-step';
      failed.push({ claim, phrase: checkMessage(id, values) });
    };
    if (timeMs > endMs) {
      fail(expect, checkMessage('expect.after-end', { end: endMs }));
      continue;
    }
    await runWhenIdle(run, timeMs, () => isWanted() && run.timeline.handled < maxEvents);
    if (!isWanted()) return failed;
    if (run.nowMs < timeMs) {
      fail(expect, checkMessage('expect.event-limit', { count: maxEvents }));
      continue;
    }
    const measured = measuredAt(story, run, measures);
    if (attribute === 'data-ds-readout') {
      const found = readValue(expect, measured);
      if ('problem' in found) fail(expect, found.problem);
    } else
      for (const { condition, why } of failedConditions(expect, measured, (each) => readAny(each, measured, grammar)))
        fail(condition, why);
  }
  return failed;
}
