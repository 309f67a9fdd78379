import { assert } from '../../../../test/assert.ts';
import { Fleet } from '../../../../test/models/system-fleet.ts';
import { quantileOf } from '../measures/latencies.ts';
import { configOf, run } from '../../../../test/models/system.ts';
import { runSwarm } from '../../../../test/swarms/system/traffic.ts';

const link = 'users > api';
const single = { replicas: '1', workers: '1', time: '10ms', spread: 'fixed' };
const total = ({ state }: Fleet, name: 'duplicates' | 'lostWrites'): number =>
  state.monitor.parts.reduce((sum, part) => sum + part[name], 0);

function assertWithin(value: number, min: number, max: number): void {
  assert.ok(value >= min && value <= max, `${value} is not within ${min}–${max}`);
}

describe('call policy', () => {
  for (const [jitter, share] of Object.entries({ none: 1, equal: 0.75, full: 0.5 }))
    it(`waits ${share} of the capped backoff on average with jitter "${jitter}"`, () => {
      const fleet = new Fleet(0, {}).do('crash').set('retries', '4', link).set('max-backoff', '300ms', link);
      fleet.set('backoff-jitter', jitter, link).do('request', 'users', { count: 1000 }).wait(2);
      assertWithin(fleet.state.monitor.links[0]!.spentUs / 1e6 / (100 + 200 + 300 + 300), share - 0.02, share + 0.02);
    });

  it('cuts the p99 from over 400 ms to under 60 ms by hedging at the p95, for about 5% more calls', () => {
    const fleet = new Fleet(1000, { replicas: '4', workers: '50', time: '10ms', 'slow-share': '2%' }).set(
      'latency',
      '0',
      link,
    );
    const ms = (quantile: number): number =>
      quantileOf(
        quantile,
        fleet.state.monitor.history.slice(-8).map(({ latencies }) => latencies[0]!),
      )! / 1000;
    fleet.wait(10);
    assertWithin(ms(0.99), 400, 1200);
    fleet.set('hedge', `${Math.round(ms(0.95))}ms`, link).wait(15);
    assertWithin(fleet.state.monitor.links[0]!.hedged / 15_000, 0.04, 0.06);
    assertWithin(ms(0.99), 30, 60);
    assert.ok(fleet.diagnosis.includes('traffic.hedged'));
  });

  it('cancels work two calls down at the deadline, but not behind a queue', () => {
    const busyAfter = (calls: string, deadline: string): number => {
      const fleet = new Fleet(
        0,
        { calls },
        { db: { time: '4s', spread: 'fixed' }, ...(calls === 'kafka' && { kafka: { calls: 'db' } }) },
      );
      fleet.set('timeout', '1s', link).set('deadline', deadline, link).do('request', 'users');
      return fleet.wait(1).state.nodes[fleet.state.config.nodes.findIndex(({ id }) => id === 'db')]!.busy;
    };
    assert.deepEqual([busyAfter('db', 'false'), busyAfter('db', 'true'), busyAfter('kafka', 'true')], [1, 0, 1]);
  });
});

describe('admission', () => {
  it('admits a full bucket as a burst, and then only the rate', () => {
    const fleet = new Fleet(0, {}).set('limit', '10', link).set('burst', '50', link);
    const admitted = (): number => fleet.do('request', 'users', { count: 99 }).goodputOver(1);
    assert.deepEqual([admitted(), admitted(), admitted()], [50, 10, 10]);
    assert.equal(fleet.diagnosis[0], 'throttled');
    fleet.wait(60);
    assert.equal(admitted(), 50);
  });

  for (const [name, value] of [
    ['order', 'lifo'],
    ['shed', 'codel'],
  ] as const)
    it(`keeps goodput near capacity under twice that load with ${value}`, () => {
      const fleet = new Fleet(200, { ...single, queue: '5000' }).set('timeout', '500ms', link).wait(3);
      assert.equal(fleet.goodputOver(2), 0);
      assertWithin(fleet.set(name, value).wait(1).goodputOver(5), 90, 101);
      assert.ok(fleet.diagnosis.includes(name === 'shed' ? 'shed' : 'traffic.lifo'), fleet.diagnosis.join());
    });

  it('does not shed a short burst with CoDel', () => {
    assert.equal(new Fleet(0, { ...single, shed: 'codel' }).do('request', 'users', { count: 15 }).goodputOver(1), 15);
  });

  it('protects higher-priority requests downstream', () => {
    const others = { db: { ...single, queue: '10' }, batch: { kind: 'clients', rate: '200', calls: 'api' } };
    const fleet = new Fleet(40, { workers: '99', calls: 'db' }, others).set('priority', 'low', 'batch > api').wait(10);
    assert.equal(fleet.state.nodes[0]!.meter.refused, 0);
    assertWithin(fleet.state.nodes[3]!.meter.refused, 1200, 1600);
  });
});

describe('effects', () => {
  const drain = (fleet: Fleet): Fleet => fleet.wait(5).set('rate', '0', 'users').wait(30);

  for (const part of ['api', 'db'])
    it(`counts each repeated write, unless ${part} is idempotent`, () => {
      const lossy = (): Fleet =>
        new Fleet(50, { calls: 'db' }, { db: { effects: '' } })
          .set('loss', '10%', link)
          .set('timeout', '500ms', link)
          .set('retries', '9', link);
      const plain = drain(lossy());
      assertWithin(total(plain, 'duplicates'), 10, 60);
      assert.equal(total(plain, 'duplicates'), plain.state.nodes[2]!.meter.answered - plain.state.outcomes.asked);
      const keyed = drain(lossy().set('idempotent', 'true', part));
      assert.deepEqual(
        [total(keyed, 'duplicates'), total(keyed, 'lostWrites'), keyed.state.traffic!.operations.size],
        [0, 0, 0],
      );
    });

  it('reports a current cause as well as earlier duplicates', () => {
    const fleet = new Fleet(20, { ...single, effects: '' }).set('hedge', '1ms', link).wait(2);
    fleet.set('hedge', 'never', link).set('order', 'lifo').set('rate', '300', 'users').wait(4);
    assert.deepEqual(fleet.diagnosis.slice(-2), ['traffic.lifo', 'traffic.duplicates']);
  });

  it('does not mistake two different writes for a duplicate', () => {
    const fleet = new Fleet(20, { calls: 'db, db, billing' }, { db: { effects: '' }, billing: { calls: 'db' } });
    assert.equal(total(drain(fleet), 'duplicates'), 0);
  });

  it('loses no one-way message to a lossy link, even if its sender is frozen for a while', () => {
    const simulation = run(
      configOf(
        { users: { rate: '50', calls: 'api' }, api: { calls: 'db' }, db: { idempotent: '' } },
        { 'api > db': { kind: 'async', loss: '10%', timeout: '1s', retries: '20', backoff: '1s' } },
      ),
    );
    for (const [seconds, action] of [
      [5, 'freeze'],
      [9, 'thaw'],
    ] as const) {
      simulation.runTo(seconds * 1_000_000);
      simulation.act({ action, target: 'api' });
    }
    simulation.runTo(20_000_000);
    const { lostWrites, deduplicated } = simulation.state.monitor.parts[2]!;
    assert.equal(lostWrites, 0);
    assertWithin(deduplicated, 50, 150);
  });

  it('sends about 0.6 messages per request, with or without an outbox', () => {
    const messages = (outbox: string): number => {
      const fleet = new Fleet(100, { calls: 'db, kafka 20% | search 80%' }).set('fan-out', '3', 'api > kafka');
      const { state } = drain(fleet.set('outbox', outbox, 'api > kafka').wait(15));
      return (
        state.links.find((_, at) => state.config.links[at]!.id === 'api>kafka')!.traffic.calls / state.outcomes.asked
      );
    };
    for (const outbox of ['false', 'true']) assertWithin(messages(outbox), 0.52, 0.68);
  });

  for (const victim of ['api', 'kafka'])
    for (const outbox of [false, true])
      it(`loses ${outbox ? 'no message with' : 'messages without'} an outbox when ${victim} crashes`, () => {
        const parts = { db: { effects: '', time: '100ms', workers: '50' }, kafka: { idempotent: '' } };
        const fleet = new Fleet(100, { workers: '50', calls: 'db, kafka' }, parts).set(
          'outbox',
          `${outbox}`,
          'api > kafka',
        );
        const { nodes, monitor } = drain(fleet.wait(2).do('crash', victim).wait(2).do('recover', victim)).state;
        const published = nodes[3]!.meter.answered - monitor.parts[3]!.deduplicated;
        assert.equal(total(fleet, 'lostWrites'), nodes[2]!.meter.answered - published);
        assert.equal(total(fleet, 'lostWrites') === 0, outbox);
      });
});

it('keeps every invariant under random policies and faults', () => {
  assert.deepEqual(
    runSwarm({ schedules: 12, events: 1200 }).failures.map(({ message }) => message),
    [],
  );
});
