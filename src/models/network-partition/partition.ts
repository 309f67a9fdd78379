/** Describes a partition and which directions it blocks. Immutable. */
export type Kind = 'full' | 'one-way' | 'partial' | 'flapping';

/** Sides list all their members, including clients. Unlisted ids are unaffected and can reach every node. */
export interface Partition {
  readonly sides: readonly (readonly string[])[];
  readonly kind: Kind;
  /** In a `partial` partition, the node that can reach all sides. Otherwise null. */
  readonly bridge: string | null;
}

/** The 0-based side of an id, or -1 if it is on none. */
export function sideIn(sides: Partition['sides'], id: string): number {
  return sides.findIndex((side) => side.includes(id));
}

/** Whether messages in this direction are dropped. In a one-way partition, the first side can receive but not send. */
export function isBlocked({ sides, kind, bridge }: Partition, from: string, to: string): boolean {
  const here = sideIn(sides, from);
  const there = sideIn(sides, to);
  if (here === -1 || there === -1 || here === there) return false;
  if (kind === 'one-way') return here === 0;
  return bridge === null || (from !== bridge && to !== bridge);
}

export function directionsOf(wall: Partition): readonly string[] {
  const ids = wall.sides.flat();
  return ids.flatMap((from) => ids.filter((to) => isBlocked(wall, from, to)).map((to) => `${from}>${to}`));
}

/** The bridge of a partial cut is the first node of the last side. */
export function makePartition(sides: Partition['sides'], kind: Kind): Partition {
  return { sides, kind, bridge: kind === 'partial' ? (sides.at(-1)?.find((id) => id.startsWith('n')) ?? null) : null };
}
