/** Display names of nodes, keys and lanes: the author's if given, or else the concept's. Ids never change. */
import { distinct, groupsText, parseGroups, parseList, plain } from '../../models/kernel/grammar.ts';
import { scenarioFor, standaloneKey } from '../../models/kernel/scenario.ts';
import type { FirstPicture, SettingValues } from '../concept.ts';
import type { Translate } from './strings.ts';

/** The 1-based number in an id such as `n3`, or 0 if there is none. */
function numberOf(id: string): number {
  const digits = /[0-9]+$/.exec(id)?.[0];
  return digits === undefined ? 0 : Number(digits);
}

/** An id without its trailing number. */
export const kindOf = (id: string): string => id.replace(/[0-9]+$/, '');

/** Normalizes a name for comparison. */
export const meantBy = (name: string): string => plain(name).toLowerCase().replace(/[()]/g, '');

/** Splits the `names` setting into plain names, which go to the nodes in order, and items such as `c1=Paris`. */
export function parseNames(names: string): { readonly inOrder: string[]; readonly byId: Map<string, string> } {
  const items = (names ? (parseList(names, { gaps: true }).value ?? []) : []).map((item) => {
    const [, id, name = item] = /^([a-z][a-z\d_-]*|P\d+)\s*=\s*(.+)$/.exec(item) ?? [];
    return { id, name };
  });
  const shown = distinct(items.map(({ name }) => name));
  return {
    inOrder: shown.filter((_, at) => items[at]!.id === undefined),
    byId: new Map(items.flatMap(({ id }, at) => (id === undefined ? [] : [[id, shown[at]!]]))),
  };
}

/** Replaces the author's names with ids in a partition's sides. Unkeyed names map to `n1`, `n2` … in order. */
export function sidesByIds(text: string, names: string): string {
  const { inOrder, byId } = parseNames(names);
  const given = [...byId, ...inOrder.map((name, at) => [`n${at + 1}`, name] as const)];
  const sides = given.length > 0 && text ? parseGroups(text).value : undefined;
  if (!sides) return text;
  const idOf = (name: string): string =>
    /^n\d+$/.test(name) ? name : (given.find(([, each]) => meantBy(each) === meantBy(name))?.[0] ?? name);
  return groupsText(sides.map((side) => side.map(idOf)));
}

/**
 * A node's item in a list. If all nodes are of one kind, the list is indexed by the number in the id, so that items stay
 * with their nodes when others come and go. Otherwise it is indexed by position.
 */
export function itemFor<Item>(list: readonly Item[], id: string, ids: readonly string[]): Item | undefined {
  const kinds = new Set(ids.map(kindOf));
  return list[kinds.size > 1 ? ids.indexOf(id) : kinds.size === 0 || kinds.has(kindOf(id)) ? numberOf(id) - 1 : -1];
}

/** Whether `names` can rename a key or lane with this id. Models call their keys `x`, `y` …, and their lanes `P0` … */
export const isKeyId = (id: string): boolean => /^(?:[a-z]|P\d+)$/.test(id);

/** Marks a request for the name of a key, which must not get a node's default name. */
const keyMark = 'key:';

/** The display name of a key or lane. The key of an entry such as `x=1` is replaced too. */
export function keyName(name: (id: string) => string, entry: string): string {
  const [key = ''] = entry.split('=', 1);
  const shown = isKeyId(key) ? name(keyMark + key) : '';
  return shown.startsWith(keyMark) ? shown.slice(keyMark.length) + entry.slice(key.length) : entry;
}

/** Marks a request for whichever of a node's default and plain names is not shown. Both are valid targets. */
export const aliasMark = 'alias:';

/** Returns the display name of a node in a state of the model. */
export type NameOf<State> = (id: string, state: State) => string;

/**
 * Precedence: the author's name for that id, a name given by an action, the author's list, then the concept's default.
 * A named figure's names fill in for those that the author leaves out.
 *
 * @param names - The value of the `names` setting. An empty item keeps that node's default name.
 * @param settings - Those of a standalone diagram turn on the concept's plain names.
 */
export function nodeNames<State>(
  concept: Pick<FirstPicture<object, State>, 'givenName' | 'plainName' | 'defaultName' | 'nodes'> &
    Partial<Pick<FirstPicture<object, State>, 'scenarios'>>,
  text: Translate,
  names: string,
  settings: SettingValues = {},
): NameOf<State> {
  const { inOrder: written, byId } = parseNames(names);
  const { scenarios = new Map() } = concept;
  const figures = parseNames(String(scenarioFor({ scenarios }, { settings })?.figure?.settings['names'] ?? ''));
  const listed = (list: readonly string[], id: string, state: State) =>
    list.length > 0 && itemFor(list, id, concept.nodes(state));
  const mentioned = `${settings['hide']},${settings['bodies']}`.split(/[,=\s]+/).map(meantBy);
  /** A default name that the markup refers to must stay. */
  const inWords = (id: string, state: State, code: string): string =>
    (settings[standaloneKey] && !mentioned.includes(meantBy(code)) && concept.plainName?.(id, text, state, settings)) ||
    code;
  return (asked, state) => {
    const id = asked.startsWith(aliasMark) ? asked.slice(aliasMark.length) : asked;
    // Nodes count from 1, so `p0` can only mean a lane. `p1` is a producer.
    if (id.startsWith(keyMark))
      return id.replace(
        /\w+$/,
        (key) =>
          byId.get(key) ?? byId.get(key.replace(/^P0$/, 'p0')) ?? figures.byId.get(key) ?? inWords(key, state, key),
      );
    const own = listed(written, id, state);
    const given =
      byId.get(id) ??
      (own ? undefined : figures.byId.get(id)) ??
      concept.givenName?.(state, id, text) ??
      (own || listed(figures.inOrder, id, state) || undefined);
    if (given !== undefined) return given;
    const code = concept.defaultName(id, text, state);
    const shown = inWords(id, state, code);
    if (id === asked) return shown;
    return (shown === code && concept.plainName?.(id, text, state, settings)) || code;
  };
}

/** Replaces node ids in an author's text with display names. */
export const withNames = (text: string, name: (id: string) => string): string =>
  text.replace(/\bn(?:3[0-2]|[12]\d|[1-9])\b/g, (id) => name(id));
