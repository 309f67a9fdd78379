/**
 * Pictures are legible at 390, 760 and 1200 px: no text overlaps, every label is next to its own node, and no name,
 * value or label is truncated or missing. pictures.test.ts checks this in every scenario. For a longer run:
 * `npm run test:deep -- whole`.
 */
import { assert } from '../../assert.ts';
import { Run } from '../../../src/story/run/run.ts';
import { specsOf } from '../../../src/story/settings/specs.ts';
import { conceptOf, runOf, slugs } from '../../golden.ts';
import { outOfOrder } from './depth.ts';
import { look, lookSmall } from './check-scenarios.ts';
import { moments } from './moments.ts';
import { allOutOfView } from './caption-subjects.ts';

/** Typical custom names: short ones, long ones, and ones that differ only in their suffix. */
const names = 'oslo, rome, lima, replica-a, replica-b, montevideo';

describe('pictures', () => {
  it('are legible when long queues crowd the labels', async () => {
    assert.deepEqual(await look('system', { count: 20, only: 'queue-absorbs' }), []);
    assert.deepEqual(await look('load-balancer', { count: 20, only: 'ip-hash-nat', seed: '10' }), []);
    assert.deepEqual(await look('load-balancer', { count: 20, only: 'ip-hash-nat', seed: '10', names }), []);
  });

  for (const slug of slugs) {
    it(`of ${slug} are legible with custom node names`, async () => {
      assert.deepEqual(await look(slug, { count: 4, names, only: 'default' }), []);
    });

    it(`of ${slug} keep their names on the small stage above the text on a phone`, async () => {
      assert.deepEqual(await lookSmall(slug), []);
    });

    it(`of ${slug} are in view beside each caption, clear of the cards, title and edges`, async () => {
      assert.deepEqual(await allOutOfView(slug), []);
    });

    it(`of ${slug} can take look actions without changing the run`, async () => {
      const concept = await conceptOf(slug);
      const plain = runOf(concept, { scenario: 'default', seed: '1' });
      const { recipe } = plain;
      const looks = [1, 2].map((n) => ({ timeMs: n * 0.3 * concept.pace, action: 'look', target: 'n1' }));
      const seen = new Run(concept, specsOf(concept), { ...recipe, actions: [...looks, ...recipe.actions] });
      for (const run of [plain, seen]) run.advance(concept.pace * 2, () => false);
      assert.equal(seen.timeline.hash(), plain.timeline.hash());
    });

    it(`of ${slug} are painted back to front in 2D`, async () => {
      const concept = await conceptOf(slug);
      for (const seen of moments(concept, { scenario: 'default', seed: '1', count: 3 }))
        assert.deepEqual(outOfOrder(seen, concept.marks), []);
    });
  }
});
