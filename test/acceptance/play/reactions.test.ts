/** What the mesh, the observability diagram and the queue show five seconds after a reader has acted on a bare tag. */
import type { Action } from '../../../src/models/kernel/model.ts';
import type { ObservabilityState } from '../../../src/models/observability/state.ts';
import { pictureOf } from '../../../src/story/picture/picture-of.ts';
import { assert } from '../../assert.ts';
import { useIdleObservers } from '../../base/bare-diagram.ts';
import { offersOf, opened, play, press } from './experiments.ts';
import type { Played } from './experiments.ts';

const on = (action: string, target: string): Action => ({ action, target });
const set = (name: string, value: string | number): Action => ({ action: 'set', args: { name, value } });

async function tried(slug: string, actions: readonly Action[], attributes = '') {
  const session = await opened(slug, attributes);
  session.playhead.advance(session.figure.span!.endMs);
  // The mesh's story ends during an ejection. These experiments start once the repaired host has returned.
  if (slug === 'service-mesh') session.playhead.advance(7514.999);
  for (const action of actions) {
    assert.equal(press(session, action).ok, true);
    play(session, 5);
  }

  return shownBy(session);
}

function shownBy(session: Played) {
  const { concept, moment, descriptions } = session;
  const { strong, rest } = concept.sentence(moment);
  const picture = pictureOf(concept, moment);
  return {
    session,
    sentence: `${strong} ${rest}`,
    picture,
    labels: picture.labels.map(({ text }) => text).join(' | '),
    field: (id: string, label: string) =>
      descriptions.inspect!(moment, 'node', id)!.fields.find((each) => each.label === label)?.value,
    node: (id: string) => picture.nodes.find((each) => each.id === id),
    fact: (label: string) => concept.facts(moment).find((each) => each.label === label)?.value,
  };
}

/** What is shown in each quarter of the next seconds. */
function* watched(session: Played, seconds: number) {
  for (let quarters = 0; quarters < 4 * seconds; quarters += 1) {
    yield shownBy(session);
    play(session, 0.25);
  }
}

describe('after a reader has acted', () => {
  useIdleObservers();

  for (const [slug, id] of [
    ['service-mesh', 'h2'],
    ['service-mesh', 'p1'],
    ['observability', 'o1'],
    ['message-queue', 'b1'],
  ] as const)
    it(`${slug} shows that ${id} is slow, until its inspector repairs it`, async () => {
      const slow = await tried(slug, [on('slow', id)]);
      assert.equal(slow.node(id)?.strain, 'slow');
      assert.match(slow.sentence, /times as long|are slow/);

      const repair = offersOf(slow.session).find(({ action, target }) => action === 'recover' && target === id)!;
      assert.equal((await tried(slug, [on('slow', id), repair])).node(id)!.strain, undefined);
    });

  it('service-mesh has a success rate that follows the retries and the repair', async () => {
    const rate = async (...actions: Action[]) => (await tried('service-mesh', actions)).fact('Success rate')!;
    assert.equal(await rate(on('fail', 'h2')), '100%');
    assert.match(await rate(set('retries', 0), on('fail', 'h2')), /^[3-7]\d/);
    assert.equal(await rate(on('crash', 'h1')), '0%');
    assert.equal(await rate(on('fail', 'h1'), on('recover', 'h1')), '100%');
  });

  it('service-mesh does not let a crashed control plane hide failing requests', async () => {
    const { sentence } = await tried('service-mesh', [on('crash', 'h1'), on('crash', 'p1')]);
    assert.match(sentence, /control plane is down\..* requests have failed\.$/);
  });

  it('service-mesh explains the ejection limit and the retry budget when both hosts fail', async () => {
    const { session } = await tried('service-mesh', [on('fail', 'h3'), on('fail', 'h2')]);
    for (const { sentence, field } of watched(session, 2)) {
      assert.match(sentence, /50% ejection limit keeps stock A in use. The retry budget/);
      assert.equal(field('h2', 'Errors in a row'), '≥10');
    }
  });

  it('service-mesh goes on calling both hosts when one is slow, and says why', async () => {
    const { session, sentence } = await tried('service-mesh', [on('slow', 'h2')]);
    assert.match(sentence, /has exceeded the 1,?000\sms timeout. Here, proxies avoid a host only after errors/);

    let piles = 0;
    for (const { picture, field } of watched(session, 20)) {
      assert.equal(picture.links.find(({ id }) => id === 'h1-h3')!.state, 'live');
      const pile = picture.labels.find(({ id }) => id === 'h2/waiting');
      if (!pile) continue;
      piles += 1;
      assert.equal(pile.text, `${field('h2', 'Unanswered calls')} unanswered`);
    }
    assert.ok(piles > 0);
  });

  it('service-mesh does not blame a push for an ejection', async () => {
    const { sentence } = await tried('service-mesh', [on('fail', 'h2'), { action: 'push-config' }]);
    assert.match(sentence, /configuration 2. A proxy has ejected stock A, because calls to it failed/);
  });

  it('service-mesh shows the attempts of the last two seconds at most', async () => {
    const { session, fact } = await tried(
      'service-mesh',
      [on('fail', 'h2'), on('fail', 'h3')],
      'scenario="intro-retries"',
    );
    assert.ok(Number(fact('Attempts / call')) > 2);

    press(session, set('retries', 0));
    session.playhead.advance(session.nowMs + 2200);
    assert.equal(shownBy(session).fact('Attempts / call'), '1');
    assert.ok(Number(session.readouts['attemptsPerRequest']) > 1);
  });

  it('service-mesh shows the latency of the requests that began after the last action', async () => {
    const { session, field } = await tried('service-mesh', [{ ...on('slow', 'h1'), args: { factor: 20 } }]);
    const slowMs = Number(field('h1', 'Latency p99 (recent)')!.replace(/\D/g, ''));

    press(session, { ...on('recover', 'h1'), args: { slow: true } });
    assert.equal(shownBy(session).field('h1', 'Latency p50 (recent)'), '–');
    play(session, 8);
    const repairedMs = Number(shownBy(session).field('h1', 'Latency p99 (recent)')!.replace(/\D/g, ''));
    assert.ok(repairedMs > 0 && repairedMs < slowMs && repairedMs < Number(session.readouts['latencyP99']));
  });

  it('service-mesh deploys a canary and shows its share', async () => {
    assert.equal((await tried('service-mesh', [set('split', 'v1:50,v2:50')])).node('h4')?.badge, '50%');
  });

  it('service-mesh keeps showing what became of a caller without a certificate', async () => {
    const open = await tried('service-mesh', [set('mtls', 'permissive')]);
    const closed = await tried('service-mesh', [set('mtls', 'permissive'), set('mtls', 'strict')]);
    assert.equal(open.node('o1')!.carries?.body, 'tick');
    assert.equal(closed.node('o1')!.carries, undefined);
  });

  it('service-mesh pushes nothing while its control plane is frozen', async () => {
    const actions = [on('freeze', 'p1'), set('retries', 0)];
    assert.match((await tried('service-mesh', actions)).sentence, /Not every proxy has configuration 2/);
    const { session } = await tried('service-mesh', [...actions, on('thaw', 'p1')]);
    assert.deepEqual(session.readouts['proxyVersions'], { h1: 2, h2: 2, h3: 2 });
  });

  it('observability names both slow services, and the slowest span', async () => {
    assert.match((await tried('observability', [on('slow', 's2')])).sentence, /payment.*database.*takes the most time/);
    const alone = await tried('observability', [on('recover', 's3'), on('slow', 's2')]);
    assert.match(alone.sentence, /payment\W* takes the most time/);
  });

  it('observability does not explain a slowdown with an older trace', async () => {
    const { session } = await tried('observability', [on('recover', 's3')]);
    press(session, on('slow', 's3'));
    assert.match(shownBy(session).sentence, /^database takes 10 times as long\. The metrics can show a delay/);
    play(session, 5);
    assert.match(shownBy(session).sentence, /database takes the most time/);
  });

  it('observability shows no latency while every request fails', async () => {
    const { fact, labels } = await tried('observability', [on('crash', 's2')]);
    assert.deepEqual([fact('Errors'), fact('p95'), labels.includes('p95')], ['100%', '–', false]);
  });

  it('observability forgets slow requests once they have left its window', async () => {
    const { session, fact } = await tried('observability', [set('requestRate', 20)]);
    assert.match(fact('p95')!, /^500–750\sms/);
    press(session, on('recover', 's3'));
    session.playhead.advance(session.nowMs + 2000);
    assert.match(shownBy(session).fact('p95')!, /^(≈1?\d\d|\d+–(\d\d|100|250))\sms/);
  });

  it('observability names the alert after a crash, and shows no counters of the dead process', async () => {
    const { labels, field } = await tried('observability', [on('crash', 's2')]);
    assert.match(labels, /error rate alert/);
    assert.equal(field('s2', 'Errors'), undefined);
  });

  it('observability labels a selected point with its own latency', async () => {
    const { concept, moment, state } = (await tried('observability', [])).session;
    const { traceId, request, durationUs } = (state as ObservabilityState).finished.at(-2)!;
    const { labels } = pictureOf(concept, { ...moment, selected: `trace:${traceId}` });
    const { text } = labels.find(({ id }) => id === 'metrics/p95')!;
    assert.match(text, new RegExp(`^Request ${request}: ${Math.round(durationUs / 1000)}\\sms`));
  });

  it('observability counts only the traces of the present sampling', async () => {
    assert.equal((await tried('observability', [set('sampling', 0)], 'picture="whole"')).fact('Traces kept'), '0%');
  });

  it('message-queue says what an added consumer reads, and draws a crashed broker', async () => {
    assert.match((await tried('message-queue', [{ action: 'add-member' }])).sentence, /Consumer 4\W* now reads/);
    assert.equal((await tried('message-queue', [on('crash', 'leader')])).node('b1')?.role, 'crashed');
  });

  it('message-queue follows a replay to its end, without the callouts of the story', async () => {
    const { session } = await tried('message-queue', []);
    press(session, { action: 'seek-offset' });
    assert.match(shownBy(session).sentence, /is reading the log again/);

    for (const { labels } of watched(session, 15)) assert.ok(!/crashed|now reads|duplicate/.test(labels), labels);
    assert.match(shownBy(session).sentence, /has read the log again. Replayed records do not count as duplicates/);
  });

  it('message-queue reports several crashed consumers once', async () => {
    const { sentence } = await tried('message-queue', [on('crash', 'g1-2'), on('crash', 'g1-3')]);
    assert.match(sentence, /^Consumer 1, Consumer 2 and Consumer 3 are down\. Group A has 0 of 3/);
  });

  it('service-mesh explains the crash of the host that the reader chose last', async () => {
    const { sentence } = await tried('service-mesh', [on('crash', 'h2'), on('crash', 'h3')]);
    assert.match(sentence, /^stock A is down\. stock B has crashed\. It accepts no connections/);
  });

  it('message-queue points at the consumer that the reader has crashed', async () => {
    const { session } = await tried('message-queue', []);
    press(session, on('crash', 'g1-3'));
    assert.match(shownBy(session).labels, /Consumer 3 crashed/);
  });

  it('message-queue gives a slow consumer the same lag in the picture and the inspector', async () => {
    const session = await opened('message-queue');
    play(session, 1);
    press(
      session,
      offersOf(session).find(({ action, target }) => action === 'slow' && target === 'g1-1')!,
    );
    play(session, 7);

    for (const { sentence, labels, field } of watched(session, 5)) {
      const lag = Number(field('g1-1', 'Records behind'));
      assert.ok(lag > 3 && labels.includes(`${lag} behind`), labels);
      assert.match(sentence, /commits of Consumer 1 arrive late/);
      assert.match(field('g1-1', 'State')!, /working|waiting for a broker/);
      assert.match(field('g1-1', 'Committed')!, /^\d+ in Partition 0$/);
    }
  });

  it('message-queue tells what a frozen node believes from what it has been assigned', async () => {
    const consumer = await tried('message-queue', [on('freeze', 'g1-3'), set('produceRate', 1)]);
    assert.equal(consumer.field('g1-3', 'Owns'), '–');
    assert.equal(consumer.field('g1-3', 'Believes it still owns'), 'Partition 2');

    const broker = await tried('message-queue', [on('freeze', 'b1')]);
    assert.equal(broker.field('b1', 'Leads (assigned)'), '–');
    assert.equal(broker.field('b1', 'Believes it still leads'), 'Partition 0');
  });

  it('message-queue keeps counting the lag of each partition at a higher rate', async () => {
    const { session } = await tried('message-queue', [set('produceRate', 16)]);
    for (const { labels, picture } of watched(session, 3)) {
      assert.equal(labels.match(/\d behind/g)?.length, 3);
      assert.ok(picture.solids.filter(({ id }) => /^P0\/\d+$/.test(id)).length >= 3);
    }
  });

  it('message-queue does not blame a new guarantee for an earlier duplicate', async () => {
    assert.equal((await tried('message-queue', [])).session.readouts['duplicates'], 1);
    assert.equal((await tried('message-queue', [set('delivery', 'exactly-once')])).fact('Duplicates'), '1 (earlier)');
  });

  it('message-queue keeps delivering when acknowledgements are turned off', async () => {
    assert.equal(
      (await tried('message-queue', [set('delivery', 'at-most-once')], 'mode="queue"')).fact('In flight'),
      '0',
    );
  });

  it('message-queue stays without traffic if the reader has stopped it', async () => {
    const { session } = await tried('message-queue', [set('produceRate', 0), { action: 'add-member' }]);
    assert.equal(session.run.settings['produceRate'], 0);
  });
});
