/** Checks what the replicas of a cache hold during and after faults. */
import { assert } from '../../../../test/assert.ts';
import type { Action } from '../../kernel/model.ts';
import { isCut } from '../../kernel/network-state.ts';
import { Stream } from '../../kernel/random.ts';
import { pick } from '../../kernel/testing.ts';
import { keysOf, slotOf, store } from './cache.ts';
import { check } from '../invariants.ts';
import type { SystemState } from '../state.ts';
import { configOf, run } from '../../../../test/models/system.ts';
import type { Links, Parts } from '../../../../test/models/system.ts';

type Attributes = Parts[string];

const redisAt = 2;

/** With `calls`, `redis` is read-through. */
function systemWith(redis: Attributes = {}, db: Attributes = {}, links: Links = {}, seed = 1) {
  const parts = {
    users: { rate: '100', calls: 'api' },
    api: { workers: '200', time: '1ms', calls: redis.calls ? 'redis' : 'redis, db' },
    redis: { keys: '20', skew: '0', ttl: 'never', ...redis },
    db: { workers: '200', ...db },
  };
  const running = run(configOf(parts, { 'api > redis': { timeout: '100ms' }, ...links }), seed);
  const redisNode = running.state.nodes[redisAt]!;
  return {
    running,
    redis: redisNode,
    held: (): number[] => redisNode.replicas.map(({ at }) => keysOf(redisNode.cache!, at).length),
    /** Performs an action, then runs for `ms`. */
    act(action: string, target?: string, ms = 0, args: Action['args'] = {}): void {
      assert.ok(running.act({ action, ...(target && { target }), args }).ok, `${action} ${target}`);
      const untilUs = running.nowUs + ms * 1000;
      while (running.nextDueUs <= untilUs) running.step();
    },
  };
}

describe('A cache-aside lookup with `fan-out`', () => {
  const fanOut = { 'api > redis': { 'fan-out': '10' } };

  for (const redis of [{}, { coalesce: '' }] as Attributes[])
    it(`stores the keys that it missed${'coalesce' in redis ? ', with `coalesce`' : ''}`, () => {
      const { act, held, running } = systemWith({ keys: '100', workers: '100', ...redis }, {}, fanOut);
      act('flush', 'redis', 2000);
      assert.deepEqual(held(), [100]);
      assert.ok([...running.state.jobs.values()].every(({ phase }) => phase !== 'parked'));
    });

  it('queries the database if any key misses', () => {
    const { act, running } = systemWith({ entries: '10', workers: '100' }, {}, fanOut);
    act('flush', 'redis', 3000);
    const [, api, , db] = running.state.nodes.map(({ meter }) => meter.arrived);
    assert.ok(db! > 0.97 * api!, `${db} of ${api}`);
  });
});

describe('A cache', () => {
  it('is empty when it recovers from a crash', () => {
    const { act, held } = systemWith();
    act('crash', 'redis', 2000);
    act('recover', 'redis');
    assert.deepEqual(held(), [0]);
  });

  it('is not filled until it has started', () => {
    const { act, held } = systemWith({ restart: '1s', startup: '2s' });
    act('crash', 'redis', 2900);
    assert.deepEqual(held(), [0]);
    act('surge', undefined, 2000, { factor: 1 });
    assert.deepEqual(held(), [20]);
  });

  for (const [name, action, target, args] of [
    ['cut', 'cut', 'redis', {}],
    ['lossy', 'set', 'api > redis', { name: 'loss', value: '100%' }],
  ] as const)
    it(`is neither filled nor invalidated over a ${name} link`, () => {
      const { act, held } = systemWith({ replicas: '2' }, { writes: '50%' });
      act('flush', 'redis-1');
      const before = held();
      act(action, target, 2000, args);
      assert.ok(before[1]! > 0);
      assert.deepEqual(held(), before);
    });

  it('is not filled while the breaker of its caller is open', () => {
    const { act, held } = systemWith({}, {}, { 'api > redis': { breaker: '1' } });
    act('crash', 'redis', 500);
    act('recover', 'redis', 2000);
    assert.deepEqual(held(), [0]);
  });

  it('reads the fills that arrived while it was frozen when it resumes, but not after a crash', () => {
    for (const [ending, expected] of [
      [['thaw'], 20],
      [['crash', 'recover', 'freeze', 'thaw'], 0],
    ] as const) {
      const { act, held } = systemWith();
      act('flush', 'redis');
      act('freeze', 'redis', 2000);
      assert.deepEqual(held(), [0]);
      for (const action of ending) act(action, 'redis');
      assert.deepEqual(held(), [expected]);
    }
  });

  it('keeps the keys of a crashed replica in the next one, and does not hand them back', () => {
    const { act, held, redis } = systemWith({ replicas: '2' });
    act('crash', 'redis-1', 2000);
    act('recover', 'redis-1');
    assert.deepEqual(held(), [0, 20]);
    const { misses } = redis.meter;
    act('surge', undefined, 2000, { factor: 1 });
    assert.ok(redis.meter.misses - misses >= 10);
    assert.deepEqual([held(), redis.cache!.size], [[10, 20], 20]);
  });

  it('does not serve the entries of a replica that is cut off from another replica', () => {
    const { act, redis } = systemWith({ replicas: '2' });
    act('cut', 'redis-1', 2000);
    assert.ok(redis.meter.misses >= 10);
  });

  it('gives a surviving replica no more than its share of `entries`', () => {
    const { act, held } = systemWith({ replicas: '2', entries: '12' });
    act('crash', 'redis-1', 2000);
    assert.deepEqual(held(), [0, 6]);
  });

  it('starts a new replica empty, and evicts at once when `entries` is lowered', () => {
    const { act, held } = systemWith();
    act('scale', 'redis', 0, { replicas: 2 });
    assert.deepEqual(held(), [10, 0]);
    act('set', 'redis', 0, { name: 'entries', value: 0 });
    assert.deepEqual(held(), [0, 0]);
  });

  it('does not coalesce misses with a fetch that a crash has ended', () => {
    const { act, held } = systemWith({ calls: 'db', coalesce: '' }, { time: '500ms', spread: 'fixed' });
    act('flush', 'redis', 400);
    act('crash', 'redis');
    act('recover', 'redis', 2000);
    assert.deepEqual(held(), [20]);
  });

  it('answers the coalesced misses at a stand-in after the owner has returned', () => {
    const slow = { time: '500ms', spread: 'fixed' };
    const { act, redis } = systemWith({ replicas: '2', coalesce: '' }, slow, { 'api > redis': { timeout: '5s' } });
    act('crash', 'redis-1', 400);
    assert.ok(redis.inside > 1);
    act('recover', 'redis-1', 1000);
    act('surge', undefined, 1000, { factor: 0 });
    assert.equal(redis.inside, 0);
  });

  it('lets a waiting request take over a fetch whose fill was lost', () => {
    const slow = { time: '500ms', spread: 'fixed' };
    const { act, redis } = systemWith({ keys: '1', coalesce: '' }, slow, { 'api > redis': { timeout: 'never' } });
    act('flush', 'redis', 300);
    act('surge', undefined, 100, { factor: 0 });
    act('cut', 'redis', 1000);
    act('heal', undefined, 8000);
    assert.ok(redis.inside > 1);
    act('surge', undefined, 3000, { factor: 0 });
    assert.deepEqual([redis.inside, redis.cache!.size], [0, 1]);
  });

  it('violates an invariant if a replica that is down holds an entry', () => {
    const { act, redis, running } = systemWith();
    act('crash', 'redis');
    store(redis.cache!, 0, 3, 0, 20);
    assert.throws(() => check(running.state, 'full'), /only a running cache holds entries/);
  });
});

/** For each replica, when each of its keys was fetched. */
function contentsOf({ nodes }: SystemState): readonly ReadonlyMap<number, number>[] {
  const { cache, replicas } = nodes[redisAt]!;
  return replicas.map(
    ({ at }) => new Map(keysOf(cache!, at).map((key) => [key, cache!.fetchedUs[slotOf(cache!, at, key)]!])),
  );
}

describe('A cache under random faults', () => {
  it('changes only in replicas that run and can be reached', () => {
    const seen = { stored: 0, down: 0, frozen: 0, cut: 0 };
    for (let seed = 1; seed <= 24; seed += 1) {
      const random = Stream.named(seed, 'faults');
      const some = (...options: Attributes[]): Attributes => pick(random, [{}, ...options]);
      const settings: Attributes = {
        ...some({ replicas: '2' }, { replicas: '3', balance: 'hash' }),
        ...some({ calls: 'db' }),
        ...some({ coalesce: '' }, { stale: '' }, { coalesce: '', stale: '' }),
        ...some({ restart: '200ms', startup: '300ms' }, { 'health-interval': '100ms' }),
        ...some({ entries: '9' }),
        ttl: '300ms',
        keys: '12',
      };
      const { running, redis } = systemWith(settings, { time: '40ms', ...some({ writes: '20%' }) }, {}, seed);
      const { state } = running;
      for (let round = 0; round < 16; round += 1) {
        const action = pick(random, ['crash', 'recover', 'recover', 'freeze', 'thaw', 'cut', 'heal', 'flush', 'scale']);
        const target = pick(random, ['redis', 'redis-1', 'redis-2', 'api-1']);
        running.act({ action, ...(action !== 'heal' && { target }), args: { replicas: random.integer(1, 3) } });
        const untilUs = running.nowUs + 200_000;
        for (let before = contentsOf(state); running.nextDueUs <= untilUs;) {
          running.step();
          const after = contentsOf(state);
          for (const { id, at, up, frozenSinceUs } of redis.replicas) {
            const place = `seed ${seed}, ${id} at ${running.nowUs} µs`;
            const [old, now] = [before[at]!, after[at]!];
            const isChanged = old.size !== now.size || [...now].some(([key, us]) => old.get(key) !== us);
            const isAlone = state.nodes[1]!.replicas.every((api) => isCut(state.network, api.id, id));
            const condition = !up
              ? 'down'
              : frozenSinceUs !== null
                ? 'frozen'
                : isAlone && !settings.calls
                  ? 'cut'
                  : null;
            if (condition === null) seen.stored += Number(isChanged);
            else seen[condition] += 1;
            assert.ok(
              condition === 'down' ? now.size === 0 : condition === null || !isChanged,
              `${place}: ${condition}`,
            );
          }
          assert.equal(redis.cache!.size, new Set(after.flatMap((each) => [...each.keys()])).size);
          before = after;
        }
        check(state, 'full');
      }
    }
    for (const [name, times] of Object.entries(seen)) assert.ok(times > 500, `${name}: ${times}`);
  });
});
