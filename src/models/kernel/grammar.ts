/**
 * Parsers shared by attributes, child elements, actions and configurations. Each returns a value or the reason the text
 * is invalid. They never throw, run in linear time, and check the length of the input before scanning it.
 */

/**
 * Why a value is invalid: bad syntax, out of range, unknown keyword, too long, reversed order, mixed units, an
 * ambiguous number (`1,250`), or curly quotes.
 */
export type ProblemCode = 'syntax' | 'range' | 'keyword' | 'length' | 'order' | 'unit' | 'ambiguous' | 'quote';

/** A parse result. If `value` is undefined, use the default. */
export interface Parsed<Value> {
  readonly value: Value | undefined;
  /** The code of the problem in the text, if there is one. The name of this field is public. */
  readonly fault?: ProblemCode;
}

/** Maximum length of a single number or duration. A double has at most 17 significant digits. */
const numberLength = 64;
/** Maximum length of a list or of groups. It fits 64 names of 64 characters, with separators. */
const listLength = 8192;
export const listItems = 1024;

type Failed = { readonly value: undefined; readonly fault: ProblemCode };
const failed = (fault: ProblemCode): Failed => ({ value: undefined, fault });

const decimal = /^[+-]?(?:\d+(?:\.\d+)?|\.\d+)$/;

/** Strips surrounding quotes and whitespace. The bounded repetition keeps the regex linear. */
const unquoted = (text: string): string => text.replace(/^[\s"'`‘-‟′″«»]{1,9}|[\s"'`‘-‟′″«»]{1,9}$/g, '');
/** Converts fullwidth characters to ASCII. */
const narrow = (text: string): string =>
  text.replace(/[！-～]/g, (wide) => String.fromCharCode(wide.charCodeAt(0) - 0xfee0));

/** Undoes the character substitutions made by word processors, phones and blog editors. */
export function plain(text: string): string {
  const signs = narrow(text)
    .replace(/[\u2010-\u2015\u2212]/g, '-')
    .replace(/[\s\u00ad\u200b-\u200f\u2060]+/g, ' ');
  return unquoted(signs);
}

/**
 * Detects a value truncated by curly quotes: HTML parses `latency=“2 s”` as `“2` plus an attribute `s”`. Names can
 * start with a single quote.
 */
const isCut = (text: string): boolean => /^\s*[“-‟″«»][^“-‟″«»]*$/.test(text);

/** Inclusive bounds. */
export interface Bounds {
  readonly min?: number;
  readonly max?: number;
}

/** Clamps a number to its bounds. */
export function clamp(value: number, bounds: Bounds): Parsed<number> {
  const { min = -Infinity, max = Infinity } = bounds;
  if (value < min) return { value: min, fault: 'range' };
  if (value > max) return { value: max, fault: 'range' };
  return { value: value === 0 ? 0 : value };
}

/** Checks the length and quotes of a short value, then normalizes and parses it. */
function read<Value>(text: string, parse: (text: string) => Parsed<Value>): Parsed<Value> {
  return text.length > numberLength
    ? failed('length')
    : isCut(text.replace(/[‘’′]/g, '”'))
      ? failed('quote')
      : parse(plain(text));
}

/** Removes spaces used as thousands separators, as in `10 000`. */
const joined = (text: string): string =>
  /^[+-]?\d{1,3}(?: \d{3})+(?![ \d])/.test(text) ? text.replace(/ /g, '') : text;

/** Parses a number with a decimal point or comma. Rejects `1,250`, which could mean 1.25 or 1250. */
function amountOf(text: string): number | Failed {
  const digits = joined(text);
  if (/^[+-]?[1-9]\d{0,2},\d{3}$/.test(digits)) return failed('ambiguous');
  const dotted = digits.replace(',', '.');
  return decimal.test(dotted) ? Number(dotted) : failed('syntax');
}

/** Parses ASCII digits with an optional sign and thousands separators. */
export function parseInteger(text: string, bounds: Bounds = {}): Parsed<number> {
  return read(text, (meant) => {
    const digits = joined(meant).replace(/^([+-]?[1-9]\d{0,2})((?:[.,]\d{3})+)$/, (all) => all.replace(/[.,]/g, ''));
    return /^[+-]?\d+$/.test(digits) ? clamp(Number(digits), bounds) : failed('syntax');
  });
}

/** Parses a finite decimal without an exponent. */
export function parseNumber(text: string, bounds: Bounds = {}): Parsed<number> {
  return read(text, (meant) => {
    const amount = amountOf(meant);
    return typeof amount === 'number' ? clamp(amount, bounds) : amount;
  });
}

/** Parses a number from 0 to 1, or a percentage. */
export function parseShare(text: string, bounds: Bounds = {}): Parsed<number> {
  return read(text, (meant) => {
    const digits = meant.replace(/ ?(?:%|percent)$/i, '');
    const amount = amountOf(digits);
    if (typeof amount !== 'number') return amount;
    return clamp(digits === meant ? amount : amount / 100, {
      min: Math.max(0, bounds.min ?? 0),
      max: Math.min(1, bounds.max ?? 1),
    });
  });
}

/**
 * Captures µs, ms, minutes, hours or days, in the order of `factors`. No capture means seconds. A bare `m` is
 * ambiguous.
 */
const units =
  /^(?:([uµμ]|micro)|(m|milli))?s(?:ec(?:ond)?s?)?\.?$|^(min(?:ute)?s?\.?)$|^(h(?:(?:ou)?rs?)?\.?)$|^(d(?:ays?)?)$/;
const factors = [0.001, 1, 60_000, 3_600_000, 86_400_000];

/**
 * Parses a duration with a unit such as `ms`, `s`, `sec`, `minutes` or `h`, defaulting to ms. The result is in ms,
 * rounded to the microsecond. If allowed, `never` is Infinity.
 */
export function parseDuration(
  text: string,
  bounds: Bounds & { readonly never?: boolean; readonly end?: boolean } = {},
): Parsed<number> {
  return read(text, (meant) => {
    const [, digits = '', unit = ''] = /^([^a-zµμ]*?) ?([a-zµμ]+\.?)?$/.exec(meant.toLowerCase()) ?? [];
    if ((unit === 'never' || unit === 'end') && bounds[unit] && !digits) return { value: Infinity };
    const known = units.exec(unit);
    const amount = amountOf(digits);
    if (typeof amount !== 'number') return amount;
    if (unit && !known) return failed('syntax');
    const factor = unit ? (factors[known!.slice(1).findIndex(Boolean)] ?? 1000) : 1;
    return clamp(exactMs(amount * factor), { min: bounds.min ?? 0, max: bounds.max });
  });
}

/** Rounds milliseconds to the nearest microsecond. */
export function exactMs(ms: number): number {
  return Math.round(ms * 1000) / 1000;
}

/** Converts milliseconds to whole microseconds, with a minimum of `least`. */
export const microseconds = (ms: unknown, least = 0): number =>
  Math.max(least, Math.min(1e15, Math.round(Number(ms) * 1000)));

const separators = [/[,，、]/, /[;；]/, /[|｜]/];

/**
 * Splits on commas if there are any, so that items can contain spaces; otherwise on semicolons or bars; otherwise on
 * whitespace. With `gaps`, empty items are kept unless they are trailing.
 */
export function parseList(
  text: string,
  limit: { readonly items?: number; readonly length?: number; readonly gaps?: boolean } = {},
): Parsed<readonly string[]> {
  if (text.length > (limit.length ?? listLength)) return failed('length');
  if (isCut(text)) return failed('quote');
  const [, array, quoted] = /^\s*(?:\[([^]*)\]|["“-‟″«]([^"“-‟″«»]*)["“-‟″»])\s*$/.exec(text) ?? [];
  const inside = array ?? quoted ?? text;
  const items = inside
    .split(separators.find((separator) => separator.test(inside)) ?? /[ \t\n\f\r]+/)
    .map((item) => item.trim().replace(/^(["“„«])(.*)["“”»]$/, '$2'))
    .filter((item, at, all) => item !== '' || (limit.gaps && at < all.length - 1));
  const most = limit.items ?? listItems;
  return items.length > most ? { value: items.slice(0, most), fault: 'range' } : { value: items };
}

/** Makes names unique: a second `A` becomes `A 2`. */
export function distinct(texts: readonly string[]): string[] {
  const used = new Set<string>();
  return texts.map((text) => {
    let shown = text;
    for (let n = 2; text !== '' && used.has(shown); n++) shown = `${text} ${n}`;
    used.add(shown);
    return shown;
  });
}

/** Splits items such as `v1:90` or `/api:b1+b2`, ignoring spaces around their punctuation. */
export const pieces = (text: string): readonly string[] =>
  plain(text.slice(0, listLength))
    .replace(/ ?([:+=@]) ?| (?=%)/g, '$1')
    .split(/[ ,;|]+/)
    .filter((item) => item !== '');

/** Serializes a list so that `parseList` returns the same items. */
export function listText(items: readonly string[]): string {
  const only = items.length === 1 ? items[0] : undefined;
  return only !== undefined && /[\s;；|｜]/.test(only) ? `${only},` : items.join(',');
}

/** Normalizes a list of numbers. With semicolon separators, commas are decimal points. Spaces before units are ignored. */
export function numeric(text: string): string {
  const meant = plain(text).replace(/(\d) (?=%|[uµμmshd][a-z]*)/gi, '$1');
  return meant.includes(';') ? meant.replace(/,/g, '.') : meant;
}

/** Parses a list of durations, each with its own unit. Spaces before units are ignored. */
export function parseDurations(text: string, bounds: Bounds = {}, items?: number): Parsed<readonly string[]> {
  if (text.length > listLength) return failed('length');
  if (isCut(text)) return failed('quote');
  const list = parseList(numeric(text), { items });
  let fault = list.fault;
  const read: string[] = [];
  for (const item of list.value ?? []) {
    const parsed = parseDuration(item, { min: -Infinity, ...bounds });
    if (parsed.value === undefined) return failed('syntax');
    fault ??= parsed.fault;
    read.push(parsed.fault === undefined && /^-?\d+(?:\.\d+)?(?:ms|s|min|h)?$/.test(item) ? item : `${parsed.value}ms`);
  }
  const bare = read.filter((item) => /[1-9]/.test(item) && /\d$/.test(item));
  if (bare.length > 0 && read.some((item) => /\d(?:s|min|h)$/.test(item))) fault ??= 'unit';
  return read.length ? { value: read, ...(fault && { fault }) } : failed(fault ?? 'syntax');
}

/** Parses a list of durations to µs. */
export const microsecondsIn = (text: string): readonly number[] =>
  (parseDurations(text).value ?? []).map((item) =>
    Math.round(Number(parseDuration(item, { min: -Infinity }).value) * 1000),
  );

/**
 * Parses a minimum and maximum duration. A single value is the minimum, and the maximum is `spread` times as much.
 * Reversed values are swapped. In `150-300 ms`, the unit applies to both.
 */
export function parsePair(
  text: string,
  bounds: Bounds & { readonly spread?: number } = {},
): Parsed<readonly [number, number]> {
  if (text.length > numberLength * 2) return failed('length');
  const apart = plain(text).replace(/(\d ?[a-zµμ]*) ?(?:-|to|\.\.|,) ?(?=\d)/i, '$1 ');
  const { value: items = [], fault } = parseDurations(
    isCut(text) ? text : apart.replace(/^([\d.]+) (?=[\d.]+ ?([a-zµμ]+)$)/i, '$1$2 '),
    bounds,
  );
  const [first, written] = items.map((item) => Number(parseDuration(item).value));
  if (first === undefined || items.length > 2) return failed(fault ?? 'syntax');
  const second = written ?? Math.min(first * (bounds.spread ?? 1), bounds.max ?? Infinity);
  if (first > second) return { value: [second, first], fault: 'order' };
  return { value: [first, second], ...(fault && { fault }) };
}

/** Serializes a range for `parsePair`. */
export function pairText(pair: readonly [number, number]): string {
  return `${pair[0]}ms ${pair[1]}ms`;
}

/** Parses the sides of a partition: lists separated by `|`. */
export function parseGroups(text: string): Parsed<readonly (readonly string[])[]> {
  if (text.length > listLength) return failed('length');
  if (isCut(text)) return failed('quote');
  const sides: (readonly string[])[] = [];
  for (const part of unquoted(narrow(text)).split('|', 65)) {
    const items = parseList(part).value ?? [];
    if (items.length) sides.push(items);
  }
  return sides.length ? { value: sides } : failed('syntax');
}

/** Serializes groups for `parseGroups`. */
export function groupsText(groups: readonly (readonly string[])[]): string {
  return groups.map(listText).join('|');
}

/** Lowercases and strips separators, so that `Round Robin`, `round_robin` and `roundRobin` all match `round-robin`. */
const bare = (word: string): string => word.toLowerCase().replace(/(\w)[\s_-]+(?=\w)/g, '$1');

/** Matches one of these keywords, ignoring case and separators. */
export function parseKeyword(text: string, keywords: readonly string[]): Parsed<string> {
  return read(text, (meant) => {
    const word = bare(meant);
    if (word === '') return failed('syntax');
    const known = keywords.find((each) => bare(each) === word);
    return known === undefined ? failed('keyword') : { value: known };
  });
}

/** Accepts any text, truncated to `codePoints`. */
export function parseText(text: string, codePoints: number): Parsed<string> {
  if (isCut(text.slice(0, listLength))) return failed('quote');
  // A code point is one or two code units, so only a bounded prefix needs scanning.
  if (text.length <= codePoints) return { value: text };
  const kept = [...text.slice(0, codePoints * 2)].slice(0, codePoints).join('');
  return kept.length === text.length ? { value: text } : { value: kept, fault: 'length' };
}

/** Prepares text for a message: truncates it to 40 characters and replaces control characters with spaces. */
export function excerpt(text: string): string {
  const start = [...text.slice(0, 82)];
  const cut = start.length > 40 || text.length > 82;
  return (cut ? `${start.slice(0, 40).join('')}…` : text).replace(/[\u0000-\u001f\u007f]/g, ' ');
}
