import type { Concept } from '../concept.ts';
import type { Child } from '../markup/element.ts';
import { recipeOf } from '../markup/script.ts';
import { parseTimedChildren } from '../markup/timed-children.ts';
import { resolveSettings } from '../settings/resolve-settings.ts';
import { readSettings, specsOf } from '../settings/specs.ts';
import type { Story } from '../story.ts';
import { nodeNames } from '../text/node-names.ts';
import { addDefaults, translator } from '../text/strings.ts';

/** The story that these attributes and timed children describe, in English. Its targets may still be display names. */
export function storyOf(
  concept: Concept<object, unknown>,
  attributes: ReadonlyMap<string, string>,
  children: readonly Child[] = [],
): Story {
  const specs = specsOf(concept);
  const settings = readSettings(specs, (name) => attributes.get(name));
  const timed = parseTimedChildren(children);
  resolveSettings(settings, concept, { switched: timed.question?.name });
  addDefaults('en', concept.strings);
  const text = translator('en');
  const nameOf = nodeNames(concept, text, String(settings.get('names')));
  const recipe = recipeOf({ concept, settings, children: timed, steps: [] });
  return { concept, specs, recipe, text, nameOf };
}
