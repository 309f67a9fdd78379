import type { Concept } from '../concept.ts';
import type { Recipe } from '../run/recipe.ts';
import { introOf } from './resolve-settings.ts';
import type { ResolvedSettings } from './resolved-settings.ts';
import type { Retelling } from './retelling.ts';

interface Tag {
  readonly concept: Parameters<typeof introOf>[1] & Pick<Concept<object, unknown>, 'questions'>;
  readonly settings: ResolvedSettings;
}

/**
 * The introduction that a run played when it was saved from this tag, and the values that its reader had chosen. An
 * earlier version may have chosen another introduction than the tag has now, and a reader or a script may have changed
 * it. Undefined for any other run. The tag must play an introduction.
 */
export function retellingOfSaved(saved: Recipe, { concept, settings }: Tag): Retelling | undefined {
  const { scenario } = saved;
  if (!concept.scenarios.get(scenario)?.isIntroduction) return undefined;

  const isOfSystem = (name: string): boolean => settings.specs.get(name)?.change !== 'view';
  const isWritten = (name: string): boolean => isOfSystem(name) && settings.textOf(name) !== null;
  const isSubject = (name: string): boolean =>
    concept.subjects?.some((row) => row.scenario === scenario && row.about.includes(name)) === true;
  const entries = Object.entries(saved.settings);
  const differing = entries.filter(([name, value]) => name !== 'scenario' && settings.get(name) !== value);
  // A switch that leads to another subject stays there, even if the reader moves it back to the tag's own value.
  const own = String(settings.get('scenario'));
  const switched = scenario !== own && concept.questions?.[own]?.(settings.values, isWritten)?.name;
  const chosen = [
    ...differing.filter(([name]) => isWritten(name) || isSubject(name)),
    ...entries.filter(([name]) => name === switched && isSubject(name)),
  ];

  const hasSameSystem = chosen.length === 0 && !differing.some(([name]) => isOfSystem(name));
  if (scenario === own && hasSameSystem) return undefined;
  // Only the reader of a tag with subjects can overrule what its author wrote.
  if (chosen.length > 0 && !concept.subjects) return undefined;

  // A run does not save the names that follow from the reader's values.
  const written = settings.written.copy();
  for (const [name, value] of chosen) written.writeValue(name, value);
  const implied = {
    ...(chosen.length > 0 && introOf(written, concept, scenario)?.implied),
    ...Object.fromEntries(entries.filter(([name]) => isOfSystem(name))),
  };
  return { values: Object.fromEntries(chosen), introduction: { scenario, implied } };
}
