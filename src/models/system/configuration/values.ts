/** Parses the attributes of parts and links, and converts them to configuration values. */
import { configEntry } from '../../kernel/optional-config.ts';
import type { SettingSpec, SettingValue } from '../../kernel/settings.ts';
import { attributeOf, fallbackOf, parseSetting, wordsOf } from '../../kernel/settings.ts';
import { kindsWith, linkSettings } from './settings.ts';
import type { Problem } from './problems.ts';

export type Values = Readonly<Record<string, SettingValue>>;
type Specs = ReadonlyMap<string, SettingSpec>;

/** A setting's configuration key and value. Parts and links have no lists, so the value is a single one. */
export const configured = configEntry as (
  ...setting: Parameters<typeof configEntry>
) => readonly [string, SettingValue];

/** Converts all settings in a table to configuration values, using defaults for those not given. */
export const filled = (specs: Specs, values: Values): Values =>
  Object.fromEntries(
    [...specs]
      .filter(([name, spec]) => !spec.isOptional || name in values)
      .map(([name, spec]) => configured(name, spec, values[name] ?? fallbackOf(spec))),
  );

/** Like `filled`, but without defaults. */
export const given = (specs: Specs, values: Values): Values =>
  Object.fromEntries(Object.entries(values).map(([name, value]) => configured(name, specs.get(name)!, value)));

/** A parsed value, or its fallback if there was a problem. Undefined means the default. */
export interface Read {
  readonly value: SettingValue | undefined;
  readonly problem?: Problem;
}

/** Normalizes `900/s`, `900 rps`, `2k`, `2e3` and `4 workers` to plain numbers. */
export function withoutUnit(text: string, attribute: string, { kind }: SettingSpec): string {
  if (kind !== 'number' && kind !== 'integer') return text;
  const bare = text
    .replace(/\s*(?:rps|qps|(?:req(?:uest)?s?|calls?)?\s*(?:\/|per|a)\s*s(?:ec(?:ond)?)?)\s*$/i, '')
    .replace(/^([\d.,]+)\s*([a-z]+)$/i, (whole, number: string, word: string) =>
      word.toLowerCase().replace(/s$/, '') === attribute.replace(/s$/, '') ? number : whole,
    );
  const [, digits, power] = /^(\d+(?:\.\d+)?)(?:\s*k|e\+?(\d{1,2}))$/i.exec(bare) ?? [];
  return digits === undefined ? bare : String(Math.min(Number(`${digits}e${power ?? 3}`), Number.MAX_SAFE_INTEGER));
}

export function readValue(place: string, attribute: string, text: string, spec: SettingSpec): Read {
  const { value, fault } = parseSetting(withoutUnit(text, attribute, spec), spec);
  if (fault === undefined) return { value };
  const instead = value ?? fallbackOf(spec);
  const used = spec.kind === 'duration' && instead !== Infinity ? shortest(Number(instead)) : textOf(instead, spec);
  return {
    value,
    problem: {
      place,
      value: written(attribute, text),
      code: 'value',
      values: { attribute, allowed: allowedBy(spec), used },
    },
  };
}

/** Parses attributes according to their specs. Invalid ones are reported, and clamped or omitted. */
export function valuesOf(
  attributes: Readonly<Record<string, string>>,
  specs: Specs,
  place: string,
  tell: (problem: Problem) => void,
): Values {
  const nameOf = (attribute: string): string | undefined =>
    [...specs].find(([name, spec]) => attributeOf(name, spec) === attribute)?.[0];
  const values: Record<string, SettingValue> = {};
  for (const [attribute, text] of Object.entries(attributes)) {
    const name = specs.has(attribute) ? attribute : nameOf(attribute.toLowerCase());
    if (name === undefined) {
      tell(unknownAttributeProblem(place, attribute, text));
      continue;
    }
    const { value, problem } = readValue(place, attribute, text, specs.get(name)!);
    if (value !== undefined) values[name] = value;
    if (problem !== undefined) tell(problem);
  }
  return values;
}

const written = (attribute: string, text: string): string =>
  text === '' ? attribute : `${attribute}="${text.slice(0, 40)}"`;

function unknownAttributeProblem(place: string, attribute: string, text: string): Problem {
  const name = attribute.replace(/-(\w)/g, (_all, letter: string) => letter.toUpperCase());
  const kinds = kindsWith(name).join(', ');
  const value = written(attribute, text);
  // Only clients can set this for all their calls. Other parts set it per link.
  if (Object.hasOwn(linkSettings, name))
    return { place, value, code: 'misplaced', values: { attribute, tag: `<ds-link from="${place}" to="…">` } };
  return kinds === ''
    ? { place, value, code: 'unknown-attribute', values: { attribute } }
    : { place, value, code: 'wrong-kind', values: { attribute, kinds } };
}

/** Formats a value as attribute text. */
export function textOf(value: SettingValue, { kind }: SettingSpec): string {
  if (value === Infinity) return 'never';
  if (kind === 'share') return `${Math.round(Number(value) * 1e8) / 1e6}%`;
  return kind === 'duration' ? `${value}ms` : String(value);
}

/** Formats ms in the largest unit that divides it evenly. */
function shortest(ms: number): string {
  const [unit, size] = units.find(([, each]) => ms >= each && ms % each === 0) ?? ['ms', 1];
  return `${ms / size}${unit}`;
}
const units = [
  ['h', 3_600_000],
  ['min', 60_000],
  ['s', 1000],
] as const;

/** Describes the valid values, for error messages. */
export function allowedBy(spec: SettingSpec): string {
  switch (spec.kind) {
    case 'enum':
      return wordsOf(spec).join(', ');
    case 'share':
      return '0–100%';
    case 'duration':
      return `${shortest(spec.min ?? 0)}–${shortest(spec.max ?? 0)}${spec.never === true ? ', never' : ''}`;
    case 'integer':
    case 'number':
      return `${spec.min ?? 0}–${spec.max ?? ''}`;
    default:
      return 'present or absent';
  }
}
