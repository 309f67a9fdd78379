import { assert } from '../../assert.ts';
import { useIdleObservers } from '../../base/bare-diagram.ts';
import { flickersIn, Viewing } from '../truth/support/viewing.ts';
import { readerOf } from './reader.ts';

describe('a reader of the Raft cluster', () => {
  useIdleObservers();

  it('reads back their own write, although the first leader is down', async () => {
    const reader = await readerOf('raft-cluster');
    reader.act('write', undefined, { command: 'x=7' });
    assert.equal(reader.label('c1/answer'), 'Confirmed: x=7');

    reader.wait(20);
    reader.act('read', 'n3');
    assert.equal(reader.label('c1/answer'), 'x=7');
  });

  it('sees a write stay uncommitted with three servers down', async () => {
    const reader = await readerOf('raft-cluster');
    reader.act('crash', 'n3');
    reader.act('crash', 'n4');
    reader.act('write', undefined, { command: 'x=7' });
    assert.equal(reader.label('c1/answer'), 'Waiting: x=7');
    assert.equal(reader.fact('Committed'), '2 of 3');
  });

  it('keeps a picture until it lacks the result of an action', async () => {
    const reader = await readerOf('raft-cluster');
    reader.act('add');
    assert.equal(reader.pictureName(), 'failover');

    reader.act('write', undefined, { command: 'x=7' });
    reader.act('crash', 'n3');
    reader.act('wipe', 'n4');
    assert.equal(reader.pictureName(), 'writes');
  });

  it('keeps the terms of the story about pre-vote, and sees a server rejoin again', async () => {
    const reader = await readerOf('raft-cluster', 'pre-vote');
    reader.act('cut', 'n3');
    reader.wait(5);
    reader.act('heal');
    assert.equal(reader.pictureName(), 'terms');
    assert.equal(reader.fact('Term'), '1');
    assert.match(reader.label('n3/answer'), /./);
    assert.equal(reader.label('n5/answer'), '');
  });

  it('keeps their answer among other writes', async () => {
    const reader = await readerOf('raft-cluster', 'scenario="default"');
    reader.act('write', undefined, { command: 'y=7' });
    reader.wait(20);
    assert.equal(reader.label('c1/answer'), 'Confirmed: y=7');
  });

  it('can switch the writes off for good', async () => {
    const reader = await readerOf('raft-cluster', 'scenario="default"');
    reader.set('clientRate', 0);
    reader.act('crash', 'n3');
    assert.equal(reader.session.run.settings['clientRate'], 0);
  });

  it('sees lost messages, and learns why a distant cluster has no leader', async () => {
    const reader = await readerOf('raft-cluster');
    reader.act('recover');
    reader.set('loss', 0.7);
    assert.ok(reader.picture().packets.some(({ lost }) => lost !== undefined));

    reader.set('latency', 200);
    reader.wait(10);
    assert.match(reader.sentence(), /time out before their votes arrive/);
  });

  it('is offered only the actions that apply to a server', async () => {
    const reader = await readerOf('raft-cluster');
    assert.deepEqual(reader.offers('n1'), ['recover', 'remove', 'wipe']);
    assert.ok(reader.offers('n2').includes('write'));

    reader.act('crash', 'n3');
    reader.act('crash', 'n2');
    assert.ok(!reader.offers('n4').includes('transfer'));
  });

  it('can undo a slowdown', async () => {
    const reader = await readerOf('raft-cluster');
    const hasSnail = () => reader.picture().nodes.some(({ strain }) => strain === 'slow');
    reader.act('slow', 'n3');
    assert.ok(hasSnail() && reader.offers('n3').includes('recover'));

    reader.act('recover', 'n3');
    assert.ok(!hasSnail());
  });

  it('learns that a higher term deposes a healthy leader, unless pre-vote prevents it', async () => {
    const reader = await readerOf('raft-cluster');
    reader.act('timeout', 'n5');
    assert.match(reader.sentence(), /5 won the election for term 3.*2 saw a higher term/);

    reader.act('set', undefined, { name: 'preVote', value: true });
    reader.act('timeout', 'n3');
    assert.match(reader.sentence(), /5 still leads. With pre-vote/);
  });

  it('no longer sees the votes of an election from before their change', async () => {
    const reader = await readerOf('raft-cluster');
    assert.equal(reader.label('n2/answer'), '3 of 5 votes');

    reader.act('recover');
    assert.equal(reader.label('n2/answer'), '');
  });

  it('can write and read at the client', async () => {
    const reader = await readerOf('raft-cluster');
    reader.act('write', undefined, { command: 'x=7' });
    assert.deepEqual(reader.offers('c1'), ['write', 'read']);

    reader.act('crash', 'n2');
    reader.wait(10);
    assert.match(reader.field('c1', 'Presumed leader')!, /2$/);

    reader.act('read');
    assert.equal(reader.label('c1/answer'), 'x=7');
  });

  it('reads one sentence for a whole election, and one while writes commit', async () => {
    const viewing = await Viewing.of('raft-cluster', 'nodes="3" client-rate="5"');
    viewing.playStory();
    for (let press = 0; press < 3; press++) {
      viewing.pressMainAction();
      viewing.play(8);
    }

    const texts = viewing.lines.map(({ text }) => text);
    assert.equal(texts.filter((text) => text.includes('There is no leader')).length, 1);
    assert.match(texts.at(-1)!, /It commits a new entry once 2 of the 3 servers have stored it\.$/);
    assert.deepEqual(flickersIn(viewing.lines), []);
  });

  it('sees no countdown at a frozen server', async () => {
    const reader = await readerOf('raft-cluster');
    assert.ok(reader.field('n3', 'Election timeout'));

    reader.act('freeze', 'n3');
    assert.equal(reader.field('n3', 'Election timeout'), undefined);
  });
});
