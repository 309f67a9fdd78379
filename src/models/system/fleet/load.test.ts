import { assert } from '../../../../test/assert.ts';
import { desiredReplicas } from './autoscaler.ts';
import { Fleet } from '../../../../test/models/system-fleet.ts';

function assertNear(actual: number | null, expected: number, tolerance = 0.03): void {
  assert.ok(Math.abs(actual! / expected - 1) <= tolerance, `${actual} is not about ${expected}`);
}

describe('the autoscaler', () => {
  it('doubles at twice the target, halves at half the target, and tolerates 10%', () => {
    const sizes = [0.8, 0.2, 0.44, 0.36, 0.45].map((load) => desiredReplicas(new Array<number>(10).fill(load), 0.4));
    assert.deepEqual(sizes, [20, 5, 10, 10, 12]);
  });

  it('scales conservatively when replicas have no metrics', () => {
    assert.equal(desiredReplicas([1, 1], 0.5, 4), 6);
    assert.equal(desiredReplicas([1, 1], 0.25, 4), 8);
    assert.equal(desiredReplicas([0.1, 0.1], 0.5, 0, 2), 3);
  });

  it('adds four replicas or 100% every 15 s, and shrinks after five minutes', () => {
    const fleet = new Fleet(40, {
      replicas: '1',
      workers: '1',
      time: '200ms',
      autoscale: 'cpu',
      'target-load': '10%',
      'min-replicas': '2',
      'max-replicas': '30',
    });
    assert.deepEqual(
      [14, 1, 15, 15, 15].map((seconds) => fleet.wait(seconds).read.replicas),
      [1, 5, 10, 20, 30],
    );
    assert.equal(
      fleet.set('rate', '0', 'users').secondsUntil(() => fleet.read.replicas < 30),
      300,
    );
    assert.equal(fleet.wait(30).read.replicas, 2);
  });

  it('distinguishes CPU use from workers that are blocked on a callee', () => {
    const sizeBy = (autoscale: string): number =>
      new Fleet(
        30,
        { replicas: '4', calls: 'db', autoscale, 'scale-down-after': '0s' },
        { db: { time: '1s', workers: '99' } },
      ).wait(15).read.replicas;
    assert.deepEqual(['cpu', 'workers', 'both'].map(sizeBy), [1, 5, 5]);
  });
});

describe('contention', () => {
  for (const [replicas, workers] of [
    [1, 1],
    [1, 8],
    [1, 31],
    [1, 128],
    [4, 32],
  ] as const)
    it(`follows the Universal Scalability Law with ${replicas} × ${workers} workers`, () => {
      const fleet = new Fleet(150, {
        replicas: `${replicas}`,
        workers: `${workers}`,
        time: '100ms',
        spread: 'fixed',
        queue: '20',
        contention: '2%',
        coherency: '0.1%',
      });
      const n = replicas * workers;
      const expected = (10 * n) / (1 + 0.02 * (n - 1) + 0.001 * n * (n - 1));
      assertNear(fleet.wait(10).goodputOver(20), expected);
      assertNear(fleet.capacity, expected, 0.001);
      assert.equal(fleet.diagnosis.includes('fleet.contention'), n > 8);
    });

  it('caps throughput at the capacity of the cores', () => {
    const fleet = new Fleet(200, { replicas: '1', workers: '16', cores: '2', spread: 'fixed' });
    assertNear(fleet.wait(3).goodputOver(10), 100);
    assertNear(fleet.capacity, 100);
    assert.ok(fleet.diagnosis.includes('fleet.cpu'));
  });

  it('does not change the CPU time of work that shares a core', () => {
    const fleet = new Fleet(30, { replicas: '1', workers: '16', cores: '1' }).wait(200);
    const { cpuUs, aloneUs } = fleet.state.monitor.parts[1]!;
    assertNear(cpuUs, aloneUs);
  });
});

describe('routing by key', () => {
  const shards = { kind: 'database', replicas: '4', workers: '1', time: '10ms', keys: '1000' };
  const harmonic = (n: number): number => (n === 0 ? 0 : 1 / n + harmonic(n - 1));

  it('overloads the range shard with the popular keys, until the keys are hashed', () => {
    const fleet = new Fleet(200, { ...shards, balance: 'range' }).wait(5);
    const share = harmonic(250) / harmonic(1000);
    assertNear(fleet.read.hotShard, share, 1e-6);
    assertNear(fleet.capacity, 100 / share);
    assert.ok(fleet.diagnosis.includes('fleet.hot-shard'));
    assert.equal(fleet.set('balance', 'hash').wait(5).successOver(5), 1);
  });

  it('cannot spread one hot key', () => {
    const fleet = new Fleet(0, { ...shards, balance: 'hash', skew: '2', replicas: '64' });
    assertNear(fleet.read.hotShard, 6 / Math.PI / Math.PI, 0.05);
  });

  it('loses the keys of a database shard, but moves those of a service', () => {
    const crashed = (kind: string): Fleet =>
      new Fleet(200, { ...shards, kind, workers: '4', balance: 'hash', skew: '0' }).do('crash', 'api-2');
    assertNear(crashed('database').successOver(10), 0.75, 0.06);
    assert.deepEqual(crashed('database').wait(3).diagnosis, ['failing', 'fleet.lost-shards', 'down-part']);
    assert.equal(crashed('service').successOver(5), 1);
  });
});
