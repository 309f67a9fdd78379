/** Creates a story from attributes, without a DOM. */
import type { Concept } from '../src/story/concept.ts';
import type { Story } from '../src/story/story.ts';
import { resolveSettings } from '../src/story/settings/resolve-settings.ts';
import { WrittenSettings } from '../src/story/settings/settings.ts';
import { specsOf } from '../src/story/settings/specs.ts';
import { addDefaults, translator } from '../src/story/text/strings.ts';
import type { TimedAction } from '../src/models/kernel/scenario.ts';
import { scenarioFor } from '../src/models/kernel/scenario.ts';
import { bareNames } from './bare-names.ts';

export async function storyOf(
  slug: string,
  written: { readonly [name: string]: string } = {},
  more: readonly TimedAction[] = [],
): Promise<Story> {
  const { concept } = (await import(`../src/elements/${slug}/${slug}.concept.ts`)) as {
    concept: Concept<object, unknown>;
  };
  const specs = specsOf(concept);
  const given = new WrittenSettings(specs);
  for (const [name, value] of Object.entries(written)) given.writeText(name, value);
  const settings = resolveSettings(given, concept);
  addDefaults('en', concept.strings);
  const text = translator('en');
  const scenario = String(settings.get('scenario'));
  const actions = [...scenarioFor(concept, { settings: settings.values })!.actions, ...more];
  const recipe = { settings: settings.values, seed: String(settings.get('seed')), scenario, actions };
  return { concept, specs, recipe, text, nameOf: bareNames((id, state) => concept.defaultName(id, text, state)) };
}
