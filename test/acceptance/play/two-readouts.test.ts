/** A tag shows at most two readouts, and they never hide the damage of a fault. */
import { shownFacts } from '../../../src/story/story-facts.ts';
import { assert } from '../../assert.ts';
import { useIdleObservers } from '../../base/bare-diagram.ts';
import { momentAfter, openedTag } from '../subjects/tags.ts';
import { readerOf } from './reader.ts';

const labelsOf = (facts: readonly { readonly label: string }[]): string[] => facts.map(({ label }) => label);

describe('the readouts of a tag', () => {
  useIdleObservers();

  for (const [slug, attributes, action, target, damage] of [
    ['load-balancer', '', 'slow', 'b1', /p99/],
    ['load-balancer', 'algorithm="ip-hash"', 'slow', 'b1', /p99/],
    ['service-mesh', '', 'slow', 'h3', /p99/],
    ['service-mesh', '', 'crash', 'h3', /Success rate/],
    ['observability', '', 'crash', 's2', /Errors/],
    ['observability', 'sampling="0.1"', 'slow', 's2', /p95/],
    ['replication', '', 'crash', 'r1', /Writes lost/],
    ['message-queue', 'delivery="at-most-once"', 'slow', 'g1-1', /lag/],
  ] as const)
    it(`include ${damage.source} after ${action} on ${target} in <ds-${slug} ${attributes}>`, async () => {
      const { session, act } = await readerOf(slug, attributes);
      act(action, target);
      const labels = labelsOf(shownFacts(session.concept, session.moment));
      assert.equal(labels.length, 2);
      assert.match(labels.join(), damage);
    });

  it('include the damage of `fault`', async () => {
    const tag = await openedTag('load-balancer', 'algorithm="ip-hash" fault="slow b1"');
    const labels = labelsOf(shownFacts(tag.concept, await momentAfter(tag, 1)));
    assert.equal(labels.length, 2);
    assert.match(labels.join(), /p99/);
  });

  it('stay as they are while they show the damage themselves', async () => {
    const { session, act } = await readerOf('cap-theorem');
    const before = labelsOf(shownFacts(session.concept, session.moment));
    act('crash', 'n2');
    assert.deepEqual(labelsOf(shownFacts(session.concept, session.moment)), before);
  });

  it('are not limited in a named scenario, whose page may rely on all of them', async () => {
    const { session } = await readerOf('load-balancer', 'scenario="default"');
    assert.equal(shownFacts(session.concept, session.moment).length, 3);
  });
});
