/** What a site generator's own files say about one post, and the means to read their settings. */
import { textOf } from '../../../document/article/data.ts';

/** Fields that a post has, or gets from another file. */
export interface Layer {
  readonly values: unknown;
  /** The other file, as messages show it. */
  readonly origin?: string;
  /** It may not apply to the post, so it can withhold the post, but cannot override a layer that does so. */
  readonly isUncertain?: boolean;
}

/** The time zones that a date without one may be in. Undefined stands for the zone of this computer. */
export type ZonesOf = (date: string) => readonly (string | undefined)[];

export interface Rules {
  /** Why the generator never looks at the post. */
  readonly exclusion?: string | undefined;
  /** The fields that the post gets unless it has its own, the strongest first. */
  readonly defaults: readonly Layer[];
  /** The fields that the post gets even if it has its own. */
  readonly overrides?: readonly Layer[];
  readonly zonesOf?: ZonesOf | undefined;
}

/** Generators take a single value for a list of one. */
export const listOf = (value: unknown): unknown[] => [value ?? []].flat();

export const textsOf = (value: unknown): string[] => listOf(value).map(textOf).filter(Boolean);

export const isYes = (value: unknown): boolean => /^(?:true|yes|y|on|1)$/i.test(textOf(value));
export const isNo = (value: unknown): boolean => /^(?:false|no|n|off|0)$/i.test(textOf(value));

/** A folder that a setting names, with a final slash. */
export function folderAt(root: string, setting: string): string {
  const names = /^(?:\w:)?\//.test(setting) ? [] : root.split('/').slice(0, -1);
  for (const name of setting.split('/'))
    if (name === '..') names.pop();
    else if (name !== '.') names.push(name);
  return `${names.join('/')}/`.replace(/\/+$/, '/');
}

function expressionOf(glob: string): string {
  return glob.replace(/\*\*\/|\*\*?|\?|\{[^{}]*\}|\[[\w!^-]+\]|\W/g, (part) => {
    if (part === '**/') return '(?:.*/)?';
    if (part === '**') return '.*';
    if (part === '*' || part === '?') return part === '*' ? '[^/]*' : '[^/]';
    if (part.length === 1) return `\\${part}`;
    return part[0] === '['
      ? part.replace('[!', '[^')
      : `(?:${part.slice(1, -1).split(',').map(expressionOf).join('|')})`;
  });
}

/** Ignores case. Unlike in most glob libraries, but as in Hugo, `**` also crosses folders in the middle of a name. */
export const matches = (glob: string, text: string): boolean => new RegExp(`^${expressionOf(glob)}$`, 'i').test(text);

/** Whether a pattern names a file, or one of its folders. Both start at the same folder. */
export const covers = (glob: string, path: string): boolean =>
  matches(`${glob.replace(/^\.?\/|\/$/g, '')}{,/**}`, path);
