/** Consistent hashing with virtual nodes: Karger et al. (1997); DeCandia et al., "Dynamo" (2007), §4.2–4.3. */
import { buildRing, preferenceList, ringOwners, tokenAt } from '../ring.ts';
import type { Ring } from '../ring.ts';
import { noTable, sampleKeyIndices } from './scheme.ts';
import type { Placed, Scheme } from './scheme.ts';

/**
 * Fraction of all tokens that were added or removed. If a server has tokens both before and after, a changed token
 * moves no keys when the next token is also that server's, which is as likely as its share of the other ring.
 */
export function changedTokens(before: Placed, after: Placed): number {
  const counts = new Map<number, [number, number]>();
  [before.ring, after.ring].forEach((ring, side) => {
    for (const owner of ring.owners) {
      const count = counts.get(owner) ?? [0, 0];
      count[side as 0 | 1] += 1;
      counts.set(owner, count);
    }
  });
  let all = 0;
  let moving = 0;
  for (const [had, has] of counts.values()) {
    all += Math.max(had, has);
    const other = has > had ? before : after;
    moving += Math.abs(has - had) * (1 - Math.min(had, has) / Math.max(1, other.ring.owners.length));
  }
  return all === 0 ? 0 : moving / all;
}

/** Finds the owner of the first token clockwise by linear search. */
export function ownerByLinearSearch({ positions, owners }: Ring, position: number): number {
  return (
    owners[
      Math.max(
        0,
        positions.findIndex((token) => token >= position),
      )
    ] ?? 0
  );
}

export const ringScheme: Scheme = {
  of: 'circle',
  tokens: true,
  weighs: true,
  minimal: 'always',
  place({ members, keys, hash }) {
    const ring = buildRing(members, hash);
    return { members, ring, owners: ringOwners(ring, keys.hashes), positions: keys.hashes, table: noTable, room: [] };
  },
  find({ ring }, _keys, _key, position, replicas) {
    const token = tokenAt(ring, position);
    return {
      owners: preferenceList(ring, position, replicas),
      token: token < 0 ? null : ring.positions[token]!,
      full: [],
    };
  },
  predicted: changedTokens,
  wrong({ ring, owners }, keys) {
    const key = sampleKeyIndices(keys).find((each) => ownerByLinearSearch(ring, keys.hashes[each]!) !== owners[each]);
    return key === undefined ? null : `${keys.names[key]} belongs to s${owners[key]}, not to the first token clockwise`;
  },
};
