import { assert } from '../../../test/assert.ts';
import { assertMergeLaws } from '../../../test/merge-laws.ts';
import { Stream } from '../kernel/random.ts';
import { clockOf, clockText, compareClocks, emptyClock, mergeClocks } from '../kernel/vector-clock.ts';
import type { ConflictRule, Version } from './version.ts';
import { mergeVersions, visibleVersions, versionRules } from './version.ts';

const version = (
  value: string,
  node: string,
  clock: [string, number][],
  counter: number,
  timestampUs = counter,
): Version => ({ value, writes: [value.charCodeAt(0)], counter, node, clock: clockOf(clock), timestampUs });

const text = (versions: readonly Version[]): string =>
  versions.map(({ value, clock }) => `${value} ${clockText(clock)}`).join(' | ');

/** Generates writes on three nodes. Each write has seen some of the earlier ones. */
function written(random: Stream): Version[] {
  const made = new Map<string, number>();
  const versions: Version[] = [];
  for (let at = 1; at <= 6; at += 1) {
    const node = `n${random.integer(1, 3)}`;
    const seen = versions.filter((each) => each.node === node || random.chance(0.3));
    made.set(node, (made.get(node) ?? 0) + 1);
    const clock = new Map(seen.reduce((joined, each) => mergeClocks(joined, each.clock), emptyClock)).set(
      node,
      made.get(node) ?? 0,
    );
    const above = (pick: (each: Version) => number): number => 1 + Math.max(0, ...seen.map(pick));
    versions.push({
      value: String(at),
      writes: [at],
      node,
      clock,
      counter: above((each) => each.counter),
      timestampUs: Math.max(
        random.integer(0, 20),
        above((each) => each.timestampUs),
      ),
    });
  }
  return versions;
}

describe('A replica', () => {
  it('converges regardless of delivery order and duplicates', () => {
    for (const settling of ['order', 'lww', 'siblings', 'merge'] as const satisfies readonly ConflictRule[]) {
      for (let seed = 1; seed <= 300; seed += 1) {
        const random = Stream.named(seed, settling);
        const versions = written(random);
        const expected = mergeVersions([], versions, settling, versionRules).versions;
        const merge = (a: readonly Version[], b: readonly Version[]) =>
          mergeVersions(a, b, settling, versionRules).versions;
        const copy = () =>
          merge(
            [],
            versions.filter(() => random.chance(0.4)),
          );
        assertMergeLaws(merge, text, [copy(), copy(), copy()], `${settling}, seed ${seed}`);
        for (let trial = 0; trial < 4; trial += 1) {
          let held: readonly Version[] = [];
          const left = [...versions, ...versions.slice(0, 2)];
          while (left.length > 0) {
            const [next] = left.splice(random.integer(0, left.length - 1), 1);
            // Some versions arrive through another replica, already merged.
            const relayed = random.chance(0.4)
              ? mergeVersions([], [next!, ...left.slice(0, 2)], settling, versionRules).versions
              : [next!];
            held = mergeVersions(held, relayed, settling, versionRules).versions;
          }
          assert.equal(text(held), text(expected), `${settling}, seed ${seed}`);
        }
      }
    }
  });

  it('keeps concurrent versions as siblings until a version supersedes both', () => {
    const [a, b] = [version('a', 'n1', [['n1', 1]], 1), version('b', 'n2', [['n2', 1]], 1)];
    const both = mergeVersions([a], [b], 'siblings', versionRules);
    assert.equal(both.versions.length, 2);
    assert.equal(both.conflicts.length, 1);
    assert.equal(compareClocks(a.clock, b.clock), 'concurrent');
    const next = version(
      'c',
      'n1',
      [
        ['n1', 2],
        ['n2', 1],
      ],
      2,
    );
    assert.equal(text(mergeVersions(both.versions, [next], 'siblings', versionRules).versions), text([next]));
  });

  it('does not resurrect an overwritten value through an earlier merge', () => {
    const [three, six] = [version('3', 'n3', [['n3', 1]], 1), version('6', 'n2', [['n2', 1]], 1)];
    const seven = version('7', 'n3', [['n3', 2]], 2);
    const late = mergeVersions(
      mergeVersions([three], [six], 'merge', versionRules).versions,
      [seven],
      'merge',
      versionRules,
    ).versions;
    assert.equal(
      visibleVersions(late, 'merge', versionRules)
        .map(({ value }) => value)
        .join(),
      '6,7',
    );
  });
});
