/** What the diagram says after a reader's action agrees with the events that follow it. */
import { assert } from '../../../assert.ts';
import { useIdleObservers } from '../../../base/bare-diagram.ts';
import { readerOf } from '../support/store-reader.ts';
import type { ReplicationState } from '../../../../src/models/replication/state.ts';
import { choosePicture } from '../../../../src/story/picture/choose-picture.ts';
import { pictureOf } from '../../../../src/story/picture/picture-of.ts';

describe('replication in a reader’s hands', () => {
  useIdleObservers();

  it('shows the latency of the new mode', async () => {
    const { act, set, says, fact, seen } = await readerOf('replication', '', 100);
    act('write', undefined, {}, 20);
    says('Replicas get it later');
    assert.equal(fact('Write latency'), '10 ms');

    set('mode', 'sync');
    says('a round trip');
    assert.equal(seen('replication.confirm', 'latency').at(-1), 320);
    assert.equal(fact('Write latency'), '320 ms');
  });

  it('explains what the story’s faults do to new settings', async () => {
    const { act, set, says, fact, seen } = await readerOf('replication');
    set('readFrom', 'replica');
    says('No replica can serve reads');
    assert.equal(seen('replication.read', 'lsn').length, 0);

    set('mode', 'sync');
    says('has none until another server rejoins');
    assert.equal(seen('replication.confirm', 'lsn').length, 0);
    assert.match(fact('Write latency'), /^over \d+ ms/);
    assert.equal(fact('Writes lost'), '1 (earlier)');

    for (const repair of ['recover', 'heal', 'rejoin']) act(repair);
    assert.ok(seen('replication.confirm', 'lsn').length > 0);
  });

  it('reads where it says, and keeps the answer to a stale read', async () => {
    const { session, act, set, says, seen } = await readerOf('replication', '', 100);
    act('slow', 'r1');
    set('readFrom', 'replica');
    says('A read on a replica is stale');
    assert.ok(seen('replication.stale-read', 'lsn').length > 0);

    set('readFrom', 'primary');
    says('Reads go to the primary');
    assert.equal(seen('replication.stale-read', 'lsn').length, 0);

    act('read', 'r1');
    assert.match(session.outcome.text, /though its client has written/);
  });

  it('counts a crashed replica in the worst lag, and gives no latency while no write succeeds', async () => {
    const sync = await readerOf('replication', 'mode="sync" replicas="2" fault="crash r1"');
    sync.says('Server 2 is down. Writes are blocked.');
    assert.equal(sync.fact('Worst lag'), '5');

    const { act, wait, fact } = await readerOf('replication', 'scenario="default"', 300);
    wait(0.1);
    assert.match(fact('Write latency'), /ms$/);
    act('crash', 'primary');
    assert.equal(fact('Write latency'), '–');
  });

  it('gives a slow replica’s link and lag in the picture, the sentence and the readouts', async () => {
    const { session, act, wait, says, fact, labels } = await readerOf('replication', '', 100);
    act('slow', 'r1', {}, 10);
    const delays = [...(session.state as ReplicationState).network.inFlight.values()].map(
      ({ sentUs, dueUs }) => (dueUs - sentUs) / 1000,
    );
    assert.deepEqual([...new Set(delays)], [600]);
    assert.ok(labels().includes('600 ms'));
    assert.ok(Number(fact('Worst lag')) > 1);
    says('Server 2 gets each write late.');

    act('recover', 'r1', { slow: true });
    wait(5);
    assert.ok(labels().includes('150 ms'));
    says('Replicas get it later');
  });

  it('does not call the losses of a wipe earlier ones', async () => {
    const { act, fact } = await readerOf('replication', '', 100);
    act('crash', 'r1');
    act('wipe', 'p1');
    assert.match(fact('Writes lost'), /^[1-9]$/);
  });

  it('keeps the story’s ticks, and shows the wait of a blocked write in its readout', async () => {
    const { session, act, wait, fact } = await readerOf('replication', 'mode="sync" replicas="2"', 0);
    const ticked = () =>
      pictureOf(session.concept, session.moment).solids.flatMap(({ id }) => /^(r\d)\/tick/.exec(id)?.[1] ?? []);
    act('write', undefined, {}, 0);
    const watched = Array.from({ length: 40 }, () => {
      wait(0.25);
      return ticked().sort().join();
    });
    assert.deepEqual([...new Set(watched)].sort(), ['', 'r1', 'r1,r2']);

    act('crash', 'r2', {}, 10);
    assert.ok(!ticked().includes('r2'));
    assert.match(fact('Write latency'), /^over /);
  });

  it('keeps writing to the one key of a story about peers, so that its picture stays', async () => {
    for (const mode of ['multi-leader', 'leaderless']) {
      const { session, act, seen } = await readerOf('replication', `mode="${mode}"`);
      act('crash', session.concept.nodes(session.state)[0], {}, 10);
      assert.equal(choosePicture(session.concept, session.moment).name, 'outcomes');
      assert.ok(seen('replication.agreed', 'key').length > 3);
      assert.deepEqual([...new Set(seen('replication.answer', 'key'))], ['x']);
    }
  });

  it('fails over as it says', async () => {
    const { act, set, says, seen } = await readerOf('replication', 'replicas="2"', 100);
    act('crash', 'r2');
    says('Writes continue without Server 3');
    assert.ok(seen('replication.confirm', 'lsn').length > 0);

    set('failover', 'auto');
    says('silent for 1,000 ms, a replica takes over');
    act('crash', 'primary');
    assert.equal(seen('replication.failover', 'lost').length, 1);

    act('recover');
    set('failover', 'manual');
    says('you must promote');
    act('crash', 'primary', {}, 20);
    assert.equal(seen('replication.failover', 'lost').length, 0);
  });

  it('answers the reader on peers, and leaves their value alone', async () => {
    const { session, act } = await readerOf('replication', 'mode="leaderless"');
    act('write', 'r1', { value: '42' }, 20);
    assert.match(session.outcome.text, /confirms x=42/);
    act('read', 'r2');
    assert.match(session.outcome.text, /x=42/);

    act('cut', 'r1');
    act('write', 'r1', { value: '7' }, 6);
    assert.match(session.outcome.text, /cannot confirm x=7/);
  });

  it('counts stale reads since the quorums changed', async () => {
    const { set, wait, says, fact } = await readerOf(
      'replication',
      'mode="leaderless" latency="300ms" read-quorum="1"',
    );
    set('writeQuorum', 1);
    wait(10);
    says('a read may miss it');
    assert.ok(Number(fact('Stale reads')) > 0);

    set('readQuorum', 3);
    says('a read still finds it');
    assert.equal(fact('Stale reads'), '0');
  });

  it('resolves conflicts by the rule that it names', async () => {
    const { act, says, seen } = await readerOf('replication', 'mode="multi-leader"');
    for (const [rule, words] of [
      ['siblings', 'kept as siblings'],
      ['lww', 'only the later timestamp stays'],
    ] as const) {
      act('set', undefined, { name: 'resolve', value: rule }, 0);
      says(words);
      act('cut', 'l1', {}, 20);
      act('heal', undefined, {}, 30);
      assert.equal(seen('replication.discarded', 'key').length > 0, rule === 'lww');
    }
  });

  it('draws and names the record that the old primary discards', async () => {
    const { session, act, labels, field } = await readerOf('replication');
    assert.equal(field('Timeline', 'r1'), '2');
    act('recover', undefined, {}, 3);
    assert.ok(labels().includes('The earlier 3 was lost'));

    act('heal', undefined, {}, 20);
    assert.ok(labels().includes('Confirmed writes'));
    assert.ok(pictureOf(session.concept, session.moment).solids.some(({ id }) => id === 'p1/3'));

    act('rejoin');
    assert.match(
      session.descriptions.describe(session.moment.last!('replication.rewind')!),
      /1 record .* starting at 3/,
    );
  });

  it('says what a new latency delays', async () => {
    for (const [mode, words, latency] of [
      ['async', 'but not the confirmation', '10 ms'],
      ['sync', 'waits for a round trip', '120 ms'],
      ['multi-leader', 'but not the confirmation', '0 ms'],
      ['leaderless', 'waits for a round trip', '100 ms'],
    ] as const) {
      const { set, wait, says, fact } = await readerOf('replication', `mode="${mode}"`, 0);
      set('latency', 50);
      wait(10);
      says(words);
      assert.equal(fact('Write latency'), latency);
    }
  });

  it('says which settings need more servers, and offers them', async () => {
    const { session, set, says } = await readerOf('replication');
    set('latency', 50);
    says('only matters once a replica is connected');
    set('mode', 'leaderless');
    says('raise “Replicas” in the menu');

    session.whatIf.choose({ name: 'replicas' }, 3);
    assert.deepEqual(session.concept.nodes(session.state), ['r1', 'r2', 'r3']);
  });

  it('keeps saying that another write has replaced the reader’s', async () => {
    const { session, act, says } = await readerOf('replication', 'mode="multi-leader"');
    act('write', 'l3', { value: '7' }, 0);
    act('write', 'l1', { value: '42' }, 20);
    act('read', 'l1');
    says('Your write of 42 was confirmed, but another write has replaced it with 7.');
    assert.match(session.outcome.text, /x=7/);
  });

  it('promises no confirmation from a crashed primary', async () => {
    const { act, field } = await readerOf('replication', 'mode="sync"', 50);
    act('crash', 'p1');
    assert.equal(field('Confirms when', 'p1'), undefined);
    assert.equal(field('The client', 'p1:1', 'entry'), 'got no confirmation');
  });

  it('labels a wrong clock, and a slow node until it recovers', async () => {
    const { act, labels } = await readerOf('replication', '', 0);
    act('slow', 'r1');
    act('skew', 'r1', { by: -300 });
    assert.ok(labels().includes('4× slower · Clock −300 ms'));

    act('recover', 'r1', { slow: true });
    assert.ok(labels().includes('Clock −300 ms'));
  });
});
