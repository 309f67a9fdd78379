import { addDefaults } from '../../story/text/strings.ts';
import type { Translate } from '../../story/text/strings.ts';
import { parameterWords, strings } from '../../languages/en/chart.ts';
import type { ChartSettings } from './chart.settings.ts';
import { problem } from './chart.ts';
import type { Chart, Subject } from './chart.ts';
import { SweepChart } from './sweep-chart.ts';
import { TimeChart } from './time-chart.ts';

addDefaults('en', { ...parameterWords, ...strings });

const unknown = (attribute: string, value: string, choices: readonly string[]) =>
  problem(attribute, 'chart.error.not-in-chart', {
    attribute,
    value,
    choices: choices.filter(Boolean).join(', ') || '–',
  });

/** The author's words, by the id of a diagram or the name of an action. */
function namesIn(written: string, subjects: readonly Subject[]): ReadonlyMap<string, string> {
  const actions = subjects.flatMap(({ story }) => [...story.recipe.actions, ...story.concept.actions]);
  const keys = [...new Set([...subjects.map(({ id }) => id), ...actions.map(({ action }) => action)])];
  const items = written.split(',').filter((item) => item.trim());
  return new Map(
    items.map((item) => {
      const [, key, name] = /^\s*(\S+?)\s*=\s*(.*\S)/s.exec(item) ?? [];
      if (key && name && keys.includes(key)) return [key, name];
      throw unknown(
        'names',
        item.trim(),
        keys.map((each) => each && `${each}=…`),
      );
    }),
  );
}

/**
 * The chart that the attributes describe. It reuses the results of `previous` that are still valid.
 *
 * @throws `BadAttribute`
 */
export function createChart(
  given: readonly Subject[],
  settings: ChartSettings,
  text: Translate,
  previous?: Chart | null,
): Chart {
  const names = namesIn(settings.names, given);
  const baseline = settings.baseline.trim();
  const ids = given.map(({ id }) => id);
  if (baseline && !ids.includes(baseline)) throw unknown('baseline', baseline, ids);
  const subjects = given.map((subject) => ({
    ...subject,
    lineName: names.get(subject.id),
    isBaseline: baseline !== '' && subject.id === baseline,
  }));
  if (settings.vary.trim() !== '') {
    if (settings.until !== Infinity) throw problem('until', 'chart.error.until-in-sweep');
    return new SweepChart(subjects, settings, text, previous instanceof SweepChart ? previous : undefined);
  }
  for (const attribute of ['values', 'target', 'time'] as const)
    if (settings[attribute] !== '' && settings[attribute] !== Infinity)
      throw problem(attribute, 'chart.error.sweep-only', { attribute });
  return new TimeChart(subjects, settings, names, text, previous instanceof TimeChart ? previous : undefined);
}
