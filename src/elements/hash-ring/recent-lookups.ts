import type { RingMoment } from './hash-ring.types.ts';

/** As many as can be under way at once. */
export const mostRecent = 6;

/** The latest lookups that reached a server, oldest first. */
export function recentLookups({ last }: Pick<RingMoment, 'last'>, count = mostRecent) {
  const found: { readonly seq: number; readonly server: string; readonly key: string }[] = [];
  last?.(
    'ring.lookup',
    ({ seq, node, data }) => !!node && found.unshift({ seq, server: node, key: String(data['key']) }) >= count,
  );
  return found;
}
