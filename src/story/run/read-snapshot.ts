/** Reads a saved run, and only its known keys. Few pages open one, so a diagram loads this on demand. */
import { pieces } from '../../models/kernel/grammar.ts';
import type { Plain } from '../../models/kernel/model.ts';
import { coerceSetting, fallbackOf, wordsOf } from '../../models/kernel/settings.ts';
import type { SettingSpecs, SettingValue } from '../../models/kernel/settings.ts';
import type { SettingValues } from '../concept.ts';
import { MessageError } from '../text/message.ts';
import { asTheyWereSaved } from './former-arguments.ts';
import type { Recipe } from './recipe.ts';
import { savedRunError } from './saved-run-message.ts';
import { assertWithinLimits, copyPlain, formatVersion, isRecord, latest, longestFile, plainOf } from './snapshot.ts';
import type { Acting } from './table-arguments.ts';
import { firstFaultMs, roleOf } from '../../models/kernel/action-table.ts';
import type { Wait } from '../../models/kernel/timed.ts';
import type { SavedTag } from '../settings/saved-tag.ts';
import { isWritten } from './timing.ts';

/** A snapshot that has been parsed and validated. */
export interface SavedRun {
  readonly recipe: Recipe;
  /** Undefined in a link, in an imported recording and in version 1 of the format. */
  readonly savedTag: SavedTag | undefined;
  readonly timeMs: number;
  /** The key moment. It is the saved one, except in an imported recording, which opens before anything has happened. */
  readonly stillMs: number;
  readonly isPaused: boolean;
  readonly hash: string;
  /** Before version 3, a script was saved with its comments, and its hash covered that text. */
  readonly hashedScript: string | undefined;
  readonly version: string;
  readonly revision: number;
  /** The fields that had an invalid value and were skipped, such as `config.latency`. */
  readonly skipped: readonly string[];
}

/** Parses a snapshot. Throws `TypeError` if it has the wrong tag or format. */
export function readSnapshot(
  given: unknown,
  tag: string,
  specs: SettingSpecs,
  base: SettingValues,
  concept: Acting & { readonly model: object },
): SavedRun {
  const file = typeof given === 'string' ? parseJson(given) : given;
  if (!isRecord(file) || own(file, 'format') !== 'ds-snapshot') throw savedRunError('saved-run.invalid-format');
  const savedFormat = Number(textOf(own(file, 'formatVersion')));
  if (savedFormat > formatVersion) throw savedRunError('saved-run.newer-format');
  const value = savedFormat < 4 && tag === 'ds-message-queue' ? withGroupsAtLatest(file) : file;
  if (own(value, 'tag') !== tag)
    throw savedRunError('saved-run.wrong-element', {
      other: `<${String(own(value, 'tag')).slice(0, 40)}>`,
      tag: `<${tag}>`,
    });
  const config = own(value, 'config');
  const actions = own(value, 'actions');
  const time = timeOf(value, 'time');
  const hash = own(value, 'hash');
  if (!isRecord(config) || !Array.isArray(actions)) throw savedRunError('saved-run.missing-config');
  if (time === undefined || typeof hash !== 'string') throw savedRunError('saved-run.missing-time');
  assertWithinLimits(actions, time);
  const scenario = textOf(own(value, 'scenario'));
  const scenarios = specs.get('scenario');
  if (scenario !== '' && scenarios?.kind === 'enum' && !wordsOf(scenarios).includes(scenario))
    throw savedRunError('saved-run.unknown-scenario', { value: scenario.slice(0, 40) });
  const settings = new Map<string, SettingValue>(Object.entries(base));
  const seed = textOf(own(value, 'seed'));
  const skipped = actions.flatMap(unusableFields);
  if (!['string', 'number', 'undefined'].includes(typeof own(value, 'seed'))) skipped.unshift('seed');
  for (const [name, spec] of specs) {
    const fallback = fallbackOf(spec);
    if (!Object.hasOwn(config, name)) {
      // The run was saved before this setting existed, so the page's value would change it. An import has no hash.
      if (spec.isOptional && hash !== '') settings.set(name, fallback);
      continue;
    }
    // A default may not be a valid input.
    const read = Object.is(config[name], fallback) ? fallback : coerceSetting(config[name], spec)?.value;
    if (read === undefined) skipped.push(`config.${name}`);
    // A saved run has no comments, so the tag keeps its own text if nothing else differs.
    else if (!differOnlyInComments(concept, name, read, base[name])) settings.set(name, read);
  }
  if (scenario !== '') settings.set('scenario', scenario);
  const violation = own(value, 'violation');
  const acting = { concept, specs, settings: Object.fromEntries(settings) };
  const done = asTheyWereSaved(
    acting,
    actions.map((each, at) => readAction(each, `actions[${at}]`)),
  );
  const savedTag = readTag(value, savedFormat < 3 ? ownActionsAmong(done, config, concept.model) : []);
  // A link has no tag of its own, so it keeps this value of its page.
  if (savedTag) {
    const faultMs = 'scenario' in savedTag.settings ? undefined : firstFaultMs(concept.model, savedTag.actions);
    if (faultMs === undefined) settings.delete('ownFaultMs');
    else settings.set('ownFaultMs', faultMs);
  }
  const recipe: Recipe = {
    settings: Object.freeze(Object.fromEntries(settings)),
    seed,
    scenario,
    actions: done,
    ...(isRecord(violation) && {
      violation: {
        guarantee: textOf(own(violation, 'guarantee')),
        timeMs: Math.min(latest, Math.max(0, Number(textOf(own(violation, 'time'))) || 0)),
      },
    }),
  };
  return {
    recipe,
    savedTag,
    timeMs: time,
    stillMs: Math.min(latest, Math.max(time, Number(textOf(own(value, 'still'))) || 0)),
    isPaused: own(value, 'paused') === true,
    hash,
    hashedScript: scriptWithComments(concept, config),
    version: textOf(own(value, 'version')),
    revision: Number(textOf(own(value, 'revision'))) || 1,
    skipped,
  };
}

/** Before version 4, a consumer group started at the latest offset unless it named another. */
function withGroupsAtLatest(file: { readonly [key: string]: unknown }): typeof file {
  const spelledOut = (settings: unknown): unknown => {
    if (!isRecord(settings) || typeof settings['groups'] !== 'string') return settings;
    const groups = pieces(settings['groups']).map((group) => (group.includes('@') ? group : `${group}@latest`));
    return { ...settings, groups: groups.join(',') };
  };
  return { ...file, config: spelledOut(own(file, 'config')), tagSettings: spelledOut(own(file, 'tagSettings')) };
}

function differOnlyInComments({ uncommented }: Acting, name: string, one: SettingValue, other?: SettingValue): boolean {
  const bare = uncommented?.[name];
  return bare !== undefined && bare(String(one)) === bare(String(other));
}

const scriptWithComments = ({ uncommented }: Acting, { source }: { readonly [key: string]: unknown }) =>
  typeof source === 'string' && (uncommented?.['source']?.(source) ?? source) !== source ? source : undefined;

/** @param usual - The author's actions if the file does not list them. */
function readTag(file: { readonly [key: string]: unknown }, usual: SavedTag['actions']): SavedTag | undefined {
  const settings = own(file, 'tagSettings');
  if (!isRecord(settings)) return undefined;

  const listed = own(file, 'tagActions');
  const entries: readonly unknown[] = Array.isArray(listed) ? listed : [];
  assertWithinLimits(entries, 0);
  const actions = listed ? [] : [...usual];
  const waits: Wait[] = [];
  for (const [at, entry] of entries.entries()) {
    if (!isRecord(entry)) throw savedRunError('saved-run.invalid-action');
    const when = textOf(own(entry, 'when'));
    const postpones = textOf(own(entry, 'postpones'));
    // An entry with a condition and no action only waits.
    const { by: _, ...action } = readAction({ ...(when && { action: '' }), ...entry }, `tagActions[${at}]`);
    if (action.action) actions.push({ ...action, ...(when && { when }) });
    else waits.push({ timeMs: action.timeMs, when, ...(postpones && { postpones }) });
  }
  const plain = Object.entries(settings).filter(([, value]) => typeof value !== 'object');
  return { settings: Object.fromEntries(plain) as SettingValues, actions, waits };
}

/** Version 2 does not list the author's actions. But if the story had no fault, all faults and repairs are theirs. */
function ownActionsAmong(all: Recipe['actions'], config: { readonly [key: string]: unknown }, model: object) {
  return own(config, 'fault') === 'none' ? all.filter((each) => isWritten(each) && roleOf(model, each)) : [];
}

/** Undefined if the record has no `time`. Throws `TypeError` for one that is not a time, such as `"2250"`. */
function timeOf(record: { readonly [key: string]: unknown }, name: string): number | undefined {
  const time = own(record, 'time');
  if (time === undefined || (typeof time === 'number' && time >= 0 && time < Infinity)) return time;
  throw savedRunError('saved-run.not-a-time', { name, value: JSON.stringify(plainOf(time, 1)).slice(0, 40) });
}

function unusableFields(action: unknown, at: number): string[] {
  if (!isRecord(action)) return [];
  return [
    ...(typeof (own(action, 'target') ?? '') === 'string' ? [] : [`actions[${at}].target`]),
    ...(isRecord(own(action, 'args') ?? {}) ? [] : [`actions[${at}].args`]),
  ];
}

function readAction(given: unknown, place: string): Recipe['actions'][number] {
  if (!isRecord(given)) throw savedRunError('saved-run.invalid-action');
  const action = own(given, 'action');
  const time = timeOf(given, `${place}.time`);
  const target = own(given, 'target');
  const by = own(given, 'by');
  const args = own(given, 'args');
  if (typeof action !== 'string' || time === undefined) throw savedRunError('saved-run.incomplete-action');
  return {
    action,
    timeMs: time,
    by: by === 'user' || by === 'script' ? by : 'scenario',
    ...(own(given, 'isFault') === true && { isFault: true }),
    ...(typeof target === 'string' && { target }),
    ...(isRecord(args) && { args: Object.fromEntries(copyPlain(args, 8) as [string, Plain][]) }),
  };
}

function textOf(value: unknown): string {
  return typeof value === 'string' || typeof value === 'number' ? String(value).slice(0, 1024) : '';
}

function own(value: { readonly [key: string]: unknown }, key: string): unknown {
  return Object.hasOwn(value, key) ? value[key] : undefined;
}

function parseJson(text: string): unknown {
  if (text.length > longestFile) throw new MessageError('saved-run.file-too-large');
  try {
    return JSON.parse(text);
  } catch {
    throw savedRunError('saved-run.not-json');
  }
}
