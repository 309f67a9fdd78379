/** Computes the effective settings from the scenario and concept. Shared by the first picture and the live diagram. */
import type { Adjustment, FirstPicture } from '../concept.ts';
import { sidesByIds } from '../text/node-names.ts';
import type { Settings } from './settings.ts';

/**
 * Applies the scenario's values and lets the concept resolve conflicts. Returns the concept's adjustments.
 *
 * @param seed - Seed of the diagram that this one follows, or null.
 */
export function resolveSettings<Config extends object, State>(
  settings: Settings,
  concept: Pick<FirstPicture<Config, State>, 'scenarios' | 'reconcile'>,
  seed: string | null = null,
): readonly Adjustment[] {
  const scenario = concept.scenarios.get(String(settings.get('scenario')));
  settings.useScenario({ ...scenario?.settings, ...(scenario?.seed !== undefined && { seed: String(scenario.seed) }) });
  settings.unadjust();
  for (const [name, { kind }] of settings.specs)
    if (kind === 'groups') {
      const written = String(settings.get(name));
      const sides = sidesByIds(written, String(settings.get('names')));
      if (sides !== written) settings.adjust(name, sides);
    }
  if (seed !== null) settings.adjust('seed', seed);
  const adjustments = concept.reconcile?.(settings.values) ?? [];
  for (const { name, used } of adjustments) settings.adjust(name, used);
  return adjustments;
}
