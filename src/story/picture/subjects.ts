/** Resolves the nodes, links, messages, logs and entries that a text mentions or an author names, for the camera. */
import type { Picture, Role } from '../../scene/picture.ts';
import { ROLES } from '../../scene/roles.ts';
import { parseList } from '../../models/kernel/grammar.ts';
import type { Naming, Topic } from './camera-focus.ts';
import { roleWord } from '../text/role-words.ts';

/** The names by which a text can refer to a node. */
export interface Named {
  readonly id: string;
  readonly name: string;
  /** The label for its role, such as `Leader`. */
  readonly role: string;
  /** The label shown above it instead, such as `Old leader`. */
  readonly caption?: string;
}

const escaped = (text: string): string => text.replace(/[.*+?^${}()|[\]\\]/g, '\\$&');

/** Whether a text contains a whole word. Scripts without spaces match any substring. */
function has(text: string, word: string, ignoresCase = false): boolean {
  if (word === '') return false;
  if (/[\u3040-\u30ff\u3400-\u9fff]/u.test(word)) return text.includes(word);
  if (ignoresCase) return has(text.toLowerCase(), word.toLowerCase());
  // Not one pattern per word: each would take milliseconds to compile.
  for (let at = text.indexOf(word); at >= 0; at = text.indexOf(word, at + 1))
    if (!/[\p{L}\p{N}_-]$/u.test(text.slice(0, at)) && !/^[\p{L}\p{N}_]/u.test(text.slice(at + word.length)))
      return true;
  return false;
}

/** `A server joins` is not about server A: a single letter at the start of a sentence is an article. */
const withoutArticles = (text: string): string => text.replace(/(^\s*|[.!?:]\s+|\n\s*)\p{Lu}(?=\s+\p{Ll})/gu, '$1');

/** Ids of the nodes that a text mentions, by name or by a unique role or caption. Empty if it mentions most of them. */
export function subjectsIn(text: string, nodes: readonly Named[]): readonly string[] {
  const plain = withoutArticles(text);
  // A word-like name is capitalized at the start of a sentence: “Redis is empty”.
  const isNamed = (name: string): boolean => has(plain, name, /^\p{Ll}{3}/u.test(name));
  const named = nodes.filter(({ id, name }) => isNamed(name) || has(plain, id));
  const meant = [...new Set([...named, ...matchedByRole(text, nodes)])];
  return meant.length * 2 > nodes.length && nodes.length > 2 ? [] : meant.map(({ id }) => id);
}

/** Nodes identified by a unique role or caption. Longer labels match first, since an old leader is not the leader. */
function matchedByRole(text: string, nodes: readonly Named[]): readonly Named[] {
  const words = [...new Set(nodes.flatMap(({ role, caption = '' }) => [role, caption]))].filter((word) => word !== '');
  let rest = text;
  return words
    .sort((a, b) => b.length - a.length)
    .flatMap((word) => {
      if (!has(rest, word, true)) return [];
      rest = rest.replace(new RegExp(escaped(word), 'giu'), '…');
      const called = nodes.filter(({ role, caption }) => (caption || role) === word);
      const fit = called.length > 0 ? called : nodes.filter(({ role }) => role === word);
      return fit.length === 1 ? fit : [];
    });
}

/** Ids of everything in the picture. Parts are written `id/…`, and log entries `id:…`. */
function shownIn({ nodes, links, packets, solids, labels }: Picture): ReadonlySet<string> {
  const parts = [...solids, ...labels].map(({ id }) => id.split('/')[0] ?? id);
  const marks = [...nodes, ...links, ...packets].map(({ id }) => id);
  return new Set([...marks, ...parts, ...solids.flatMap(({ entry }) => entry ?? [])]);
}

/** The ids that a name resolves to, or null if it is unknown. A currently vacant role resolves to an empty list. */
function meantBy(name: string, picture: Picture, shown: ReadonlySet<string>, naming: Naming): readonly string[] | null {
  const id = naming.idOf(name).replace('>', '-');
  const found = [id, id.split('-').reverse().join('-'), id.toLowerCase()].find((each) => shown.has(each));
  if (found !== undefined) return [found];
  const word = name.toLowerCase();
  const isCalled = (role: string): boolean =>
    role.replace('acting-', '') === word || naming.text(roleWord(role as Role)).toLowerCase() === word;
  const roles = Object.keys(ROLES).filter(isCalled);
  return roles.length > 0 ? picture.nodes.filter(({ role }) => roles.includes(role)).map((node) => node.id) : null;
}

/** Resolves an author's names to ids, and lists the unknown ones. */
export function idsNamed(
  look: string,
  picture: Picture,
  naming: Naming,
): { readonly ids: readonly string[]; readonly unknown: readonly string[] } {
  const shown = shownIn(picture);
  // One name may contain spaces.
  const names = look !== '' && meantBy(look, picture, shown, naming) ? [look] : (parseList(look).value ?? []);
  const meant = names.map((name) => meantBy(name, picture, shown, naming));
  return { ids: meant.flatMap((ids) => ids ?? []), unknown: names.filter((_, at) => meant[at] === null) };
}

/** Above this many nodes, events are too frequent for any one of them to be a subject. */
const crowd = 24;

/** Ids of the subjects in a picture, from the first topic that names any. */
export function subjectsOf(topics: readonly Topic[], picture: Picture, naming: Naming): readonly string[] {
  for (const { ids = [], look, text = '', happened } of topics) {
    if (happened && picture.nodes.length > crowd) continue;
    if (look !== undefined) return idsNamed(look, picture, naming).ids;
    const found = text === '' ? ids : [...new Set([...ids, ...subjectsIn(text, nodesOf(picture, naming))])];
    if (found.length > 0) return found;
  }
  return [];
}

const nodesOf = ({ nodes }: Picture, naming: Naming): readonly Named[] =>
  nodes.map(({ id, role, caption }) => ({ ...namedAs(id, role, naming), caption }));

const namedAs = (id: string, role: Role, naming: Naming): Named => ({
  id,
  name: naming.nameOf(id),
  role: naming.text(roleWord(role)),
});
