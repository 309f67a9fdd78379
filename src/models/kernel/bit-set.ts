/** A set of small whole numbers, as plain data. At one bit each, it can hold the id of every write in a run. */
export type BitSet = number[];

export const hasBit = (set: Readonly<BitSet>, id: number): boolean => ((set[id >>> 5] ?? 0) & (1 << (id & 31))) !== 0;

/** Returns false if the set already had it. */
export function addBit(set: BitSet, id: number): boolean {
  if (hasBit(set, id)) return false;
  while (set.length <= id >>> 5) set.push(0);
  set[id >>> 5]! |= 1 << (id & 31);
  return true;
}
