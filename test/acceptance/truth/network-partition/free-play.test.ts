/** What the diagram says after a reader's action agrees with the events that follow it. */
import { assert } from '../../../assert.ts';
import { useIdleObservers } from '../../../base/bare-diagram.ts';
import { readerOf } from '../support/store-reader.ts';

describe('a partition in a reader’s hands', () => {
  useIdleObservers();

  it('writes on both sides of a cut, and keeps the conflict in view after a heal', async () => {
    const { act, says, fact, seen } = await readerOf('network-partition');
    act('cut', undefined, {}, 6);
    says('Split brain');
    assert.deepEqual([...new Set(seen('partition.write', 'key'))], ['x']);

    act('heal', undefined, {}, 20);
    says('2 versions of x');
    assert.equal(fact('Conflicts'), '2');
  });

  it('takes the reader’s write to the new primary, and leaves it alone', async () => {
    const { session, act, says, seen } = await readerOf('network-partition');
    act('crash', 'primary');
    act('write', undefined, { value: '42' }, 20);
    assert.match(session.outcome.text, /accepts x=42/);
    assert.equal(seen('partition.write', 'value').at(-1), '42');

    act('crash', 'primary');
    act('write', undefined, { value: '7' });
    says('The write timed out');
    assert.equal(seen('partition.write', 'value').length, 0);
  });

  it('promotes no node that still hears the primary', async () => {
    const { act, says, seen } = await readerOf('network-partition');
    act('cut', undefined, { kind: 'one-way' }, 20);
    says('no node there takes over');
    assert.equal(seen('partition.promote', 'epoch').length, 0);
  });

  it('waits as long as the new timeout says', async () => {
    const { act, set, wait, says, fact, seen } = await readerOf('network-partition', 'resolve="lww"');
    set('detectTimeout', 2000);
    says('After 2,000 ms of silence');
    assert.equal(fact('Confirmed writes lost'), '1 (earlier)');

    act('cut', undefined, {}, 2);
    assert.equal(seen('partition.suspect', 'by').length, 0);
    wait(3);
    assert.ok(seen('partition.suspect', 'by').length > 0);
  });

  it('says that a primary needs a majority until an election has a winner', async () => {
    const { act, wait, says, fact } = await readerOf('network-partition', 'scenario="intro-custom" policy="quorum"');
    act('cut');
    act('heal', undefined, {}, 1.5);
    says('No node accepts writes now. Electing a primary requires a majority');
    wait(20);
    assert.equal(fact('Primaries now'), '1');
  });

  it('compares only the clocks of versions that the picture shows', async () => {
    const { session, act } = await readerOf('network-partition');
    const card = () =>
      session.concept.cards!(session.moment).find((each) => 'title' in each && each.title === 'Clocks of x');
    assert.ok(card());

    act('crash', 'n2');
    assert.equal(card(), undefined);
  });

  it('still fences without the device', async () => {
    const { act, says, seen } = await readerOf('network-partition', 'policy="stonith"', 0);
    act('crash', 'f1');
    says('power switches');
    act('cut', undefined, {}, 10);
    assert.ok(seen('partition.fence', 'ok').includes(true));
  });

  it('explains the lease, and what stops without each service', async () => {
    const { act, wait, says, fact, seen } = await readerOf('network-partition', 'policy="fencing-token"');
    act('crash', 'primary', {}, 1);
    says('must wait until the lease expires. Each renewal lasts 3,000 ms');
    assert.equal(fact('Primaries now'), '0');
    wait(5);
    assert.equal(fact('Primaries now'), '1');

    act('crash', 's1');
    says('No write can be stored');
    assert.equal(seen('partition.token', 'token').length, 0);

    act('recover');
    act('crash', 'l1', {}, 10);
    says('No node can acquire the lock');
    assert.equal(fact('Primaries now'), '0');
  });

  it('cuts off a client without a failover, and writes from it', async () => {
    const { session, act, says, fact, inspect, seen } = await readerOf('network-partition');
    assert.deepEqual(inspect('c2').actions, ['write', 'cut']);
    act('cut', 'c2', {}, 10);
    says('Client 2 cannot reach the primary.');
    assert.equal(seen('partition.promote', 'epoch').length, 0);

    act('write', 'c2', { value: '41' }, 10);
    says('The write timed out');
    assert.equal(fact('Confirmed writes lost'), '0');
    assert.deepEqual(inspect('c2').actions, ['write', 'heal']);

    act('heal', 'c2');
    act('write', 'c2', { value: '42' });
    assert.match(session.outcome.text, /accepts x=42/);
    assert.equal(session.moment.last!('partition.write')!.peer, 'c2');
  });

  it('says so once another write replaces the reader’s, and not before', async () => {
    for (const policy of ['dual-primary', 'quorum', 'stonith', 'fencing-token']) {
      const { session, act, set, wait, says } = await readerOf(
        'network-partition',
        `scenario="intro-custom" policy="${policy}"`,
        1900,
      );
      act('write', 'primary', { value: '42' }, 0);
      for (let step = 0; step < 20; step += 1) {
        wait(0.25);
        assert.ok(!session.concept.sentence(session.moment).strong.includes('replaced'), policy);
      }

      set('writeRate', 1);
      says('Your write of 42 was confirmed, but another write has replaced it');
    }
  });

  it('names no device for a manual fence, and no beliefs of a node that is off', async () => {
    const { session, act, labels, inspect } = await readerOf('network-partition');
    act('fence', 'n2');
    assert.equal(
      session.descriptions.describe(session.moment.last!('partition.fence')!),
      'Server 2 is powered off (fenced).',
    );
    assert.ok(!/device|Known primary|Assumes dead/.test(JSON.stringify([labels(), inspect('n2')])));
  });

  it('labels a wrong clock, and a slow node until it recovers', async () => {
    const { act, labels } = await readerOf('network-partition', '', 0);
    act('slow', 'n2');
    act('skew', 'n2', { by: -300 });
    assert.ok(labels().includes('4× slower · Clock −300 ms'));

    act('recover', 'n2', { slow: true });
    assert.ok(labels().includes('Clock −300 ms'));
  });
});
