/** Hash mod N: the remainder indexes the live servers, in number order. */
import type { Member } from '../ring.ts';
import { plainPlacement, inOrder } from './scheme.ts';
import type { Scheme } from './scheme.ts';

/** Each key's owner under hash mod N, or 0 for none. */
export function moduloOwners(members: readonly Member[], hashes: Uint32Array): Uint16Array {
  return Uint16Array.from(hashes, (hash) => (members.length === 0 ? 0 : members[hash % members.length]!.number));
}

export const moduloScheme: Scheme = {
  of: 'keys',
  tokens: false,
  weighs: false,
  minimal: 'never',
  place: (given) => plainPlacement(given, moduloOwners(given.members, given.keys.hashes)),
  find: ({ members }, _keys, _key, position, replicas) => ({
    owners: members.length === 0 ? [] : inOrder(members, position % members.length, replicas),
    token: null,
    full: [],
  }),
  /** A key stays only if both remainders agree. N and N + 1 are coprime, so that is one key in N + 1. */
  predicted(before, after) {
    if (before.members.length === after.members.length) return 0;
    const many = Math.max(before.members.length, after.members.length);
    // The only server takes every key with it.
    return many === 1 ? 1 : (many - 1) / many;
  },
  wrong: ({ members, owners }, keys) =>
    owners.every((owner, key) => owner === (members[keys.hashes[key]! % Math.max(1, members.length)]?.number ?? 0))
      ? null
      : 'a key does not match its remainder',
};
