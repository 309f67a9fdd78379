/**
 * A concept declares its settings once, in a table keyed by property name. Its attributes, properties, defaults, model
 * configuration, manifest, editor and reference docs are all derived from that table.
 */
import {
  clamp,
  exactMs,
  groupsText,
  listText,
  numeric,
  pairText,
  parseDuration,
  parseDurations,
  parseGroups,
  parseInteger,
  parseKeyword,
  parseList,
  parseNumber,
  parsePair,
  parseShare,
  parseText,
} from './grammar.ts';
import type { Parsed } from './grammar.ts';

export type SettingValue = string | number | boolean;

interface Common {
  /**
   * The effect of a change: `live` updates the running system, `restart` restarts the run, `view` affects only
   * rendering.
   */
  readonly change: 'live' | 'restart' | 'view';
  /** The attribute name. Defaults to the property name in kebab-case. */
  readonly attribute?: string;
  /** Another attribute name, which many authors guess. It has no property, and the real attribute wins. */
  readonly alias?: string;
  /** Goes before a number in the alias, so that `consumers="3"` means `groups="A:3"`. */
  readonly aliasPrefix?: string;
  /**
   * Set this on every new setting. It then reaches the model's configuration by itself, and is absent at its default,
   * so that saved runs keep their hashes.
   */
  readonly isOptional?: boolean;
}

/** A setting's syntax, bounds and default. Durations are in ms, and shares are 0–1. */
export type SettingSpec = Common &
  (
    | {
        readonly kind: 'integer' | 'number' | 'share';
        readonly fallback: number;
        readonly min?: number;
        readonly max?: number;
      }
    | {
        readonly kind: 'duration';
        readonly fallback: number;
        readonly min?: number;
        readonly max?: number;
        /** Accepts `never`, which means Infinity. */ readonly never?: boolean;
        /** Accepts `end`, which means Infinity. */ readonly end?: boolean;
      }
    | {
        readonly kind: 'pair';
        readonly fallback: string;
        /** A single value is the minimum, and the maximum is this many times as much. */
        readonly spread?: number;
        readonly min?: number;
        readonly max?: number;
      }
    | {
        readonly kind: 'list';
        readonly fallback: string;
        readonly items?: number;
        /** Items are numbers, clamped to these bounds. Invalid items become `fallback`. */ readonly number?: {
          readonly min: number;
          readonly max: number;
          readonly fallback: number;
        };
        /** Items are durations within these bounds, in ms. */ readonly duration?: {
          readonly min?: number;
          readonly max?: number;
        };
        /** The allowed keywords. Other items are dropped. */ readonly words?:
          | readonly string[]
          | (() => readonly string[]);
        /** Keeps empty items, unless they are trailing. */ readonly gaps?: boolean;
        /** A lone item such as `Server 1=Read Replica` is not split at its spaces. */ readonly pairs?: boolean;
        /** Text that passes this test has a syntax of its own, and is kept as written. */
        readonly verbatim?: (text: string) => boolean;
      }
    | { readonly kind: 'groups'; readonly fallback: string }
    | {
        readonly kind: 'enum';
        readonly fallback: string;
        readonly words: readonly string[] | (() => readonly string[]);
        /** Those of `words` that lists and messages show, if some are internal. */
        readonly listed?: () => readonly string[];
        /** The keyword that the attribute means if it has no value. */
        readonly whenEmpty?: string;
      }
    | {
        readonly kind: 'string';
        readonly fallback: string;
        /** Maximum length in code points. Defaults to 64. */ readonly length?: number;
      }
    | { readonly kind: 'boolean' }
  );

export type SettingSpecs = ReadonlyMap<string, SettingSpec>;

/** A concept's settings, keyed by property name. */
export interface SettingTable {
  readonly [name: string]: SettingSpec;
}

/** Returns a setting's attribute name. */
export function attributeOf(name: string, spec: SettingSpec): string {
  return spec.attribute ?? name.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`);
}

/** Every attribute that sets one of these settings, including aliases. */
export const attributesOf = (specs: SettingSpecs): string[] =>
  [...specs].flatMap(([name, spec]) => [attributeOf(name, spec)].concat(spec.alias ?? []));

/** The default, used if neither the author nor the scenario sets a value. */
export function fallbackOf(spec: SettingSpec): SettingValue {
  return spec.kind === 'boolean' ? false : spec.fallback;
}

function textOf<Value>(parsed: Parsed<Value>, write: (value: Value) => string): Parsed<string> {
  return {
    value: parsed.value === undefined ? undefined : write(parsed.value),
    ...(parsed.fault && { fault: parsed.fault }),
  };
}

/** The keywords that an enum or a list accepts. */
export function wordsOf(spec: Extract<SettingSpec, { kind: 'enum' | 'list' }>): readonly string[] {
  return typeof spec.words === 'function' ? spec.words() : (spec.words ?? []);
}

/** The keywords to show to an author. */
export const listedWords = (spec: Extract<SettingSpec, { kind: 'enum' | 'list' }>): readonly string[] =>
  ('listed' in spec && spec.listed?.()) || wordsOf(spec);

function parseItems(text: string, spec: Extract<SettingSpec, { kind: 'list' }>): Parsed<string> {
  if (spec.verbatim?.(text)) return parseText(text, 8192);
  if (spec.duration) return textOf(parseDurations(text, spec.duration, spec.items), listText);
  // `A B c1=Paris` is still three items.
  const isPair = spec.pairs && /^(?!.*\S\s+[a-zP][\d-]*=)[^=]+=[^=]+$/.test(text) && !/[,，、;；|｜["“-‟″«]/.test(text);
  const list = parseList(spec.number && text.length <= 8192 ? numeric(text) : isPair ? `${text},` : text, spec);
  if (list.value === undefined) return { value: undefined, fault: list.fault ?? 'syntax' };
  let { fault } = list;
  const { number, words } = spec;
  let items = list.value.map((item) => (spec.number || words ? item : [...item.slice(0, 128)].slice(0, 64).join('')));
  if (number) {
    items = items.map((item) => {
      const parsed = parseNumber(item, number);
      fault ??= parsed.fault;
      return String(parsed.value ?? number.fallback);
    });
  }
  if (words) {
    const known = items.flatMap((item) => parseKeyword(item, wordsOf(spec)).value ?? []);
    if (known.length < items.length) fault ??= 'keyword';
    items = known;
  }
  if (!items.length) return { value: undefined, fault: fault ?? 'syntax' };
  return { value: listText(items), ...(fault && { fault }) };
}

/** Undefined if the text is neither. An attribute without a value means yes. */
export function parseYesOrNo(text: string): boolean | undefined {
  const word = text.slice(0, 9).trim();
  if (/^(?:false|no|off|0|never|none|disabled)$/i.test(word)) return false;
  return /^(?:true|yes|on|1|always|enabled|)$/i.test(word) || undefined;
}

/** Whether a boolean attribute is on. Any word but a no turns it on, because HTML also has `paused="paused"`. */
export const isOn = (text: string | null | undefined): boolean => parseYesOrNo(text ?? 'no') !== false;

/** Parses an attribute value. If the result's `value` is undefined, use the default. */
export function parseSetting(text: string, spec: SettingSpec): Parsed<SettingValue> {
  switch (spec.kind) {
    case 'integer':
      return parseInteger(text, spec);
    case 'number':
      return parseNumber(text, spec);
    case 'share':
      return parseShare(text, spec);
    case 'duration':
      return parseDuration(text, spec);
    case 'pair':
      return textOf(parsePair(text, spec), pairText);
    case 'list':
      return parseItems(text, spec);
    case 'groups':
      return textOf(parseGroups(text), groupsText);
    case 'enum':
      return parseKeyword(text || (spec.whenEmpty ?? ''), wordsOf(spec));
    case 'string':
      return parseText(text, spec.length ?? 64);
    case 'boolean':
      return { value: isOn(text) };
  }
}

/**
 * Coerces a property value assigned by a script or framework. Strings are parsed like attributes, numbers and booleans
 * are used directly, and arrays of primitives are parsed as lists. `null` and `undefined` mean that the attribute is
 * absent.
 */
export function coerceSetting(value: unknown, spec: SettingSpec): Parsed<SettingValue> | null {
  if (value === null || value === undefined) return null;
  if (spec.kind === 'boolean') return { value: typeof value === 'string' ? isOn(value) : Boolean(value) };
  // An automatic default is outside the valid range, but a script or copied HTML may write back what it has read.
  if (spec.fallback === -1 && (value === -1 || value === '-1')) return { value: -1 };
  if (typeof value === 'string') return parseSetting(value, spec);
  if (typeof value === 'number') return coerceNumber(value, spec);
  const text = plainText(value);
  return text === null ? { value: undefined, fault: 'syntax' } : parseSetting(text, spec);
}

function coerceNumber(value: number, spec: SettingSpec): Parsed<SettingValue> {
  const syntax = { value: undefined, fault: 'syntax' } as const;
  switch (spec.kind) {
    case 'integer':
      return Number.isInteger(value) ? clamp(value, spec) : syntax;
    case 'number':
      return Number.isFinite(value) ? clamp(value, spec) : syntax;
    case 'share':
      return Number.isFinite(value)
        ? clamp(value, { min: Math.max(0, spec.min ?? 0), max: Math.min(1, spec.max ?? 1) })
        : syntax;
    case 'duration':
      if (value === Infinity && (spec.never || spec.end || spec.fallback === Infinity)) return { value };
      return Number.isFinite(value) ? clamp(exactMs(value), { min: spec.min ?? 0, max: spec.max }) : syntax;
    default:
      return parseSetting(String(value), spec);
  }
}

/**
 * Stringifies a boolean, a bigint or an array of strings and numbers, or else returns null. Never calls a custom
 * `toString`.
 */
function plainText(value: unknown): string | null {
  if (typeof value === 'bigint' || typeof value === 'boolean') return String(value);
  if (!Array.isArray(value) || value.length > 4096) return null;
  const items: string[] = [];
  for (const item of value as readonly unknown[]) {
    if (typeof item !== 'string' && typeof item !== 'number') return null;
    items.push(String(item));
  }
  return listText(items);
}

/** Setting values as supplied by pages and tests. */
export type GivenSettings = { readonly [name: string]: SettingValue };

/** The resolved values of a settings table: numbers (durations in ms, shares 0–1), booleans and canonical strings. */
export type SettingsOf<Table extends SettingTable> = {
  readonly [Name in keyof Table]: Table[Name]['kind'] extends 'boolean'
    ? boolean
    : Table[Name]['kind'] extends 'integer' | 'number' | 'share' | 'duration'
      ? number
      : string;
};

/** Resolves a table's settings, coercing each given value to its type and using defaults for the rest. */
export function settingsBy<Table extends SettingTable>(table: Table, given: GivenSettings): SettingsOf<Table> {
  return Object.fromEntries(
    Object.entries(table).map(([name, spec]) => {
      const fallback = fallbackOf(spec);
      const value = given[name] ?? fallback;
      return [name, typeof value === typeof fallback ? value : (coerceSetting(value, spec)?.value ?? fallback)];
    }),
  ) as SettingsOf<Table>;
}
