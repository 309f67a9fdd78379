/** Which fields withhold a post, whether they are in its front matter or come from another file. */
import { entriesOf, isTable, textOf, valueAt } from '../../../document/article/data.ts';
import { timesOf } from '../../../document/article/dates.ts';
import { Computed } from '../../../document/article/script-values.ts';
import { excerpt } from '../../../models/kernel/grammar.ts';
import { isNo, isYes } from './rules.ts';
import type { Layer, ZonesOf } from './rules.ts';

/** What it takes to read a post's dates. */
export interface Calendar {
  readonly nowMs: number;
  readonly language: string;
  readonly zonesOf: ZonesOf;
  /** The fields that tell when the post appears, and when it expires. */
  readonly starts: readonly string[];
  readonly ends: readonly string[];
}

export const usualStarts = ['date', 'publishdate', 'pubdate', 'pubdatetime', 'published'];
export const usualEnds = ['expirydate', 'unpublishdate'];
/** Hugo takes these for the date of a post that has no other. */
export const spareStarts = ['lastmod', 'modified'];

/** Eleventy takes these dates from the file, and Hugo writes the first day of the year 1 for no date. */
const notADate = /^(?:(?:git )?(?:created|last modified)$|0001-01-01)/i;
const dateCure = 'Write it as in 2025-03-01, or as in 2025-03-01T09:00-08:00';

/** A value that is not clearly a no counts, so that a typo does not publish a draft. */
const isSet = (value: unknown): boolean => !isNo(value);

/** The usual code gives `false` only for a draft, and drafts are withheld anyway. */
function mayBeFalse(code: string): boolean {
  const data = /(\w+)\.draft\b/.exec(code)?.[1];
  const readsMore = data && new RegExp(String.raw`\b${data}\.(?!draft\b|permalink|page\b|eleventy)`).test(code);
  const hasOtherCause = readsMore || /draft\s*(?:\|\||or\b)|(?:\|\||\bor)\s+draft/.test(code);
  return /\bfalse\b/.test(code) && (hasOtherCause || !/\bdraft\b/.test(code));
}

const hasNoPage = (setting: string): string => `it has no page of its own (${setting})`;
const rendering = (value: unknown): string | false =>
  !isYes(value) && !/^always$/i.test(textOf(value)) && hasNoPage(`render: ${excerpt(textOf(value))}`);

/** Each gives the reason to withhold a post that has the field. */
const switches = new Map<string, (value: unknown) => string | false>([
  ['draft', (value) => isSet(value) && 'it is a draft'],
  ['published', (value) => isNo(value) && 'it is a draft'],
  ['private', (value) => isSet(value) && 'it is private'],
  ['headless', (value) => isSet(value) && hasNoPage('headless: true')],
  ['build.render', rendering],
  ['_build.render', rendering],
  ['permalink', (value) => /^false$/i.test(textOf(value)) && hasNoPage('permalink: false')],
]);

export const decidingFields = [...switches.keys(), ...usualStarts, ...usualEnds];

function isComputed(name: string, value: unknown): boolean {
  if (name !== 'permalink') return value instanceof Computed;
  return value instanceof Computed ? mayBeFalse(value.code) : /\{[{%]/.test(textOf(value)) && mayBeFalse(textOf(value));
}

function reasonInDate(name: string, value: unknown, calendar: Calendar): string | false {
  // Material for MkDocs has several dates in one field.
  const date = textOf(valueAt(value, 'created') ?? value);
  if (notADate.test(date) || (name === 'published' && isYes(value))) return false;
  const isEnd = calendar.ends.includes(name);
  const subject = `its ${isEnd ? 'expiry date' : 'date'}${date && `, ${excerpt(date)},`}`;
  const areOut = calendar
    .zonesOf(date)
    .flatMap((zone) => timesOf(date, calendar.language, zone))
    .map((ms) => ms > calendar.nowMs !== isEnd);
  if (areOut.length === 0) return `${subject} cannot be read. ${dateCure}`;
  if (!areOut.includes(true)) return false;
  if (areOut.includes(false)) return `${subject} may ${isEnd ? 'have passed' : 'be in the future'}. ${dateCure}`;
  return `${subject} ${isEnd ? 'has passed' : 'is in the future'}`;
}

function reasonInField(name: string, value: unknown, calendar: Calendar): string | false {
  const isDate = calendar.starts.includes(name) || calendar.ends.includes(name);
  if (!isDate && !switches.has(name)) return false;
  if (isComputed(name, value))
    return `its ${name} field is computed by code, which build does not run. Give the field a plain value`;
  return switches.get(name)?.(value) || (isDate && reasonInDate(name, value, calendar));
}

/** The fields that have a value. One in a table has a name such as `build.render`. */
export function fieldsIn(values: unknown, levels = 3): [name: string, value: unknown][] {
  return entriesOf(levels > 0 && values)
    .filter(([, value]) => isTable(value) || textOf(value) !== '')
    .flatMap(([name, value]) => [
      [name, value],
      ...fieldsIn(value, levels - 1).map(([inner, each]): [string, unknown] => [`${name}.${inner}`, each]),
    ]);
}

/** @param layers - The strongest first. A field in one of them hides that field in the later ones. */
export function reasonInLayers(layers: readonly Layer[], calendar: Calendar): string | undefined {
  const hidden = new Set<string>();
  for (const { values, origin, isUncertain } of layers) {
    const fields = fieldsIn(values).filter(([name]) => !hidden.has(name));
    const reason = fields.map(([name, value]) => reasonInField(name, value, calendar)).find(Boolean);
    if (reason) return origin ? `${origin} says that ${reason}` : reason;
    for (const [name] of isUncertain ? [] : fields) hidden.add(name);
  }
  return undefined;
}
