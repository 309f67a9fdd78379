/** A mark that has moved on before the reader arrives only pulls the eye away from the words before it. */
import { assert } from '../../../assert.ts';
import { play, teachingSteps } from './played-steps.ts';
import type { TeachingStep } from './played-steps.ts';

const wordsPerSecond = 240 / 60;

const wordsIn = (text: string): string[] => text.match(/\S+/g) ?? [];

/** For each clause: when a reader who starts at the heading reaches its first word, and when its mark ends. */
async function marksOf(step: TeachingStep) {
  const frames = await play(step);
  const clauses = step.request.clauses!;
  const text = wordsIn(step.element.textContent).join(' ');

  let read = 0;
  return clauses.map((clause, at) => {
    const words = wordsIn(clause.text).join(' ');
    const start = text.indexOf(words, read);
    assert.ok(start >= 0, `“${words}” is not in the step`);
    read = start + words.length;

    const nextMs = clauses[at + 1]?.timeMs ?? Infinity;
    const end = frames.find(({ ms }) => ms >= nextMs) ?? frames.at(-1)!;
    return { words, reached: wordsIn(text.slice(0, start)).length / wordsPerSecond, over: end.seconds };
  });
}

describe('a reader of the guide who starts at a step’s heading, at 240 words a minute,', () => {
  for (const step of teachingSteps.filter(({ request }) => request.clauses?.length))
    it(`reaches each clause of #${step.id} before its mark is over`, async () => {
      const missed = (await marksOf(step))
        .filter(({ reached, over }) => reached >= over)
        .map(({ words, reached, over }) => `“${words}” is reached at ${reached} s, but over at ${over.toFixed(2)} s`);
      assert.ok(missed.length === 0, missed.join('\n'));
    });
});
