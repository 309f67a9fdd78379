/** Headline numbers must not be computed only from the requests that got an answer. */
import { Stream } from '../../../src/models/kernel/random.ts';
import { drawFault } from '../../../src/models/kernel/testing.ts';
import { assert } from '../../assert.ts';
import { at, play } from './support/scripts.ts';
import type { Timed } from './support/scripts.ts';

const after = (slug: string, ...actions: readonly Timed[]) =>
  play(slug, { settings: {}, actions, untilMs: 12_000, everyMs: 250 });

describe('during an outage', () => {
  for (const [slug, entry] of [
    ['load-balancer', 'm1'],
    ['service-mesh', 'h1'],
  ] as const) {
    it(`${slug} includes hanging requests in its latency`, async () => {
      const { readouts, sentence } = await after(slug, at(3000, 'freeze', entry));
      assert.ok(Number(readouts['latencyP99']) > 8000 && Number(readouts['latencyP50']) > 4000);
      assert.match(sentence, /Some requests have waited/);
    });

    it(`${slug} shows no latency when nothing succeeds`, async () => {
      const { readouts } = await after(slug, at(3000, 'crash', entry));
      assert.deepEqual([readouts['latencyP50'], readouts['latencyP99']], [null, null]);
    });
  }

  it('service-mesh does not report full success while requests hang', async () => {
    const { readouts } = await after('service-mesh', at(3000, 'freeze', 'h1'));
    assert.ok(Number(readouts['successShare']) < 0.35);
  });

  it('observability reports overdue requests and stale metrics', async () => {
    const { sentence, readouts } = await after('observability', at(3000, 'freeze', 's1'));
    assert.match(sentence, /requests are overdue/);
    assert.equal(readouts['latencyP99'], null);
    assert.match((await after('observability', at(3000, 'freeze', 'o1'))).sentence, /metrics are out of date/);
  });

  for (const [slug, nodes] of [
    ['load-balancer', ['m1', 'b1', 'b2']],
    ['service-mesh', ['h1', 'h2', 'h3']],
    ['observability', ['s1', 's2', 'o1']],
  ] as const)
    it(`${slug} makes no false statements under long random faults, and has nothing overdue after repair`, async function () {
      for (let seed = 1; seed <= 2; seed += 1) {
        const random = Stream.named(seed, slug);
        const faults = [1000, 1500, 2000, 6000].map((timeMs) => ({
          timeMs,
          ...drawFault(random, { nodes, except: ['slow', 'recover', 'thaw', 'heal'] }),
        }));
        const repairs = nodes.flatMap((node) =>
          ['heal', 'thaw', 'recover'].map((action) => at(10_000, action, action === 'heal' ? undefined : node)),
        );
        const { readouts } = await play(
          slug,
          { settings: { requestRate: '5' }, actions: [...faults, ...repairs], untilMs: 22_000, everyMs: 400 },
          seed,
        );
        assert.equal(readouts['overdue'], 0, `seed ${seed}`);
      }
    });
});
