import { assert } from '../../../test/assert.ts';
import { vectors } from '../../../test/vectors.ts';
import { afterProbe, bestHealth, healthLabel, isHealthy, strikes } from './health.ts';
import { play, siteOf } from '../../../test/models/load-balancer.ts';
import type { Site } from '../../../test/models/load-balancer.ts';

interface HAProxy {
  defaults: { inter_ms: number; rise: number; fall: number };
  health: { config: string; states: string[] }[];
}

/** Returns the initial label, then the label after each probe. `+` is a success and `-` a failure. */
function labels(probes: string, thresholds: { healthyAfter: number; unhealthyAfter: number }): string[] {
  let health = bestHealth(thresholds);
  return [
    healthLabel(health, thresholds),
    ...Array.from(probes, (probe) => {
      health = afterProbe(health, probe === '+', thresholds);
      return healthLabel(health, thresholds);
    }),
  ];
}

describe('Active health checks', () => {
  const usual = { healthyAfter: 2, unhealthyAfter: 3 };

  it('follow the same sequence of states as HAProxy', async () => {
    const {
      health: [recorded],
      defaults,
    } = await vectors<HAProxy>('load-balancing-haproxy.json');
    assert.equal(
      `rise ${usual.healthyAfter} fall ${usual.unhealthyAfter}`,
      recorded!.config.slice(-'rise 2 fall 3'.length),
    );
    assert.deepEqual([defaults.rise, defaults.fall], [usual.healthyAfter, usual.unhealthyAfter]);
    assert.deepEqual(labels('---++', usual), recorded!.states);
  });

  it('reset the streak on a success while up, or a failure while down', () => {
    assert.deepEqual(labels('--+--', usual), ['UP', 'UP 2/3', 'UP 1/3', 'UP', 'UP 2/3', 'UP 1/3']);
    assert.deepEqual(labels('---+-+', usual).slice(3), ['DOWN', 'DOWN 1/2', 'DOWN', 'DOWN 1/2']);
  });

  it('change state after one probe if the thresholds are 1', () => {
    assert.deepEqual(labels('-+-', { healthyAfter: 1, unhealthyAfter: 1 }), ['UP', 'DOWN', 'UP', 'DOWN']);
  });

  it('count the streak towards a state change', () => {
    assert.deepEqual(strikes(2, usual), { up: true, count: 2, of: 3 });
    assert.deepEqual(strikes(1, usual), { up: false, count: 1, of: 2 });
    assert.ok(isHealthy(2, usual) && !isHealthy(1, usual));
  });
});

describe('The probe schedule', () => {
  const idle = { backends: 1, requestRate: 0, latency: 50 } as const;
  const timesOf = (site: Site, type: string): readonly number[] =>
    site.events(0, site.nowUs + 1).flatMap((event) => (event.type === type ? event.timeUs / 1000 : []));

  it('waits one interval after each response', () => {
    const site = siteOf(idle);
    play(site, 5000);
    assert.deepEqual(timesOf(site, 'lb.probe'), [100, 2200, 4300]);
  });

  it('waits one interval after each timeout, even one that is longer than the interval', () => {
    for (const [healthTimeout, ends] of [
      [1000, [1000, 4000, 7000]],
      [2000, [2000, 6000, 10_000]],
      [3000, [3000, 8000, 13_000]],
    ] as const) {
      const site = siteOf({ ...idle, healthTimeout }, 1, [{ timeMs: 0, action: 'freeze', target: 'b1' }]);
      play(site, ends[2] + 1);
      assert.deepEqual(timesOf(site, 'lb.probe'), ends);
      assert.deepEqual(timesOf(site, 'lb.down'), [ends[2]]);
    }
  });

  it('does not count the late response to a probe that timed out', () => {
    const site = siteOf({ ...idle, latency: 600 });
    play(site, 7500);
    assert.deepEqual(timesOf(site, 'lb.probe'), [1000, 4000, 7000]);
  });

  it('resumes after a balancer was frozen while its probe timed out', () => {
    const site = siteOf(idle, 1, [
      { timeMs: 10, action: 'freeze', target: 'b1' },
      { timeMs: 10, action: 'freeze', target: 'm1' },
      { timeMs: 4000, action: 'thaw', target: 'm1' },
    ]);
    play(site, 9500);
    assert.deepEqual(timesOf(site, 'lb.probe'), [6000, 9000]);
  });
});

describe('Passive health checks', () => {
  /** The only backend is busy with the first of four requests and has no queue, so it answers the others with 503. */
  function outcomesAt(layer: '4' | '7'): readonly string[] {
    const full = { backends: 1, capacity: '1', queue: 0, serviceTime: '60s', requestRate: 0 };
    const requests = [100, 200, 300, 400].map((timeMs) => ({ timeMs, action: 'request', target: 'c1' }));
    const site = siteOf({ ...full, layer, passiveErrors: 3 }, 1, requests);
    play(site, 1000);
    return site.events(0, site.nowUs + 1).flatMap(({ type }) => /^lb\.(queue-full|down)$/.exec(type)?.[1] ?? []);
  }

  it('eject a backend for its HTTP errors at layer 7', () => {
    assert.deepEqual(outcomesAt('7'), ['queue-full', 'queue-full', 'queue-full', 'down']);
  });

  it('keep that backend at layer 4, where the balancer cannot see a status code', () => {
    assert.deepEqual(outcomesAt('4'), ['queue-full', 'queue-full', 'queue-full']);
  });
});
