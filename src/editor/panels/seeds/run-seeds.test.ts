import { assert } from '../../../../test/assert.ts';
import { conceptOf, momentOf, runOf } from '../../../../test/golden.ts';
import type { Concept } from '../../../story/concept.ts';
import type { Child } from '../../../story/markup/element.ts';
import { storyOf } from '../../../story/search/story-of.ts';
import { startWithIds } from '../../../story/story.ts';
import { seedsOf } from './run-seeds.ts';
import type { Found, Wish } from './run-seeds.ts';

function seeds(
  concept: Concept<object, unknown>,
  attributes: ReadonlyMap<string, string>,
  wish: Wish,
  children: readonly Child[] = [],
) {
  const story = storyOf(concept, attributes, children);
  return seedsOf({ ...story, recipe: startWithIds(story).recipe }, wish, 1);
}

async function first(slug: string, attributes: { readonly [name: string]: string }, wish: Wish): Promise<Found> {
  for (const { tried, found } of seeds(await conceptOf(slug), new Map(Object.entries(attributes)), wish)) {
    if (found) return found;
    assert.ok(tried < 200, 'a seed among the first');
  }
  return assert.fail('the end');
}

describe('the seed search', () => {
  it('finds the first seed with a split vote within 800 ms, and the time of the vote', async () => {
    const wish: Wish = { of: 'readout', name: 'splitVotes', is: 'least', value: 1, byMs: 800 };
    const { seed, timeMs } = await first('raft-cluster', { scenario: 'none' }, wish);
    const concept = await conceptOf('raft-cluster');
    const splitVotes = (of: number, untilMs: number): unknown => {
      const run = runOf(concept, { scenario: 'none', seed: String(of) });
      run.advance(untilMs, () => false);
      return concept.readouts(momentOf(concept, run))['splitVotes'];
    };
    assert.deepEqual([splitVotes(seed, timeMs), splitVotes(seed, timeMs - 20)], [1, 0]);
    for (let before = 1; before < seed; before += 1) assert.equal(splitVotes(before, 800), 0, `seed ${before}`);
  });

  it('rejects a seed that exceeds “at most” only between two samples', async () => {
    const concept = await conceptOf('cap-theorem');
    const attributes = new Map(Object.entries({ scenario: 'none', 'partition-at': '110ms', 'heal-at': '120ms' }));
    const isFound = (byMs: number): boolean => {
      const [result] = seeds(concept, attributes, {
        of: 'readout',
        name: 'partitionActive',
        is: 'most',
        value: 0,
        byMs,
      });
      return result!.found !== null;
    };
    assert.deepEqual([isFound(100), isFound(4000)], [true, false]);
  });

  it('counts events, and returns the time of the one that reaches the target', async () => {
    const scenario = 'leader-crash';
    const wish: Wish = { of: 'event', name: 'raft.leader', is: 'least', value: 2, byMs: 1000 };
    const { seed, timeMs } = await first('raft-cluster', { scenario }, wish);
    const { events } = runOf(await conceptOf('raft-cluster'), { scenario, seed: String(seed) }).advance(
      1000,
      () => false,
    );
    assert.equal(events.filter(({ type }) => type === 'raft.leader')[1]?.timeUs, timeMs * 1000);
  });

  it('reports “at most” and “exactly” at the end of the run, and “at least” when it is reached', async () => {
    const concept = await conceptOf('hash-ring');
    const at = async (is: Wish['is'], value: number | string, name: string): Promise<number | undefined> => {
      for (const { found } of seeds(concept, new Map([['scenario', 'server-joins']]), {
        of: 'readout',
        name,
        is,
        value,
        byMs: 4000,
      }))
        return found?.timeMs;
      return assert.fail('no seed was tried');
    };
    assert.deepEqual([await at('most', 4, 'servers'), await at('most', 5, 'servers')], [undefined, 4000]);
    assert.deepEqual([await at('is', 4, 'servers'), await at('is', 5, 'servers')], [undefined, 4000]);
    assert.equal(await at('least', 5, 'servers'), 2500);
  });

  it('applies timed children, resolving display names', async () => {
    const crashes = ['Ada', 'Bo', 'S3'].map((target) => ({
      localName: 'ds-at',
      attributes: Object.entries({ time: '1ms', do: 'crash', target }).map(([name, value]) => ({ name, value })),
      textContent: '',
    }));
    const wish: Wish = { of: 'event', name: 'raft.leader', is: 'least', value: 1, byMs: 1000 };
    const attributes = new Map([
      ['scenario', 'none'],
      ['names', 'Ada,Bo'],
    ]);
    const concept = await conceptOf('raft-cluster');
    // Two of five nodes cannot elect a leader.
    for (const [children, elects] of [
      [[], true],
      [crashes, false],
    ] as const)
      for (const { tried, found } of seeds(concept, attributes, wish, children)) {
        assert.equal(found !== null, elects, `seed ${tried}`);
        if (tried === 5) break;
      }
  });
});
