/** Tests parts, links and actions individually. */
import { assert } from '../../../test/assert.ts';
import type { Action, ActionResult } from '../kernel/model.ts';
import type { Simulation } from '../kernel/simulation.ts';
import { Timeline } from '../kernel/timeline.ts';
import type { SystemConfig } from './config.ts';
import { system } from './model.ts';
import type { LinkReadouts, PartReadouts } from './measures/readouts.ts';
import { linkReadouts, partFor, partReadouts, systemReadouts, tracesOf } from './measures/readouts.ts';
import type { SystemState } from './state.ts';
import { configOf, run } from '../../../test/models/system.ts';
import type { Links, Parts } from '../../../test/models/system.ts';

type Running = Simulation<SystemConfig, SystemState>;

const systemOf = (parts: Parts, links: Links = {}): Running => run(configOf(parts, links));
const part = (running: Running, name: string): PartReadouts =>
  partReadouts(running.state, partFor(running.state, name), running.nowUs);
const link = (running: Running, id: string): LinkReadouts =>
  linkReadouts(
    running.state,
    running.config.links.findIndex((each) => each.id === id),
    running.nowUs,
  );
const play = (running: Running, seconds: number): Running => {
  running.runTo(seconds * 1_000_000);
  return running;
};
const act = (running: Running, action: string, target?: string, args: Action['args'] = {}): ActionResult =>
  running.act({ action, args, ...(target !== undefined && { target }) });
const near = (value: number | null, wanted: number, share: number, what: string): void =>
  assert.ok(value !== null && Math.abs(value / wanted - 1) <= share, `${what}: ${value}, not ${wanted}`);

describe('A described system', () => {
  it('sends each tier of a cache chain less traffic than the one before', () => {
    const running = play(
      systemOf({
        readers: { rate: '200', calls: 'cdn' },
        cdn: { calls: 'api' },
        api: { calls: 'redis, postgres' },
        redis: {},
        postgres: {},
      }),
      10,
    );
    const asked = ['cdn', 'api', 'postgres'].map((name) => part(running, name).arrivedPerSecond!);
    assert.ok(asked[0]! > 2 * asked[1]! && asked[1]! > 2 * asked[2]!, asked.join());
    assert.equal(systemReadouts(running.state, running.nowUs).success, 1);
  });

  it('keeps working on requests whose clients have timed out', () => {
    const running = play(
      systemOf(
        {
          clients: { rate: '100', timeout: '50ms', calls: 'api' },
          api: { kind: 'service', replicas: '1', workers: '10', time: '100ms', spread: 'fixed' },
        },
        { 'clients > api': { latency: '0' } },
      ),
      10,
    );
    const { answered, timedOut } = systemReadouts(running.state, running.nowUs);
    assert.equal(answered, 0);
    assert.ok(timedOut > 800, String(timedOut));
    near(part(running, 'api').answeredPerSecond, 100, 0.15, 'answers to nobody');
  });

  it('copies fewer than four entries per event into snapshots, even with a long queue', () => {
    const model = system();
    let copied = 0;
    const counting = {
      ...model,
      copy(state: SystemState): SystemState {
        copied += state.jobs.size + state.calls.size;
        return model.copy(state);
      },
    };
    const config = configOf({
      clients: { rate: '2000', calls: 'api' },
      api: { kind: 'service', replicas: '1', workers: '10', time: '100ms', queue: '1000000' },
    });
    const timeline = new Timeline({ model: counting, config, seed: 1 });
    timeline.advance(30_000_000);
    assert.equal(timeline.state.jobs.size > 15_000, true);
    assert.ok(copied < 4 * timeline.handled, `${copied} entries for ${timeline.handled} events`);
  });

  it('takes the maximum latency of parallel calls, and the sum of sequential ones', () => {
    const fixed = { kind: 'service', spread: 'fixed', workers: '50' } as const;
    const both = { b: { ...fixed, time: '20ms' }, c: { ...fixed, time: '50ms' } };
    const links = { 'clients > a': { latency: '0' }, 'a > b': { latency: '0' }, 'a > c': { latency: '0' } };
    const timeOf = (calls: string): number | null =>
      systemReadouts(
        play(systemOf({ clients: { rate: '5', calls: 'a' }, a: { ...fixed, time: '10ms', calls }, ...both }, links), 20)
          .state,
        20_000_000,
      ).p50;
    near(timeOf('b + c'), 60, 0.05, 'at the same time');
    near(timeOf('b, c'), 80, 0.05, 'one after the other');
  });

  it('retries after a timeout on a lossy link', () => {
    const running = play(
      systemOf(
        {
          clients: { rate: '100', calls: 'api' },
          api: { kind: 'service', workers: '50', time: '1ms', calls: 'postgres' },
          postgres: { time: '1ms' },
        },
        { 'api > postgres': { loss: '20%', timeout: '30ms', retries: '5', backoff: '0' } },
      ),
      30,
    );
    assert.ok(systemReadouts(running.state, running.nowUs).success! > 0.98);
    // With 20% loss in each direction, 36% of attempts fail.
    const { retries, calls } = link(running, 'api>postgres');
    near(retries / calls, 0.36, 0.25, 'retries');
  });

  it('keeps retries within their budget', () => {
    const failing = {
      clients: { rate: '300', calls: 'api' },
      api: { kind: 'service', workers: '100', time: '1ms', calls: 'part' },
      part: { kind: 'service', workers: '200', time: '100ms', errors: '100%', spread: 'fixed' },
    };
    const share = (budget: string): number => {
      const { retries, calls } = link(
        play(systemOf(failing, { 'api > part': { retries: '3', backoff: '0', budget } }), 10),
        'api>part',
      );
      return retries / calls;
    };
    near(share('100%'), 0.75, 0.1, 'without a budget');
    near(share('20%'), 0.2, 0.2, 'with a fifth');
  });

  it('caps concurrent calls on a link at the in-flight limit', () => {
    const running = systemOf(
      {
        clients: { rate: '100', calls: 'api' },
        api: { kind: 'service', workers: '100', time: '1ms', calls: 'part' },
        part: { kind: 'service', workers: '100', time: '1s' },
      },
      { 'api > part': { 'in-flight': '7' } },
    );
    for (let second = 1; second < 6; second += 1) assert.ok(play(running, second).state.links[1]!.open <= 7);
    assert.ok(link(running, 'api>part').held > 50);
  });

  it('enforces the rate limit of an external service', () => {
    const running = play(systemOf({ clients: { rate: '100', calls: 'stripe' }, stripe: { limit: '40' } }), 10);
    near(part(running, 'stripe').answeredPerSecond, 40, 0.1, 'admitted');
    near(part(running, 'stripe').refusedPerSecond, 60, 0.2, 'answered with 429');
  });

  it('delivers a slow message max-deliveries times, then fails it without affecting clients', () => {
    const parts = {
      clients: { rate: '10', calls: 'queue' },
      queue: { visibility: '200ms', 'max-deliveries': '3', calls: 'worker' },
      worker: { kind: 'service', workers: '20', time: '2s', spread: 'fixed' },
    };
    const running = play(systemOf(parts), 20);
    const { retries, calls } = link(running, 'queue>worker');
    near(retries / calls, 2 / 3, 0.1, 'second and third deliveries');
    assert.ok(part(running, 'queue').failedPerSecond! > 5);
    assert.equal(systemReadouts(running.state, running.nowUs).success, 1);
  });

  it('serves stale reads from a lagging replica', () => {
    const late = (lag: string): number =>
      part(
        play(
          systemOf({ clients: { rate: '200', calls: 'postgres' }, postgres: { replicas: '3', writes: '20%', lag } }),
          20,
        ),
        'postgres',
      ).outdatedPerSecond!;
    assert.equal(late('0'), 0);
    assert.ok(late('1s') > 2 * late('100ms') && late('100ms') > 0);
  });

  it('bypasses and invalidates the cache on writes', () => {
    const hits = (writes: string): number => {
      const parts = {
        clients: { rate: '200', calls: 'api' },
        api: { kind: 'service', workers: '50', time: '1ms', calls: 'redis, postgres' },
        redis: { keys: '100' },
        postgres: { writes },
      };
      const running = play(systemOf(parts), 20);
      const { answered } = running.state.nodes[3]!.meter;
      near((answered + running.state.nodes[2]!.meter.hits) / running.state.outcomes.answered, 1, 0.02, 'answers');
      return part(running, 'redis').hitShare!;
    };
    assert.ok(hits('0') > 0.99);
    assert.ok(hits('30%') < 0.85);
  });

  it('serves stale entries while revalidating if stale is set', () => {
    const slow = (stale: boolean): number => {
      const cache = { ttl: '1s', keys: '20', calls: 'origin', ...(stale && { stale: '' }) };
      const parts = {
        clients: { rate: '100', calls: 'cdn' },
        cdn: cache,
        origin: { kind: 'service', workers: '100', time: '300ms', spread: 'fixed' },
      };
      return systemReadouts(play(systemOf(parts), 20).state, 20_000_000).p99!;
    };
    assert.ok(slow(false) > 300);
    assert.ok(slow(true) < 60);
  });
});

describe("A reader's action", () => {
  const zones: Parts = {
    clients: { rate: '100', timeout: '1s', calls: 'api' },
    api: { kind: 'service', replicas: '4', zone: 'a b', calls: 'postgres' },
    postgres: { replicas: '2', zone: 'a b' },
  };

  it('crashes a part, a replica or a zone, and recovers them', () => {
    const running = play(systemOf(zones), 1);
    const down = (): string =>
      running.state.nodes.flatMap(({ replicas }) => replicas.filter(({ up }) => !up).map(({ id }) => id)).join();
    for (const [target, ids] of [
      ['a', 'api-1,api-3,postgres-1'],
      ['api-2', 'api-2'],
      ['API', 'api-1,api-2,api-3,api-4'],
    ] as const) {
      assert.ok(act(running, 'crash', target).ok);
      assert.equal(down(), ids);
      assert.ok(!act(running, 'crash', target).ok);
      assert.ok(act(running, 'recover').ok);
      assert.equal(down(), '');
    }
    assert.ok(!act(running, 'crash', 'clients').ok);
    assert.ok(!act(running, 'crash', 'nobody').ok);
  });

  it('cuts zones, links and single parts, and heals them', () => {
    const running = play(systemOf(zones, { 'api > postgres': { timeout: '500ms' } }), 2);
    const success = (seconds: number): number =>
      systemReadouts(play(running, running.nowUs / 1_000_000 + seconds).state, running.nowUs).success!;
    assert.ok(act(running, 'cut', 'a').ok);
    // Each zone has its own database, and callers only use replicas that they can reach.
    assert.ok(success(4) > 0.98);
    assert.ok(act(running, 'heal').ok);
    for (const target of ['api-postgres', 'api > postgres', 'postgres', 'clients,api|postgres']) {
      assert.ok(act(running, 'cut', target).ok, target);
      assert.ok(success(5) < 0.05, target);
      assert.ok(act(running, 'heal', target.includes('|') ? undefined : target).ok, target);
      assert.ok(success(6) > 0.95, `${target} healed`);
    }
    assert.ok(!act(running, 'cut', 'api-nobody').ok);
    assert.ok(!act(running, 'heal').ok);
  });

  it('freezes work and resumes it where it stopped', () => {
    const running = systemOf(
      {
        clients: { rate: '0', timeout: 'never', calls: 'api' },
        api: { kind: 'service', replicas: '1', time: '100ms', spread: 'fixed' },
      },
      { 'clients > api': { latency: '0' } },
    );
    act(running, 'request');
    play(running, 0.04);
    act(running, 'freeze', 'api');
    play(running, 5);
    assert.equal(running.state.outcomes.answered, 0);
    act(running, 'thaw', 'api');
    play(running, 5.059);
    assert.equal(running.state.outcomes.answered, 0);
    play(running, 5.061);
    assert.equal(running.state.outcomes.answered, 1);
  });

  it('adds replicas, and drains removed ones', () => {
    const running = play(
      systemOf({
        clients: { rate: '200', calls: 'api' },
        api: { kind: 'service', replicas: '1', workers: '4', time: '40ms' },
      }),
      3,
    );
    assert.ok(part(running, 'api').utilisation! > 0.98);
    assert.ok(act(running, 'scale', 'api', { replicas: 4 }).ok);
    assert.ok(part(play(running, 8), 'api').utilisation! < 0.7);
    const bad = (): number => running.state.outcomes.refused + running.state.outcomes.failed;
    const before = bad();
    assert.ok(act(running, 'scale', 'api', { replicas: 3 }).ok);
    play(running, 10);
    assert.equal(bad(), before);
    assert.equal(running.state.nodes[1]!.replicas[3]!.busy, 0);
    assert.ok(!act(running, 'scale', 'api', { replicas: 3 }).ok);
    assert.ok(!act(running, 'scale', 'api', { replicas: 65 }).ok);
  });

  it('places new replicas in surviving zones, and starts none if all zones are lost', () => {
    const running = play(systemOf(zones), 1);
    const api = (): string =>
      running.state.nodes[1]!.replicas.filter(({ isLeaving }) => !isLeaving)
        .map(({ zone, up }) => (up ? zone : zone.toUpperCase()))
        .join('');
    assert.ok(act(running, 'scale', 'api', { replicas: 2 }).ok);
    assert.ok(act(running, 'crash', 'a').ok);
    assert.ok(act(running, 'scale', 'api', { replicas: 5 }).ok);
    assert.equal(api(), 'Abbbb');
    assert.ok(act(running, 'crash', 'b').ok);
    assert.ok(act(running, 'scale', 'api', { replicas: 7 }).ok);
    assert.equal(api(), 'ABBBBBA');
    assert.ok(act(running, 'recover', 'a').ok);
    assert.equal(api(), 'aBBBBBa');
    assert.ok(act(running, 'scale', 'api', { replicas: 1 }).ok);
    assert.ok(act(running, 'recover').ok);
    assert.ok(act(running, 'scale', 'api', { replicas: 3 }).ok);
    assert.equal(api(), 'abb');
  });

  it('turns on a flag that is set without a value', () => {
    const running = play(systemOf({ readers: { calls: 'redis, postgres' }, redis: {}, postgres: {} }), 1);
    const coalesces = (): boolean => running.state.config.nodes[1]!.coalesce;
    assert.deepEqual(act(running, 'set', 'redis', { name: 'coalesce' }), { ok: true, value: true });
    assert.ok(coalesces());
    assert.ok(act(running, 'set', 'redis', { name: 'coalesce', value: 'false' }).ok);
    assert.ok(!coalesces());
  });

  it('sets attributes of parts and links, and returns the effective value', () => {
    const running = play(systemOf(zones), 1);
    assert.deepEqual(act(running, 'set', 'api', { name: 'time', value: '30ms' }), { ok: true, value: 30 });
    assert.equal(running.state.config.nodes[1]!.timeUs, 30_000);
    assert.deepEqual(act(running, 'set', 'clients', { name: 'retries', value: 99 }), { ok: true, value: 20 });
    assert.equal(running.state.config.links[0]!.retries, 20);
    assert.ok(act(running, 'set', 'postgres', { name: 'writes', value: '20%' }).ok);
    assert.equal(running.state.config.nodes[1]!.writing, 0.2);
    assert.ok(act(running, 'set', 'api > postgres', { name: 'fan-out', value: 3 }).ok);
    assert.ok(!act(running, 'set', 'api', { name: 'ttl', value: '1s' }).ok);
    assert.ok(!act(running, 'set', 'api', { name: 'time' }).ok);
    assert.ok(!act(running, 'set', 'api', { name: 'workers', value: 'many' }).ok);
  });
});

describe("A system's readouts", () => {
  it('give the longest wait of an overloaded part, but no expected one', () => {
    const running = play(
      systemOf({
        clients: { rate: '300', timeout: 'never', calls: 'api' },
        api: { kind: 'service', replicas: '1', workers: '2', queue: '1000', time: '20ms' },
      }),
      3,
    );
    const { items, head } = running.state.nodes[1]!.replicas[0]!.waiting;
    assert.equal(
      part(running, 'api').longestWait,
      (running.nowUs - running.state.jobs.get(items[head]!)!.arrivedUs) / 1000,
    );
    assert.equal(part(running, 'api').expectedWait, null);
  });

  it('give both expected and measured waits', () => {
    const running = play(
      systemOf({
        clients: { rate: '400', calls: 'api' },
        api: { kind: 'service', replicas: '1', workers: '5', time: '10ms', queue: '1000' },
      }),
      60,
    );
    // Five workers at 80% utilization wait 5.5 ms.
    near(part(running, 'api').expectedWait, 5.5, 0.4, 'expected wait');
    near(part(running, 'api').meanWait, 5.5, 0.5, 'wait');
    const even = systemOf({
      clients: { rate: '80', calls: 'api' },
      api: { kind: 'service', replicas: '1', workers: '1', time: '10ms', spread: 'fixed', queue: '1000' },
    });
    // Fixed service times halve the wait compared with exponential ones.
    near(part(play(even, 60), 'api').expectedWait, 20, 0.2, 'expected wait');
  });

  it('close every recorded span, even if a request exceeds the span limit', () => {
    const running = systemOf(
      { clients: { rate: '2', calls: 'api' }, api: { kind: 'service', workers: '1000', time: '1ms' } },
      { 'clients > api': { 'fan-out': '400' } },
    );
    const done = tracesOf(play(running, 6).state).filter(({ endedUs }) => endedUs !== null);
    assert.ok(done.length > 0);
    for (const { spans } of done) assert.ok([...spans.values()].every(({ endedUs }) => endedUs !== null));
  });

  it('trace requests through every part, with ordered timestamps', () => {
    const running = play(
      systemOf({
        clients: { rate: '10', calls: 'a' },
        a: { kind: 'service', calls: 'b', time: '5ms' },
        b: { kind: 'service', time: '20ms' },
      }),
      10,
    );
    const done = tracesOf(running.state).filter(({ endedUs }) => endedUs !== null);
    assert.ok(done.length >= 10);
    for (const { spans, askedUs, endedUs } of done) {
      const [a, b] = [...spans.values()];
      const times = [
        askedUs,
        a!.sentUs,
        a!.arrivedUs!,
        a!.startedUs!,
        a!.workedUs!,
        b!.sentUs,
        b!.arrivedUs!,
        b!.workedUs!,
        b!.leftUs!,
        b!.endedUs!,
        a!.leftUs!,
        a!.endedUs!,
        endedUs!,
      ];
      assert.ok(
        times.every((time, at) => at === 0 || time >= times[at - 1]!),
        times.join(),
      );
      assert.equal(b!.by, a!.call);
    }
  });
});
