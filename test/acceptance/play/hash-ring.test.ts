import { assert } from '../../assert.ts';
import { useIdleObservers } from '../../base/bare-diagram.ts';
import { readerOf } from './reader.ts';

describe('a reader of the hash ring', () => {
  useIdleObservers();

  it('keeps their lookup among others, until their next action', async () => {
    const reader = await readerOf('hash-ring', 'scenario="default"');
    reader.act('lookup', undefined, { key: 'user:42' });
    reader.wait(20);
    assert.equal(reader.label('lookup/answer'), 'user:42 → E');
    assert.equal(reader.session.outcome.text, 'user:42 belongs to E.');
    assert.match(reader.sentence(), /^user:42 hashed to .* first one clockwise/);

    reader.act('crash', 's3');
    assert.equal(reader.label('lookup/answer'), '');
  });

  it('sees the shares and the moved keys after a change of virtual nodes', async () => {
    const reader = await readerOf('hash-ring', 'servers="4" vnodes="8"');
    reader.act('recover', 'crashed');
    reader.set('vnodes', 64);
    reader.wait(20);
    assert.equal(reader.label('moved'), '27 of 48 keys moved');
    assert.ok(reader.picture().nodes.every(({ carries }) => carries?.text?.endsWith('%')));
  });

  it('evens out the shares of a bare tag with virtual nodes', async () => {
    const reader = await readerOf('hash-ring');
    reader.act('recover', 's1');
    reader.set('vnodes', 256);
    assert.equal(reader.fact('Imbalance'), '±4%');
    assert.match(reader.sentence(), /hashed anew/);
  });

  it('keeps the picture of one key’s replicas, and sees a crashed holder replaced', async () => {
    const reader = await readerOf('hash-ring', 'servers="5" replicas="2"');
    const [first, second] = reader.fact('Held by').split(', ');
    reader.act('crash', 'owner');
    assert.equal(reader.pictureName(), 'lookup');
    assert.match(reader.fact('Held by'), new RegExp(`^${second}, [^${first}]$`));
  });

  it('keeps the story’s readouts with an algorithm whose story has others', async () => {
    const reader = await readerOf('hash-ring', 'vnodes="8"');
    reader.set('algorithm', 'bounded');
    assert.match(reader.fact('Largest share'), /%$/);
  });

  it('gets no reason for moves if no key has moved', async () => {
    const reader = await readerOf('hash-ring', 'algorithm="modulo"');
    reader.act('crash', 's2');
    reader.act('remove', 's2');
    assert.match(reader.sentence(), /^Server A is down\. 0 of \d+ keys moved\.\s*$/);
  });

  it('is not told that keys have moved once every server has crashed', async () => {
    const reader = await readerOf('hash-ring');
    for (const id of ['s2', 's3', 's4']) reader.act('crash', id);
    assert.match(reader.sentence(), /No key has an owner/);
    assert.equal(reader.label('crash'), 'D crashed: no server is left');
    assert.equal(reader.label('moved'), '');
    assert.equal(reader.fact('Moved'), '–');

    reader.act('recover', 's2');
    assert.match(reader.sentence(), /Server B is back: 12 of 12 keys moved\./);
    assert.ok(!reader.sentence().includes('new server'));
  });

  it('sees every replica of a key, also without a ring', async () => {
    const reader = await readerOf('hash-ring', 'algorithm="modulo"');
    reader.set('replicas', 2);
    assert.equal(reader.label('lookup/answer'), 'user:123 → C, D');
  });
});
