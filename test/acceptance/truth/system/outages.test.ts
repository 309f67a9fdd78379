/** Numbers and sentences stay true when a system breaks. */
import { drawMarks } from '../../../../src/story/picture/picture-of.ts';
import { nodeSolids } from '../../../../src/scene/node-body.ts';
import { PictureBuilder } from '../../../../src/scene/picture.ts';
import { assert } from '../../../assert.ts';
import { captions, cards } from '../../../../src/elements/system/system.panels.ts';
import { concept } from '../../../../src/elements/system/system.concept.ts';
import { at, momentAt, settingsOf } from '../../../../src/elements/system/testing.ts';
import type { Setup } from '../../../../src/elements/system/testing.ts';
import type { Readouts } from '../../../../src/story/concept.ts';

function look(seconds: number, setup: Setup) {
  const moment = momentAt(seconds, setup);
  const readouts: Readouts = concept.readouts(moment);
  const { strong, rest } = concept.sentence(moment);
  const read = (name: string, part?: string): unknown =>
    part === undefined ? readouts[name] : (readouts[name] as Record<string, unknown>)[part];
  return { moment, read, says: `${strong} ${rest}`, violated: concept.verdicts!(moment).map(({ verdict }) => verdict) };
}

const between = (value: unknown, low: number, high: number): void =>
  assert.ok(typeof value === 'number' && value >= low && value <= high, `${String(value)} is not in ${low}–${high}`);

const short = 'users > api';
const cached = 'users > api > redis, postgres';

describe('the readouts of a system', () => {
  for (const users of ['rate=100', 'rate=2', 'users=5 think=100ms timeout=never'])
    it(`count overdue requests when nothing completes (${users})`, () => {
      const { read, violated } = look(12, { flow: short, parts: { users }, actions: [at(3, 'freeze', 'api')] });
      assert.deepEqual([read('success'), read('goodput'), read('p99'), read('partP99', 'api')], [0, 0, null, null]);
      assert.ok(violated.includes('available') && violated.includes('p99<500ms'));
    });

  it('show half the requests failing while one of two replicas is frozen, before and after they time out', () => {
    for (const seconds of [9, 20])
      between(look(seconds, { flow: short, actions: [at(3, 'freeze', 'api-1')] }).read('success'), 0.42, 0.58);
  });

  it('do not report a lower median because requests are still waiting', () => {
    // Three in four requests time out after 4 s, and are overdue for the last three of them.
    const parts = { users: 'timeout=4s', api: 'replicas=4' };
    const actions = [1, 2, 3].map((replica) => at(3, 'freeze', `api-${replica}`));
    between(look(12, { flow: short, parts, actions }).read('p50'), 3900, 4200);
  });

  it('show no latency while every request fails', () => {
    const parts = { users: 'rate=50', api: 'time=10ms', postgres: 'time=5ms' };
    const { read, moment } = look(8, { parts, actions: [at(5, 'crash', 'postgres')] });
    assert.deepEqual([read('success'), read('p50'), read('p99'), read('partP50', 'api')], [0, null, null, null]);
    assert.ok(!/\d\sms/.test(JSON.stringify([concept.cards!(moment), concept.table!(moment)])));
  });

  it('do not keep stale values after traffic stops', () => {
    const { read } = look(8, { actions: [at(5, 'surge', 'users', { factor: 0 })] });
    assert.deepEqual([read('success'), read('p99'), read('attempts')], [null, null, null]);
    assert.equal(look(8, { actions: [at(5, 'crash', 'api')] }).read('partP99', 'postgres'), null);
  });

  it('count no requests as overdue in a system that is slow by design', () => {
    const { read } = look(20, { flow: short, parts: { users: 'rate=20', api: 'workers=100 time=5s spread=fixed' } });
    assert.deepEqual([read('success'), read('overdue')], [1, 0]);
  });

  it('detect a freeze within 3 s, even in a system that is slow by design', () => {
    assert.equal(
      look(7, { parts: { users: 'rate=3', api: 'time=2s workers=50' }, actions: [at(4, 'freeze', 'api')] }).read(
        'success',
      ),
      0,
    );
  });

  it('report success separately for each client group', () => {
    const { read } = look(6, { flow: 'users > api; admins > console', actions: [at(2, 'crash', 'console')] });
    assert.deepEqual([read('success.users'), read('success.admins')], [1, 0]);
  });

  it('show offered load above capacity and no goodput in a retry storm', () => {
    assert.equal(look(10, { scenario: 'retry-storm' }).read('capacity'), 50);
    const { read } = look(20, { scenario: 'retry-storm' });
    assert.deepEqual([read('capacity'), read('bottleneck'), read('goodput')], [200, 'postgres', 0]);
    between(read('offered'), 480, 640);
  });

  it('include the waits of abandoned requests in "Where the time goes"', () => {
    const rows = cards(momentAt(15, { scenario: 'retry-storm' })).flatMap((card) =>
      card.kind === 'bars' ? card.rows : [],
    );
    assert.match(rows.find(({ label }) => label === 'api, waiting')!.value, /^1\.3 s$/);
  });

  it('violate p99<500ms even if few requests were answered', () => {
    for (const seconds of [0, 1])
      assert.ok(
        look(8, {
          parts: { users: 'rate=20 timeout=2s' },
          actions: [at(seconds, 'freeze', 'postgres')],
        }).violated.includes('p99<500ms'),
      );
  });

  it('count retries on every link, multiplied along the path', () => {
    const parts = { postgres: 'errors=100%', 'api > postgres': 'retries=3' };
    assert.equal(look(8, { parts }).read('attempts'), 4);
    assert.equal(look(8, { parts: { ...parts, users: 'rate=5 retries=1' } }).read('attempts'), 8);
  });

  it('predict the wait behind round robin, without noise at low rates', () => {
    const expected = (rate: number, seconds: number, more = ''): unknown =>
      look(seconds, { flow: short, parts: { users: `rate=${rate}`, api: `replicas=4 workers=1 ${more}` } }).read(
        'expectedWait',
        'api',
      );
    between(expected(160, 10), 45, 47);
    between(expected(160, 10, 'balance=random'), 79.9, 80.1);
    assert.equal(expected(160, 10, 'balance=least'), null);
    assert.equal(expected(5, 10), expected(5, 20));
  });

  it('predict the wait measured in a long run, for replicas with several workers', () => {
    const { read, moment } = look(100, { flow: short, parts: { users: 'rate=270', api: 'replicas=3 workers=3' } });
    const { waited, started } = moment.state.nodes[1]!.meter;
    between(waited / started / 1000 / Number(read('expectedWait', 'api')), 0.85, 1.15);
  });
});

describe('the status sentence of a system', () => {
  const deep = 'users > web > api > postgres';
  const cases: Record<string, readonly [seconds: number, setup: Setup, says: RegExp]> = {
    'a cut link': [14, { actions: [at(5, 'cut', 'users > api')] }, /^The link from users to api is cut/],
    'a cut return path': [9, { actions: [at(5, 'cut', 'postgres > api')] }, /api to postgres is cut/],
    'requests that hang after a cut heals': [
      9,
      { actions: [at(3, 'cut', 'users > api'), at(5, 'heal')] },
      /^Requests are overdue/,
    ],
    'a frozen cache': [9, { flow: cached, actions: [at(5, 'freeze', 'redis')] }, /^redis has stopped.*wait for redis/],
    'a slow cache': [9, { flow: cached, actions: [at(5, 'slow', 'redis', { factor: 1000 })] }, /redis.*1,000 times/],
    'a frozen replica': [9, { flow: short, actions: [at(5, 'freeze', 'api-2')] }, /overdue.*1 of 2 replicas/],
    'a slow part three calls down': [
      9,
      { flow: deep, actions: [at(3, 'slow', 'postgres', { factor: 50 })] },
      /wait for postgres.*50 times/,
    ],
    'an overloaded primary': [
      8,
      { parts: { users: 'rate=300', api: 'workers=500', postgres: 'replicas=3 workers=2 writes=100%' } },
      /queue up at postgres.*primary/,
    ],
    'a full queue below the rate limit': [
      8,
      { flow: 'users > stripe', parts: { users: 'rate=50', stripe: 'limit=1000 workers=1 queue=0' } },
      /^stripe has rejected.*queue was full/,
    ],
    'the database that takes over from a cache': [
      5,
      { flow: cached, parts: { users: 'rate=5' }, actions: [at(1, 'crash', 'redis')] },
      /^redis is down. api reads from postgres instead.$/,
    ],
    'no takeover by a database that is down too': [
      5,
      { flow: cached, parts: { users: 'rate=5' }, actions: [at(1, 'crash', 'redis'), at(1, 'crash', 'postgres')] },
      /^postgres is down(?!.*instead)/,
    ],
    'the origin of errors': [
      5,
      { flow: deep, parts: { users: 'rate=50', postgres: 'time=10ms errors=30%' } },
      /postgres has answered calls with errors/,
    ],
    'an in-flight limit': [5, { parts: { 'api > postgres': 'in-flight=1' } }, /api to postgres.*in-flight limit of 1/],
    'the callee behind a full queue': [
      5,
      { parts: { users: 'rate=100', api: 'queue=0', postgres: 'time=200ms' } },
      /^api has rejected.*wait for postgres/,
    ],
    'the cause of a backlog': [
      5,
      { flow: 'users > kafka > worker > postgres', actions: [at(1, 'slow', 'postgres', { factor: 50 })] },
      /^kafka has a backlog.*postgres takes/,
    ],
    'the errors that outnumber a few overdue requests': [
      5,
      {
        parts: {
          users: 'rate=100',
          api: 'time=20ms workers=50',
          postgres: 'time=10ms errors=100%',
          'api > postgres': 'loss=1%',
        },
      },
      /^Requests have failed.*postgres has answered/,
    ],
    'the failures that outnumber a few rejections': [
      5,
      {
        parts: {
          users: 'rate=200',
          api: 'time=20ms workers=4 queue=0',
          postgres: 'replicas=2 keys=5000 balance=range time=1ms',
        },
        actions: [at(1, 'crash', 'postgres-1')],
      },
      /^Requests have failed.*shard that is unavailable/,
    ],
    'a slow tail, and the fan-out that makes it common': [
      3,
      {
        flow: short,
        parts: { users: 'rate=5', api: 'workers=99 slow-share=3% slow-time=1s', 'users > api': 'fan-out=20' },
      },
      /3% of the calls to api are slow\. users makes 20 such calls at once/,
    ],
    'a slowdown that fails no request': [
      3,
      { parts: { users: 'rate=5' }, actions: [at(1, 'slow', 'postgres', { factor: 2 })] },
      /^Every request is answered\. postgres takes up to 2 times/,
    ],
    'stale reads': [
      3,
      { parts: { users: 'rate=50', postgres: 'replicas=2 lag=1s writes=50% keys=5' } },
      /^Every request is answered\. postgres has answered reads with stale data/,
    ],
    'a stale hit': [
      1,
      { scenario: 'cache-invalidation', actions: [at(0.0825, 'set', 'app > cache', { name: 'loss', value: '100%' })] },
      /cache has answered reads with stale data/,
    ],
    'messages that were lost long ago': [
      9,
      {
        flow: short + ' > mail',
        parts: { 'api > mail': 'kind=async' },
        actions: [at(1, 'crash', 'mail'), at(2, 'recover', 'mail')],
      },
      /^Every request is answered\. Messages from api to mail were lost/,
    ],
    'packet loss': [5, { parts: { 'api > postgres': 'loss=5% timeout=100ms' } }, /time out.*loses 5%/],
  };
  for (const [cause, [seconds, setup, says]] of Object.entries(cases))
    it(`names ${cause}`, () => assert.match(look(seconds, setup).says, says));

  it('does not call every query slow once a faster replica has joined', () => {
    const slow = at(8, 'slow', 'postgres', { factor: 4 });
    const holds = (...actions: (typeof slow)[]) =>
      captions['system.note.slowed']!(momentAt(9, { scenario: 'retry-storm', actions }));
    assert.deepEqual([holds(slow), holds(slow, at(8.2, 'scale', 'postgres', { replicas: 2 }))], [true, false]);
  });

  it('stops using a scripted caption once an unplanned fault makes it false', () => {
    const holds = (...actions: ReturnType<typeof at>[]): boolean =>
      captions['system.note.slowed']!(momentAt(9, { scenario: 'retry-storm', actions }));
    assert.deepEqual(
      [holds(), holds(at(7, 'crash', 'api')), holds(at(7, 'cut', 'clients > api'))],
      [true, false, false],
    );
  });
});

describe("the simulator's limits", () => {
  it('are reported as such, and not as failures of the system', () => {
    const { says, read, violated } = look(6.5, {
      flow: short,
      parts: { users: 'rate=3000', api: 'replicas=4 workers=10000 time=5s' },
    });
    assert.match(says, /simulator.*20,000/);
    assert.deepEqual([read('refused'), violated.includes('available')], [0, false]);
    between(read('dropped'), 1, 5000);
  });

  it('let a queue hold 100,000 messages', () => {
    const { moment, read } = look(10.5, {
      flow: 'users > kafka > worker',
      parts: { users: 'rate=10000' },
      actions: [at(0, 'crash', 'worker')],
    });
    assert.deepEqual([moment.state.nodes[1]!.inside, read('dropped')], [100_000, 0]);
  });

  it('throttle users with zero think time whose calls fail instantly', () => {
    const { says, read } = look(0.05, { parts: { users: 'users=10 think=0' }, actions: [at(0, 'crash', 'api')] });
    between(read('asked'), 1, 510);
    assert.match(says, /^api is down.*simulator limits users/);
  });

  it('stop nested fan-outs before they multiply', () => {
    const parts = {
      users: 'rate=0',
      api: 'workers=1000',
      'users > api': 'fan-out=2000',
      'api > postgres': 'fan-out=2000',
    };
    const { says, moment } = look(1, { parts, actions: [at(0, 'request')] });
    assert.match(says, /simulator.*fan-out at api/);
    assert.equal(moment.state.links[1]!.traffic.calls, 0);
  });
});

describe('action targets in a system', () => {
  for (const target of ['users', 'api', 'users|api', 'eu', 'users > api'])
    it(`cut "${target}" blocks all responses until it heals, even from new replicas`, () => {
      const actions = [
        at(1, 'cut', target),
        at(2, 'scale', 'api'),
        at(6, 'heal', target.includes('|') ? undefined : target),
      ];
      const setup = { flow: short, parts: { users: 'timeout=1s', api: 'zone=eu' }, actions };
      assert.deepEqual([look(5, setup).read('success'), look(10, setup).read('success')], [0, 1]);
    });

  it('flush empties one replica of a cache', () => {
    const setup = { flow: 'users > api > memcached, postgres', parts: { memcached: 'replicas=4 keys=100' } };
    assert.equal(momentAt(1, { ...setup, actions: [at(1, 'flush', 'memcached-1')] }).state.nodes[2]!.cache!.size, 75);
  });

  it('a queue that lost its backlog in a crash delivers new messages immediately', () => {
    const actions = [at(0, 'crash', 'worker'), at(20, 'crash', 'kafka'), at(21, 'recover')];
    between(momentAt(22, { flow: 'users > kafka > worker', actions }).state.nodes[1]!.inside, 0, 15);
  });
});

describe('the picture of a system', () => {
  const flow = 'users > api > redis, postgres; api > kafka';
  const faultMarks = (setup: Setup): readonly [labels: readonly string[], signs: readonly unknown[]] => {
    const builder = new PictureBuilder();
    drawMarks(concept, momentAt(2, { flow, ...setup }) as never, builder);
    const { labels, nodes, solids } = builder.picture();
    return [
      labels.filter(({ id }) => id.endsWith('/fault')).map(({ text }) => text),
      [...nodes.flatMap(nodeSolids), ...solids].flatMap(({ id, body }) =>
        /\/(?:sign|badge|lag)$/.test(id) ? body : [],
      ),
    ];
  };
  const faults: Record<string, Setup> = {
    Cut: { actions: [at(1, 'cut', 'users > api')] },
    'Partly cut': { actions: [at(1, 'cut', 'api-1 > postgres')] },
    '1 of 3 down': { parts: { redis: 'replicas=3' }, actions: [at(1, 'crash', 'redis-2')] },
    '1 of 2 down': { parts: { postgres: 'replicas=2' }, actions: [at(1, 'crash', 'postgres-1')] },
    Down: { actions: [at(1, 'crash', 'kafka')] },
    Frozen: { actions: [at(1, 'freeze', 'redis')] },
    'Max 1 in flight': { parts: { 'users > api': 'in-flight=1' } },
    'Lag 800 ms': { parts: { postgres: 'replicas=2 lag=800ms' } },
  };
  const signs: Record<string, string> = { Frozen: 'snowflake', 'Max 1 in flight': 'no-entry', 'Lag 800 ms': 'ball' };
  for (const [label, setup] of Object.entries(faults))
    it(`marks "${label}" with a label and a shape`, () =>
      assert.deepEqual(faultMarks(setup), [[label], [signs[label] ?? 'cross']]));

  it('removes the marks after a repair', () => {
    const actions = [at(1, 'cut', 'api'), at(1, 'crash', 'kafka'), at(1.5, 'heal'), at(1.5, 'recover')];
    assert.deepEqual(faultMarks({ actions }), [[], []]);
  });
});

describe('similar names in a system', () => {
  const warnings = async (flow: string, name: string): Promise<number> =>
    (await concept.validate!(settingsOf({ flow, parts: { [name]: '' } })))?.length ?? 0;

  it('get a warning for a misspelling, but not if the described part is in the flow', async () => {
    assert.equal(await warnings('users > orders > orders db', 'orders db'), 0);
    assert.equal(await warnings('users > users db', 'users'), 0);
    assert.equal(await warnings('users > api > postgras', 'postgres'), 1);
  });
});
