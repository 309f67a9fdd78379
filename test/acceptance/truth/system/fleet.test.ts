/** Random fleets under random faults, and how they are displayed. */
import { drawMarks } from '../../../../src/story/picture/picture-of.ts';
import { runSwarm } from '../../../swarms/system/fleet.ts';
import { fleetProblems } from '../../../../src/models/system/fleet/validation.ts';
import { systemOf } from '../../../../src/elements/system/description.ts';
import { concept } from '../../../../src/elements/system/system.concept.ts';
import { readouts } from '../../../../src/elements/system/system.words.ts';
import { at, momentAt, settingsOf } from '../../../../src/elements/system/testing.ts';
import type { Setup } from '../../../../src/elements/system/testing.ts';
import { PictureBuilder } from '../../../../src/scene/picture.ts';
import { assert } from '../../../assert.ts';

describe('a random fleet under random faults', () => {
  it('keeps every invariant, recovers after the repair, and can be replayed', () => {
    assert.deepEqual(
      runSwarm({ schedules: 15, events: 1200 }).failures.map(({ message }) => message),
      [],
    );
  });
});

describe('the keys of a lost shard', () => {
  const after = (api: string, ...actions: ReturnType<typeof at>[]) =>
    momentAt(3, {
      flow: 'users > api',
      parts: { api: `replicas=4 workers=1 time=25ms balance=range keys=5000 skew=0 ${api}`, users: 'rate=120' },
      actions,
    });
  const percent = (...setup: Parameters<typeof after>): number | null => {
    const share = readouts(after(...setup)).hotShard['api'];
    return typeof share === 'number' ? Math.round(100 * share) : null;
  };
  const crash = at(0, 'crash', 'api-4');

  it('count towards the replica that takes them over', () => {
    const faults = [[], [crash], [at(0, 'cut', 'api-2')], [crash, at(0, 'crash', 'api-1')], [at(0, 'crash', 'api')]];
    assert.deepEqual(
      faults.map((actions) => percent('', ...actions)),
      [25, 50, 50, 75, null],
    );
  });

  it('stay where they are if the shard owns data, or probes have not noticed', () => {
    assert.deepEqual([percent('kind=database', crash), percent('health-interval=10s', crash)], [25, 25]);
  });

  it('can make that replica the hot shard, in the sentence and the picture', () => {
    const moment = after('', crash);
    assert.match(concept.sentence(moment).rest, /Shard 1 of api owns the keys for 50%/);
    const builder = new PictureBuilder();
    drawMarks(concept, moment as never, builder);
    const bars = builder.picture().paints.filter(({ id }) => id.startsWith('at/api/fleet/shard-'));
    assert.deepEqual(
      bars.map(({ tone }) => tone),
      ['warn-body', 'client', 'client'],
    );
  });
});

describe('the status sentence', () => {
  const crash = (target: string) => at(0, 'crash', target);
  const consumers = {
    flow: 'users > sqs > worker',
    parts: { users: 'rate=4', worker: 'replicas=2 workers=1 time=400ms spread=fixed' },
  };
  const cases: Record<string, readonly [Setup, RegExp]> = {
    'a dead replica': [
      { actions: [crash('api-1')] },
      /^Every request is answered\. api has 1 of 2 replicas down\. The remaining replica gets all its calls\.$/,
    ],
    'a dead replica that is still in rotation': [
      { parts: { api: 'health-interval=10s' }, actions: [crash('api-1')] },
      /^Requests have failed recently\. api keeps 1 dead replica in rotation until health checks notice\.$/,
    ],
    'a dead consumer and its backlog': [
      { ...consumers, actions: [crash('worker-1')] },
      /^sqs has a backlog of messages\. worker has 1 of 2 replicas down\.$/,
    ],
    'a dead replica, without counting those that were just added': [
      { parts: { api: 'startup=20s' }, actions: [at(0, 'scale', 'api', { replicas: 5 }), crash('api-1')] },
      /api has 1 of 5 replicas down\./,
    ],
    'a replica that is cut off': [{ actions: [at(0, 'cut', 'api-1')] }, /Some connections from users to api are cut/],
    'a frozen replica beside a worse fault': [
      { parts: { api: 'balance=least' }, actions: [at(0, 'freeze', 'api-1'), crash('postgres')] },
      /^postgres is down\..* api has stopped responding on 1 of 2 replicas\.$/,
    ],
    'one part of a lost zone, and counts the others': [
      {
        flow: 'users > web > api > auth',
        parts: { users: 'rate=20', web: 'zone=a,b', api: 'zone=a,b', auth: 'zone=a,b' },
        actions: [crash('a')],
      },
      /^Every request is answered\. web has 1 of 2 replicas down\. 2 other parts have faults too\.$/,
    ],
  };
  for (const [name, [setup, expected]] of Object.entries(cases))
    it(`names ${name}`, () => {
      const { strong, rest } = concept.sentence(momentAt(8, setup));
      assert.match(`${strong} ${rest}`, expected);
    });
});

it('reports fleet attributes that have no effect', () => {
  const problemsOf = (parts: Record<string, string>): string =>
    fleetProblems(systemOf(settingsOf({ parts })))
      .map(({ code, values }) => values?.['required'] ?? code)
      .join();
  assert.equal(
    problemsOf({ api: 'unhealthy-after=2 renew=1s max-replicas=9 skew=2' }),
    'health-interval,needs,autoscale,balance',
  );
  assert.equal(problemsOf({ api: 'autoscale=cpu min-replicas=5 max-replicas=2' }), 'value');
  assert.equal(problemsOf({ users: 'needs=postgres' }), 'clients-never-start');
  assert.equal(problemsOf({ api: 'autoscale=off max-replicas=9 needs=postgres renew=1s fail-open=' }), '');
});

it("draws each replica's status, the hot shard and contention", () => {
  const builder = new PictureBuilder();
  const parts = {
    users: 'rate=200',
    api: 'replicas=5 workers=99 restart=1s startup=9s health-interval=200ms health-timeout=100ms probe=readiness',
    postgres: 'replicas=4 workers=2 queue=20 balance=range contention=100%',
  };
  const actions = [
    at(1, 'crash', 'api-1'),
    at(1, 'freeze', 'api-2'),
    at(3.1, 'crash', 'api-3'),
    at(3.9, 'crash', 'api-5'),
  ];
  drawMarks(concept, momentAt(4, { parts, actions }) as never, builder);
  const tones = new Map(builder.picture().paints.map(({ id, tone }) => [id, tone]));
  for (const lamp of ['0/starting', '1/impaired', '2/cross1', '3/ready', '4/unnoticed'])
    assert.ok(tones.has(`at/api/fleet/replica-${lamp}`), lamp);
  assert.deepEqual(
    ['shard-0', 'shard-1', 'contention'].map((mark) => tones.get(`at/postgres/fleet/${mark}`)),
    ['warn-body', 'client', 'fail'],
  );
});
