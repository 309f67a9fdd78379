/** Text that applies to some attempts: the reasons of a challenge, with `slot="why"`, and the answers of a reading step. */
import { excerpt } from '../../models/kernel/grammar.ts';
import { BadAttribute } from '../checks/bad-attribute.ts';
import { attribute as written, withMeant } from '../checks/did-you-mean.ts';
import type { Finding } from '../checks/finding.ts';
import { grammarLoader } from '../checks/grammar-loader.ts';
import { nearest } from '../checks/nearest.ts';
import { conditionsIn, readAny, withoutValues } from '../checks/readout-conditions.ts';
import type { Grammar, MeasuredMoment } from '../checks/readout-conditions.ts';
import type { MarkupElement } from '../markup/element.ts';
import { isOn } from '../markup/parse-step.ts';
import type { Story } from '../story.ts';
import type { Measures } from '../text/measures.ts';
import { message } from '../text/message.ts';
import { withChoices } from './attempt.ts';
import type { Attempt } from './attempt.ts';
import { advice } from './goal.ts';
import { isSameMove } from './solution.ts';

export interface Reason {
  readonly element: MarkupElement;
  /** Conditions, which must all hold. */
  readonly when: readonly string[];
  readonly holds: (measured: MeasuredMoment) => boolean;
  /** The values that the attempt must have, and the moves that it must begin with. */
  readonly after: Attempt;
  /** Whether the author claims that the attempt can no longer be won. */
  readonly isFinal: boolean;
}

const reasonAttributes = ['data-ds-when', 'data-ds-after', 'data-ds-final'];

export const reasonElements = (challenge: MarkupElement): MarkupElement[] =>
  [...challenge.children].filter((child) => child.getAttribute('slot') === 'why');

export const grammarOfReasons = (concept: Story['concept'], elements: readonly MarkupElement[], measures: Measures) =>
  grammarLoader(
    concept,
    elements.map((each) => each.getAttribute('data-ds-when') ?? ''),
    measures,
  );

type ParseAttempt = (attribute: string, written: string) => Attempt;

/** @throws `BadAttribute` */
function readReason(
  element: MarkupElement,
  measured: MeasuredMoment,
  grammar: Grammar | undefined,
  parseAttempt: ParseAttempt,
  attributes: readonly string[],
): Reason {
  // With a misspelled attribute, the reason would explain every loss.
  const unknown = element.getAttributeNames().find((name) => /^data-ds-/.test(name) && !attributes.includes(name));
  if (unknown) {
    const phrase = message('attribute.unknown', {
      tag: element.localName,
      attribute: written(unknown, element.getAttribute(unknown)),
    });
    throw new BadAttribute(unknown, withMeant(phrase, nearest(unknown, attributes)));
  }
  const when = conditionsIn(element.getAttribute('data-ds-when') ?? '');
  for (const test of when) {
    const reading = readAny(test, withoutValues(measured), grammar);
    if ('problem' in reading)
      throw new BadAttribute(
        'data-ds-when',
        advice('challenge.error.invalid', { attribute: 'data-ds-when', value: excerpt(test), why: reading.problem }),
      );
  }
  const after = element.getAttribute('data-ds-after')?.trim();
  return {
    element,
    when,
    holds: (result) =>
      when.map((test) => readAny(test, result, grammar)).every((each) => 'holds' in each && each.holds),
    after: after ? parseAttempt('data-ds-after', after) : { choices: [], moves: [] },
    isFinal: isOn(element.getAttribute('data-ds-final') ?? 'false'),
  };
}

/** The valid reasons in document order, and the mistakes in the others. */
export function readReasons(
  elements: readonly MarkupElement[],
  measured: MeasuredMoment,
  grammar: Grammar | undefined,
  parseAttempt: ParseAttempt,
  attributes: readonly string[] = reasonAttributes,
): { readonly reasons: readonly Reason[]; readonly problems: readonly Finding[] } {
  const reasons: Reason[] = [];
  const problems: Finding[] = [];
  for (const element of elements) {
    try {
      reasons.push(readReason(element, measured, grammar, parseAttempt, attributes));
    } catch (error) {
      if (!(error instanceof BadAttribute)) throw error;
      // A slider reports its own errors.
      if (error.attribute.startsWith('data-ds-'))
        problems.push({ element, attribute: error.attribute, phrase: error.phrase });
    }
  }
  return { reasons, problems };
}

/** The first reason that applies to an attempt, given the readouts at its end. */
export function reasonFor(
  reasons: readonly Reason[],
  authored: Story,
  attempt: Attempt,
  measured: MeasuredMoment,
): Reason | undefined {
  const { settings, actions } = withChoices(authored, attempt).recipe;
  return reasons.find(
    ({ holds, after }) =>
      after.choices.every(
        ({ parameter, value }) => (parameter.action?.read(actions) ?? parameter.read(settings)) === value,
      ) &&
      after.moves.every((move, at) => isSameMove(move, attempt.moves[at])) &&
      holds(measured),
  );
}
