/**
 * A setting with `isOptional` reaches its model's configuration through this file, and only if it differs from its
 * default. The configuration is hashed, so this is what lets a new setting keep the hashes of saved runs.
 */
import { microseconds, microsecondsIn, pieces } from './grammar.ts';
import { fallbackOf } from './settings.ts';
import type { GivenSettings, SettingSpec, SettingTable, SettingValue } from './settings.ts';

type Durations = { readonly kind: 'duration' | 'pair' } | { readonly duration: object };

type ValueOf<Spec> = Spec extends { readonly kind: 'boolean' }
  ? boolean
  : Spec extends { readonly kind: 'integer' | 'number' | 'share' | 'duration' }
    ? number
    : Spec extends Durations | { readonly number: object }
      ? readonly number[]
      : Spec extends { readonly kind: 'enum'; readonly words: readonly (infer Word)[] }
        ? Word
        : string;

/** A table's optional settings as fields of a configuration. Durations are in µs, and their names end in `Us`. */
export type OptionalConfig<Table extends SettingTable> = {
  readonly [
    Name in keyof Table & string as Table[Name] extends { readonly isOptional: true }
      ? Table[Name] extends Durations
        ? `${Name}Us`
        : Name
      : never
  ]?: ValueOf<Table[Name]>;
};

/** A setting's key and value in a configuration. */
export function configEntry(
  name: string,
  spec: SettingSpec,
  value: SettingValue,
): readonly [string, SettingValue | readonly number[]] {
  if (spec.kind === 'duration') return [`${name}Us`, value === Infinity ? value : microseconds(value)];
  if (spec.kind === 'pair' || 'duration' in spec) return [`${name}Us`, microsecondsIn(String(value))];
  return [name, 'number' in spec ? pieces(String(value)).map(Number) : value];
}

/** The fields for the optional settings that are not at their defaults. */
export function optionalConfig<Table extends SettingTable>(table: Table, values: GivenSettings): OptionalConfig<Table> {
  return Object.fromEntries(
    Object.entries(table).flatMap(([name, spec]) => {
      const value = values[name] ?? fallbackOf(spec);
      return spec.isOptional && value !== fallbackOf(spec) ? [configEntry(name, spec, value)] : [];
    }),
  ) as OptionalConfig<Table>;
}
