import { assert } from '../../assert.ts';
import { useIdleObservers } from '../../base/bare-diagram.ts';
import { readerOf } from './reader.ts';

describe('a reader of the message queue', () => {
  useIdleObservers();

  it('finds the record of a long key by the offset in the answer', async () => {
    const reader = await readerOf('message-queue');
    reader.set('produceRate', 0);
    reader.act('produce', undefined, { key: 'customer-42' });
    const [, lane, offset] = /with the key customer-42 to Partition (\d), offset (\d+)/.exec(
      reader.session.outcome.text,
    )!;

    assert.equal(reader.pictureName(), 'takeover');
    assert.equal(reader.picture().solids.find(({ id }) => id === `P${lane}/${offset}`)?.text, offset);
  });

  it('gets the key in the answer of a queue too', async () => {
    const reader = await readerOf('message-queue', 'mode="queue"');
    reader.act('produce', undefined, { key: 'customer-42' });
    assert.match(reader.session.outcome.text, /with the key customer-42 to the queue/);
  });

  it('keeps the results of the story about delivery, but not the callout about its crash', async () => {
    const reader = await readerOf('message-queue', 'delivery="at-most-once"');
    assert.match(reader.label('cause'), /never processed/);

    reader.set('delivery', 'at-least-once');
    assert.equal(reader.pictureName(), 'takeover');
    assert.equal(reader.label('results'), 'Processed');
    assert.equal(reader.label('cause'), '');
    assert.deepEqual(['Lost', 'Duplicates'].map(reader.fact), ['1 (earlier)', '0']);
  });

  it('gets another picture only for a target or result that the story’s lacks', async () => {
    for (const [attributes, action, target, args, picture] of [
      ['', 'crash', 'g1-2', {}, 'takeover'],
      ['', 'crash', 'leader', {}, 'whole'],
      ['mode="queue"', 'crash', 'b1', {}, 'redelivery'],
      ['mode="queue"', 'produce', undefined, { value: 'poison' }, 'whole'],
      ['mode="queue" max-deliveries="2"', 'produce', undefined, { value: 'poison' }, 'redelivery'],
      ['acks="1"', 'freeze', 'b2', {}, 'brokers'],
      ['acks="1"', 'crash', 'g1-1', {}, 'whole'],
    ] as const) {
      const reader = await readerOf('message-queue', attributes);
      reader.act(action, target, args);
      assert.equal(reader.pictureName(), picture, `${action} ${target} with ${attributes}`);
    }
  });

  it('sees the latency of the records since their last change, while any get through', async () => {
    const reader = await readerOf('message-queue', 'partitioner="key"');
    const latency = (): string => {
      const { concept, moment } = reader.session;
      return concept.cards!(moment).flatMap((card) => (card.kind === 'facts' ? card.facts : []))[1]!.value;
    };
    const before = parseFloat(latency());

    reader.set('processTime', 4000);
    reader.wait(5);
    assert.ok(parseFloat(latency()) > Math.max(4, before), latency());

    for (const id of ['b1', 'b2', 'b3']) reader.act('crash', id);
    reader.wait(40);
    assert.equal(latency(), '–');
  });
});
