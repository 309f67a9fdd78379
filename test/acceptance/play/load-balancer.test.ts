import { assert } from '../../assert.ts';
import { useIdleObservers } from '../../base/bare-diagram.ts';
import { readerOf } from './reader.ts';

describe('a reader of the load balancer', () => {
  useIdleObservers();

  it('sees that least connections spares a slow backend', async () => {
    const reader = await readerOf('load-balancer');
    reader.act('slow', 'b2');
    reader.wait(15);
    assert.match(reader.label('b2/share'), /%/);
    assert.match(reader.sentence(), /got 10 of the last 30/);

    reader.set('algorithm', 'least-connections');
    reader.wait(15);
    assert.match(reader.sentence(), /got [0-5] of the last 30/);
  });

  it('can undo the bar’s algorithm in the settings', async () => {
    const reader = await readerOf('load-balancer');
    reader.act('set-algorithm', 'least-connections');
    reader.set('algorithm', 'round-robin');
    assert.equal(reader.session.readouts['algorithm'], 'round-robin');
  });

  it('sees no latency from before their change', async () => {
    const reader = await readerOf('load-balancer');
    reader.act('slow', 'm1');
    reader.wait(3);
    // Four hops now take 400 ms each.
    assert.ok(Number.parseFloat(reader.fact('Latency p50')) >= 1.6);

    reader.set('requestRate', 0);
    assert.equal(reader.fact('Latency p50'), '–');
    assert.match(reader.sentence(), /switched off/);
  });

  it('keeps the answer to their request, also if it fails', async () => {
    const reader = await readerOf('load-balancer');
    reader.act('request');
    const answer = reader.label('c1/answer');
    reader.wait(20);
    assert.match(answer, /^Your request: OK from/);
    assert.equal(reader.label('c1/answer'), answer);

    for (const id of ['b1', 'b2', 'b3']) reader.act('crash', id);
    reader.act('request');
    assert.equal(reader.label('c1/answer'), 'Your request: Error');
    assert.match(reader.session.outcome.text, /503/);
  });

  it('can undo a slowdown', async () => {
    const reader = await readerOf('load-balancer');
    const hasSnail = () => reader.picture().nodes.some(({ strain }) => strain === 'slow');
    reader.act('slow', 'b2');
    assert.ok(hasSnail() && reader.offers('b2').includes('recover'));

    reader.act('recover', 'b2');
    assert.ok(!hasSnail());
  });
});
