/** Answers the questions of the Words and Settings panels. */
import { factsOf } from '../forms/facts.ts';
import type { Question } from '../forms/facts-source.ts';

addEventListener('message', ({ data: { text, index } }: MessageEvent<Question>) => {
  factsOf(text, index).then(
    (facts) => postMessage({ facts }),
    (error: unknown) => postMessage({ failure: String(error) }),
  );
});
