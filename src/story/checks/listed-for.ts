/** The `for` attribute of a timeline or presenter, which continues with whichever diagrams it finds. */
import { excerpt } from '../../models/kernel/grammar.ts';
import type { Link } from '../markup/find-diagram.ts';
import { joinMessages, message } from '../text/message.ts';
import type { Phrase } from '../text/strings.ts';
import type { ProblemSink } from './finding.ts';

/** @param ifEmpty - The reason to give if the list is empty and must not be. */
export function listedProblem(written: string, links: readonly Link[], ifEmpty?: Phrase): Phrase | null {
  const problems = links.flatMap(({ id, problem }) =>
    problem ? message(problem === 'missing' ? 'for.unknown-id' : 'for.not-a-diagram', { id: excerpt(id) }) : [],
  );
  if (links.length === 0 && ifEmpty) problems.push(ifEmpty);
  return problems.length > 0 ? message('for.invalid', { value: excerpt(written), why: joinMessages(problems) }) : null;
}

/**
 * Reports the result of `listedProblem`. Null clears the error.
 *
 * @param used - The ids that the element continues with.
 */
export function reportListed(problems: ProblemSink, written: string, phrase: Phrase | null, used = ''): void {
  if (!phrase) return problems.clear('for');
  const value = excerpt(written);
  problems.report('for', { code: 'bad-attribute', topic: `for ${value}`, attribute: 'for', value, used, phrase });
}
