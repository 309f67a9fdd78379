/** Parses the formats in which site generators take front matter and settings. */
import { parse as parseToml, TomlDate } from 'smol-toml';
import { parse as parseYaml } from 'yaml';
import { scriptValues } from './script-values.ts';

/** @param format - A file extension, or the word that follows `---`. Any that is not known means YAML. */
export function parseData(text: string, format: string): unknown {
  if (format === 'toml') return parseToml(text, { integersAsBigInt: 'asNeeded' });
  if (format === 'json') return JSON.parse(text);
  if (/^(?:[cm]?[jt]s|javascript|node)$/.test(format)) return scriptValues(text);
  // In the failsafe schema every value but null is text, so `title: 1.10` keeps its zero.
  return parseYaml(text, {
    schema: 'failsafe',
    customTags: ['null'],
    merge: true,
    uniqueKeys: false,
    logLevel: 'error',
  });
}

export const isTable = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null && !Array.isArray(value) && !(value instanceof TomlDate);

/** The entries of a table, with their names in lower case, because Hugo ignores case. Any other value has none. */
export const entriesOf = (table: unknown): [name: string, value: unknown][] =>
  isTable(table) ? Object.entries(table).map(([name, value]) => [name.toLowerCase(), value]) : [];

/** The value at a path of names in lower case, such as `build.render`. */
export const valueAt = (table: unknown, path: string): unknown =>
  path.split('.').reduce((value, name) => new Map(entriesOf(value)).get(name), table);

/** A list becomes its items with commas between them, and a table becomes its `name`. */
export function textOf(value: unknown): string {
  if (value instanceof TomlDate) return value.toISOString();
  if (Array.isArray(value)) return value.map(textOf).filter(Boolean).join(', ');
  if (isTable(value)) return textOf(value.name);
  return String(value ?? '')
    .replace(/\s+/g, ' ')
    .trim();
}
