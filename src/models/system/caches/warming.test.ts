/** Checks that the hit rate starts at its steady state, and stays there. */
import { assert } from '../../../../test/assert.ts';
import { Stream } from '../../kernel/random.ts';
import { slotOf, store, touch } from './cache.ts';
import type { SystemConfig } from '../config.ts';
import { lruHitRatio } from '../testing/formulas.ts';
import { configOf, run } from '../../../../test/models/system.ts';
import type { Parts } from '../../../../test/models/system.ts';
import { keyOf, popularities } from './zipf.ts';

type Attributes = Parts[string];

const instant = { workers: '1000', time: '0' };

/** A service with cache-aside caches, in the given order. */
const behindService = (rate: number, caches: Parts, db: Attributes = {}): Parts => ({
  users: { rate: String(rate), calls: 'api' },
  api: { ...instant, calls: `${Object.keys(caches).join()}, db` },
  ...Object.fromEntries(Object.entries(caches).map(([name, own]) => [name, { kind: 'cache', ...instant, ...own }])),
  db: { ...instant, ...db },
});

/** Each key misses once and then hits for one `ttl` (Jung, Berger and Balakrishnan, 2003). */
const ttlHitRatio = (keys: number, skew: number, requestsPerTtl: number): number =>
  popularities(keys, skew).reduce((sum, share) => sum + share * (1 - 1 / (1 + share * requestsPerTtl)), 0);

/** The chance that a request hits at the start, averaged over seeds. */
function firstHitRatio(config: SystemConfig, seeds: number): number {
  const { keys, skew, ttlUs } = config.nodes[2]!;
  const shares = popularities(keys, skew);
  let sum = 0;
  for (let seed = 1; seed <= seeds; seed += 1) {
    const cache = run(config, seed).state.nodes[2]!.cache!;
    for (let key = 0; key < keys; key += 1)
      if (-(cache.fetchedUs[slotOf(cache, 0, key)] ?? -Infinity) < ttlUs) sum += shares[key]!;
  }
  return sum / seeds;
}

/** The hit ratio in each quarter of three `ttl`, for requests that go straight to the warmed entries. */
function replayedHitRatios(config: SystemConfig, seeds: number): readonly number[] {
  const { keys, skew, ttlUs, entries } = config.nodes[2]!;
  const periods = Array.from({ length: 12 }, () => ({ hits: 0, all: 0 }));
  for (let seed = 1; seed <= seeds; seed += 1) {
    const cache = run(config, seed).state.nodes[2]!.cache!;
    const random = Stream.named(seed, 'replay');
    const gapUs = (): number => random.exponential(1_000_000 / config.nodes[0]!.rate);
    for (let nowUs = gapUs(); nowUs < 3 * ttlUs; nowUs += gapUs()) {
      const key = keyOf(random.next(), keys, skew);
      const slot = slotOf(cache, 0, key);
      const isHit = slot >= 0 && nowUs - cache.fetchedUs[slot]! < ttlUs;
      if (isHit) touch(cache, slot);
      else store(cache, 0, key, nowUs, entries);
      const period = periods[Math.floor((4 * nowUs) / ttlUs)]!;
      period.all += 1;
      period.hits += Number(isHit);
    }
  }
  return periods.map(({ hits, all }) => hits / all);
}

/** The simulated hit ratio of `redis` up to each of these times, in seconds, since the time before. */
function simulatedHitRatios(parts: Parts, ends: readonly number[]): readonly number[] {
  const config = configOf(parts, { [`users > ${parts['users']!.calls}`]: { latency: '0' } });
  const at = config.nodes.findIndex(({ id }) => id === 'redis');
  const totals = ends.map(() => ({ hits: 0, all: 0 }));
  for (let seed = 1; seed <= 6; seed += 1) {
    const running = run(config, seed);
    ends.forEach((end, period) => {
      const { meter } = running.state.nodes[at]!;
      const { hits, misses } = meter;
      while (running.nextDueUs <= end * 1_000_000) running.step();
      totals[period]!.hits += meter.hits - hits;
      totals[period]!.all += meter.hits + meter.misses - hits - misses;
    });
  }
  return totals.map(({ hits, all }) => hits / all);
}

const near = (value: number, expected: number, within: number): void =>
  assert.ok(Math.abs(value - expected) <= within, `${value}, expected ${expected}`);

describe('A warm cache', () => {
  for (const [rate, ttlS, keys, skew, seeds] of [
    [15, 600, 250, 1, 20],
    [100, 600, 5000, 1, 3],
    [5, 20, 1000, 0.8, 800],
    [200, 5, 2000, 0, 80],
    [50, 10, 300, 2, 100],
    [1000, 120, 100_000, 1, 1],
  ] as const)
    it(`keeps the hit rate of theory for three ttl: ${rate}/s, ${ttlS} s, ${keys} keys, skew ${skew}`, () => {
      const config = configOf(behindService(rate, { redis: { ttl: `${ttlS}s`, keys: `${keys}`, skew: `${skew}` } }));
      for (const ratio of replayedHitRatios(config, seeds)) near(ratio, ttlHitRatio(keys, skew, rate * ttlS), 0.012);
    });

  it('starts at the hit rate of theory, however many requests one ttl has', () => {
    for (const [rate, ttlS, keys, seeds] of [
      [1, 0.5, 3, 2000],
      [1, 86_400, 100_000, 1],
      [10_000, 60, 100_000, 1],
      [10_000, 86_400, 5000, 1],
    ] as const) {
      const config = configOf(behindService(rate, { redis: { ttl: `${ttlS}s`, keys: `${keys}` } }));
      near(firstHitRatio(config, seeds), ttlHitRatio(keys, 1, rate * ttlS), 0.01);
    }
  });

  it("starts at the hit rate of Che's approximation if it is too small for all keys", () => {
    for (const [entries, skew] of [
      [100, 1],
      [1000, 0.6],
      [500, 0],
    ] as const) {
      const redis = { ttl: 'never', keys: '2000', entries: `${entries}`, skew: `${skew}` };
      near(firstHitRatio(configOf(behindService(100, { redis })), 40), lruHitRatio(2000, skew, entries), 0.01);
    }
  });

  const redis = { keys: '300', ttl: '1s' };
  const behindCdn = (cdn: Attributes): Parts => ({
    ...behindService(500, { redis }),
    users: { rate: '500', calls: 'cdn' },
    cdn: { ...instant, ...redis, ...cdn, calls: 'api' },
  });
  for (const [name, parts] of Object.entries({
    'both a ttl and a size limit': behindService(500, { redis: { ...redis, entries: '100' } }),
    'unevenly used replicas': behindService(500, {
      redis: { ...redis, entries: '80', replicas: '4', balance: 'range' },
    }),
    'writes that invalidate it': behindService(500, { redis }, { writes: '20%' }),
    'a small local cache in front': behindService(500, { local: { keys: '300', entries: '20' }, redis }),
    'a CDN with a shorter ttl': behindCdn({ ttl: '100ms' }),
    'a CDN with the same ttl': behindCdn({}),
    'a CDN with other keys': behindCdn({ keys: '1000', ttl: '200ms' }),
  }))
    it(`has the same hit rate at first as later, with ${name}`, () => {
      const [first, second, , later] = simulatedHitRatios(parts, [0.5, 1, 2, 4]);
      near(first!, later!, 0.05);
      near(second!, later!, 0.05);
    });

  it('is warmed only by the requests that reach it', () => {
    const { nodes } = run(
      configOf(
        {
          users: { rate: '10', calls: 'api' },
          api: { calls: 'redis' },
          idle: { kind: 'clients', rate: '0', calls: 'memcached' },
          redis: { keys: '1000', skew: '0', ttl: '10s' },
          memcached: {},
        },
        { 'api > redis': { 'fan-out': '10', always: '' } },
      ),
    ).state;
    const [redisSize, idleSize] = nodes.flatMap(({ cache }) => cache?.size ?? []);
    // Each key is read once in a `ttl` on average.
    near(redisSize!, 1000 * (1 - 1 / Math.E), 50);
    assert.equal(idleSize, 0);
  });

  it('shares no memory with an equal cache', () => {
    const parts = { users: { calls: 'a, b' }, a: { kind: 'cache' }, b: { kind: 'cache' } };
    const [a, b] = run(configOf(parts)).state.nodes.flatMap(({ cache }) => cache ?? []);
    assert.deepEqual(a, b);
    assert.ok(a!.fetchedUs !== b!.fetchedUs && a!.sizes !== b!.sizes);
  });
});
