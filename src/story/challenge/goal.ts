/** The goal of a challenge: conditions on readouts, each with a label for readers. */
import { excerpt } from '../../models/kernel/grammar.ts';
import { BadAttribute } from '../checks/bad-attribute.ts';
import { conditionsIn, readCondition } from '../checks/readout-conditions.ts';
import type { Measured } from '../checks/readout-conditions.ts';
import { challengeMessages, strings } from '../../languages/en/challenge.ts';
import { readoutNames } from '../text/measures.ts';
import { defineMessages } from '../text/message.ts';
import { addDefaults } from '../text/strings.ts';
import type { Phrase } from '../text/strings.ts';
import type { StringId } from '../../languages/words.ts';

addDefaults('en', strings);

export const advice = defineMessages(challengeMessages);

export interface Condition {
  /** As in `data-ds-expect`, such as `lostInAll=0`. */
  readonly test: string;
  readonly label: string;
}

/** A condition at one moment, in the reader's language. */
export interface Standing {
  readonly label: string;
  /** "none" while the readout has no value. */
  readonly actual: string;
  /** Such as "under 200 ms". */
  readonly wanted: string;
  readonly holds: boolean;
}

const operatorWords: Readonly<Record<string, StringId>> = {
  '<': 'challenge.under',
  '<=': 'challenge.at-most',
  '>': 'challenge.over',
  '>=': 'challenge.at-least',
  '!=': 'challenge.not',
};

/** The name of the readout that a condition tests. */
export const readoutOf = (test: string): string => test.replace(/\s*(?:[<>!]?=|<|>)[^=<>]*$/, '');

/** `writeLatencyP50<200ms` → "Write latency p50". */
function defaultLabel(test: string): string {
  const words = readoutOf(test)
    .replace(/(?<=[a-z\d])(?=[A-Z])|\./g, ' ')
    .toLowerCase();
  return words.charAt(0).toUpperCase() + words.slice(1);
}

/** A colon without a space after it is part of the value, as in `split=v1:90`. */
export const parseGoal = (written: string): readonly Condition[] =>
  conditionsIn(written).map((item) => {
    const [, test = item, label] = /^(.*?)\s*(?:: |：)\s*(.+)$/.exec(item) ?? [];
    return { test, label: label ?? defaultLabel(test) };
  });

/** @throws `BadAttribute` if there is no condition, or one is invalid. */
export function standings(goal: readonly Condition[], measured: Measured): readonly Standing[] {
  if (goal.length === 0)
    throw new BadAttribute(
      'goal',
      advice('challenge.error.missing-goal', {
        names: readoutNames(measured.measures, measured.readouts, measured.nameOf).join(', '),
      }),
    );
  return goal.map(({ test, label }) => {
    const reading = readCondition(test, measured);
    if ('problem' in reading)
      throw new BadAttribute(
        'goal',
        advice('challenge.error.invalid', { attribute: 'goal', value: excerpt(test), why: reading.problem }),
      );
    const { operator, holds } = reading;
    const [expected = null, actual] = [reading.expected, reading.actual].map((shown) =>
      shown === 'true' || shown === 'false'
        ? measured.text(shown === 'true' ? 'challenge.yes' : 'challenge.no')
        : shown,
    );
    const none = measured.text('challenge.none');
    const value = expected ?? none;
    const words = operatorWords[operator];
    return {
      label,
      actual: actual ?? none,
      wanted: words ? measured.text(words, { value }) : value,
      holds,
    };
  });
}

/** Why a solution loses, or null if it wins. */
export function whyLost(result: readonly Standing[]): Phrase | null {
  const unmet = result.find(({ holds }) => !holds);
  if (!unmet) return null;
  const { label, actual, wanted } = unmet;
  return advice('challenge.error.solution-loses', { label, actual, wanted });
}
