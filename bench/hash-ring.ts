/** How fast each hashing algorithm places 10,000 keys on 64 servers with 256 tokens each, and the cost of a lookup. */
import { allSchemes } from '../src/models/hash-ring/algorithms/all.ts';
import type { Algorithm } from '../src/models/hash-ring/algorithms/index.ts';
import { keyName, makeKeys } from '../src/models/hash-ring/keys.ts';
import { tokenAt } from '../src/models/hash-ring/ring.ts';
import { median } from './result.ts';
import type { Result } from './result.ts';

const keys = makeKeys(
  Array.from({ length: 10_000 }, (_, rank) => keyName(rank)),
  'murmur3',
  0,
  new Map(),
);
const members = Array.from({ length: 64 }, (_, n) => ({ number: n + 1, weight: 1, tokens: 256, pinned: null }));
const given = { members, keys, hash: 'murmur3', loadFactor: 1.25, before: null } as const;

/** Time per lookup in ns, averaged over 10,000 positions on a ring with this many tokens. */
function lookupTime(tokens: number): number {
  const { ring } = allSchemes.ring.place({
    ...given,
    members: members.map((member) => ({ ...member, tokens: tokens / 64 })),
  });
  let sum = 0;
  const ms = median(20, () => {
    for (const hash of keys.hashes) sum += tokenAt(ring, hash);
  });
  return sum < 0 ? NaN : (ms * 1e6) / keys.hashes.length;
}

export function results(): Result[] {
  return [
    ...(Object.keys(allSchemes) as Algorithm[]).map((algorithm) => ({
      name: `hash-ring: 10,000 keys on 64 servers × 256 by ${algorithm}`,
      value: median(20, () => {
        allSchemes[algorithm].place(given);
      }),
      unit: 'ms',
      goal: 50,
    })),
    { name: 'hash-ring: a look-up among 256 tokens', value: lookupTime(256), unit: 'ns' },
    { name: 'hash-ring: a look-up among 16,384 tokens, six halvings more', value: lookupTime(16_384), unit: 'ns' },
  ];
}
