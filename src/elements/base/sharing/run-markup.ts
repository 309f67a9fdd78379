/** Serializes a run as markup that an author can paste to get the same diagram at the same moment. Lazy-loaded. */
import { htmlAttributes } from '../../../story/markup/timed-children.ts';
import { actionLine, decimal, duration, escapeText, noteLine, quoted } from '../../../story/markup/write-markup.ts';
import type { OwnChildren, SettingValues } from '../../../story/concept.ts';
import { defaultsOf, scenarioFor, standaloneKey } from '../../../models/kernel/scenario.ts';
import type { Scenario, TimedAction } from '../../../models/kernel/scenario.ts';
import type { DiagramContext } from '../context.ts';
import type { Session } from '../playback/session.ts';
import { attributeOf, fallbackOf } from '../../../models/kernel/settings.ts';
import type { SettingSpec, SettingSpecs, SettingValue } from '../../../models/kernel/settings.ts';
import { version } from '../../../story/version.ts';
import type { Caption } from '../../../story/markup/timed-children.ts';
import { settingsAt } from '../../../story/settings/current-settings.ts';

/** The state of a diagram at one moment, to the extent that markup can express it. */
export interface MarkupSource {
  readonly tag: string;
  readonly specs: SettingSpecs;
  /** Effective settings: current values for the view, and initial values for the system. */
  readonly settings: SettingValues;
  readonly scenario: Scenario | undefined;
  /** All actions on the branch, including the scenario's. */
  readonly actions: readonly TimedAction[];
  /** The scenario's actions, with targets resolved as in `actions`. */
  readonly ownActions: readonly TimedAction[];
  readonly notes: readonly Caption[];
  /** Serializes the concept-specific children. */
  readonly ownChildren?: OwnChildren | undefined;
  readonly timeMs: number;
  /** Without `time`, even 0, the copy could open later or play another story. */
  readonly needsTime?: boolean;
  readonly playing: boolean;
  /** Fallback text for readers without JavaScript. */
  readonly text: string;
}

/** The script tag that loads the library on the page. */
export interface ScriptTag {
  readonly src: string;
  readonly module: boolean;
  readonly integrity: string;
  readonly crossOrigin: string | null;
}

/**
 * Settings that are omitted or written separately, since the copy is a standalone run built from actions rather than a
 * file.
 */
const omittedSettings: ReadonlySet<string> = new Set(['time', 'paused', 'src', 'sync', 'loading']);
/** Argument names that already have a meaning as attributes of `<ds-at>`. */
const reservedAttributes: ReadonlySet<string> = new Set(['time', 'do', 'target', ...htmlAttributes]);

function settingText(value: SettingValue, spec: SettingSpec): string {
  if (typeof value !== 'number') return String(value);
  return spec.kind === 'duration' ? duration(value) : decimal(value);
}

/** The attributes whose values differ from the scenario's or the default. */
function attributes({ specs, settings, scenario, timeMs, needsTime, playing, ownChildren }: MarkupSource): string[] {
  const written: string[] = [];
  for (const [name, spec] of specs) {
    const value = settings[name];
    const usual = defaultsOf(scenario)[name] ?? fallbackOf(spec);
    if (
      omittedSettings.has(name) ||
      name === ownChildren?.setting ||
      value === undefined ||
      Object.is(value, usual) ||
      String(value) === String(usual)
    )
      continue;
    if (spec.kind !== 'boolean') written.push(`${attributeOf(name, spec)}=${quoted(settingText(value, spec))}`);
    else if (value === true) written.push(attributeOf(name, spec));
  }
  if (timeMs > 0 || needsTime) written.push(`time=${quoted(duration(timeMs))}`);
  if (!playing) written.push('paused');
  return written;
}

const same = (a: TimedAction, b: TimedAction): boolean =>
  a.timeMs === b.timeMs &&
  a.action === b.action &&
  (a.target ?? '') === (b.target ?? '') &&
  JSON.stringify(a.args ?? {}) === JSON.stringify(b.args ?? {});

/** The actions other than the scenario's, which the scenario itself replays. */
function added({ actions, ownActions }: MarkupSource): TimedAction[] {
  const own = [...ownActions];
  return actions.filter((action) => {
    const at = own.findIndex((each) => same(each, action));
    if (at >= 0) own.splice(at, 1);
    return at < 0;
  });
}

/** The element's tags and children. The opening tag is on its own line, as editors and filters require. */
export function elementMarkup(figured: MarkupSource): string {
  const { tag, text, notes, ownChildren, settings } = figured;
  const own = ownChildren?.markup(String(settings[ownChildren.setting] ?? '')) ?? [];
  const actions = added(figured).map((action) => actionLine(action, (name) => reservedAttributes.has(name)));
  const children = [...own, ...actions, ...notes.map(noteLine)];
  return [
    `<${[tag, ...attributes(figured)].join(' ')}>`,
    ...(text ? [escapeText(text)] : []),
    ...children.map((child) => `  ${child}`),
    `</${tag}>`,
  ].join('\n');
}

/**
 * The script tag that loaded the library on this page, with an absolute URL. Falls back to the one in the
 * documentation.
 */
export function scriptOf(document: Document, tag: string): ScriptTag {
  const ends = [/\/ds-elements(@[^/]+|(\.classic|\.all|\.min)?\.js)?$/, new RegExp(`/elements/${tag.slice(3)}\\.js$`)];
  for (const end of ends) {
    const found = [...document.querySelectorAll<HTMLScriptElement>('script[src]')].find(({ src }) =>
      end.test(src.split(/[?#]/, 1)[0] ?? ''),
    );
    if (found)
      return {
        src: found.src,
        module: found.type === 'module',
        integrity: found.integrity,
        crossOrigin: found.crossOrigin,
      };
  }
  return { src: '/cdn/ds-elements.js', module: true, integrity: '', crossOrigin: null };
}

/** Imports the module at a URL. */
type Load = (address: string) => Promise<unknown>;

/** Adds the script's integrity hash from the adjacent `integrity.js`. Returns the tag unchanged if there is none. */
export async function pinned(tag: ScriptTag, load: Load = (address) => import(address)): Promise<ScriptTag> {
  const [, folder, file] = /^(https?:.*?\/)((?:elements\/)?[\w.-]+\.js)$/.exec(tag.src) ?? [];
  if (tag.integrity || folder === undefined || file === undefined) return tag;
  try {
    const { sums } = (await load(`${folder}integrity.js`)) as { readonly sums?: { readonly [file: string]: unknown } };
    const sum = sums && Object.hasOwn(sums, file) ? String(sums[file]) : '';
    return /^sha384-[\w+/]{64}$/.test(sum)
      ? { ...tag, integrity: sum, crossOrigin: tag.crossOrigin ?? 'anonymous' }
      : tag;
  } catch {
    return tag;
  }
}

/** Serializes the script tag, with the current library version. */
export function scriptMarkup({ src, module, integrity, crossOrigin }: ScriptTag): string {
  const parts = [
    ...(module ? ['type="module"'] : []),
    `src=${quoted(src)}`,
    ...(integrity ? [`integrity=${quoted(integrity)}`] : []),
    ...(crossOrigin === null ? [] : [`crossorigin=${quoted(crossOrigin)}`]),
    `data-version=${quoted(version)}`,
  ];
  return `<script ${parts.join(' ')}></script>`;
}

/** The text content of an element, excluding timed and slotted children. */
export function fallbackText(element: Element, own?: string): string {
  const texts: string[] = [];
  const others = ['ds-at, ds-note, [data-ds], [slot]', own ?? []].flat().join();
  const read = (node: Node): void => {
    if (node.nodeType === Node.TEXT_NODE) texts.push(node.nodeValue ?? '');
    else if (node.nodeType === Node.ELEMENT_NODE && !(node as Element).matches(others)) node.childNodes.forEach(read);
  };
  element.childNodes.forEach(read);
  return texts.join('').replace(/\s+/g, ' ').trim().slice(0, 4096);
}

/** The script tag and element that reproduce this run at the current time. */
export async function markupOf<Config extends object, State>(
  { host, settings: written }: DiagramContext,
  { run, clock, concept, children, descriptions }: Session<Config, State>,
): Promise<string> {
  // A scenario that has yielded would bring back the actions that it dropped.
  const hasYielded = run.scenario?.yields && run.actions.some(({ by }) => by !== 'scenario');
  const recipe = hasYielded ? { ...run.recipe, scenario: 'none' } : run.recipe;
  // The copy has a `time`, so it is not standalone.
  const scenario = scenarioFor(concept, { ...recipe, settings: { ...recipe.settings, [standaloneKey]: false } });
  const settings = settingsAt(written, recipe.settings);
  const hasIntro = concept.intro !== undefined || concept.scenarios.has('intro');
  const tag = host.localName;
  const markup = elementMarkup({
    tag,
    specs: written.specs,
    scenario,
    notes: children.notes,
    playing: clock.playing,
    timeMs: run.nowMs,
    needsTime: Boolean(scenario?.openMs || scenario?.standalone || (recipe.scenario === 'default' && hasIntro)),
    actions: run.actions,
    text: fallbackText(host, concept.children?.selector),
    ownChildren: concept.children,
    settings: { ...settings, seed: recipe.seed, scenario: recipe.scenario },
    ownActions: (scenario?.actions ?? []).map((action) =>
      action.target === undefined ? action : { ...action, target: descriptions.idOf(action.target) },
    ),
  });
  const reminder = 'dsProtocol' in host.constructor ? `\n<!-- Add the script that defines ${tag}. -->` : '';
  return `${scriptMarkup(await pinned(scriptOf(host.ownerDocument, tag)))}${reminder}\n\n${markup}\n`;
}
