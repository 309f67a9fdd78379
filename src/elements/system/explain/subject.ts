import type { Configured } from '../../../models/system/configuration/index.ts';
import type { Story } from '../../../story/story.ts';
import type { Translate } from '../../../story/text/strings.ts';
import { systemOf } from '../description.ts';
import type { Id } from '../system.types.ts';

/** A story's system, with the translator and names used to describe it. */
export interface Subject extends Configured {
  readonly seed: string;
  readonly text: Translate<Id>;
  readonly nameOf: (id: string) => string;
}

export function subjectOf({ recipe, text, nameOf }: Story): Subject {
  const system = systemOf(recipe.settings);
  // Names depend only on the configuration, so no run is needed.
  return { ...system, seed: recipe.seed, text, nameOf: (id) => nameOf(id, { config: system.config }) };
}
