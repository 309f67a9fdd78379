/**
 * Decides whether a mark belongs to a subject. The id identifies the owner: `b1/slot-0` and `claim/b1/2` belong to b1,
 * and `b1-b2/lock` and `route/b1>b2/count` to both ends of a link.
 */
import type { Floor, Picture } from './picture.ts';

/** How far from a body's centre a path may end and still count as leading to it, in world units. */
const REACH = 1.1;

/** Whether a mark belongs to a subject. Undefined for a mark with no owner. */
export type Owns = (mark: {
  readonly id: string;
  readonly node?: string;
  readonly entry?: string;
}) => boolean | undefined;

export function ownedBy({ nodes, links, solids }: Picture, subjects: ReadonlySet<string>): Owns {
  // Rows of solids have no node, only a name before the slash.
  const owners = new Set([...nodes, ...links, ...solids].map(({ id }) => id.split('/')[0]));
  // Node ids may contain hyphens, so generate the possible link ids instead of parsing them.
  const joined = [...subjects].flatMap((one) =>
    nodes.flatMap(({ id }) => ['-', '>'].flatMap((to) => [one + to + id, id + to + one])),
  );
  const meant = new Set([...subjects, ...joined.filter((link) => !nodes.some(({ id }) => id === link))]);
  return ({ id, node, entry = '' }) => {
    const names = node === undefined ? id.split('/') : [node];
    if (subjects.has(id) || subjects.has(entry) || names.some((name) => meant.has(name))) return true;
    return node !== undefined || names.some((name) => owners.has(name)) ? false : undefined;
  };
}

/** Whether a path starts or ends at a subject. */
export function leadingTo({ nodes }: Picture, subjects: ReadonlySet<string>) {
  const isAtSubject = (end: Floor): boolean => {
    let nearest = '';
    let least = REACH ** 2;
    for (const { id, x, z } of nodes) {
      const away = (end.x - x) ** 2 + (end.z - z) ** 2;
      if (away < least || (away === least && nearest === '')) {
        nearest = id;
        least = away;
      }
    }
    return subjects.has(nearest);
  };
  return ({ from, to }: { readonly from: Floor; readonly to: Floor }): boolean => isAtSubject(from) || isAtSubject(to);
}
