/** The whole grammar of `when`, with a message for each mistake. */
import { excerpt } from '../../models/kernel/grammar.ts';
import { attributeOf } from '../../models/kernel/settings.ts';
import type { Moment } from '../concept.ts';
import { conditionsOf } from '../figure/conditions.ts';
import type { Conditions } from '../figure/conditions.ts';
import { allowedOf } from '../settings/allowed-values.ts';
import type { Story } from '../story.ts';
import { alternativesIn } from '../text/comparisons.ts';
import { entryOf, readoutNames } from '../text/measures.ts';
import { message } from '../text/message.ts';
import { checkMessage } from './check-message.ts';
import { withMeant } from './did-you-mean.ts';
import { nearest } from './nearest.ts';
import { readCondition } from './readout-conditions.ts';
import type { Grammar } from './readout-conditions.ts';

/** Null if a condition without alternatives is valid. */
export function conditionProblem(
  condition: string,
  concept: Story['concept'],
  conditions: Conditions<unknown>,
  moment: Moment<unknown>,
  measured = conditions.measure(moment),
) {
  if (conditions.test(condition, moment, measured) !== undefined) return null;
  const settings = new Map(Object.entries(concept.settings).map((entry) => [attributeOf(...entry), entry[1]]));
  const [, name = '', operator = ''] = /^([^=<>!]*?) ?(?:([=<>!]+).*)?$/.exec(condition) ?? [];
  const spec = settings.get(name.toLowerCase());
  const reading = readCondition(condition, measured);
  if (entryOf(name, measured.measures) || !name || /[=<>].+=|[=<>]$/.test(condition))
    return 'problem' in reading ? reading.problem : null;
  if (spec)
    return /^!?=$/.test(operator)
      ? message('command.invalid-value', { name, allowed: allowedOf(spec) })
      : checkMessage('markup.setting-comparison', { name });
  const names = [...readoutNames(measured.measures, measured.readouts, measured.nameOf), ...settings.keys()];
  const why = checkMessage('markup.unknown-condition', { name: excerpt(name) });
  // Most named conditions are only true to their names in one figure, so they are corrected but never listed.
  const meant = nearest(name, operator ? names : conditions.names);
  return meant ? withMeant(why, meant) : checkMessage('markup.choices', { why, names: names.join(', ') });
}

export async function loadGrammar(concept: Story['concept']): Promise<Grammar> {
  const conditions = conditionsOf(concept);
  return (condition, measured) => {
    const { moment } = measured;
    const [problem] = alternativesIn(condition).flatMap(
      (each) => conditionProblem(each, concept, conditions, moment, measured) ?? [],
    );
    return problem ? { problem } : { holds: conditions.test(condition, moment, measured) === true };
  };
}
