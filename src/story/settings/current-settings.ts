import type { SettingValues } from '../concept.ts';
import type { Settings } from './settings.ts';

const merged = new WeakMap<SettingValues, { readonly values: SettingValues; readonly result: SettingValues }>();

/**
 * View settings as they are now, and the system's settings as they were at a moment of the run. Returns the same object until
 * either changes, because pictures cache by it.
 */
export function settingsAt({ specs, values }: Settings, then: SettingValues): SettingValues {
  const known = merged.get(then);
  if (known?.values === values) return known.result;
  const result = Object.freeze(
    Object.fromEntries([...specs].map(([name, spec]) => [name, (spec.change === 'view' ? values : then)[name] ?? ''])),
  );
  merged.set(then, { values, result });
  return result;
}
