/** Answers the questions of the Words and Settings panels. */
import { loadProtocols } from '../check/load-protocols.ts';
import { factsOf } from '../forms/facts.ts';
import type { Question } from '../forms/facts-source.ts';

addEventListener('message', ({ data: { text, index } }: MessageEvent<Question>) => {
  loadProtocols(text)
    .then(() => factsOf(text, index))
    .then(
      (facts) => postMessage({ facts }),
      (error: unknown) => postMessage({ failure: String(error) }),
    );
});
