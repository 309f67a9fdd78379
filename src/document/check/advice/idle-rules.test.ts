/** Every note that says "has no effect" is true of the model, and its cure gives the setting an effect. */
import { assert } from '../../../../test/assert.ts';
import { conceptOf } from '../../../../test/golden.ts';
import type { SettingValue } from '../../../models/kernel/settings.ts';
import type { IdleRule } from '../../../story/checks/advice-rules.ts';
import type { SettingValues } from '../../../story/concept.ts';
import { parseCommands } from '../../../story/markup/commands.ts';
import { Run } from '../../../story/run/run.ts';
import { WrittenSettings } from '../../../story/settings/settings.ts';
import { specsOf } from '../../../story/settings/specs.ts';
import { rulesBySlug } from './own-rules.ts';

/** A run with enough load and faults that every setting matters if the model uses it. */
interface Trial {
  readonly settings: SettingValues;
  /** By the time in ms. The run ends at the last one. */
  readonly commands: { readonly [timeMs: number]: string };
  /** A value far from the default, for each setting that can be idle. */
  readonly other: SettingValues;
}

const trials: { readonly [slug: string]: Trial } = {
  'cap-theorem': {
    settings: { writeRate: 20 },
    commands: { 2500: 'read' },
    other: {
      resolve: 'siblings',
      noWriteBack: true,
      readQuorum: 3,
      writeQuorum: 1,
      healAt: 1000,
    },
  },
  'hash-ring': {
    settings: { lookupRate: 4 },
    commands: { 1000: 'add', 2000: 'crash s1', 3000: 'lookup key=a' },
    other: { vnodes: 2, weights: '5,3,1', hash: 'fnv1a', loadFactor: 1.01 },
  },
  'load-balancer': {
    settings: { requestRate: 30 },
    commands: { 500: 'add', 1500: 'crash b2', 4000: 'request' },
    other: { weights: '5,3,1', slowStart: 10_000, retryBackend: 'same', keepAlive: true, drain: 10 },
  },
  'message-queue': {
    settings: { groups: 'A:2', latency: 20, produceRate: 12, prefetch: 2, loss: 0.05, brokerSession: 1000 },
    commands: { 4500: 'crash b3', 6000: 'crash b2', 7500: 'crash b1; wipe b3; recover b3', 10_000: 'produce' },
    other: {
      prefetch: 5,
      receive: 'poll',
      visibilityTimeout: 100,
      partitions: 2,
      replicationFactor: 2,
      minInsyncReplicas: 3,
      assignor: 'round-robin',
      commit: 'before',
      autoCommitInterval: 100,
      retention: 1000,
      replicaLag: 500,
      uncleanElection: true,
      partitioner: 'sticky',
      compaction: true,
      acks: '1',
      delivery: 'exactly-once',
    },
  },
  'network-partition': {
    settings: {},
    commands: {
      500: 'delay n1>s1 by=8s',
      600: 'write node=n1',
      1500: 'freeze n1',
      7600: 'write node=primary',
      9000: 'thaw n1',
      10_000: 'write',
    },
    other: { lease: 1000, clockSkew: '60s,0', noTokenCheck: true, resolve: 'lww', healAt: 4000, kind: 'one-way' },
  },
  observability: { settings: {}, commands: { 4000: 'request' }, other: { tailSampling: 'errors' } },
  'raft-cluster': { settings: {}, commands: { 500: 'crash leader', 1500: 'write' }, other: { reads: 'log' } },
  replication: {
    settings: { failover: 'auto' },
    commands: {
      200: 'write node=l1 key=x value=a; write node=l2 key=x value=b',
      1000: 'crash r1',
      1500: 'recover r1',
      2500: 'cut groups=p1|rest',
      6000: 'heal',
      7500: 'read',
    },
    other: {
      acks: 2,
      ackAt: 'applied',
      degradeAfter: 100,
      standbys: 'any 2',
      flushTime: '90ms',
      applyTime: '90ms',
      failover: 'manual',
      failoverAfter: 2000,
      fencing: true,
      reconnectInterval: 5000,
      readFrom: 'primary',
      readQuorum: 3,
      writeQuorum: 3,
      resolve: 'siblings',
    },
  },
  'service-mesh': {
    settings: { requestRate: 40, ejectionTime: 200 },
    commands: { 0: 'request count=5', 300: 'fail h3', 2500: 'request' },
    other: {
      retryBackoff: 200,
      retryBudget: 'none',
      maxRequests: 1,
      maxPending: 1,
      outlierInterval: 100,
      maxEjection: 0,
      outlierErrors: 1,
      ejectionTime: 5000,
    },
  },
};

/** The types of the events that a narrower claim is about. */
const aspects: Record<NonNullable<IdleRule['on']>, RegExp> = {
  'where keys are stored': /^ring\.(?!lookup)/,
  'the delivery of messages': /^(?!mq\.(?:isr|leader))/,
  'which writes are kept': /./,
  'when a write is confirmed': /^replication\.(?:confirm|blocked|degraded)/,
};

/** The events of a trial, as text. */
async function played(
  slug: string,
  given: SettingValues,
  commands = trials[slug]!.commands,
  on?: IdleRule['on'],
): Promise<string> {
  const concept = await conceptOf(slug);
  const specs = specsOf(concept);
  const settings = { ...new WrittenSettings(specs).values, scenario: 'none', ...trials[slug]!.settings, ...given };
  const actions = Object.entries(commands).flatMap(([time, text]) => {
    const parsed = parseCommands(text);
    return parsed.ok ? parsed.commands.map((each) => ({ ...each, timeMs: Number(time) })) : assert.fail(text);
  });

  const run = new Run(concept, specs, { settings, seed: '1', scenario: 'none', actions });
  const { events } = run.advance(actions.at(-1)!.timeMs, () => false);
  if (!on) return JSON.stringify(events);

  const relevant = events.filter(({ type }) => aspects[on].test(type));
  return JSON.stringify(relevant, (field, value: unknown) => (field === 'seq' || field === 'key' ? undefined : value));
}

/** Enough combinations for every value of a rule to occur. */
function casesOf({ under }: IdleRule): SettingValues[] {
  const length = Math.max(...Object.values(under).map((values) => values.length));
  const pick = (values: readonly SettingValue[], at: number) => values[at % values.length]!;
  return Array.from({ length }, (_, at) =>
    Object.fromEntries(Object.entries(under).map(([name, values]) => [name, pick(values, at)])),
  );
}

/** The rule's idle settings that change the run. */
async function withEffect(slug: string, { idle, on }: IdleRule, settings: SettingValues): Promise<string[]> {
  const usual = await played(slug, settings, undefined, on);
  const found: string[] = [];
  for (const name of idle) {
    const value = trials[slug]!.other[name] ?? assert.fail(`The trial has no value for ${name}.`);
    if ((await played(slug, { ...settings, [name]: value }, undefined, on)) !== usual) found.push(name);
  }
  return found;
}

describe('a setting that is noted as having no effect', () => {
  for (const [slug, { idle = [] }] of rulesBySlug)
    for (const rule of idle) {
      const cause = Object.keys(rule.under)[0]!;

      it(`changes no event of ${slug} until ${cause} is cured: ${rule.idle.join(', ')}`, async () => {
        const cases = casesOf(rule);
        for (const settings of cases)
          assert.deepEqual(await withEffect(slug, rule, settings), [], JSON.stringify(settings));

        assert.deepEqual(await withEffect(slug, rule, { ...cases[0], ...rule.cure }), rule.idle, 'with the cure');
      });
    }

  for (const [slug, { waiting = [] }] of rulesBySlug)
    for (const { name, command } of waiting)
      it(`changes no event of ${slug} without the action "${command}": ${name}`, async () => {
        const { other, commands } = trials[slug]!;
        const changed = { [name]: other[name]! };
        assert.ok((await played(slug, changed)) === (await played(slug, {})));

        const cured = { ...commands, 1000: command };
        assert.ok((await played(slug, changed, cured)) !== (await played(slug, {}, cured)));
      });
});

describe('a list of the wrong length', () => {
  const withLists = [...rulesBySlug].flatMap(([slug, { nodeLists }]) => (nodeLists ? { slug, ...nodeLists } : []));

  for (const { slug, lists, count, missing } of withLists)
    it(`is padded or cut off in ${slug}, as its note says`, async () => {
      const others: SettingValues =
        slug === 'load-balancer' ? { algorithm: 'weighted-round-robin' } : { resolve: 'lww' };

      for (const name of lists) {
        const [low, high] = /weights|capacity/.test(name) ? ['2', '9'] : ['5ms', '900ms'];
        const run = (...items: string[]) =>
          played(slug, { ...others, [count]: 3, [name]: items.join() }, { 8000: 'heal' });
        const whole = await run(high, low, missing ?? low);

        assert.ok(whole === (await run(high, low)), `${name} is padded`);
        assert.ok(whole === (await run(high, low, missing ?? low, high)), `${name} is cut off`);
        assert.ok(whole !== (await run(low, high, high)), `${name} matters`);
      }
    });
});
