/** Comparisons of readouts, with a message for each mistake. */
import { excerpt } from '../../models/kernel/grammar.ts';
import type { Moment } from '../concept.ts';
import { alternativesIn, compare, conditionsIn, valueNamed } from '../text/comparisons.ts';
import type { Measured, Reading, ConditionProblem } from '../text/comparisons.ts';
import { entryOf, held } from '../text/measures.ts';
import type { Measures, Unit } from '../text/measures.ts';
import { message } from '../text/message.ts';
import type { Phrase } from '../text/strings.ts';
import { checkMessage } from './check-message.ts';
import { withMeant } from './did-you-mean.ts';
import { nearest } from './nearest.ts';

export { conditionsIn };
export type { Measured, Reading };

export interface MeasuredMoment extends Measured {
  readonly moment: Moment<unknown>;
}

/** Evaluates any condition that `when` accepts. */
export type Grammar = (
  condition: string,
  measured: MeasuredMoment,
) => { readonly holds: boolean } | { readonly problem: Phrase };

export interface FailedCondition {
  readonly condition: string;
  readonly why: Phrase;
}

const maxLength = 4096;

const examples: { readonly [unit in Unit]?: string } = {
  share: '95%',
  ms: '150ms',
  count: '3',
  ratio: '1.5',
  'per-second': '100',
  'yes-no': 'true',
};

function phraseOf(found: ConditionProblem): Phrase {
  if (found.code === 'invalid-value')
    return checkMessage('expect.invalid-value', { name: found.name, example: examples[found.unit] ?? '' });
  if (found.code !== 'unknown-readout') return checkMessage(`expect.${found.code}`);
  const { name, choices } = found;
  return withMeant(
    checkMessage('expect.unknown-readout', { name: excerpt(name), names: choices.join(', ') }),
    nearest(name, choices),
  );
}

/** For testing names alone, because a node that one run adds is missing from the others. A script has all its names in every run. */
export const withoutValues = <Given extends Measured>(measured: Given): Given =>
  measured.measures[held] ? measured : { ...measured, readouts: {} };

/** The value of a readout, or an error if its name is unknown. */
export function readValue(name: string, measured: Measured) {
  const found = valueNamed(name, measured);
  return 'code' in found ? { problem: phraseOf(found) } : found;
}

/** Evaluates one condition, or returns an error if it is malformed. */
export function readCondition(condition: string, measured: Measured): Reading | { readonly problem: Phrase } {
  const found = compare(condition, measured);
  return 'code' in found ? { problem: phraseOf(found) } : found;
}

/** Whether a condition only compares one readout. A script has no named conditions, so its values may contain “or”. */
export function isComparison(condition: string, measures: Measures): boolean {
  const [, ...others] = alternativesIn(condition);
  const isOne = others.length === 0 || (!!measures[held] && others.some((each) => !/[=<>]/.test(each)));
  // A named condition may be spelled like a readout, as `at-risk` is.
  return isOne && /[=<>]/.test(condition) && entryOf(condition.replace(/\s*[=<>!].*/, ''), measures) !== undefined;
}

/** @param grammar - Absent if all conditions are comparisons. */
export const readAny = (condition: string, measured: MeasuredMoment, grammar: Grammar | undefined) =>
  grammar && !isComparison(condition, measured.measures)
    ? grammar(condition, measured)
    : readCondition(condition, measured);

/** The conditions that are malformed or do not hold. */
export function failedConditions(
  written: string,
  measured: Measured,
  read: (condition: string) => Reading | ReturnType<Grammar> = (each) => readCondition(each, measured),
): readonly FailedCondition[] {
  if (written.length > maxLength) return [{ condition: written, why: message('command.too-long') }];
  const conditions = conditionsIn(written);
  return (conditions.length > 0 ? conditions : ['']).flatMap((condition) => {
    const reading = read(condition);
    if ('problem' in reading) return { condition, why: reading.problem };
    if (reading.holds) return [];
    if (!('name' in reading)) return { condition, why: checkMessage('markup.ends-without', { condition }) };
    return {
      condition,
      why: checkMessage('expect.actual-value', { name: reading.name, actual: reading.actual ?? 'none' }),
    };
  });
}
