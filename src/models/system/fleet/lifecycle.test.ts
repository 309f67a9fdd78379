import { assert } from '../../../../test/assert.ts';
import { Fleet } from '../../../../test/models/system-fleet.ts';

const probed = { replicas: '1', 'health-interval': '10s' };

describe('restarts', () => {
  it('back off 10, 20, 40 … 300 s, and reset to 10 s after ten minutes without a crash', () => {
    const fleet = new Fleet(0, { replicas: '1', restart: '10s' });
    const downtime = (): number => fleet.do('crash').secondsUntil(() => fleet.read.ready === 1);
    assert.deepEqual(Array.from({ length: 7 }, downtime), [10, 20, 40, 80, 160, 300, 300]);
    fleet.wait(599);
    assert.equal(downtime(), 300);
    fleet.wait(600);
    assert.equal(downtime(), 10);
    assert.equal(fleet.read.restarts, 9);
  });

  it('can be turned on for a replica that is already down', () => {
    const fleet = new Fleet(0, {}).do('crash').wait(30).set('restart', '4s');
    assert.equal(
      fleet.secondsUntil(() => fleet.read.ready === 2),
      4,
    );
  });

  it('give the new process all of its `unhealthy-after` probes, even if the crash took it out of rotation', () => {
    const probes = { 'health-interval': '1s', 'unhealthy-after': '5', restart: '10s' };
    const fleet = new Fleet(0, { replicas: '1', ...probes }).do('crash').wait(10).do('freeze');
    const seconds = fleet.secondsUntil(() => fleet.diagnosis.includes('fleet.restart-probe'));
    assert.ok(seconds >= 5 && seconds <= 6.1, `${seconds} s`);
  });

  it('do not bring back a lost zone', () => {
    const fleet = new Fleet(0, { zone: 'a b', restart: '1s' }).do('crash', 'a').wait(30);
    assert.equal(fleet.read.ready, 1);
    assert.equal(fleet.do('recover', 'a').read.ready, 2);
  });

  it('are diagnosed as caused by a queue overflow when `overflow` is `crash`', () => {
    const fleet = new Fleet(900, { overflow: 'crash', restart: '5s' }).wait(3);
    assert.deepEqual(fleet.diagnosis, ['down', 'fleet.restart-overflow']);
  });
});

describe('start-up', () => {
  it('delays recovered and added replicas, and starts over after a crash', () => {
    const fleet = new Fleet(0, { startup: '5s', restart: '1s' });
    const untilReady = (): number => fleet.secondsUntil(() => fleet.read.ready === fleet.read.replicas);
    fleet.do('crash').wait(3).do('crash');
    assert.equal(untilReady(), 2 + 5);
    fleet.do('crash').do('recover');
    assert.equal(untilReady(), 5);
    fleet.set('replicas', '1').set('replicas', '4');
    assert.equal(fleet.read.starting, 3);
    assert.equal(untilReady(), 5);
  });

  it('waits for a dependency that running replicas do not need', () => {
    const fleet = new Fleet(20, { needs: 'vault', restart: '1s' }).do('crash', 'vault');
    assert.equal(fleet.successOver(5), 1);
    assert.deepEqual(fleet.do('crash').wait(5).diagnosis, ['unready', 'fleet.needs', 'down']);
    assert.equal(fleet.do('recover', 'vault').wait(10).read.ready, 2);
  });

  it('deadlocks on a circular dependency once every replica has crashed', () => {
    const fleet = new Fleet(20, { needs: 'vault', restart: '1s' }, { vault: { calls: 'api' } });
    assert.equal(fleet.do('crash', 'api-1').wait(5).read.ready, 2);
    assert.equal(fleet.do('crash').wait(60).read.ready, 0);
  });

  it('takes a replica out of rotation while it cannot renew', () => {
    const fleet = new Fleet(20, { calls: 'vault', needs: 'vault', renew: '2s' });
    assert.equal(fleet.do('crash', 'vault').wait(2.1).read.ready, 0);
    assert.equal(fleet.do('recover', 'vault').wait(5).read.ready, 2);
  });
});

describe('health checks', () => {
  const untilReady = (fleet: Fleet, ready: number): number =>
    Math.round(fleet.secondsUntil(() => fleet.read.ready === ready));
  /** A fleet whose first probe has just ended. */
  function justProbed(api: Record<string, string> = {}): Fleet {
    const fleet = new Fleet(0, { ...probed, ...api });
    for (const busy of [1, 0]) fleet.secondsUntil(() => fleet.replicas[0]!.busy === busy);
    return fleet.wait(0.001);
  }

  it('eject after three timeouts, each an interval after the last, and readmit after one success', () => {
    const fleet = justProbed();
    assert.deepEqual([untilReady(fleet.do('freeze'), 0), untilReady(fleet.do('thaw'), 1)], [3 * (10 + 1), 10]);
  });

  it('keep a fixed schedule if they kill, and do not delay the next process', () => {
    const fleet = justProbed({ restart: '2s' }).do('freeze');
    assert.deepEqual([untilReady(fleet, 0), untilReady(fleet, 1)], [3 * 10 + 1, 2]);
  });

  for (const probe of ['readiness', 'liveness'])
    it(`for ${probe} decide when a crashed replica leaves the rotation and when it returns`, () => {
      const fleet = justProbed({ probe, restart: '45s', 'healthy-after': '2' }).do('crash');
      assert.deepEqual([untilReady(fleet, 0), untilReady(fleet, 1), fleet.read.restarts], [30, 30, 1]);
    });

  it('miss a crash that ends before the third failure', () => {
    const fleet = justProbed({ probe: 'readiness', restart: '25s' }).set('rate', '10', 'users').do('crash');
    assert.deepEqual([fleet.successOver(24), fleet.wait(2).successOver(20)], [0, 1]);
  });

  it('keep no crashed replica in rotation once they are turned off, and return none when turned on', () => {
    const fleet = justProbed().do('crash');
    assert.deepEqual(
      ['5s', 'never', '5s'].map((interval) => fleet.set('health-interval', interval).read.ready),
      [1, 0, 0],
    );
    assert.equal(untilReady(fleet.do('recover'), 1), 0);
  });

  it('do not put an added replica in rotation while it boots', () => {
    assert.equal(justProbed({ startup: '5s' }).set('replicas', '3').read.ready, 1);
  });

  it('restart a replica only if they are liveness probes', () => {
    const restarts = (probe: string): number =>
      new Fleet(0, { ...probed, restart: '1s', probe }).do('freeze').wait(40).read.restarts;
    assert.deepEqual(['liveness', 'readiness'].map(restarts), [1, 0]);
  });

  it('detect a failed callee only if they are deep, and can fail open or be turned off', () => {
    const fleet = new Fleet(20, { ...probed, calls: 'db' }).do('crash', 'db');
    assert.equal(fleet.wait(40).read.ready, 1);
    assert.deepEqual(fleet.set('health-check', 'deep').wait(40).diagnosis, ['unready', 'fleet.unhealthy', 'down']);
    assert.equal(fleet.set('fail-open', 'true').read.ready, 1);
    assert.equal(fleet.set('fail-open', 'false').read.ready, 0);
    assert.equal(fleet.set('health-interval', 'never').read.ready, 1);
  });

  it('turn 110% load into a cascade that persists at 90% and ends at 10% (SRE book, chapter 22)', () => {
    const fleet = new Fleet(200, {
      ...probed,
      replicas: '10',
      workers: '2',
      time: '100ms',
      spread: 'fixed',
      restart: '10s',
      'max-restart': '20s',
      startup: '5s',
    });
    const at = (rate: string): number => fleet.set('rate', rate, 'users').wait(60).successOver(120);
    assert.equal(fleet.successOver(40), 1);
    const [over, under, low] = [at('220'), at('180'), at('20')];
    assert.ok(over < 0.6 && under < 0.7 && low === 1, [over, under, low].join());
    assert.equal(fleet.set('rate', '180', 'users').successOver(40), 1);
  });
});
