/** Neighbours, regions and key ownership. Node indexes start at 0, but ids start at `n1`. */
import type { RandomStream } from '../kernel/model.ts';

/**
 * Returns the ring offsets of each node's neighbours, both near and far. They come in ± pairs so that links are
 * bidirectional, except that an odd degree with an odd node count leaves each node with one one-way link.
 */
export function offsetsOf(nodes: number, degree: number): readonly number[] {
  const half = Math.floor(nodes / 2);
  const stride = Math.max(2, Math.floor(Math.sqrt(nodes)));
  const order = [
    1,
    ...Array.from({ length: half }, (_, at) => stride * (at + 1)),
    ...Array.from({ length: half }, (_, at) => at + 1),
  ];
  const steps = [...new Set(order)].filter((step) => step <= half);
  const offsets: number[] = [];
  for (const step of steps) if (2 * step !== nodes && offsets.length + 2 <= degree) offsets.push(step, nodes - step);
  if (offsets.length === degree) return offsets;
  // The opposite node is its own inverse. With an odd node count there is none, so add a one-way link.
  const last = 2 * half === nodes ? half : steps.find((step) => !offsets.includes(step));
  return last === undefined ? offsets : [...offsets, last];
}

/** Regions are contiguous ranges of node indexes. */
export const regionOf = (node: number, nodes: number, regions: number): number => Math.floor((node * regions) / nodes);

/**
 * Returns the owners of a key that hashes to `slot`, in preference order. They have the same position in successive
 * regions, so losing a region leaves owners elsewhere and spreads its load evenly.
 */
export function ownersOf(slot: number, nodes: number, regions: number, replicas: number): readonly number[] {
  const firstOf = (region: number): number => Math.ceil((region * nodes) / regions);
  const own = regionOf(slot, nodes, regions);
  const place = slot - firstOf(own);
  const owners = [slot];
  for (let step = 1; owners.length < replicas; step += 1) {
    const region = (own + step) % regions;
    const size = firstOf(region + 1) - firstOf(region);
    const round = Math.floor(step / regions);
    if (round >= size) continue;
    const node = firstOf(region) + ((place + round) % size);
    if (!owners.includes(node)) owners.push(node);
  }
  return owners;
}

/** The slot of a random request's key, and the node that its client tries first. */
export const drawRequest = (random: RandomStream, nodes: number) => ({
  slot: random.integer(0, nodes - 1),
  start: random.integer(0, nodes - 1),
});

export const idOf = (node: number): string => `n${node + 1}`;
export const numberOf = (id: string): number => (/^n[1-9]\d{0,2}$/.test(id) ? Number(id.slice(1)) - 1 : -1);
