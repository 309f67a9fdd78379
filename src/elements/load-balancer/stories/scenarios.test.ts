import { assert } from '../../../../test/assert.ts';
import type { ModelEvent } from '../../../models/kernel/model.ts';
import { isInRotation, affinityOf, loadBalancerReadouts, waitingAt } from '../../../models/load-balancer/readouts.ts';
import { loadBalancerScenarios } from './scenarios.ts';
import { play, scenarioSite } from '../../../../test/models/load-balancer.ts';
import type { Site } from '../../../../test/models/load-balancer.ts';
import { figures } from './figures.ts';
import { intros } from './intro.ts';
import { subjectIntros } from './plots.ts';

const eventsOf = (site: Site): readonly ModelEvent[] => site.events(0, site.nowUs + 1);

const ms = (site: Site, type: string, node?: string): number | null => {
  const event = eventsOf(site).find(
    (each) => each.type === type && (node === undefined || each.peer === node || each.node === node),
  );
  return event ? event.timeUs / 1000 : null;
};

/** The p99 latency of responses in this time range, in ms. */
function p99(site: Site, fromMs: number, toMs: number): number {
  const latencies = eventsOf(site)
    .filter(
      ({ type, timeUs, data }) =>
        type === 'lb.response' && timeUs >= fromMs * 1000 && timeUs < toMs * 1000 && data['status'] === 200,
    )
    .map(({ data }) => Number(data['latency']))
    .sort((a, b) => a - b);
  return latencies[Math.floor(latencies.length * 0.99)] ?? assert.fail('no answers');
}

describe('Load balancer scenarios', () => {
  it('include 13 presets, the introductions, the figures and `none`, each with valid actions and a `stillMs` before its last note ends', () => {
    assert.deepEqual(
      [...loadBalancerScenarios.keys()],
      [
        'default',
        'slow-backend',
        'backend-fails',
        'flapping',
        'uneven-weights',
        'long-connections',
        'ip-hash-nat',
        'pool-change',
        'random-vs-two-choices',
        'rolling-deploy',
        'canary',
        'all-down',
        'cold-start',
        ...Object.keys(intros),
        ...Object.keys(subjectIntros),
        ...Object.keys(figures),
        'path-routing',
        'none',
      ],
    );
    for (const [name, { actions, stillMs, notes }] of loadBalancerScenarios) {
      const site = scenarioSite(name);
      for (const { timeMs, ...action } of actions) {
        play(site, timeMs);
        const twin = scenarioSite(name);
        play(twin, Math.max(0, timeMs - 0.001));
        assert.deepEqual(
          twin.act(action, 'script').ok,
          true,
          `${name}: ${action.action} ${action.target ?? ''} at ${timeMs}`,
        );
      }
      assert.ok(stillMs > 0 && stillMs < (notes?.at(-1)?.untilMs ?? Infinity), name);
    }
  });

  it('default: b3 is marked down within 2 s, then recovers', () => {
    const site = scenarioSite('default');
    play(site, 6500);
    assert.ok(ms(site, 'lb.down', 'b3')! < 2000);
    assert.ok(ms(site, 'lb.up', 'b3')! > 4500);
  });

  it('slow-backend: the slow backend’s queue grows under round robin and shrinks under least connections', () => {
    const site = scenarioSite('slow-backend');
    const b2 = (): number => waitingAt(site.state.backends.get('b2')!);
    play(site, 6000);
    assert.ok(b2() >= 14, String(b2()));
    play(site, 12_000);
    assert.ok(b2() < 10, String(b2()));
    assert.ok(p99(site, 4000, 7000) > 2 * p99(site, 10_500, 12_000) || p99(site, 4000, 7000) > 2000);
  });

  it('backend-fails: the third failed probe marks b2 down, and the second good one marks it up', () => {
    const site = scenarioSite('backend-fails');
    play(site, 16_000);
    const down = ms(site, 'lb.down', 'b2')!;
    const up = ms(site, 'lb.up', 'b2')!;
    // The first probe of b2 ends at 700 ms. Each later one takes the interval plus a round trip of 200 ms.
    assert.deepEqual([down, up], [700 + 3 * 2200, 700 + 6 * 2200]);
    assert.equal(eventsOf(site).find(({ type }) => type === 'lb.down')?.data['by'], 'active');
  });

  it('flapping: there are four down events and four up events', () => {
    const site = scenarioSite('flapping');
    play(site, 13_000);
    assert.equal(eventsOf(site).filter(({ type }) => type === 'lb.down').length, 4);
    assert.equal(eventsOf(site).filter(({ type }) => type === 'lb.up').length, 4);
  });

  it('uneven-weights: b1 gets its weighted share with no drops, but plain round robin drops requests', () => {
    const site = scenarioSite('uneven-weights');
    play(site, 6990);
    const { share, expected, dropped } = loadBalancerReadouts(site.state, site.nowUs);
    assert.ok(Math.abs(share['b1']! - 5 / 7) < 0.01 && Math.abs(expected['b1']! - 5 / 7) < 1e-9);
    assert.equal(dropped, 0);
    play(site, 13_000);
    assert.ok(loadBalancerReadouts(site.state, site.nowUs).dropped > 0);
  });

  it('long-connections: least connections balances open connections better than round robin', () => {
    const site = scenarioSite('long-connections');
    const spread = (fromMs: number, toMs: number): number => {
      let sum = 0;
      for (let at = fromMs; at < toMs; at += 100) {
        const active = Object.values(loadBalancerReadouts(play(site, at), site.nowUs).active);
        sum += Math.max(...active) - Math.min(...active);
      }
      return sum;
    };
    const byTurns = spread(3000, 9000);
    assert.ok(spread(11_000, 17_000) < byTurns / 2, String(byTurns));
  });

  it('ip-hash-nat: half of the clients share one backend, skewing the load', () => {
    const site = scenarioSite('ip-hash-nat');
    play(site, 8000);
    const homes = affinityOf(site.state, site.nowUs);
    assert.equal(new Set(['c1', 'c2', 'c3', 'c4', 'c5', 'c6'].map((client) => homes.get(client))).size, 1);
    assert.ok(loadBalancerReadouts(site.state, site.nowUs).share[homes.get('c1')!]! > 0.45);
  });

  it('pool-change: a fifth backend remaps at least 7 of 12 clients under ip-hash, but at most 5 under Maglev', () => {
    const site = scenarioSite('pool-change');
    const moved = (beforeMs: number, afterMs: number): number => {
      const before = affinityOf(play(site, beforeMs), site.nowUs);
      const after = affinityOf(play(site, afterMs), site.nowUs);
      return [...before].filter(([client, home]) => after.get(client) !== home).length;
    };
    const byHash = moved(2900, 3100);
    const byMaglev = moved(10_900, 11_100);
    assert.ok(byHash >= 7 && byMaglev <= 5, `${byHash} and ${byMaglev} of 12`);
  });

  it('random-vs-two-choices: p99 latency is over 20% higher with random selection than with two choices', () => {
    const site = scenarioSite('random-vs-two-choices');
    play(site, 16_000);
    assert.ok(
      p99(site, 3000, 8000) > 1.2 * p99(site, 10_000, 16_000),
      `${p99(site, 3000, 8000)} and ${p99(site, 10_000, 16_000)}`,
    );
  });

  it('rolling-deploy: four backends go down and come back, and no request fails', () => {
    const site = scenarioSite('rolling-deploy');
    play(site, 23_000);
    assert.equal(eventsOf(site).filter(({ type }) => type === 'fault.crash').length, 4);
    const { errors, dropped, noBackend, responses } = loadBalancerReadouts(site.state, site.nowUs);
    assert.deepEqual([errors, dropped, noBackend], [0, 0, 0]);
    assert.ok(responses > 500);
    assert.equal(eventsOf(site).filter(({ type }) => type === 'lb.up').length, 4);
  });

  it('canary: the canary gets a tenth of the traffic, then a quarter, then none', () => {
    const site = scenarioSite('canary');
    const picks = (fromMs: number, toMs: number): number => {
      const all = eventsOf(site).filter(
        ({ type, timeUs }) => type === 'lb.pick' && timeUs >= fromMs * 1000 && timeUs < toMs * 1000,
      );
      return all.filter(({ peer }) => peer === 'b4').length / all.length;
    };
    play(site, 13_000);
    assert.ok(Math.abs(picks(0, 4000) - 0.1) < 0.02, String(picks(0, 4000)));
    assert.ok(Math.abs(picks(4001, 7000) - 0.25) < 0.02, String(picks(4001, 7000)));
    assert.equal(picks(9001, 13_000), 0);
  });

  it('all-down: the balancer returns 503 until the backends recover', () => {
    const site = scenarioSite('all-down');
    play(site, 5000);
    assert.ok(site.state.stats.noBackend > 10);
    play(site, 8000);
    assert.ok([...site.state.backends.values()].every((backend) => isInRotation(site.state, backend)));
    const before = site.state.stats.noBackend;
    play(site, 10_000);
    assert.equal(site.state.stats.noBackend, before);
  });

  it('cold-start: slow start more than halves the cold backend’s queue', () => {
    const site = scenarioSite('cold-start');
    const mostQueued = (id: string, fromMs: number, toMs: number): number => {
      let sum = 0;
      for (let at = fromMs; at < toMs; at += 50) sum += waitingAt(play(site, at).backends.get(id)!);
      return sum;
    };
    const gently = mostQueued('b3', 2050, 7000);
    assert.ok(mostQueued('b4', 12_050, 17_000) > 2 * gently, String(gently));
  });
});
