/**
 * Random systems under random actions, checked against a raw log of their requests. `truth.test.ts` covers only the
 * first second or two of a run, but these span an outage and its repair. For a longer run: `npm run test:deep --
 * truth/system`.
 */
import '../../../../src/elements/system/system.late.ts';
import { concept } from '../../../../src/elements/system/system.concept.ts';
import { at, settingsOf } from '../../../../src/elements/system/testing.ts';
import type { Setup } from '../../../../src/elements/system/testing.ts';
import type { Action } from '../../../../src/models/kernel/model.ts';
import { Stream } from '../../../../src/models/kernel/random.ts';
import { pick } from '../../../../src/models/kernel/testing.ts';
import type { SystemConfig } from '../../../../src/models/system/config.ts';
import { linkKinds } from '../../../../src/models/system/kinds.ts';
import { firstWords, liveWords, panelWords } from '../../../../src/languages/en/system.ts';
import { assert } from '../../../assert.ts';
import { Audit, auditRandom } from './audit.ts';
import type { Subject } from './audit.ts';
import { sentenceClaims } from './claims.ts';
import { second } from './evidence.ts';
import { eventClaims, verdictClaims } from './milestones.ts';
import { notes } from './notes.ts';
import { requestClaims } from './requests.ts';
import { drawSystem, schema } from './schema.ts';
import type { Readouts } from '../../../../src/story/concept.ts';

/** A healthy system: services that call each other and a few backends. */
function randomSystem(random: Stream): Setup {
  const services = ['web', 'api', 'billing'].slice(0, random.integer(1, 3));
  const lines = ['users > web'];
  const parts: Record<string, string> = {
    users: `${pick(random, ['rate=4', 'rate=30', 'rate=30', 'users=6 think=200ms'])} timeout=${pick(random, ['1s', '4s', '10s'])} retries=${pick(random, [0, 0, 2])}`,
  };
  services.forEach((name, at) => {
    if (at > 0) lines.push(`${pick(random, services.slice(0, at))} > ${name}`);
    const backends = pick(random, [
      'postgres',
      'redis, postgres',
      'postgres + stripe',
      'mysql | stripe',
      'kafka > mailer',
    ]);
    lines.push(`${name} > ${backends}`);
    const names = backends.match(/\w+/g)!;
    for (const part of [name, ...names])
      parts[part] =
        `replicas=${random.integer(1, 3)} workers=12 time=4ms spread=exponential queue=${pick(random, [15, 100])}`;
    parts[`${name} > ${names[0]}`] = `timeout=${pick(random, ['300ms', '3s'])} retries=${pick(random, [0, 0, 2])}`;
  });
  if (random.chance(0.3)) {
    lines.push(`admins > ${pick(random, services)}`);
    parts['admins'] = 'rate=10';
  }
  return { flow: lines.join('; '), parts };
}

/** A fault, its repair, and the part that should be named as the cause. */
function randomFault({ nodes, links }: SystemConfig, random: Stream) {
  const link = pick(random, links);
  const culprit = nodes[link.to]!.id;
  const target = pick(random, [culprit, `${culprit}-1`]);
  const set = (on: string, name: string, value: string): Action[] =>
    [value, '0'].map((each) => ({ action: 'set', target: on, args: { name, value: each } }));
  const [fault, repair] = pick<Action[]>(random, [
    ['crash', 'recover'].map((action) => ({ action, target })),
    ['freeze', 'thaw'].map((action) => ({ action, target })),
    ['cut', 'heal'].map((action) => ({ action, target: link.id })),
    [400, 1].map((factor) => ({ action: 'slow', target, args: { factor } })),
    set(culprit, 'errors', '70%'),
    set(link.id, 'loss', '40%'),
    set(link.id, 'in-flight', '1'),
  ]);
  return { fault: fault!, repair: repair!, culprit };
}

function auditOutage(seed: number, subject: Subject = concept): void {
  const random = Stream.named(seed, 'audit');
  const audit = new Audit(settingsOf(randomSystem(random)), seed, subject);
  const faults = Array.from({ length: pick(random, [1, 1, 2]) }, () => randomFault(audit.simulation.config, random));
  const story = `seed ${seed}, ${JSON.stringify(faults.map(({ fault }) => fault))}`;
  const checkAt = (seconds: number): ReturnType<Audit['check']> => {
    audit.runTo(seconds * second + random.integer(1, 499_999));
    return audit.check();
  };
  checkAt(2);
  for (const { fault } of faults) audit.act(fault);
  for (const seconds of [3, 5, 8, 11]) {
    const { said, readouts } = checkAt(seconds);
    const named = said.flatMap(([, { name, callee }]) => [name, callee]);
    if (seconds > 3 && Number(readouts['success']) < 0.8)
      assert.ok(
        faults.some(({ culprit }) => named.includes(culprit)),
        `no root cause in ${JSON.stringify(said)}, ${seconds} s, ${story}`,
      );
  }
  for (const { repair } of faults) audit.act(repair);
  checkAt(12);
  assert.equal(checkAt(34).said[0]![0], 'steady', `no recovery, ${story}`);
}

const seeds = 50;
const claims = [
  ...Object.keys(sentenceClaims),
  ...Object.keys(eventClaims).map((key) => `say.${key}`),
  ...Object.keys(verdictClaims).map((key) => `verdict.${key}`),
];

const short = 'users > api';
const crowded = { users: 'rate=100', api: 'replicas=2 workers=1 time=30ms' };
const probed = 'replicas=2 health-interval=200ms health-timeout=100ms';

/** Scripted setups for statements that random systems rarely produce, so that every condition is exercised. */
const rare: readonly (Setup & { readonly hide?: string; readonly picture?: string; readonly scenario?: string })[] = [
  {
    flow: 'users > api',
    parts: { users: 'rate=3', api: 'workers=50 slow-share=10% slow-time=200ms', 'users > api': 'fan-out=3' },
  },
  { flow: short, scenario: 'intro', actions: [at(1, 'crash', 'api')] },
  ...['time=20ms queue=10', 'time=1ms errors=80%', 'errors=80%'].map((db) => ({
    flow: 'users > db',
    parts: { users: 'rate=0 retries=3 backoff=1s', db: `workers=4 ${db}`, 'users > db': 'backoff-jitter=none' },
    actions: [at(0.2, 'request', undefined, { count: 100 })],
  })),
  {
    flow: short,
    parts: { users: 'rate=40', api: 'replicas=1 time=15ms cores=1 autoscale=cpu target-load=20% scale-interval=1s' },
  },
  {
    flow: 'users, admins > api',
    parts: {
      users: 'rate=60',
      admins: 'kind=clients rate=15',
      api: 'replicas=1 workers=1 time=40ms queue=5',
      'admins > api': 'priority=high',
    },
  },
  {
    flow: short,
    parts: { users: 'rate=20', api: 'errors=100%', 'users > api': 'latency=200ms breaker=2 breaker-time=500ms' },
  },
  { flow: short, parts: { users: 'rate=5' }, actions: [at(1, 'scale', 'api', { replicas: 1 })] },
  {
    flow: 'users > api, search; api > db, redis, stripe',
    parts: { users: 'rate=40 needs=api sometimes=search', api: 'needs=db sometimes=stripe' },
    actions: [at(1, 'crash', 'stripe'), at(2, 'crash', 'search')],
  },
  { parts: { users: 'rate=20', api: 'errors=10%' }, hide: 'rates workers' },
  { flow: 'users > db', parts: { users: 'rate=100', db: 'replicas=3 workers=1 time=20ms balance=range' } },
  { flow: short, parts: { users: 'rate=100', api: 'replicas=1 workers=1 order=lifo' } },
  {
    flow: short,
    parts: { users: 'rate=100', api: 'replicas=2 workers=1 time=5ms' },
    actions: [
      at(0, 'slow', 'api-1', { factor: 20 }),
      at(2, 'slow', 'api-1', { factor: 1 }),
      at(2, 'set', 'api', { name: 'time', value: '15ms' }),
    ],
  },
  { parts: { users: 'rate=20', postgres: 'startup=2s' }, actions: [at(0, 'crash', 'postgres'), at(0.1, 'recover')] },
  { flow: short, parts: crowded, actions: [at(0, 'slow', 'api-1', { factor: 3 })] },
  {
    flow: short,
    parts: { ...crowded, api: 'replicas=2 workers=1 time=30ms order=lifo' },
    actions: [at(0, 'crash', 'api-1')],
  },
  {
    flow: short,
    parts: {
      users: 'rate=40',
      api: 'cores=1 time=80ms workers=9 autoscale=workers max-replicas=3 scale-interval=1s startup=2s',
    },
  },
  {
    flow: short,
    parts: { users: 'rate=20', api: `${probed} restart=1s` },
    actions: [at(0, 'freeze', 'api-1'), at(3, 'crash', 'api')],
  },
  { flow: short, parts: { users: 'rate=20', api: `${probed} probe=readiness` }, actions: [at(0, 'freeze', 'api')] },
  { flow: short, parts: { ...crowded, api: 'replicas=1 workers=1 queue=9 overflow=crash restart=1s' } },
  {
    flow: short,
    parts: { users: 'rate=20', api: 'time=9s workers=99 spread=fixed' },
    actions: [
      at(0, 'set', 'api', { name: 'time', value: '1ms' }),
      at(0.3, 'set', 'api', { name: 'time', value: '9s' }),
    ],
  },
  { flow: short, parts: { users: 'rate=20', api: 'slow-share=5% slow-time=100ms' } },
  {
    flow: 'flowchart LR\n users --> api[Library App] --> loans; api -->|event| fines',
    parts: { users: 'rate=10' },
    actions: [at(0, 'crash', 'fines')],
  },
  { flow: 'users > api > redis, db', parts: { users: 'rate=20', redis: 'keys=50' }, actions: [at(2, 'flush')] },
  {
    flow: 'users > api > redis, db',
    parts: { users: 'rate=20' },
    actions: [at(0, 'crash', 'redis'), at(1, 'recover'), at(1, 'crash', 'db')],
  },
  {
    parts: { users: 'rate=20', api: 'workers=99', postgres: 'workers=99', 'api > postgres': 'timeout=1s' },
    actions: [at(0.5, 'slow', 'postgres', { factor: 900 })],
  },
  { flow: short, parts: { users: 'rate=20' }, actions: [at(0.5, 'cut', 'api-1')] },
  { flow: short, parts: { users: 'rate=20', 'users > api': 'loss=30%' } },
  { flow: short, parts: { ...crowded, api: 'replicas=1 workers=1 queue=9 overflow=crash' } },
  { flow: short, parts: { users: 'rate=20' }, actions: [at(0, 'freeze', 'api')] },
  { flow: 'users > stripe', parts: { users: 'rate=2', stripe: 'limit=10' } },
  { flow: 'users > stripe', parts: { users: 'rate=30', stripe: 'limit=10' } },
  { flow: 'users > db', parts: { users: 'rate=100', db: 'replicas=3 workers=1 time=15ms writes=90% lag=1s' } },
  { flow: 'users > db', parts: { users: 'rate=20', db: 'replicas=3 balance=hash' }, actions: [at(0, 'crash', 'db-1')] },
  {
    flow: 'users > api > db',
    parts: { users: 'rate=60', api: 'workers=99', db: 'workers=1 errors=60%', 'api > db': 'retries=3' },
  },
  {
    flow: 'users > api > redis, db',
    parts: { users: 'rate=60', api: 'workers=99', redis: 'entries=1', db: 'workers=1 time=30ms' },
  },
  { parts: { users: 'rate=20', 'api > postgres': 'kind=optional' }, actions: [at(0, 'crash', 'postgres')] },
  {
    flow: 'users > web > api > db',
    parts: { users: 'rate=20', web: 'zone=a,b', api: 'zone=a,b', db: 'replicas=2 zone=a,b' },
    actions: [at(0, 'crash', 'db-1'), at(1, 'crash', 'a')],
  },
  { flow: 'users > sqs > worker > db', parts: { users: 'rate=20' }, actions: [at(1, 'crash', 'worker')] },
  {
    flow: 'flowchart LR\n users --> lb[Load balancer] --> app1 & app2',
    actions: [at(0, 'surge', 'users', { factor: 0.2 }), at(0, 'crash', 'app1')],
  },
  {
    flow: 'users > db',
    parts: { users: 'rate=140 timeout=300ms retries=3', db: 'replicas=1 workers=4 time=20ms queue=200' },
    hide: 'workers',
    actions: [at(0, 'slow', 'db', { factor: 8 }), at(1, 'slow', 'db', { factor: 1 })],
  },
  {
    flow: 'users > api > redis, db',
    parts: { users: 'rate=30', redis: 'keys=2 coalesce=', db: 'time=300ms' },
    picture: 'calls',
    actions: [at(1, 'flush', 'redis')],
  },
];

describe('the system audit', () => {
  it('has a condition for every sentence, label, event and verdict, and no unused conditions', () => {
    const statements = Object.entries({ ...firstWords, ...liveWords, ...panelWords }).flatMap(([id, text]) => {
      const key = id.replace(/^system\.(?:plain\.)?/, '');
      const isLive = id in liveWords && !key.startsWith('error.');
      return /^(?:mark|say|verdict|note)\.|^subtitle|^fact\.(?!backlog|undelivered|retrying)/.test(key) ||
        (isLive && /(?:\.|\{status\})$/.test(text))
        ? key
        : [];
    });
    const checked = [
      ...claims,
      ...Object.keys(notes).map((key) => `note.${key}`),
      ...Object.keys(requestClaims).flatMap((id) => /note\..*/.exec(id) ?? []),
    ];
    assert.deepEqual(
      statements.filter((key) => !checked.includes(key)),
      [],
      'statements without a condition',
    );
    assert.deepEqual(
      checked.filter((key) => !statements.includes(key)),
      [],
      'conditions without a statement',
    );
  });

  it('generates every setting and every kind of link', () => {
    const drawn = Array.from({ length: seeds }, (_, at) => drawSystem(Stream.named(at + 1, 'schema')).parts).join();
    const wanted = [...schema.node.keys(), ...schema.link.keys(), 'needs', 'zone'].map((name) => `"${name}":`);
    assert.deepEqual(
      [...wanted, ...linkKinds.map((kind) => `"kind":"${kind}"`)].filter((text) => !drawn.includes(text)),
      [],
    );
  });

  it('finds only true statements under random settings and actions, and exercises every condition', () => {
    const seen = new Set<string>();
    for (let seed = 1; seed <= seeds; seed += 1) for (const key of auditRandom(seed).seen) seen.add(key);
    for (const setup of rare) {
      const { hide = '', scenario = 'none', picture } = setup;
      const audit = new Audit({ ...settingsOf(setup), hide, scenario, ...(picture && { picture }) }, 1);
      const looks = [0.6, 1.3, 2.2, 3.1, 4.2].map((seconds) => at(seconds, 'check'));
      for (const { timeMs, ...action } of [...(setup.actions ?? []), ...looks].sort((a, b) => a.timeMs - b.timeMs)) {
        audit.runTo(timeMs * 1000);
        if (action.action === 'check') audit.check();
        else audit.act(action);
      }
      for (const key of audit.seen) seen.add(key);
    }
    // Reaching most of the simulator's limits takes too many events to log. `outages.test.ts` covers them without a log.
    // Two statements follow only a reader's action or a step of `fault`, so `fault.test.ts` reaches those.
    assert.deepEqual(claims.filter((key) => !seen.has(key)).sort(), [
      'limit',
      'limit-fan-out',
      'limit-messages',
      'limit-requests',
      'mark.closed',
      'scaled',
    ]);
  });

  it("confirms that an outage's root cause is named, and that the system recovers after repair", () => {
    for (let seed = 1; seed <= 10; seed += 1) auditOutage(seed);
  });

  const changing = (name: string, change: (value: never) => unknown): Partial<Subject> => ({
    readouts: (moment) => ({
      ...concept.readouts(moment),
      [name]: change((concept.readouts(moment) as Readouts)[name] as never) as never,
    }),
  });
  const saying = (key: string): Partial<Subject> => ({
    sentence: ({ text }) => ({ strong: text(key as never), rest: '' }),
  });
  const bugs: Record<string, readonly [Partial<Subject>, RegExp]> = {
    'a success share that ignores the outage': [changing('success', () => 1), /^success/],
    'a p99 that ignores long waits': [changing('p99', (ms: number) => Math.min(500, ms)), /^p99/],
    'a sentence that always reassures': [saying('system.steady'), /^steady/],
    'a sentence without a condition': [saying('system.new'), /^new has no condition/],
  };
  for (const [name, [bug, message]] of Object.entries(bugs))
    it(`catches ${name}`, () => {
      assert.throws(() => {
        for (let seed = 1; seed <= 20; seed += 1) auditOutage(seed, { ...concept, ...bug });
      }, message);
    });
});
