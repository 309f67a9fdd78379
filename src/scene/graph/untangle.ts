/** Removes edge crossings by swapping neighbours in a rank, like the transpose step of Graphviz. Dagre has no such step. */

/** A node, a bend or a group's border in one rank. */
export interface Slot {
  readonly id: string;
  /** Its index in its rank. */
  order: number;
  /** Only slots of the same group can swap. */
  readonly group: string;
  readonly isFixed: boolean;
  /** Its neighbours in the adjacent ranks. */
  readonly above: Slot[];
  readonly below: Slot[];
}

type Side = 'above' | 'below';

/** Sweeps can undo each other's neutral swaps forever, and later ones gain little. */
const SWEEPS = 6;

function crossingsOf(left: Slot, right: Slot, side: Side): number {
  let count = 0;
  for (const one of left[side]) for (const other of right[side]) if (one.order > other.order) count += 1;
  return count;
}

export function crossingsIn(ranks: readonly (readonly Slot[])[]): number {
  let count = 0;
  for (const rank of ranks)
    for (const left of rank)
      for (let at = left.order + 1; at < rank.length; at += 1) count += crossingsOf(left, rank[at]!, 'below');
  return count;
}

/** A swap may also move a crossing ahead of the sweep, until it reaches the end of an edge and disappears. */
function shouldSwap(left: Slot, right: Slot, behind: Side): boolean {
  if (left.isFixed || right.isFixed || left.group !== right.group) return false;
  const gain = (side: Side): number => crossingsOf(left, right, side) - crossingsOf(right, left, side);
  return (gain('above') + gain('below') || gain(behind)) > 0;
}

/** Reorders the ranks in place. The number of crossings never grows. */
export function untangle(ranks: Slot[][]): Slot[][] {
  for (let sweep = 0; sweep < SWEEPS; sweep += 1) {
    const behind = sweep % 2 === 0 ? 'above' : 'below';
    for (const rank of behind === 'above' ? ranks : [...ranks].reverse())
      for (let next = 1; next < rank.length; next += 1)
        for (let at = next; at > 0 && shouldSwap(rank[at - 1]!, rank[at]!, behind); at -= 1) {
          const left = rank[at - 1]!;
          const right = rank[at]!;
          [rank[at - 1], rank[at]] = [right, left];
          right.order = at - 1;
          left.order = at;
        }
  }
  return ranks;
}
