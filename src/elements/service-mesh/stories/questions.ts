/** What the switch of each story compares. */
import type { settings } from '../../../models/service-mesh/settings.ts';
import { faultAbortOf, faultDelayOf, splitOf } from '../../../models/service-mesh/config.ts';
import type { IsWritten } from '../../../story/settings/subject.ts';
import type { ValuesOf } from '../../../story/concept.ts';
import { against, asNumber } from '../../../story/figure/subject-question.ts';
import type { SubjectQuestion, SubjectQuestions } from '../../../story/figure/subject-question.ts';
import type { Id } from '../service-mesh.types.ts';

type Values = ValuesOf<typeof settings>;
type Question = SubjectQuestion<Id>;

const percent: NonNullable<Question['say']> = (share, text) =>
  text('service-mesh.percent', { percent: Math.round(1000 * Number(share)) / 10 });

/** The second version gets half of the calls, or a tenth if it has about half already. */
function canary({ split }: Values): Question {
  const weights = splitOf(split);
  const own = weights[1]!.weight / weights.reduce((sum, { weight }) => sum + weight, 0);
  const other = Math.abs(own - 0.5) < 0.15 ? 0.1 : 0.5;
  const rest = Math.round((100 * (1 - other)) / (weights.length - 1));
  const changed = weights.map(({ version }, at) => `${version}:${at === 1 ? 100 * other : rest}`).join();

  return {
    name: 'split',
    label: 'service-mesh.main.split',
    values: other < own ? [changed, split] : [split, changed],
    say: (value, text) => percent(value === changed ? other : own, text),
  };
}

/** The same fault, in another share of the calls. */
function faults({ faultAbort, faultDelay }: Values): Question {
  const abort = faultAbortOf(faultAbort);
  const [name, written] = abort ? ['faultAbort', faultAbort] : ['faultDelay', faultDelay];
  const own = (abort ?? faultDelayOf(faultDelay))?.share ?? 1;
  const other = own < 0.3 ? 0.5 : 0.1;
  const changed = `${written.split('@')[0]}@${100 * other}%`;

  return {
    name,
    label: 'service-mesh.main.faults',
    values: other < own ? [changed, written] : [written, changed],
    say: (value, text) => percent(value === changed ? other : own, text),
  };
}

function breaker(values: Values, isWritten: IsWritten): Question {
  const { maxEjection, outlierErrors } = values;
  // Below half, neither of a service's two hosts can be ejected.
  if (isWritten('maxEjection') && values.breaker === 'envoy')
    return {
      name: 'maxEjection',
      label: 'service-mesh.main.max-ejection',
      values: maxEjection < 0.5 ? [maxEjection, 0.5] : [0.1, maxEjection],
      say: percent,
    };
  if (isWritten('outlierErrors'))
    return {
      name: 'outlierErrors',
      label: 'service-mesh.column.errors',
      values: outlierErrors < 5 ? [outlierErrors, 7] : [2, outlierErrors],
      say: asNumber,
    };
  return {
    name: 'breaker',
    label: 'service-mesh.main.breaker',
    values: ['envoy', 'classic'],
    say: (value, text) => (value === 'envoy' ? 'Envoy' : text('service-mesh.main.classic')),
  };
}

const retries = (values: Values): Question => ({
  name: 'retries',
  label: 'service-mesh.main.retries',
  values: against(0, values.retries, 2),
  say: asNumber,
});

const toRetries = (values: Values): Question => ({ ...retries(values), changesSubject: true });

export const questions: SubjectQuestions<Values, Id> = {
  intro: toRetries,
  'intro-full': toRetries,
  'intro-split': (values) => (splitOf(values.split).length > 1 ? canary(values) : undefined),
  'intro-faults': faults,
  'intro-breaker': breaker,
  'intro-retries': retries,
  'intro-mtls': ({ mtls }) => ({
    name: 'mtls',
    label: 'service-mesh.padlock',
    values: against('strict', mtls, 'off'),
    say: (value, text) => text(`service-mesh.main.${value as 'strict' | 'permissive' | 'off'}`),
  }),
  'intro-ambient': () => ({
    name: 'mode',
    label: 'service-mesh.main.mode',
    hidesLabel: true,
    values: ['sidecar', 'ambient'],
    say: (value, text) => text(value === 'ambient' ? 'service-mesh.ambient' : 'role.sidecar'),
  }),
};
