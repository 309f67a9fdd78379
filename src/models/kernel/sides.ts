/** Parses the sides of a partition as authors and readers write them. */
import { parseGroups } from './grammar.ts';
import { sideOf } from './network-state.ts';

/** The node ids on each side. */
export type Sides = readonly (readonly string[])[];

/** The result of parsing the sides of a partition. */
export interface Sided {
  /** The known ids on each side, in input order. A side can be empty. */
  readonly sides: Sides;
  /** Unknown or duplicate names. */
  readonly strays: readonly string[];
}

const rest = /^(?:the )?(?:rest|others)$/i;

/** Converts sizes to ids: `2|3` is the first two nodes, then the next three. Leftover nodes join the last side. */
function bySizes(sizes: readonly number[], nodes: readonly string[]): Sides {
  let from = 0;
  return sizes.map((size, at) => nodes.slice(from, at === sizes.length - 1 ? nodes.length : (from += size)));
}

/**
 * Parses sides given as ids (`n1,n2|n3`) or sizes (`2|3`). `rest` means all unlisted nodes.
 *
 * @param idOf - Resolves a name or role to an id, or returns undefined.
 */
export function sidesOf(
  text: string,
  nodes: readonly string[],
  idOf: (name: string) => string | undefined = (name) => (nodes.includes(name) ? name : undefined),
): Sided {
  const written = parseGroups(text).value ?? [];
  if (written.every((side) => side.length === 1 && /^\d+$/.test(side[0]!) && idOf(side[0]!) === undefined))
    return { sides: bySizes(written.flat().map(Number), nodes), strays: [] };
  const named = new Set<string>();
  const strays: string[] = [];
  const isRest = (name: string): boolean => rest.test(name) && idOf(name) === undefined;
  const take = (name: string): string[] => {
    const id = idOf(name);
    if (id !== undefined && !named.has(id)) {
      named.add(id);
      return [id];
    }
    if (!isRest(name)) strays.push(name);
    return [];
  };
  const sides = written.map((side) => side.flatMap(take));
  const left = nodes.filter((id) => !named.has(id));
  return {
    strays,
    sides: sides.map((side, at) => (written[at]!.some(isRest) ? [...side, ...left.splice(0)] : side)),
  };
}

/** Adds unlisted nodes to the last side. */
export function completed(sides: Sides, nodes: readonly string[]): Sides {
  const named = new Set(sides.flat());
  return sides.map((side, at) => (at < sides.length - 1 ? side : [...side, ...nodes.filter((id) => !named.has(id))]));
}

/** Combines two partitions of the nodes in `added`. Two nodes share a side only if they do in both. */
export function combined(earlier: Sides, added: Sides): Sides {
  return earlier
    .flatMap((_, at) => added.map((side) => side.filter((id) => sideOf(earlier, id) === at)))
    .filter((side) => side.length > 0);
}

/** Parses a complete partition. Returns null for unknown or duplicate names, an empty side or fewer than two sides. */
export function wholeSides(
  text: string,
  nodes: readonly string[],
  idOf?: (name: string) => string | undefined,
): Sides | null {
  const { sides, strays } = sidesOf(text, nodes, idOf);
  const whole = completed(sides, nodes);
  return strays.length > 0 || whole.length < 2 || whole.some((side) => !side.some((id) => nodes.includes(id)))
    ? null
    : whole;
}
