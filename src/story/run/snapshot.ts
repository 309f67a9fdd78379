/** Saves a run as its recipe rather than its state. The result is small JSON, which `read-snapshot.ts` reads back. */
import type { Action, ActedBy, Command, Plain } from '../../models/kernel/model.ts';
import type { SavedTag } from '../settings/saved-tag.ts';
import { forSaving } from './former-arguments.ts';
import type { Recipe } from './recipe.ts';
import type { Acting } from './table-arguments.ts';
import { uncommented } from './uncommented.ts';
import type { SettingSpecs, SettingValue } from '../../models/kernel/settings.ts';
import { MessageError } from '../text/message.ts';
import { version } from '../version.ts';
import { base64Url, bytesOfBase64Url } from './base64.ts';

/** What `snapshot()` returns. */
export interface Snapshot {
  /** Identifies the file format. */
  readonly format: 'ds-snapshot';
  /** The version of the file format, which is 4. Before that, a consumer group started at `@latest` by default. Version 2 lacks `tagActions` and `paused`. A run without one has version 1, which also lacks `tagSettings`. */
  readonly formatVersion?: number;
  /** The library version that saved the run. */
  readonly version: string;
  /** Revision of the model's rules. Runs saved without one count as revision 1. */
  readonly revision?: number;
  /** The element's tag name. */
  readonly tag: string;
  /** The settings that were written on the tag, by property name. A tag that opens the file with `src` takes them. */
  readonly tagSettings?: { readonly [name: string]: SettingValue };
  /** The author's timed actions and waits, at their written times. A tag that opens the file with `src` takes them. */
  readonly tagActions?: readonly (Partial<Action> & { readonly time: number; readonly when?: string })[];
  /** The model's initial settings, by property name. */
  readonly config: { readonly [name: string]: SettingValue };
  /** The random seed. */
  readonly seed: string;
  /** The scenario's name. */
  readonly scenario: string;
  /** The actions on this branch. Each has the fields of `ActDetail` and a `time` in simulated ms. */
  readonly actions: readonly (Action & { readonly time: number; readonly by: ActedBy })[];
  /** The time at which the run opens, in simulated ms. */
  readonly time: number;
  /** Set if the diagram was paused. The run then opens paused. */
  readonly paused?: true;
  /** Id of the saved branch. */
  readonly branch: string;
  /** A hash of the state at `time`, as 16 hex digits. */
  readonly hash: string;
  /** Set if `findViolation()` found this run. It then plays with a caption for each action. */
  readonly violation?: { readonly guarantee: string; readonly time: number };
}

export const formatVersion = 4;

/** The most characters of JSON in a permalink, and in a file. */
const longestLink = 65_536;
export const longestFile = 8 * 1024 * 1024;
const mostActions = 2000;
/** One week in simulated ms. No run goes further, and none could be replayed that far. */
export const latest = 604_800_000;

interface Saved {
  readonly concept: Acting;
  readonly tag: string;
  readonly savedTag?: SavedTag | undefined;
  readonly specs: SettingSpecs;
  readonly recipe: Recipe;
  /** The settings that a reader has chosen for the story. They are saved even if they change only the view. */
  readonly chosen?: readonly string[];
  readonly actions: readonly (Omit<Command, 'timeUs'> & { readonly timeMs: number })[];
  readonly timeMs: number;
  readonly isPaused?: boolean;
  readonly branch: string;
  readonly hash: string;
}

/** The recipe of a run at a given time, as JSON-compatible data. */
export function takeSnapshot(saved: Saved): Snapshot {
  const { concept, tag, savedTag, specs, recipe, chosen, actions, timeMs, isPaused, branch, hash } = saved;
  const config = Object.fromEntries(
    [...specs]
      .filter(([name, spec]) => spec.change !== 'view' || chosen?.includes(name))
      .filter(([name]) => name !== 'seed' && name !== 'scenario' && name !== 'src')
      .map(([name]) => {
        const value = recipe.settings[name] ?? '';
        return [name, value === Infinity ? 'never' : value];
      }),
  );
  const own = savedTag ? [...savedTag.actions, ...savedTag.waits] : [];
  return {
    format: 'ds-snapshot',
    formatVersion,
    version,
    revision: concept.model.revision ?? 1,
    tag,
    ...(savedTag && { tagSettings: uncommented(concept, savedTag.settings) }),
    ...(own.length > 0 && { tagActions: own.map(({ timeMs: time, ...rest }) => ({ time, ...rest })) }),
    config: uncommented(concept, config),
    seed: recipe.seed,
    scenario: recipe.scenario,
    actions: forSaving({ concept, specs, settings: recipe.settings }, actions).map(
      ({ timeMs: time, isForReader: _, ...action }) => ({ time, ...action }),
    ),
    time: timeMs,
    ...(isPaused && { paused: true }),
    branch,
    hash,
    ...(recipe.violation &&
      actions.length === recipe.actions.length && {
        violation: { guarantee: recipe.violation.guarantee, time: recipe.violation.timeMs },
      }),
  };
}

/** The limits of every saved run, which apply when it is written and when it is read. */
export function assertWithinLimits({ length: count }: readonly unknown[], time: number): void {
  if (count > mostActions) throw new MessageError('saved-run.too-many-actions', { count, most: mostActions });
  if (time > latest) throw new MessageError('saved-run.invalid-time');
}

/** A snapshot as the text of a file. Throws `TypeError` if no page would open it. */
export function snapshotText(snapshot: Snapshot): string {
  assertWithinLimits(snapshot.actions, snapshot.time);
  const text = JSON.stringify(snapshot);
  if (new TextEncoder().encode(text).length > longestFile) throw new MessageError('saved-run.file-too-large');
  return text;
}

/** A snapshot as it goes into a permalink, whose page has the tag. Throws `TypeError` if no page would open it. */
export function snapshotCode({ tagSettings: _, tagActions: __, ...snapshot }: Snapshot): string {
  const text = snapshotText(snapshot);
  const code = toBase64Url(text);
  if (text.length > longestLink || fromBase64Url(code) === null) throw new MessageError('saved-run.too-long-for-link');
  return code;
}

/** Copies JSON entry by entry, so that only plain data gets through. */
export function copyPlain(value: { readonly [key: string]: unknown }, depth: number): [string, Plain][] {
  return Object.entries(value)
    .slice(0, 64)
    .map(([key, item]) => [key, plainOf(item, depth - 1)]);
}

export function plainOf(value: unknown, depth: number): Plain {
  if (value === null || typeof value === 'boolean' || typeof value === 'string') return value;
  if (typeof value === 'number') return Number.isFinite(value) ? value : null;
  if (depth <= 0) return null;
  if (Array.isArray(value)) return (value as readonly unknown[]).slice(0, 2048).map((item) => plainOf(item, depth - 1));
  return isRecord(value) ? Object.fromEntries(copyPlain(value, depth)) : null;
}

/** Copies a script's action arguments as plain data. Throws `TypeError` if they are not an object. */
export function plainArguments(given: unknown): { readonly [name: string]: Plain } | undefined {
  if (given === undefined || given === null) return undefined;
  if (!isRecord(given)) throw new TypeError('args must be an object of plain values');
  return Object.fromEntries(copyPlain(given, 8));
}

export function isRecord(value: unknown): value is { readonly [key: string]: unknown } {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

function isJson(text: string): boolean {
  try {
    JSON.parse(text);
    return true;
  } catch {
    return false;
  }
}

/** UTF-8 text as base64url, for the fragment of a permalink. */
export const toBase64Url = (text: string): string => base64Url(new TextEncoder().encode(text));

/** Decodes base64url to text. Null if it is invalid. */
export function fromBase64Url(code: string): string | null {
  if (code.length > longestLink * 2 || !/^[A-Za-z0-9_-]*$/.test(code)) return null;
  try {
    return new TextDecoder('utf-8', { fatal: true }).decode(bytesOfBase64Url(code));
  } catch {
    return null;
  }
}

/** The saved run in the page URL for the element with this id, or null. Throws `TypeError` if it is corrupt or too long. */
export function recipeInAddress(address: string, id: string): string | null {
  const spellings = [id, encodeURIComponent(id), encodeURIComponent(id).replaceAll('~', '%7E')];
  const prefixes = spellings.flatMap((each) => [`ds-${each}=`, `ds-${each}%3D`]);
  for (const part of address.split(/[#?&]/, 64)) {
    const prefix = prefixes.find((each) => part.startsWith(each));
    if (prefix === undefined) continue;
    // Email clients wrap long links, and include a trailing full stop.
    const text = fromBase64Url(part.slice(prefix.length).replace(/%20|\s|[^\w-]+$/g, ''));
    if (text === null || text === '' || (text.startsWith('{') && !isJson(text)))
      throw new MessageError('saved-run.corrupt');
    if (text.length > longestLink) throw new MessageError('saved-run.too-large');
    return text;
  }
  return null;
}
