import { assertMergeLaws } from '../../../../test/merge-laws.ts';
import { Stream } from '../../kernel/random.ts';
import { clockText, emptyClock, increment, mergeClocks } from '../../kernel/vector-clock.ts';
import { mergeVersions, peerRules } from './versions.ts';
import type { Version } from './versions.ts';

/** A random causal history. Timestamps tie and run backward, as they do with skewed clocks. */
function history(random: Stream): readonly Version[] {
  const versions: Version[] = [];
  for (let write = 1; write <= 8; write += 1) {
    const node = `l${random.integer(1, 4)}`;
    const seen = versions.filter((each) => each.node === node || random.chance(0.2)).map(({ clock }) => clock);
    const clock = increment(seen.reduce(mergeClocks, emptyClock), node);
    versions.push({ value: write, write, node, clock, stampUs: random.integer(0, 5) });
  }
  return versions;
}

describe('mergeVersions', () => {
  for (const resolve of ['lww', 'siblings'] as const)
    it(`is commutative, associative and idempotent (${resolve})`, () => {
      const merge = (a: readonly Version[], b: readonly Version[]) => mergeVersions(a, b, resolve, peerRules).versions;
      const show = (copy: readonly Version[]) => copy.map(({ value, clock }) => `${value} ${clockText(clock)}`);
      for (let seed = 1; seed <= 500; seed += 1) {
        const random = Stream.named(seed, resolve);
        const versions = history(random);
        const copy = () =>
          merge(
            [],
            versions.filter(() => random.chance(0.3)),
          );
        assertMergeLaws(merge, show, [copy(), copy(), copy()], `seed ${seed}`);
      }
    });
});
