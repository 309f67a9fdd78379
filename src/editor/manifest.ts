/** What `custom-elements.json` says about each tag. Descriptions are Markdown. */
import type { SettingSpec } from '../models/kernel/settings.ts';

/** The values that an attribute accepts. Durations are in ms. */
export interface Grammar {
  readonly kind: SettingSpec['kind'];
  readonly min?: number;
  readonly max?: number;
  readonly never?: boolean;
  readonly end?: boolean;
  readonly words?: readonly string[];
  /** Usual values of an attribute that also accepts others. */
  readonly examples?: readonly string[];
  /** Another name for the attribute. */
  readonly alias?: string;
}

export interface Member {
  readonly name: string;
  readonly description: string;
  /** The default as an author would write it, or empty. A scenario may set another value. */
  readonly fallback: string;
  /** Every diagram has it. */
  readonly common: boolean;
}

export interface AttributeInfo extends Member {
  readonly grammar: Grammar;
}

export interface ActionInfo {
  readonly name: string;
  readonly note: string;
  readonly needs?: string;
  readonly arguments: readonly string[];
  /** By argument, the values that it accepts. */
  readonly values?: { readonly [argument: string]: string };
}

export interface ElementInfo {
  readonly tag: string;
  readonly summary: string;
  readonly kind: 'diagram' | 'companion' | 'child';
  readonly attributes: readonly AttributeInfo[];
  readonly actions: readonly ActionInfo[];
  /** Roles, and examples of ids. */
  readonly targets: readonly string[];
  readonly milestones: readonly string[];
  readonly readouts: readonly { readonly name: string; readonly unit: string; readonly description: string }[];
  /** The named conditions that are worth suggesting. */
  readonly conditions: readonly { readonly name: string; readonly description: string }[];
  readonly cssProperties: readonly Member[];
}

export interface Manifest {
  /** By tag, including children such as `ds-at`. */
  readonly elements: ReadonlyMap<string, ElementInfo>;
  /** The attributes of every diagram, including a protocol's. */
  readonly commonAttributes: readonly AttributeInfo[];
  /** The `data-ds-*` attributes of ordinary HTML elements. */
  readonly stepAttributes: readonly AttributeInfo[];
}

interface Entry {
  readonly name: string;
  readonly description?: string;
  readonly default?: string;
  readonly inheritedFrom?: object;
  readonly 'x-grammar'?: Grammar;
}

interface Declaration {
  readonly name?: string;
  readonly tagName?: string;
  readonly summary?: string;
  readonly superclass?: { readonly name: string };
  readonly attributes?: readonly Entry[];
  readonly cssProperties?: readonly Entry[];
  readonly 'x-actions'?: readonly (Partial<ActionInfo> & { readonly name: string })[];
  readonly 'x-targets'?: readonly string[];
  readonly 'x-milestones'?: readonly string[];
  readonly 'x-conditions'?: ElementInfo['conditions'];
  readonly 'x-readouts'?: ElementInfo['readouts'];
}

export interface ManifestFile {
  readonly modules: readonly { readonly declarations: readonly Declaration[] }[];
  readonly 'x-markup': { readonly children: readonly Declaration[]; readonly attributes: readonly Entry[] };
}

/** Formats simulated ms as an attribute value, in the largest unit that gives a whole number. */
export function durationText(ms: number): string {
  if (!Number.isFinite(ms)) return 'never';
  const units = Object.entries({ h: 3_600_000, min: 60_000, s: 1000 });
  const [unit, size] = units.find(([, each]) => ms >= each && ms % each === 0) ?? ['ms', 1];
  return ms === 0 ? '0' : `${ms / size}${unit}`;
}

/** Converts a property value to its attribute text. */
export function textOf(value: unknown, kind: Grammar['kind']): string {
  if (value === null || value === undefined) return kind === 'duration' ? 'never' : '';
  return kind === 'duration' && typeof value === 'number' ? durationText(value) : String(value);
}

export const automatic = 'automatic';

/** The text of a default. One below the range stands for a value that follows from other settings. */
export const defaultText = (value: unknown, { kind, min = -Infinity }: Pick<Grammar, 'kind' | 'min'>): string =>
  typeof value === 'number' && value < min ? automatic : textOf(value, kind);

function parsed(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return text === 'Infinity' ? Infinity : text;
  }
}

const oneLine = (text = ''): string => text.replace(/\s+/g, ' ').trim();

const memberOf = (entry: Entry): Member => ({
  name: entry.name,
  description: oneLine(entry.description),
  fallback: entry.default ?? '',
  common: Boolean(entry.inheritedFrom),
});

function attributeOf(entry: Entry): AttributeInfo {
  const grammar = entry['x-grammar'] ?? { kind: 'string' };
  const fallback = entry.default === undefined ? '' : defaultText(parsed(entry.default), grammar);
  return { ...memberOf(entry), grammar, fallback };
}

const elementOf = (declared: Declaration, kind: ElementInfo['kind']): ElementInfo => ({
  tag: declared.tagName!,
  summary: oneLine(declared.summary),
  kind,
  attributes: (declared.attributes ?? []).map(attributeOf),
  actions: (declared['x-actions'] ?? []).map((action) => ({ note: '', arguments: [], ...action })),
  targets: declared['x-targets'] ?? [],
  milestones: declared['x-milestones'] ?? [],
  conditions: declared['x-conditions'] ?? [],
  readouts: declared['x-readouts'] ?? [],
  cssProperties: (declared.cssProperties ?? []).map(memberOf),
});

export function manifestOf(file: ManifestFile): Manifest {
  const declared = file.modules.flatMap(({ declarations }) => declarations);
  const elements = [
    ...declared
      .filter(({ tagName }) => tagName)
      .map((each) => elementOf(each, each.superclass?.name === 'DsDiagram' ? 'diagram' : 'companion')),
    ...file['x-markup'].children.map((each) => elementOf(each, 'child')),
  ];
  const common = declared.find(({ name }) => name === 'DsDiagram')?.attributes ?? [];
  return {
    elements: new Map(elements.map((element) => [element.tag, element])),
    // A protocol does not take `fault`.
    commonAttributes: common
      .filter(({ name }) => name !== 'fault')
      .map((entry) => ({ ...attributeOf(entry), common: true })),
    stepAttributes: file['x-markup'].attributes.map(attributeOf),
  };
}

async function fetchManifest(): Promise<Manifest> {
  const response = await fetch('../custom-elements.json');
  if (!response.ok) throw new Error(`the server responded with ${response.status}`);
  return manifestOf((await response.json()) as ManifestFile);
}

let loading: Promise<Manifest> | undefined;

/** Fetches it once. Rejects with a message for the user, and tries again on the next call. */
export const loadManifest = (): Promise<Manifest> =>
  (loading ??= fetchManifest().catch((error: Error) => {
    loading = undefined;
    throw new Error(`The list of elements (custom-elements.json) could not be loaded: ${error.message}`);
  }));
