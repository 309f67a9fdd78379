import { assert } from '../../../test/assert.ts';
import { elementIn } from '../../../test/parsed-page.ts';
import { meantBy, unknownTagOf } from './tags.ts';

describe('an unknown tag', () => {
  it('has our prefix, and is neither an element nor a child', () => {
    const unknown = ['<ds-raft>', '<dsraft>', '<p data-ds="Raft">'];
    const others = ['<ds-gossip>', '<ds-chart>', '<ds-note>', '<p data-ds="Gossip">', '<my-raft>', '<p>'];
    const tags = [...unknown, ...others].flatMap((html) => unknownTagOf(elementIn(html)) ?? []);
    assert.deepEqual(tags, ['ds-raft', 'dsraft', 'ds-raft']);
  });

  it('suggests the element with a similar name, or on the same subject', () => {
    for (const [tag, slug] of Object.entries({
      'ds-gosip': 'gossip',
      'ds-notes': 'note',
      ds_abd: 'abd',
      'ds-etcd': 'raft-cluster',
      'ds-dynamo': 'hash-ring',
      'ds-kafka': 'message-queue',
      'ds-split-brain': 'network-partition',
      'ds-failover': 'replication',
      'ds-tracing': 'observability',
      'ds-istio': 'service-mesh',
      'ds-2pc': 'two-phase-commit',
      'ds-saga': 'checkout',
      'ds-nginx': 'load-balancer',
    }))
      assert.equal(meantBy(tag), slug, tag);
  });

  it('suggests nothing for the tags of a design system', () => {
    assert.deepEqual(['ds-button', 'ds-kbd'].map(meantBy), [undefined, undefined]);
  });
});
