/** The types of the arguments of actions, as sliders need them. */
import type { Argument } from '../../models/kernel/model.ts';
import type { SettingSpec } from '../../models/kernel/settings.ts';
import { tableArguments } from './table-arguments.ts';
import type { Acting } from './table-arguments.ts';

const change = 'restart';

/** Its limits are those of a slider's track. The model has the last word on what it accepts. */
export const quantity = (kind: 'integer' | 'number' | 'share' | 'duration', min = 0, max?: number): SettingSpec => ({
  kind,
  change,
  fallback: min,
  min,
  ...(max !== undefined && { max }),
});

/** A name or a payload. It can look like any other type, as in `value=3`. */
export const text: SettingSpec = { kind: 'string', change, fallback: '' };
export const flag: SettingSpec = { kind: 'boolean', change };
export const duration = quantity('duration');
export const share = quantity('share', 0, 1);
/** A position on a ring is less than a full turn. */
export const position = quantity('share', 0, 0.99);
export const factor = quantity('number', 1);

/** A model's upper limits are far beyond the values that teach something, so a track ends near the author's value. */
function trackOf(argument: Argument): SettingSpec {
  switch (argument.kind) {
    case 'boolean':
      return flag;
    case 'enum':
      return { kind: 'enum', change, fallback: '', words: argument.words };
    case 'string':
    case 'list':
      return text;
    default: {
      const usual = { share, duration, number: factor, integer: quantity('integer', Math.max(0, argument.min ?? 0)) };
      return { ...usual[argument.kind], ...argument.track } as SettingSpec;
    }
  }
}

/** The type of an argument for a slider. Undefined if the action does not declare such an argument. */
export function declaredType(concept: Acting, action: string, name: string): SettingSpec | undefined {
  const inTable = new Map(Object.entries(tableArguments(concept, action) ?? {})).get(name);
  if (inTable) return trackOf(inTable);

  const [own, other] = new Set(
    [...(concept.protocol?.roles.values() ?? [])].flatMap(({ actions }) => actions.get(action) ?? []),
  );
  // If two roles each define the action, only the run knows whose declaration applies.
  return other ? undefined : new Map(Object.entries(own?.args ?? {})).get(name);
}
