/** Writes a search result as the author's element, changing only the attributes that the run needs. */
import { attributeOf } from '../models/kernel/settings.ts';
import { actionLine, decimal, duration, quoted } from '../story/markup/write-markup.ts';
import type { Recipe } from '../story/run/run.ts';
import type { FoundRun } from '../story/search/find.ts';
import { storyOf } from '../story/search/story-of.ts';
import { importedConcepts } from './imports.ts';
import type { Diagram } from './source/diagram.ts';

export const tagOf = ({ figure: { slug } }: Diagram): string => (importedConcepts.has(slug) ? slug : `ds-${slug}`);

export function markupOf(
  diagram: Diagram,
  recipe: Recipe,
  { seed, timeMs, actions }: FoundRun,
  guarantees: readonly string[],
): string {
  const { concept, figure, story } = diagram;
  const attributes = new Map(figure.attributes);
  for (const name of ['time', 'src', 'sync', 'until']) attributes.delete(name);
  const scenario = concept.scenarios.get(story.recipe.scenario);
  if (scenario?.actions.length || scenario?.notes?.length) attributes.set('scenario', 'none');
  // Without its scenario or file, the element needs their settings as attributes.
  const implied = storyOf(concept, attributes).recipe.settings;
  const own = concept.children;
  for (const [name, spec] of story.specs) {
    const value = name === 'seed' ? seed : recipe.settings[name]!;
    if (spec.change === 'view' || /^(?:scenario|src|sync)$/.test(name) || name === own?.setting) continue;
    if (String(value) === String(implied[name])) continue;
    const text =
      typeof value !== 'number' ? String(value) : spec.kind === 'duration' ? duration(value) : decimal(value);
    if (value === false) attributes.delete(attributeOf(name, spec));
    else attributes.set(attributeOf(name, spec), value === true ? '' : text);
  }
  if (timeMs > 0) attributes.set('until', duration(timeMs));
  attributes.set('expect', guarantees.join(' '));

  const tag = tagOf(diagram);
  const start = [tag, ...[...attributes].map(([name, value]) => (value === '' ? name : `${name}=${quoted(value)}`))];
  const parts = own && !attributes.has(own.setting) ? own.markup(String(recipe.settings[own.setting] ?? '')) : [];
  const lines = actions.map((action) => actionLine(action, (name) => name !== 'groups'));
  return [`<${start.join(' ')}>`, ...[...parts, ...lines].map((line) => `  ${line}`), `</${tag}>`].join('\n');
}
