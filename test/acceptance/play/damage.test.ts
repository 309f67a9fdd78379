/** The balancer, the mesh and observability keep their subject after an action, and measure from the last change. */
import { choosePicture } from '../../../src/story/picture/choose-picture.ts';
import { loadChosenFacts } from '../../../src/story/still/readouts.ts';
import { assert } from '../../assert.ts';
import { useIdleObservers } from '../../base/bare-diagram.ts';
import { press } from './experiments.ts';
import { readerOf } from './reader.ts';

type Reader = Awaited<ReturnType<typeof readerOf>>;

const numberIn = (text: string): number => Number.parseFloat(text.replaceAll(',', ''));
const pictureName = ({ session }: Reader): string => choosePicture(session.concept, session.moment).name;
const labelsOf = ({ session }: Reader): string[] => session.concept.facts(session.moment).map(({ label }) => label);

/** The events of a type since the reader's last change. */
const eventsSince = ({ session: { run, moment, nowMs } }: Reader, type: string) =>
  run.events(moment.changedUs! / 1000, nowMs + 0.001).filter((event) => event.type === type);

/** The mesh's requests that have begun and ended since that change. */
const requestsSince = (reader: Reader) =>
  eventsSince(reader, 'mesh.request')
    .filter(({ timeUs, data }) => timeUs - 1000 * Number(data['latency']) >= reader.session.moment.changedUs!)
    .map(({ data }) => data);

describe('the picture after an action', () => {
  useIdleObservers();

  for (const [slug, attributes, action, target, expected] of [
    ['load-balancer', '', 'crash', 'b1', 'rotation'],
    ['load-balancer', '', 'slow', 'b1', 'whole'],
    ['load-balancer', 'weights="5 3 1"', 'fail-probe', 'b1', 'tallies'],
    ['service-mesh', '', 'expire-cert', 'h3', 'retries'],
    ['service-mesh', '', 'crash', 'p1', 'whole'],
    ['service-mesh', '', 'cut', 'p1-h3', 'whole'],
    ['service-mesh', 'split="v1:90, v2:10"', 'fail', 'h5', 'split'],
    ['service-mesh', 'mtls="strict"', 'request', 'h2', 'mtls'],
    ['service-mesh', 'mtls="strict"', 'crash', 'h2', 'data-plane'],
    ['observability', 'sampling="0.1"', 'fail', 's2', 'verdicts'],
    ['observability', 'sampling="0.1"', 'crash', 'o1', 'whole'],
    ['observability', 'focus="logs"', 'slow', 's2', 'warning'],
  ] as const)
    it(`is ${expected} when a reader of <ds-${slug} ${attributes}> tries ${action} on ${target}`, async () => {
      const reader = await readerOf(slug, attributes);
      reader.act(action, target);
      assert.equal(pictureName(reader), expected);
    });
});

describe('the damage to a load balancer', () => {
  useIdleObservers();

  it('takes the share from a crashed backend, but leaves the public readout as it is', async () => {
    const reader = await readerOf('load-balancer', 'weights="5 3 1"');
    press(reader.session, { action: 'crash', target: 'b1' });
    assert.equal(reader.label('b1/share'), '– · weight 5');
    assert.deepEqual([reader.fact('Error rate'), reader.fact('Latency p99')], ['–', '–']);

    reader.wait(15);
    // The shares count from when the probes noticed the crash.
    const noticedUs = reader.session.moment.last!('lb.down')!.timeUs;
    const picks = eventsSince(reader, 'lb.pick').flatMap(({ peer, timeUs }) => (timeUs >= noticedUs ? peer : []));
    const next = numberIn(reader.label('b2/share'));
    assert.ok(Math.abs(next - (100 * picks.filter((id) => id === 'b2').length) / picks.length) < 4);
    assert.equal(reader.label('b1/share'), '0% · weight 5');
    assert.equal(reader.fact('Error rate'), '0%');
    assert.ok((reader.session.readouts['share'] as { b1: number }).b1 > 0.35);
    assert.deepEqual(labelsOf(reader), ['Requests sent', 'Error rate', 'Latency p99']);
  });

  it('counts a figure’s labelled share from the change too', async () => {
    const reader = await readerOf('load-balancer', 'scenario="least-connections"');
    const { session } = reader;
    const factsAt = await loadChosenFacts(session, { concept: session.concept, text: session.moment.text } as never);
    reader.act('crash', 'b2');
    press(session, { action: 'recover', target: 'b2', args: { slow: true } });
    assert.deepEqual(factsAt!(session.moment)[1], { label: 'Sent to 2nd backend', value: '–' });

    reader.wait(10);
    const picks = eventsSince(reader, 'lb.pick').map(({ peer }) => peer);
    const share = (100 * picks.filter((id) => id === 'b2').length) / picks.length;
    assert.ok(Math.abs(numberIn(factsAt!(session.moment)[1]!.value) - share) < 3);
  });

  it('shows in the error rate under overload, which explains a backend that goes down', async () => {
    const reader = await readerOf('load-balancer');
    reader.set('requestRate', 200);
    assert.ok(numberIn(reader.fact('Error rate')) > 40, reader.fact('Error rate'));

    let explained = 0;
    for (let halves = 0; halves < 40; halves += 1) {
      reader.wait(0.5);
      if (!reader.picture().nodes.some(({ role }) => role === 'down')) continue;
      assert.match(reader.sentence(), /Overload has made a running backend fail its health checks/);
      explained += 1;
    }
    assert.ok(explained > 0);

    reader.set('requestRate', 6);
    reader.wait(10);
    reader.act('add');
    assert.equal(reader.fact('Error rate'), '0%');
  });

  it('does not blame overload for the removal of a backend that was frozen', async () => {
    const reader = await readerOf('load-balancer', '');
    reader.set('requestRate', 20);
    reader.act('freeze', 'b1');
    reader.wait(15);
    assert.ok(eventsSince(reader, 'lb.down').some(({ peer }) => peer === 'b1'));

    press(reader.session, { action: 'thaw', target: 'b1' });
    assert.ok(!/Overload/.test(reader.sentence()));
  });
});

describe('the damage to a mesh', () => {
  useIdleObservers();

  it('counts the calls to each version from a change of the split, on the same two hosts', async () => {
    const reader = await readerOf('service-mesh', 'services="a,b" split="v1:90, v2:10"');
    const hosts = () => reader.picture().nodes.map(({ id }) => id);
    const before = hosts();
    press(reader.session, { action: 'set', args: { name: 'split', value: 'v1:50,v2:50' } });
    assert.deepEqual([reader.fact('Sent to v2'), reader.label('h4/calls')], ['–', '0 calls']);

    reader.wait(20);
    const requests = requestsSince(reader);
    const second = requests.filter(({ version }) => version === 'v2').length;
    // A request that began just before the change makes its call just after it.
    assert.ok(Math.abs(numberIn(reader.label('h4/calls')) - second) <= 1);
    assert.ok(Math.abs(numberIn(reader.fact('Sent to v2')) - (100 * second) / requests.length) < 2);
    assert.ok(numberIn(reader.fact('Sent to v2')) > 35);
    assert.ok(Number(reader.session.readouts['canaryShare']) < 0.25);
    assert.deepEqual(hosts(), before);
  });

  it('goes on counting the calls under heavy traffic', async () => {
    const reader = await readerOf('service-mesh', 'split="v1:90, v2:10"');
    reader.set('requestRate', 100);
    reader.session.playhead.advance(reader.session.nowMs + 15_000);
    const calls = () =>
      reader
        .picture()
        .labels.filter(({ id }) => id.endsWith('/calls'))
        .reduce((sum, { text }) => sum + numberIn(text), 0);
    const before = calls();
    reader.session.playhead.advance(reader.session.nowMs + 15_000);
    assert.ok(calls() > 1.5 * before, `${before} and then ${calls()} calls`);
  });

  it('keeps the totals of the caller, and starts them again at a repair', async () => {
    const reader = await readerOf('service-mesh', 'retries="0"');
    assert.ok(numberIn(reader.label('outcomes/failed')) > 0);

    reader.act('recover', 'h2');
    assert.deepEqual([reader.label('outcomes/failed'), reader.fact('Success rate')], ['0 failed', '100%']);
    assert.ok(numberIn(reader.label('outcomes/ok')) > 0);
  });

  it('does not say that a failing host can take the calls of a crashed one', async () => {
    const reader = await readerOf('service-mesh');
    reader.act('crash', 'h3');
    const said = Array.from({ length: 15 }, () => (reader.wait(1), reader.sentence()));
    assert.ok(
      said.some((each) => each.includes('every host that can take its calls is failing')),
      said.join('\n'),
    );
    assert.ok(said.every((each) => !each.includes('Other hosts of its version')));
  });

  it('shows a slow host in the latency', async () => {
    const reader = await readerOf('service-mesh');
    reader.act('slow', 'h3');
    const slowest = Math.max(...requestsSince(reader).map(({ latency }) => Number(latency)));
    assert.equal(numberIn(reader.fact('Latency p99')), Math.round(slowest));
    assert.deepEqual(labelsOf(reader), ['Success rate', 'Ejected', 'Latency p99']);
  });

  it('says why turning the retries off shows nothing during an ejection', async () => {
    const reader = await readerOf('service-mesh');
    reader.set('retries', 0);
    assert.match(reader.sentence(), /do not retry a failed call. stock A is ejected, so the effect shows only/);
    assert.equal(reader.label('h1/proxy'), 'Proxy: 0 retries');
  });

  it('shows the caller without a certificate getting in, in the picture of mutual TLS', async () => {
    const reader = await readerOf('service-mesh', 'mtls="strict"');
    reader.set('mtls', 'permissive');
    assert.equal(pictureName(reader), 'mtls');
    assert.ok(reader.picture().links.some(({ id }) => id === 'o1-h2'));
  });
});

describe('the damage to observed services', () => {
  useIdleObservers();

  it('fills the board of kept traces again, with the share that its rows add up to', async () => {
    const reader = await readerOf('observability', 'sampling="0.1"');
    press(reader.session, { action: 'fail', target: 's2' });
    assert.deepEqual([reader.label('traces/failed'), reader.fact('Traces kept')], ['Failed: 0 of 0 kept', '–']);

    reader.wait(10);
    const rows = ['normal', 'slow', 'failed'].map((row) => reader.label(`traces/${row}`).match(/\d+/g)!.map(Number));
    const [kept, all] = [0, 1].map((column) => rows.reduce((sum, row) => sum + row[column]!, 0));
    assert.ok(rows[2]![1]! > all! / 4);
    assert.equal(reader.fact('Traces kept'), `${Math.round((100 * kept!) / all!)}%`);
    assert.match(reader.sentence(), /^payment fails 50% of its requests.* Head sampling records 10%/);
    assert.ok(numberIn(reader.fact('Errors')) > 20);
    assert.deepEqual(labelsOf(reader), ['Traces kept', 'Errors', 'p95']);
  });
});
