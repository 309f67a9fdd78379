/** The label that `follow` shows for the last lookup. */
import { findKey } from '../../models/hash-ring/lookups.ts';
import { serverId } from '../../models/hash-ring/state.ts';
import type { HashRingState, Lookup } from '../../models/hash-ring/state.ts';
import type { Following } from '../../story/concept.ts';
import type { Drawn, RingMoment } from './hash-ring.types.ts';
import { keyName } from '../../story/text/node-names.ts';

/** The last lookup, unless its key has since changed owner. */
export function currentLookup(state: HashRingState): Lookup | null {
  const { lastLookup } = state;
  const owner = lastLookup && findKey(state, lastLookup.key).owners[0];
  return owner && serverId(owner) === lastLookup.owners[0] ? lastLookup : null;
}

export const following: Following<RingMoment, never, Drawn> = {
  answers({ state, text, name, last }, layout) {
    const lookup = currentLookup(state);
    if (!lookup || last?.('ring.lookup') === null || layout.pointsAtOwner) return [];
    return [
      {
        node: lookup.owners[0]!,
        text: text('hash-ring.follow.owns', { key: keyName(name, lookup.key) }),
        outcome: 'ok',
        side: 'above',
      },
    ];
  },
};
