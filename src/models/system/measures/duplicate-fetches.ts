import { keyOf } from '../caches/zipf.ts';
import type { SystemState } from '../state.ts';

/** The queued reads of a part whose key is already in its queue. Null without a cache in front, which defines the keys. */
export function duplicateFetches(state: SystemState, at: number): number | null {
  const { nodes, links } = state.config;
  const calls = (part: number): boolean => links.some(({ from, to }) => from === part && to === at);
  const cache = nodes.find(
    ({ kind }, part) =>
      kind === 'cache' &&
      (calls(part) || links.some(({ from, to, isBeside }) => isBeside && to === part && calls(from))),
  );
  if (!cache || nodes[at]!.kind === 'cache') return null;
  if (state.nodes[at]!.waiting < 2) return 0;
  const wanted: number[] = [];
  for (const { node, phase, call, writes, rank } of state.jobs.values())
    if (node === at && phase === 'waiting' && call && !writes) wanted.push(keyOf(rank, cache.keys, cache.skew));
  return wanted.length - new Set(wanted).size;
}
