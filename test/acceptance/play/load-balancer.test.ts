import { isRepair } from '../../../src/story/own-write.ts';
import { assert } from '../../assert.ts';
import { useIdleObservers } from '../../base/bare-diagram.ts';
import { offersOf, press } from './experiments.ts';
import { readerOf } from './reader.ts';

/** The story ends while a backend is down. */
async function readerOfHealthyPool() {
  const reader = await readerOf('load-balancer');
  reader.act('recover', 'b3');
  reader.wait(3);
  return reader;
}

describe('a reader of the load balancer', () => {
  useIdleObservers();

  it('sees that least connections spares a slow backend', async () => {
    const reader = await readerOfHealthyPool();
    reader.act('slow', 'b2');
    reader.wait(15);
    const share = () => Number.parseFloat(reader.field('b2', 'Share of requests')!);
    assert.ok(share() > 30, `${share()}%`);
    assert.match(reader.sentence(), /Backend 2 is slow, .* take turns/);

    reader.set('algorithm', 'least-connections');
    reader.wait(15);
    assert.ok(share() < 20, `${share()}%`);
    assert.match(reader.sentence(), /Backend 2 is slow, .* fewest open requests/);
  });

  it('can undo the bar’s algorithm in the settings', async () => {
    const reader = await readerOfHealthyPool();
    reader.act('set-algorithm', 'least-connections');
    reader.set('algorithm', 'round-robin');
    assert.equal(reader.session.readouts['algorithm'], 'round-robin');
  });

  it('sees no latency from before their change', async () => {
    const reader = await readerOfHealthyPool();
    reader.act('slow', 'm1');
    reader.wait(3);
    // Four hops now take 400 ms each.
    assert.ok(Number.parseFloat(reader.fact('Latency p99')) >= 1.6);

    reader.set('requestRate', 0);
    assert.equal(reader.fact('Latency p99'), '–');
    assert.match(reader.sentence(), /switched off/);
  });

  it('keeps the answer to their request, also if it fails', async () => {
    const reader = await readerOfHealthyPool();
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
    const reader = await readerOfHealthyPool();
    const hasSnail = () => reader.picture().nodes.some(({ strain }) => strain === 'slow');
    reader.act('slow', 'b2');
    assert.ok(hasSnail() && reader.offers('b2').includes('recover'));

    reader.act('recover', 'b2');
    assert.ok(!hasSnail());
  });

  it('sees slow requests in the latency before they finish', async () => {
    const reader = await readerOfHealthyPool();
    reader.act('slow', 'b2', { factor: 100 });
    assert.ok(Number.parseFloat(reader.fact('Latency p99')) > 1.2, reader.fact('Latency p99'));
  });

  it('sees no latency while every request hangs', async () => {
    const reader = await readerOfHealthyPool();
    reader.act('freeze', 'm1');
    reader.wait(10);
    assert.ok(Number(reader.session.readouts['overdue']) > 0);
    assert.equal(reader.fact('Latency p99'), '–');
  });

  it('can tell a backend’s condition from the balancer’s view of it', async () => {
    const reader = await readerOfHealthyPool();
    reader.set('healthInterval', 30_000);
    assert.match(reader.sentence(), /waits 30.s between probes/);

    reader.act('crash', 'b3');
    assert.match(reader.title('b3'), /3 · Crashed · still in rotation$/);
    assert.equal(reader.field('b3', 'Health (balancer’s view)'), 'UP');

    reader.set('healthInterval', 200);
    assert.match(reader.title('b3'), /3 · Crashed · out of rotation$/);
    assert.ok(reader.field('b3', 'Share of requests'));
  });

  it('reads about every faulty backend', async () => {
    const reader = await readerOfHealthyPool();
    reader.set('healthInterval', 30_000);
    reader.act('crash', 'b1');
    reader.act('crash', 'b2');
    reader.act('freeze', 'b3');
    assert.equal(
      reader.sentence(),
      'Backend 3 is frozen. Backend 1 and Backend 2 are down. At least one faulty backend is still in rotation.',
    );
  });

  it('is first offered the restart of a crashed balancer, which has no view', async () => {
    const reader = await readerOfHealthyPool();
    assert.equal(reader.title('m1'), 'Balancer');

    reader.act('crash', 'b1');
    reader.act('crash', 'm1');
    assert.deepEqual(offersOf(reader.session)[0], { action: 'recover', target: 'm1', args: {} });
    assert.equal(reader.field('b2', 'Health (balancer’s view)'), '–');
  });

  for (const fault of ['crash b2', 'slow b2 factor=10', 'slow m1', 'drain b2', 'fail-probe b2', 'cut b2'])
    it(`is first offered the repair of fault="${fault}", and then a crash again`, async () => {
      const { session } = await readerOf('load-balancer', `fault="${fault}"`);
      const repair = offersOf(session)[0]!;
      assert.ok(isRepair(repair), repair.action);
      assert.ok(press(session, repair).ok);
      assert.equal(offersOf(session)[0]!.action, 'crash');
    });

  for (const attributes of ['algorithm="ewma"', 'weights="3 1"', 'sticky', 'layer="7"', 'drain="30s"'])
    it(`can go on from the story of ${attributes}`, async () => {
      const reader = await readerOf('load-balancer', attributes);
      const answered = Number(reader.session.readouts['responses']);
      reader.act('request');
      reader.wait(10);
      assert.ok(reader.picture().labels.some(({ text }) => text.startsWith('Your request')));
      assert.ok(Number(reader.session.readouts['responses']) > answered + 2);

      reader.act('fail-probe', 'b2');
      assert.equal(reader.picture().nodes.find(({ id }) => id === 'b2')!.role, 'down');
      assert.match(reader.sentence(), /^Backend 2 answers probes with an error\..* out of rotation/);
    });
});
