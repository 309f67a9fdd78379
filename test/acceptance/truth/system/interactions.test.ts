/** Interactions between mechanisms, which must have the same results as in real systems. */
import { drawMarks } from '../../../../src/story/picture/picture-of.ts';
import { Timeline } from '../../../../src/models/kernel/timeline.ts';
import { balances } from '../../../../src/models/system/config.ts';
import { concept } from '../../../../src/elements/system/system.concept.ts';
import { targets } from '../../../../src/elements/system/system.targets.ts';
import { at, momentAt, settingsOf } from '../../../../src/elements/system/testing.ts';
import type { Setup } from '../../../../src/elements/system/testing.ts';
import { PictureBuilder } from '../../../../src/scene/picture.ts';
import { assert } from '../../../assert.ts';
import type { Readouts } from '../../../../src/story/concept.ts';

function look(seconds: number, flow: string, parts: Setup['parts'] = {}, ...actions: ReturnType<typeof at>[]) {
  const settings = settingsOf({ flow, parts });
  const timeline = new Timeline({
    model: concept.model,
    config: concept.configure(settings),
    seed: 1,
    commands: actions.map(({ timeMs, ...action }) => ({ ...action, timeUs: timeMs * 1000, by: 'scenario' as const })),
    refused: ({ action }) => assert.ok(false, `${action} was rejected`),
  });
  const events = [];
  while (timeline.nowUs < seconds * 1_000_000) events.push(...timeline.advance(seconds * 1_000_000));
  const { state, nowUs } = timeline;
  const moment = { ...momentAt(0, { flow, parts }), state, nowUs, commands: timeline.commands };
  const readouts: Readouts = concept.readouts(moment);
  const { strong, rest } = concept.sentence(moment);
  return {
    moment,
    state,
    says: `${strong} ${rest}`,
    events: events.map(({ type, node }) => `${type} ${node}`),
    read(path: string): number {
      const [name = '', id] = path.split('.');
      return (id === undefined ? readouts[name] : (readouts[name] as Record<string, unknown>)[id]) as number;
    },
  };
}

const between = (value: unknown, low: number, high: number): void =>
  assert.ok(typeof value === 'number' && value >= low && value <= high, `${String(value)} is not in ${low}–${high}`);
const set = (seconds: number, target: string, name: string, value: string) =>
  at(seconds, 'set', target, { name, value });
const scale = (seconds: number, target: string, replicas: number) => at(seconds, 'scale', target, { replicas });
const [short, deep] = ['users > api', 'users > api > db'];

describe('a balancer', () => {
  for (const balance of ['least', 'two-choices'])
    it(`with ${balance} avoids a frozen replica, because it counts its own open calls`, () => {
      const parts = { users: 'timeout=1s', api: `replicas=4 balance=${balance}` };
      between(look(8, short, parts, at(0, 'freeze', 'api-1')).read('success'), 0.9, 1);
    });

  it('in a queue keeps the other consumers busy while one is frozen', () => {
    const { read } = look(6, 'users > sqs > worker', { worker: 'replicas=3' }, at(0, 'freeze', 'worker-1'));
    between(read('backlog.sqs'), 1, 20);
  });
});

describe('a killed process', () => {
  it('fails the calls that were waiting for it, so none is overdue', () => {
    const api = 'replicas=4 health-interval=2s restart=5s startup=5s';
    const { read } = look(13, short, { api }, at(5, 'freeze', 'api-1'));
    assert.equal(read('overdue'), 0);
    between(read('failed'), 100, 300);
  });

  it('no longer counts its calls against an in-flight limit', () => {
    const parts = { 'api > db': 'in-flight=8 timeout=never' };
    const actions = [at(1, 'cut', 'api > db'), at(2, 'crash', 'api'), at(3, 'heal'), at(3, 'recover')];
    assert.equal(look(6, deep, parts, ...actions).read('success'), 1);
  });
});

describe('a crash that probes have not noticed yet', () => {
  const probes = 'health-interval=2s unhealthy-after=3';
  /** The probes notice it between 5 and 7 s. */
  const around = (flow: string, parts: Setup['parts'], target: string) =>
    [4.9, 9.5].map((seconds) => look(seconds, flow, parts, at(1, 'crash', target)));

  const failovers = {
    'a replica': [short, { api: `replicas=3 ${probes}` }, 'api-1'],
    'a replica with liveness probes': [short, { api: `replicas=3 restart=1min ${probes}` }, 'api-1'],
    'a shard of a service': [short, { api: `replicas=3 balance=hash skew=0 ${probes}` }, 'api-1'],
    'a primary': ['users > db', { db: `replicas=2 writes=100% ${probes}` }, 'db-1'],
    'a backend in a pool': ['users > lb > app1 | app2', { lb: 'routing=pool', app1: probes }, 'app1'],
    'a part with a standby': ['users > db', { db: probes, spare: 'kind=database standby-for=db' }, 'db'],
  } as const;
  for (const [name, [flow, parts, target]] of Object.entries(failovers))
    it(`fails the calls to ${name}`, () => {
      const [before, after] = around(flow, parts, target);
      between(before!.read('success'), 0, 0.8);
      assert.equal(after!.read('success'), 1);
    });

  it('costs no messages, because a dead consumer asks for none', () => {
    const parts = { sqs: 'max-deliveries=1', worker: `replicas=2 time=5ms ${probes}` };
    const { read } = look(4, 'users > sqs > worker', parts, at(0, 'crash', 'worker-1'));
    assert.deepEqual([read('ready.worker'), read('undelivered.sqs>worker')], [2, 0]);
  });

  it('leaves no estimate of the capacity or the wait', () => {
    const { read } = around(short, { api: `replicas=3 ${probes}` }, 'api-1')[0]!;
    assert.deepEqual([read('capacity'), read('expectedWait.api')], [null, null]);
  });
});

describe('a circuit breaker', () => {
  const parts = { 'api > db': 'breaker=5' };

  it('opens when connections are refused, and closes after the repair', () => {
    const { events, says } = look(8, deep, parts, at(1, 'crash', 'db'));
    assert.ok(events.includes('system.open api'));
    assert.match(says, /^api has stopped calling db.*db is down/);
    assert.equal(look(14, deep, parts, at(1, 'crash', 'db'), at(7, 'recover')).read('success'), 1);
  });

  it('closes although a trial takes longer than its breaker-time', () => {
    const hasty = { 'api > db': 'breaker=5 breaker-time=10ms latency=150ms' };
    assert.ok(look(12, deep, hasty, at(1, 'crash', 'db'), at(7, 'recover')).events.includes('system.closed api'));
  });

  it('stays open for its breaker-time, although the part is repaired', () => {
    const patient = { 'api > db': 'breaker=5 breaker-time=30s' };
    const hasClosed = (seconds: number): boolean =>
      look(seconds, deep, patient, at(1, 'crash', 'db'), at(7, 'recover')).events.includes('system.closed api');
    assert.deepEqual([30, 33].map(hasClosed), [false, true]);
  });

  it('does not stay open when it is turned off', () => {
    const actions = [set(1, 'db', 'errors', '100%'), set(2, 'db', 'errors', '0'), set(2, 'api > db', 'breaker', '0')];
    assert.match(look(5, deep, parts, ...actions).says, /^Every request is answered/);
  });
});

describe('scaling', () => {
  it('removes an unready replica first', () => {
    const api = 'replicas=3 autoscale=cpu scale-down-after=10s health-interval=1s';
    const { read } = look(31, short, { api }, at(1, 'freeze', 'api-1'));
    assert.deepEqual([read('replicas.api'), read('ready.api')], [1, 1]);
  });

  it('removes a crashed replica first, even with hash routing', () => {
    for (const api of ['replicas=3', 'replicas=3 balance=hash'])
      assert.equal(look(5, short, { api }, at(1, 'crash', 'api-1'), scale(2, 'api', 2)).read('ready.api'), 2);
  });

  it('does not bring back a frozen replica that it removed', () => {
    const actions = [at(1, 'freeze', 'api-2'), scale(2, 'api', 1), scale(3, 'api', 2)];
    assert.equal(look(4, short, {}, ...actions).read('ready.api'), 2);
  });

  it('leaves no message undelivered when consumers are scaled down', () => {
    const parts = { users: 'rate=300', worker: 'replicas=4 queue=0' };
    assert.equal(look(4, 'users > sqs > worker', parts, scale(1, 'worker', 1)).read('undelivered.sqs>worker'), 0);
  });

  it('sends no traffic to a new replica until it passes a readiness probe', () => {
    const api = 'replicas=1 health-interval=10s health-check=deep probe=readiness';
    const { read, events } = look(35, deep, { users: 'rate=10', api }, at(0, 'crash', 'db'), scale(31, 'api', 2));
    assert.equal(read('ready.api'), 0);
    assert.ok(!events.includes('system.ready api-2'));
  });

  it('waits for `healthy-after` probes before a restarted replica is ready', () => {
    const parts = { api: 'health-interval=1s healthy-after=3 probe=readiness restart=4s' };
    const ready = (seconds: number): number => look(seconds, short, parts, at(1, 'crash', 'api-1')).read('ready.api');
    assert.deepEqual([ready(6.9), ready(8.1)], [1, 2]);
  });
});

describe('hedges', () => {
  const hedging = (budget: string) =>
    look(3, short, { users: 'rate=400', api: 'workers=100 time=100ms', 'users > api': `hedge=1ms budget=${budget}` });

  const withFrozen = (api: string, link: string) =>
    look(
      4,
      short,
      { users: 'timeout=1s', api: `replicas=4 time=2ms skew=0 ${api}`, 'users > api': link },
      at(0, 'freeze', 'api-1'),
    );

  for (const balance of balances)
    it(`go to another replica of a service with ${balance}`, () =>
      assert.equal(withFrozen(`balance=${balance}`, 'hedge=100ms').read('success'), 1));

  for (const api of ['kind=database balance=hash', 'kind=database writes=25%'])
    it(`stay with the only replica that can serve the call, with ${api}`, () => {
      const { read } = withFrozen(api, 'hedge=100ms');
      between(read('success'), 0.6, 0.85);
      between(read('hedged.users>api'), 10, 100);
    });

  it('go to another replica of a cache only if it can fetch the value', () => {
    const isHelped = (flow: string, link: string): boolean => {
      const parts = { users: 'rate=20 timeout=1s', api: 'workers=99', redis: 'replicas=2', [link]: 'hedge=100ms' };
      return look(4, flow, parts, at(0, 'freeze', 'redis-1')).read('success') === 1;
    };
    assert.deepEqual(
      [isHelped('users > redis > api', 'users > redis'), isHelped('users > api > redis, db', 'api > redis')],
      [true, false],
    );
  });

  it('differ from retries, which follow the key to the same replica', () =>
    between(withFrozen('balance=hash', 'timeout=100ms retries=2').read('success'), 0.6, 0.85));

  it('stay within the retry budget', () => between(hedging('10%').read('hedged.users>api'), 10, 80));

  it('count as offered load and as attempts', () => {
    const { read } = hedging('100%');
    between(read('offered') / read('requestsPerSecond'), 1.95, 2.05);
    between(read('attempts'), 1.95, 2.05);
  });
});

describe('a queue', () => {
  const flow = 'users > sqs > worker > db';

  it('reports its backlog and the age of its oldest message', () => {
    const { read } = look(10, 'users > sqs > worker', { users: 'rate=600' });
    between(read('backlog.sqs'), 1500, 2500);
    between(read('oldest.sqs'), 2500, 4500);
  });

  it('delivers the newest message first with order=lifo', () => {
    between(look(5, 'users > sqs > worker', { users: 'rate=600', sqs: 'order=lifo' }).read('oldest.sqs'), 4500, 5000);
  });

  it('delivers higher-priority messages first', () => {
    const parts = { users: 'rate=500', admins: 'rate=50', 'admins > sqs': 'priority=high' };
    const { state, moment } = look(4, 'users > sqs > worker; admins > sqs', parts);
    const urgent = [...state.jobs.values()].filter(({ call }) => call?.headers?.priority === 1);
    assert.ok(urgent.every(({ arrivedUs }) => moment.nowUs - arrivedUs < 300_000));
  });

  const deaths = {
    'has crashed': [at(1, 'crash', 'worker'), /^worker is down\. sqs has a backlog.*Nothing reaches db/, 'Backlog'],
    'is frozen': [at(1, 'freeze', 'worker'), /^worker has stopped.*backlog/, 'Backlog'],
    'is cut off': [at(1, 'cut', 'worker'), /is cut.*backlog/, 'Backlog'],
    'has lost its database': [at(1, 'crash', 'db'), /^db is down.*Messages from .* were lost/, 'Undelivered'],
  } as const;
  for (const [death, [action, sentence, fact]] of Object.entries(deaths))
    it(`does not look healthy when its consumer ${death}`, () => {
      const { says, moment } = look(5, flow, {}, action);
      const builder = new PictureBuilder();
      drawMarks(concept, moment as never, builder);
      assert.match(says, sentence);
      assert.equal(concept.facts(moment)[1]!.label, fact);
      assert.match(builder.picture().labels.find(({ id }) => id === 'sqs/fault')!.text, /^Oldest [\d.]+ s$/);
    });
});

describe('writes', () => {
  const optional = { db: 'effects= writes=50%', 'api > db': 'kind=optional' };

  it('are lost at a database that also serves reads', () => {
    const { read } = look(10, deep, optional, at(0, 'crash', 'db'));
    between(read('lostWrites') / read('answered'), 0.4, 0.6);
  });

  it('are lost behind a choice, and behind a service that is down', () => {
    const choice = { a: 'effects=', 'api > a': 'kind=optional' };
    const { read } = look(10, 'users > api > a | b', choice, at(0, 'crash', 'a'));
    between(read('lostWrites') / read('answered'), 0.4, 0.6);
    const behind = look(
      10,
      'users > web > api > db',
      { db: optional.db, 'web > api': 'kind=optional' },
      at(0, 'crash', 'api'),
    );
    between(behind.read('lostWrites') / behind.read('answered'), 0.4, 0.6);
  });

  it('are not lost when a retry succeeds', () => {
    const parts = { users: 'retries=9 backoff=1ms', db: 'effects= writes=50% errors=30%' };
    assert.equal(look(5, deep, parts).read('lostWrites'), 0);
  });

  it("follow each database's own write share", () => {
    const parts = {
      users: 'rate=100',
      mysql: 'writes=90%',
      postgres: 'writes=10% effects= errors=100%',
      'api > postgres': 'kind=optional',
    };
    const { read } = look(10, 'users > api > mysql, postgres', parts);
    between(read('lostWrites') / read('answered'), 0.06, 0.14);
  });

  for (const stores of ['redis, db', 'mysql | postgres'])
    it(`go through an outbox about once per request, alongside ${stores}`, () => {
      const { read } = look(6, `users > api > ${stores}, ship`, { ship: 'effects=', 'api > ship': 'outbox=' });
      between(read('calls.api>ship') / read('goodput'), 0.9, 1.1);
      assert.equal(read('lostWrites'), 0);
    });
});

describe('a readout', () => {
  it('of latency covers the same period as success', () => {
    const parts = { api: 'workers=50 time=200ms spread=fixed' };
    const { read } = look(13.9, short, parts, at(5, 'crash', 'api'), at(12, 'recover', 'api'));
    assert.equal(read('success'), 1);
    between(read('p50'), 230, 250);
  });

  it('counts a downstream 504 as failed, not as timed out', () => {
    const { read } = look(3, deep, { api: 'workers=100', 'api > db': 'timeout=50ms' }, at(0, 'freeze', 'db'));
    assert.equal(read('timedOut'), 0);
    between(read('failed'), 200, 400);
  });

  const unknown: Record<string, Parameters<typeof look>> = {
    'contention has a peak below the number of workers': [
      4,
      short,
      { users: 'rate=500', api: 'replicas=1 workers=128 contention=2% coherency=0.1%' },
    ],
    'a shard is cut off': [4, 'users > db', { db: 'replicas=4 balance=hash' }, at(1, 'cut', 'db-1')],
    'a frozen replica is in rotation': [3, short, {}, at(1, 'freeze', 'api-1')],
    'a low in-flight limit rejects calls that arrive together': [3, short, { 'users > api': 'in-flight=1' }],
    'hedges add an unknown load': [3, short, { 'users > api': 'hedge=10ms' }],
    'retries multiply the load': [3, short, { users: 'retries=3', api: 'errors=50%' }],
    'workers wait for the slowest of many calls': [
      3,
      deep,
      { users: 'rate=5', db: 'workers=999', 'api > db': 'fan-out=50' },
    ],
    'background work shares the bottleneck': [
      3,
      'users > api > db; api > sqs > worker > db',
      { api: 'workers=99', db: 'workers=2' },
    ],
  };
  for (const [reason, setup] of Object.entries(unknown))
    it(`of capacity is null when ${reason}`, () => {
      const { read } = look(...setup);
      assert.deepEqual([read('capacity'), read('bottleneck')], [null, null]);
    });

  it('of capacity ignores an in-flight limit that is never reached', () => {
    assert.equal(look(3, short, { 'users > api': 'in-flight=100' }).read('capacity'), look(3, short).read('capacity'));
  });

  it('of capacity is limited by the slowest replica under round robin', () => {
    const capacity = (api: string): number =>
      look(2, short, { api }, at(1, 'slow', 'api-1', { factor: 4 })).read('capacity');
    assert.deepEqual([capacity('balance=round-robin'), capacity('balance=least')], [100, 250]);
  });
});

describe('a sentence', () => {
  const overloaded = { users: 'rate=200', db: 'workers=1 balance=range' };
  const reliefs = {
    'idle shards join': scale(5, 'db', 4),
    'the part crashes': at(5, 'crash', 'db'),
    'it rejects what it cannot serve': set(5, 'db', 'queue', '0'),
  };
  for (const [cause, action] of Object.entries(reliefs))
    it(`announces no relief when ${cause}`, () => {
      const { events } = look(14, 'users > db', overloaded, action);
      assert.deepEqual(
        events.filter((event) => /overload|relief/.test(event)),
        ['system.overload db'],
      );
    });

  it('announces no relief when the caller has crashed', () => {
    const { events } = look(14, 'users > api > db', { ...overloaded, api: 'workers=100' }, at(5, 'crash', 'api'));
    assert.ok(events.includes('system.overload db') && !events.includes('system.relief db'));
  });

  it('announces relief when the queue has drained', () => {
    assert.ok(look(6, 'users > db', overloaded, set(3, 'db', 'workers', '9')).events.includes('system.relief db'));
  });

  it('does not round a rare failure away', () => {
    const { says, moment } = look(3, short, { users: 'rate=5000', api: 'workers=100 time=20ms errors=0.05%' });
    assert.match(says, /^Requests have failed recently\. api has answered calls with errors/);
    assert.match(concept.facts(moment)[0]!.value, /^99\.9\d%/);
  });

  it('names load shedding beside priorities', () => {
    const parts = {
      users: 'rate=300',
      admins: 'rate=200',
      api: 'workers=4 time=20ms queue=12 shed=codel shed-target=8ms',
      'admins > api': 'priority=high',
    };
    assert.match(look(6, 'users > api; admins > api', parts).says, /api has shed requests/);
  });
});

describe('a setting', () => {
  const parts = { 'users > api': 'retries=2', api: 'errors=50%' };

  it("overridden on clients replaces the link's value, and a slider starts at the effective value", () => {
    const settings = settingsOf({ flow: short, parts });
    assert.equal(concept.configure({ ...settings, overrides: 'users.retries=0' }).links[0]!.retries, 0);
    assert.equal(
      targets(settings)[0]!
        .parameters.find(({ name }) => name === 'retries')!
        .read(settings),
      2,
    );
  });

  const defeated: Record<string, Setup> = {
    'retries.*<ds-link retries>': { parts: { ...parts, users: 'retries=5' } },
    'errors.*clients': { parts: { users: 'errors=5%' } },
    'lag.*hash': { parts: { postgres: 'replicas=2 lag=1s balance=hash' } },
    'balance.*cache': { flow: 'users > redis', parts: { redis: 'replicas=2 balance=least' } },
    'hedge.*timeout': { parts: { 'api > postgres': 'hedge=2s timeout=1s' } },
    'deadline.*never': { parts: { 'api > postgres': 'timeout=never deadline=' } },
    'deadline.*async': { parts: { 'api > postgres': 'kind=async deadline=' } },
    'retries.*sqs': { flow: 'users > sqs > worker', parts: { 'sqs > worker': 'retries=3' } },
  };
  for (const [message, setup] of Object.entries(defeated))
    it(`is reported if another makes it ineffective: ${message.replace('.*', ' by ')}`, async () => {
      const phrases = await concept.validate!(settingsOf(setup));
      assert.match(JSON.stringify(phrases), new RegExp(`system.config.defeated.*${message}`));
    });
});
