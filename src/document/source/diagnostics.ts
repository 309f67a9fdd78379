/** Messages with line numbers. */
import type { Finding, ProblemSink } from '../../story/checks/finding.ts';
import { idsOf, inEnglish } from '../../story/text/message.ts';
import type { Phrase } from '../../story/text/strings.ts';
import { reasonOf } from '../errors.ts';
import type { SourceElement } from './elements.ts';

/** A problem at a line of an author's file. */
export interface SourceProblem {
  readonly line: number;
  readonly text: string;
  /** The `messageIds` that a browser reports for the same problem. Absent for problems that only the CLI can detect. */
  readonly ids?: readonly string[];
  /** It may be intentional, so it does not make `check` fail. */
  readonly isNote?: true;
  /** It names something that `check` did not try. */
  readonly isUntried?: true;
  /** It depends on how the run goes, so it may only follow from a problem in the markup or in an action. */
  readonly mayFollow?: true;
}

/** @param label - The element. It prefixes the message unless the message already names it. */
export function problemOn(
  { line, label = '' }: { readonly line: number; readonly label?: string },
  what: string | Phrase,
): SourceProblem {
  const text = typeof what === 'string' ? what : inEnglish(what);
  return {
    line,
    text: text.includes(label.slice(0, -1)) ? text : `${label} ${text}`,
    ...(typeof what !== 'string' && { ids: idsOf(what) }),
  };
}

export const noteOn: typeof problemOn = (place, what) => ({ ...problemOn(place, what), isNote: true });

export const asUntried = (problem: SourceProblem): SourceProblem => ({ ...problem, isNote: true, isUntried: true });

export function problemOf({ element, phrase, attribute }: Finding): SourceProblem {
  const source = element as SourceElement;
  return problemOn({ label: source.label, line: source.lineOf(attribute) }, phrase);
}

/** Uses the error's `phrase` if it has one, otherwise its message. */
export function problemOnError(element: SourceElement, error: unknown): SourceProblem {
  const { phrase, attribute } = Object(error) as Partial<Finding>;
  return problemOn({ label: element.label, line: element.lineOf(attribute) }, phrase ?? reasonOf(error));
}

/** Collects what a check reports about an element. */
export function collect(element: SourceElement, check: (problems: ProblemSink) => void): SourceProblem[] {
  const found: SourceProblem[] = [];
  check({ report: (_, problem) => found.push(problemOf({ ...problem, element })), clear() {}, clearExcept() {} });
  return found;
}
