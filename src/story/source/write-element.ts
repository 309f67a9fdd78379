/** Writes a tag from its settings, actions and notes. */
import type { Scenario, TimedAction } from '../../models/kernel/scenario.ts';
import { attributeOf } from '../../models/kernel/settings.ts';
import type { SettingSpecs } from '../../models/kernel/settings.ts';
import { quoted } from '../../scene/escape.ts';
import type { OwnChildren, SettingValues } from '../concept.ts';
import { htmlAttributes } from '../markup/timed-children.ts';
import type { Caption } from '../markup/timed-children.ts';
import { actionLine, duration, noteLine, settingAttributes } from '../markup/write-markup.ts';
import { WrittenSettings } from '../settings/settings.ts';
import { actionLines } from './write-switch.ts';
import type { WrittenSwitch } from './write-switch.ts';

/** The state of a diagram at one moment, to the extent that markup can express it. */
export interface MarkupSource {
  readonly tag: string;
  readonly specs: SettingSpecs;
  /** Effective settings: current values for the view, and initial values for the system. */
  readonly settings: SettingValues;
  /** The values that need no attribute. Null writes every setting, because the attributes choose the story. */
  readonly defaults: NonNullable<Scenario['settings']> | null;
  /** The actions that neither its scenario nor its `lines` have. */
  readonly actions: readonly TimedAction[];
  readonly notes: readonly Caption[];
  /** The HTML of those that have live values, by their text. */
  readonly liveNotes?: ReadonlyMap<string, string>;
  /** The author's own switch. */
  readonly control?: WrittenSwitch | null;
  /** Further children. */
  readonly lines?: readonly string[];
  /** Serializes the concept-specific children. */
  readonly ownChildren?: OwnChildren | undefined;
  /** Infinity opens the copy at rest on its ending. */
  readonly timeMs: number;
  /** Without `time`, even 0, the copy could open later. */
  readonly needsTime?: boolean;
  /** Without `scenario`, even `default`, the copy would play its built-in story. */
  readonly needsScenario?: boolean;
  readonly playing: boolean;
  /** The HTML for readers without JavaScript. */
  readonly text: string;
}

/**
 * Settings that are omitted or written separately, since the copy is a standalone run built from actions rather than a
 * file.
 */
const omittedSettings: ReadonlySet<string> = new Set(['time', 'paused', 'src', 'sync', 'loading']);
/** Argument names that already have a meaning as attributes of `<ds-at>`. */
const reservedAttributes: ReadonlySet<string> = new Set(['time', 'when', 'do', 'target', ...htmlAttributes]);

/** The attributes whose values differ from the scenario's or the default. */
function attributes(source: MarkupSource): string[] {
  const { specs, settings, defaults, timeMs, needsTime, needsScenario, playing, ownChildren } = source;
  const listed = [...specs].filter(([name]) => !omittedSettings.has(name) && name !== ownChildren?.setting);
  const written = settingAttributes(listed, settings, defaults);
  // The story could turn these on.
  for (const [name, spec] of defaults ? [] : listed)
    if (settings[name] === false) written.push(`${attributeOf(name, spec)}="false"`);
  if (needsScenario && settings['scenario'] === 'default') written.unshift('scenario="default"');
  if (timeMs > 0 || needsTime) written.push(`time=${quoted(timeMs === Infinity ? 'end' : duration(timeMs))}`);
  if (!playing && timeMs < Infinity) written.push('paused');
  return written;
}

/** The settings that a diagram reads from those attributes. */
export function writtenSettings({ specs, settings, defaults, needsScenario }: MarkupSource): WrittenSettings {
  const written = new WrittenSettings(specs);
  for (const each of specs) {
    const [name] = each;
    const hasAttribute =
      settingAttributes([each], settings, defaults).length > 0 || (needsScenario && name === 'scenario');
    if (hasAttribute && !omittedSettings.has(name)) written.writeValue(name, settings[name]);
  }
  return written;
}

/** The element's tags and children. The opening tag is on its own line, as editors and filters require. */
export function elementMarkup(source: MarkupSource): string {
  const { tag, text, notes, ownChildren, settings, control, lines = [] } = source;
  const own = ownChildren?.markup(String(settings[ownChildren.setting] ?? '')) ?? [];
  const actions = actionLines(source.actions, control, (some) =>
    some.map((action) => actionLine(action, (name) => reservedAttributes.has(name))),
  );
  const captions = notes.map((note) => noteLine(note, source.liveNotes?.get(note.text)));
  const children = [...own, ...lines, ...actions, ...captions, ...(control ? [control.slider] : [])];
  return [
    `<${[tag, ...attributes(source)].join(' ')}>`,
    ...(text ? [text] : []),
    ...children.map((child) => `  ${child}`),
    `</${tag}>`,
  ].join('\n');
}
