import { assert } from '../../../../test/assert.ts';
import { isDeep } from '../../../../test/options.ts';
import { Stream } from '../../kernel/random.ts';
import { Simulation } from '../../kernel/simulation.ts';
import type { SystemConfig } from '../config.ts';
import { problemMessage } from '../configuration/advice.ts';
import { overridden } from '../configuration/overrides.ts';
import { system } from '../model.ts';
import { readSystem } from '../reading/children.ts';
import { readFlowchart } from '../reading/flowchart/system.ts';
import { all, none, some } from './dependencies.ts';
import type { Dependency, Described, Extent } from './dependencies.ts';
import { analysisOf } from './index.ts';
import { openPointsOf } from './questions.ts';
import { extremeReading, overridesFor, simulated } from './readings.ts';

const describedBy = (text: string) => readSystem({ chart: readFlowchart(`flowchart LR\n${text}`) }).description;
const read = (text: string) => overridden(describedBy(text), '');
const node = (attributes: string): string => `\n%% <ds-node ${attributes}></ds-node>`;

const effectsIn = (described: Described): string =>
  described.config.nodes
    .flatMap(({ id, kind }, at) => (kind === 'clients' ? [] : `${id}:${analysisOf(described).verdictOn(at).effect}`))
    .join(' ');

/** The share of requests that fail in a run while a part is down. */
function failingShare(config: SystemConfig, part: number, seconds = 1): number {
  const run = new Simulation({ model: system(), config, seed: 1 });
  run.act({ action: 'crash', target: config.nodes[part]!.id });
  const settledUs = config.nodes[part]!.hasStandby ? 2_500_000 : 0;
  const countsAt = (us: number) => {
    run.runTo(us);
    const { answered, failed, refused, timedOut } = run.state.outcomes;
    return { answered, failed: failed + refused + timedOut };
  };
  const [before, after] = [countsAt(settledUs), countsAt(settledUs + seconds * 1e6)];
  const failed = after.failed - before.failed;
  return failed / (failed + after.answered - before.answered);
}

/** A run that sees only one result is repeated for longer if that is unexpected, because the other may be rare. */
function observed(config: SystemConfig, part: number, isExpected: (extent: Extent) => boolean): Extent {
  const after = (seconds: number): Extent => {
    const share = failingShare(config, part, seconds);
    assert.ok(share >= 0, 'no request ended');
    return share === 0 ? none : share === 1 ? all : some;
  };
  const first = after(1);
  return first === some || isExpected(first) ? first : after(100);
}

const quickSeeds = 12;
const labels = ['[Orders]', '[Billing]', '[Gateway]', '[(Ledger)]', '[Redis]', '[Kafka]', '[Stripe]', '[Worker]'];

function chartOf(seed: number): string {
  const random = new Stream([seed, 0x9e37_79b9, 0x85eb_ca6b, 0xc2b2_ae35]);
  for (let at = 0; at < 16; at += 1) random.next();
  const lines = [`n0[Users] --> n1${labels[random.integer(0, 2)]}`];
  // Each further part multiplies the readings, so only the deep run has larger charts.
  const isLarge = seed > quickSeeds;
  for (let at = 2; at < (isLarge ? 5 : 4); at += 1) {
    const label = labels[random.integer(0, labels.length - 1)];
    for (const from of new Set([random.integer(1, at - 1), random.integer(random.chance(0.2) ? 0 : 1, at - 1)]))
      lines.push(`n${from} ${random.chance(0.2) ? '-.->' : '-->'} n${at}${label}`);
  }
  if (isLarge && random.chance(0.2)) lines.push('n1 --> main[(Stock)] -.-> spare[(Standby)]');
  return lines.join('\n') + node('name="n0" rate="15"');
}

const product = <Item>(sets: readonly (readonly Item[])[]): readonly (readonly Item[])[] =>
  sets.reduce<Item[][]>((rows, set) => rows.flatMap((row) => set.map((item) => [...row, item])), [[]]);

/** Every answer for one caller that its arrows allow, as overrides. */
function answersFor(described: Described, at: number): readonly string[] {
  const own = analysisOf(described).dependencies[at]!;
  if (!own.some(({ doubt }) => doubt)) return [''];
  const usesOf = ({ doubt, use }: Dependency): readonly Extent[] =>
    !doubt ? [use] : doubt.isNeeded ? [some, all] : [none, some, all];
  // Each request must take one of the solid arrows: all take the same one, or they are split among them.
  const isReasonable = (uses: readonly Extent[]): boolean =>
    !own.some(({ doubt }) => doubt?.route === 'main') ||
    uses.some((use, each) => use === all && own[each]!.doubt?.route) ||
    (uses.filter(Boolean).length > 1 &&
      uses.every((use, each) => (use === none ? !isCache(own[each]!) : own[each]!.doubt?.route)));
  const isCache = ({ options }: Dependency): boolean =>
    described.config.nodes[described.config.links[options[0]!.link]!.to]!.kind === 'cache';
  const answers = product(own.map(usesOf)).flatMap((uses) =>
    [true, false].flatMap((trustsPools) => {
      const failsOver = (each: Dependency) =>
        simulated.failsOver(each) && (trustsPools || !each.doubt?.mayLackFailover);
      const isSplit = (each: Dependency) =>
        each.options.filter(({ share }) => share > 0).length > 1 && !failsOver(each);
      const written = uses.map((use, each) => (use === all && isSplit(own[each]!) ? some : use));
      const useOf = (each: Dependency) => uses[own.indexOf(each)]!;
      return isReasonable(written) ? overridesFor(described, at, { useOf, failsOver }).join(';') : [];
    }),
  );
  return [...new Set(answers)];
}

describe('the verdicts on a random flowchart', () => {
  for (let seed = 1; seed <= (isDeep ? 100 : quickSeeds); seed += 1) {
    const chart = chartOf(seed);
    const prepare = () => {
      const description = describedBy(chart);
      const under = (items: readonly string[]) => overridden(description, items.join(';'));
      const described = under([]);
      const parts = described.config.nodes.flatMap(({ kind }, at) => (kind === 'clients' ? [] : at));
      return { under, described, parts, ...analysisOf(described) };
    };

    it(`hold in a run of every reading, for seed ${seed}`, () => {
      const { under, described, parts, verdictOn } = prepare();
      for (const reading of [[], ...product(described.config.nodes.map((_, at) => answersFor(described, at)))]) {
        const { config, problems } = under(reading);
        assert.deepEqual(problems, []);
        for (const part of parts) {
          const { effect, best, worst } = verdictOn(part);
          const holds = (extent: Extent): boolean => best <= extent && extent <= worst;
          if (effect !== 'unknown')
            assert.ok(holds(observed(config, part, holds)), `${part} ${effect}\n${chart}\n${reading.join(';')}`);
        }
      }
    });

    it(`are withheld only if two runs disagree, for seed ${seed}`, () => {
      const { under, described, parts, verdictOn, unreached } = prepare();
      for (const part of parts.filter((at) => verdictOn(at).effect === 'unknown' && !unreached.includes(at)))
        for (const wanted of ['best', 'worst'] as const) {
          const { config } = under(extremeReading(described, part, wanted)!);
          const holds = (extent: Extent): boolean => (extent === none) === (wanted === 'best');
          assert.ok(holds(observed(config, part, holds)), `${part} ${wanted}\n${chart}`);
        }
    });

    it(`are exact once the questions are answered, for seed ${seed}`, () => {
      const { under, described, parts, unreached } = prepare();
      const callers = openPointsOf(described).flatMap(({ about, subjects }) => (about === 'needs' ? subjects : []));
      const answered = under(callers.flatMap((at) => overridesFor(described, at, simulated)));
      const main = openPointsOf(described).flatMap((point) =>
        point.about === 'needs' && !point.isRefinement ? point.subjects : [],
      );
      const { verdictOn } = analysisOf(under(main.flatMap((at) => overridesFor(described, at, simulated))));
      for (const part of parts.filter((at) => !unreached.includes(at))) {
        assert.notEqual(verdictOn(part).effect, 'unknown', `${part}\n${chart}`);
        const { best, worst } = analysisOf(answered).verdictOn(part);
        const seen = observed(answered.config, part, (extent) => extent === best);
        assert.deepEqual([worst, seen], [best, best], `${part}\n${chart}`);
      }
    });
  }
});

const shop = 'users --> api --> db & redis & pay[Stripe]';

describe('the verdicts', () => {
  for (const [chart, effects, questions] of [
    ['users --> api --> db', 'api:all db:all', ''],
    ['users --> app --> loans & fines --> db', 'app:all loans:some fines:some db:all', 'needs'],
    ['users --> api --> db & redis; redis --> worker --> db', 'api:all db:some redis:unknown worker:none', 'needs'],
    ['users --> envoy --> auth & ledger', 'envoy:all auth:some ledger:some', 'needs'],
    ['users --> wiki --> db & s[Summariser optional]', 'wiki:all db:some s:unknown', 'needs'],
    ['db <--> api <--> users', 'db:all api:all', ''],
    ['users <--> api <--> Till', 'api:all till:unknown', 'needs'],
    ['users <--> api <--> kafka <--> worker', 'api:all kafka:unknown worker:unknown', 'needs,idle'],
    ['users --> api --> db; worker <--> db', 'api:all db:all worker:none', ''],
    ['Till <--> Ledger <--> db', 'ledger:unknown db:unknown', 'senders'],
    [`Ledger <--> Till & db${node('name=Till kind=clients')}`, 'ledger:all db:all', ''],
    ['users --> lb --> app1 & app2 --> db & redis', 'lb:all app1:none app2:none db:some redis:unknown', 'needs'],
    ['users --> api --> db; tool --> index', 'api:all db:all index:unknown', 'senders'],
    ['users --> api --> Prometheus; Vault', 'api:all prometheus:none vault:unknown', 'idle'],
    ['users --> nginx --> app & Grafana', 'nginx:all app:some grafana:unknown', 'needs'],
    ['users --> app & Grafana', 'app:some grafana:unknown', 'needs'],
    ['users --> nginx --> app; nginx -->|metrics| Grafana', 'nginx:all app:all grafana:none', ''],
    [
      `users --> nginx --> app & Grafana${node('name=nginx sometimes="app, Grafana"')}`,
      'nginx:all app:some grafana:some',
      '',
    ],
    ['users --> api --> openai; api -.->|on error| canned', 'api:all openai:unknown canned:unknown', 'needs'],
    ['users --> api & kafka; kafka --> feed --> db & api', 'api:some kafka:some feed:unknown db:unknown', 'idle,needs'],
    [shop, 'api:all db:some redis:unknown pay:unknown', 'needs'],
    [shop + node('name=api needs=db sometimes=Stripe'), 'api:all db:all redis:none pay:some', ''],
    [shop + node('name=api needs="redis" sometimes'), 'api:all db:none redis:all pay:none', ''],
    [shop + node('name=api needs="db | pay" sometimes=redis'), 'api:all db:none redis:some pay:none', ''],
    [shop + node('name=api routing=all'), 'api:all db:some redis:none pay:all', ''],
    [shop + node('name=api calls="db, pay"') + node('name=redis kind=cache'), 'api:all db:all redis:none pay:all', ''],
    [`${shop}\n%% <ds-link from=api to=pay kind=optional>`, 'api:all db:some redis:unknown pay:none', 'needs'],
  ] as const)
    it(`are ${effects} for ${chart}`, () => {
      const described = read(chart);
      assert.equal(effectsIn(described), effects);
      assert.equal(
        openPointsOf(described)
          .map(({ about }) => about)
          .join(),
        questions,
      );
    });

  it('name a doubtful sender only for a crash that stops everything', () => {
    const described = read('users --> api --> db; tool --> api; users --> wiki --> db');
    const clientsIf = (id: string) => {
      const at = described.config.nodes.findIndex((each) => each.id === id);
      const { stopsEverything, clients } = analysisOf(described).verdictOn(at);
      return [stopsEverything, ...clients.map(({ effect }) => effect)];
    };
    assert.deepEqual(clientsIf('db'), [true, 'all', 'all']);
    assert.deepEqual(clientsIf('api'), [false, 'some', 'unknown']);
  });

  it('ask about every target that the answer settles, even if its own verdict cannot change', () => {
    const described = read('users --> CDN --> api --> db & Stripe');
    const idsOf = (parts: readonly number[]) => parts.map((at) => described.config.nodes[at]!.id).join();
    const { subjects, targets } = openPointsOf(described)[0]!;
    assert.deepEqual([idsOf(subjects), idsOf(targets)], ['api', 'db,stripe']);
  });

  it('leave nothing open for a flow', () => {
    const described = overridden(readSystem({ flow: 'api > redis, db, a | b' }).description, '');
    assert.deepEqual([effectsIn(described), openPointsOf(described)], ['api:all redis:none db:some a:some b:some', []]);
  });
});

describe('needs and sometimes', () => {
  it('leave needs a start-up dependency in a tag of its own', () => {
    const needsOf = (tags: string) => read(shop + tags).config.nodes[1]!.needs;
    const [startup, answer] = [node('name=api needs=redis'), node('name=api needs=db sometimes=""')];
    assert.deepEqual(
      [startup, answer, startup + answer].map((tags) => needsOf(tags)?.length),
      [1, undefined, 1],
    );
  });

  it('keep the shares on the arrows', () => {
    const chart = `users --> api --> db; api -->|90%| a; api -->|10%| b${node('name=api needs=db sometimes="a, b"')}`;
    assert.ok(Math.abs(failingShare(read(chart).config, 4, 10) - 0.1) < 0.04);
  });

  for (const [tags, message] of [
    [node('name=api needs=bd sometimes=pay'), /api has no arrow to bd.*choose from: db, redis, pay/],
    [node('name=api needs=db sometimes="pay, DB"'), /DB is listed twice/],
    [`${node('name=api sometimes=pay')}<ds-link from=api to=pay kind=async>`, /together with <ds-link to="pay"/],
  ] as const)
    it(`settle nothing after the mistake ${message}`, () => {
      const described = read(shop + tags);
      assert.match(described.problems.map(problemMessage).join(), message);
      assert.match(effectsIn(described), /db:some redis:unknown/);
    });
});
