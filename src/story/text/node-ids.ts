/** Resolves display names to ids. A name is accepted wherever an id is. */
import { groupsText, parseGroups } from '../../models/kernel/grammar.ts';
import type { Action } from '../../models/kernel/model.ts';
import type { DisplayNames } from './names.ts';
import { keyName, kindOf, meantBy } from './node-names.ts';

const mostNodes = 64;
/** Limits on the length of a name, and on the separators tried in a link's name. */
const longest = 64;
const mostSigns = 8;
/** Arguments that name nodes. */
const named: ReadonlySet<string> = new Set(['groups', 'node', 'from', 'to', 'link', 'upstream', 'client']);

function known(target: string, ids: readonly string[], nameOf: DisplayNames): string | undefined {
  if (ids.includes(target) || target === '' || target.length > longest)
    return ids.includes(target) ? target : undefined;
  const meant = meantBy(target);
  // A story keeps its run when two names swap. A node that is there comes before one that may join.
  const possible = [...new Set(ids.map(kindOf))].flatMap((kind) =>
    Array.from({ length: mostNodes }, (_, n) => kind + (n + 1)),
  );
  for (const among of [ids, possible]) {
    // An action at time 0 may have removed `s1`, and `S1` is the name of the ring's 45th server.
    if (among.includes(target)) return target;
    for (const name of [nameOf.former, nameOf, nameOf.alias, nameOf.written]) {
      const found = among.find((id) => meantBy(name(id)) === meant);
      if (found !== undefined) return found;
    }
  }
  // `N4` is the usual name of `n4`, and still means it when the node has another.
  return ids.find((id) => /^n\d+$/.test(id) && id === meant);
}

/** Resolves `Oslo-Rome` or `Oslo>Rome`. Names may themselves contain hyphens. */
function link(target: string, ids: readonly string[], nameOf: DisplayNames): string | undefined {
  if (target.length > 2 * longest) return undefined;
  for (const { index, 0: sign } of [...target.matchAll(/[->]/g)].slice(0, mostSigns)) {
    const ends = [target.slice(0, index), target.slice(index + 1)].map((end) => known(end, ids, nameOf));
    if (!ends.includes(undefined)) return ends.join(sign);
  }
  return undefined;
}

/** Resolves the names in a partition's sides. Returns the text unchanged if it has only ids. */
function sides(text: string, idOf: (name: string) => string): string {
  // A side with a single name has no comma to say that its spaces separate nothing.
  const listed = text.replace(/[^|]+/g, (side) => (idOf(side.trim()) === side.trim() ? side : `${side},`));
  const written = parseGroups(listed).value ?? [];
  return written.flat().every((name) => name === idOf(name)) ? text : groupsText(written.map((side) => side.map(idOf)));
}

const mostLanes = 256;

/** Resolves the name of a key in `mugs` or `mugs=1`, or that of a lane to its number. Other values stay as they are. */
function keyOrLane(argument: string, value: string, nameOf: DisplayNames): string | number {
  const isNamed = (id: string, name: string): boolean =>
    keyName(nameOf, id) !== id && meantBy(keyName(nameOf, id)) === meantBy(name);
  if (argument === 'key' || argument === 'command')
    return value.replace(
      /^[^=]+/,
      (name) => [...'abcdefghijklmnopqrstuvwxyz'].find((id) => isNamed(id, name)) ?? nameOf.stored(name),
    );
  if (argument === 'partition')
    for (let n = 0; n < mostLanes; n++) if (value === `P${n}` || isNamed(`P${n}`, value)) return n;
  return value;
}

/** Actions whose target is a node in every model. */
const nodes: ReadonlySet<string> = new Set(['crash', 'recover', 'freeze', 'thaw', 'slow']);

/** Normalizes a role or id such as `the leader`, `LEADER` or `#n1`. Names are already compared loosely. */
const normalizeTarget = (target: string): string =>
  target.replace(/^(?:#|the )?([a-z]+\d*)$/i, (_, word: string) => word.toLowerCase());

/** The nodes whose names are a word such as `backend` and a number or a letter. */
export const nodesOfKind = (word: string, ids: readonly string[], nameOf: DisplayNames): string[] =>
  /^(?:backend|balancer|broker|consumer|producer|replica|server)$/.test(word)
    ? ids.filter(
        (id) =>
          meantBy(
            nameOf
              .former(id)
              .replace(/^[A-Z]$/, 'server')
              .replace(/ (?:\d+|[A-Z])$/, ''),
          ) === word,
      )
    : [];

/**
 * Resolves names to ids in an action's target, partition sides and arguments. Ids take precedence over names, and names
 * over role keywords.
 */
export function withIds<Named extends Action>(action: Named, ids: readonly string[], nameOf: DisplayNames): Named {
  const idOf = (name: string): string => known(name, ids, nameOf) ?? link(name, ids, nameOf) ?? name;
  const read = (text: string): string => (text.includes('|') ? sides(text, idOf) : idOf(text));
  const readList = (text: string): string => (read(text) === text ? text.split(',').map(idOf).join() : read(text));
  const { target, args } = action;
  const changed = Object.entries(args ?? {}).flatMap(([name, value]) => {
    const meant =
      typeof value !== 'string' ? value : named.has(name) ? readList(value) : keyOrLane(name, value, nameOf);
    return meant === value ? [] : [[name, meant] as const];
  });
  function readTarget(text: string): string {
    if (!nodes.has(action.action) || known(text, ids, nameOf) !== undefined) return read(text);
    const role = normalizeTarget(text);
    // The rehearsal of `fault` chooses among the nodes that are left.
    return ('isFault' in action ? undefined : nodesOfKind(role, ids, nameOf)[0]) ?? read(role);
  }
  return {
    ...action,
    ...(target !== undefined && { target: readTarget(target) }),
    ...(changed.length > 0 && { args: { ...args, ...Object.fromEntries(changed) } }),
  };
}
