import fc from 'fast-check';
import { assert } from '../../../../test/assert.ts';
import { isDeep } from '../../../../test/options.ts';
import { systemConfig } from '../../../models/system/configuration/index.ts';
import { readSystem } from '../../../models/system/reading/children.ts';
import { readFlowchart } from '../../../models/system/reading/flowchart/system.ts';
import { randomCharts } from '../../../models/system/testing/random-charts.ts';
import { analysisOf } from '../../../models/system/verdicts/index.ts';
import { translator } from '../../../story/text/strings.ts';
import './index.ts';
import { questionsOf } from './questions.ts';
import type { Subject } from './subject.ts';

function read(chart: string): Subject {
  const { description, problems: syntaxProblems } = readSystem({ chart: readFlowchart(chart) });
  return { ...systemConfig(description), syntaxProblems, seed: '1', text: translator('en'), nameOf: (id) => id };
}

const questionsIn = (chart: string) => questionsOf(read(chart)).filter(({ isRefinement }) => !isRefinement);
const answered = (chart: string): string => [chart, ...questionsIn(chart).flatMap(({ lines }) => lines)].join('\n');

function statementsIn(chart: string): readonly string[] {
  const system = read(chart);
  const { nodes } = system.config;
  return nodes
    .flatMap(({ id, kind }, part) => {
      const { effect, clients } = analysisOf(system).verdictOn(part);
      const effects = clients.map((each) => `${nodes[each.at]!.id} ${each.effect}`).sort();
      return kind === 'clients' || effect === 'unknown' ? [] : `${id}: ${effects.join(', ')}`;
    })
    .sort();
}

/** Whether any reading of the arrows has a request that needs a database. */
function mayNeedData(chart: string): boolean {
  const system = read(chart);
  const { senders, verdictOn } = analysisOf(system);
  const { failures } = verdictOn(...system.config.nodes.flatMap(({ kind }, at) => (kind === 'database' ? at : [])));
  return senders.some((at) => failures.ofPart(at, 'worst') > 0);
}

describe('a random flowchart', () => {
  for (let seed = 1; seed <= (isDeep ? 10 : 2); seed += 1) {
    const charts = () => fc.sample(randomCharts, { seed, numRuns: 60 });

    it(`keeps its statements if lines move and two-way arrows turn, for seed ${seed}`, () => {
      for (const { chart, rewritten } of charts())
        assert.deepEqual(statementsIn(rewritten), statementsIn(chart), `${chart}\n${rewritten}`);
    });

    it(`keeps its statements if lines move past a subgraph, for seed ${seed}`, () => {
      for (const [at, { chart }] of charts().entries()) {
        const [header, first, ...rest] = chart.replace(/subgraph[^]*\nend\n/, '').split('\n');
        const zone = `subgraph ${['Monitoring', 'CI', 'Clients', 'Data'][at % 4]}\n${first}\nend`;
        const [before, after] = [[header, zone, ...rest].join('\n'), [header, ...rest, zone].join('\n')];
        assert.deepEqual(statementsIn(before), statementsIn(after), before);
      }
    });

    it(`gets suggestions that close its questions and keep a database needed, for seed ${seed}`, () => {
      for (const { chart } of charts()) {
        // A stated kind changes what is inferred for the neighbours, which can raise a new question.
        const setsKinds = questionsIn(chart).some(({ about }) => about === 'senders' || about === 'idle');
        const text = setsKinds ? answered(answered(chart)) : answered(chart);
        assert.deepEqual(questionsIn(text), [], text);
        const lists = questionsIn(chart).flatMap(({ about, lines }) => (about === 'needs' ? lines : []));
        assert.ok(!mayNeedData(chart) || mayNeedData([chart, ...lists].join('\n')), text);
      }
    });
  }
});

describe('a two-way arrow with clients on both sides', () => {
  for (const middle of ['api <--> bridge', 'bridge o--o api', 'api --> bridge --> api']) {
    const chart = `flowchart LR\nstaff <--> api <--> db\nguests <--> bridge\n${middle}`;

    it(`leaves open who needs the other side, in ${middle}`, () =>
      assert.deepEqual(statementsIn(chart), [
        'api: guests unknown, staff all',
        'bridge: guests all, staff unknown',
        'db: guests unknown, staff all',
      ]));

    it(`takes either answer, in ${middle}`, () => {
      const swapped = answered(chart).replace('from="bridge" to="api"', 'from="api" to="bridge"');
      assert.equal(statementsIn(answered(chart))[0], 'api: guests all, staff all');
      assert.equal(statementsIn(swapped)[0], 'api: guests none, staff all');
      assert.deepEqual([answered(chart), swapped].flatMap(questionsIn), []);
    });
  }
});

describe('a tag on a two-way arrow', () => {
  const chart = 'flowchart LR\nusers --> api\npay <--> api\napi --> db[(DB)]';
  const tagged = (attributes: string): string => `${chart}\n%% <ds-link ${attributes}></ds-link>`;

  for (const ends of ['from="pay" to="api"', 'from="api" to="pay"'])
    it(`sets a latency and decides nothing, with ${ends}`, () => {
      const text = tagged(`${ends} latency="5ms"`);
      assert.deepEqual([statementsIn(text), questionsIn(text)], [statementsIn(chart), questionsIn(chart)]);
      const { source, problems, syntaxProblems } = read(text);
      assert.deepEqual(
        [source.links.get('api>pay')?.attributes, problems, syntaxProblems],
        [{ latency: '5ms' }, [], []],
      );
    });

  for (const [attributes, link] of [
    ['from="pay" to="api" direction="forward"', 'pay>api'],
    ['from="pay" to="api" direction="reverse"', 'api>pay'],
    ['from="api" to="pay" direction="reverse"', 'pay>api'],
    ['from="pay" to="api" kind="call"', 'pay>api'],
  ] as const)
    it(`makes the link ${link} with ${attributes}`, () =>
      assert.ok(read(tagged(attributes)).config.links.some(({ id }) => id === link)));
});

describe('a service that a monitoring subgraph points at', () => {
  it('is needed, whether the subgraph comes first or last', () => {
    const lines = ['users --> api --> db', 'subgraph Monitoring\nPrometheus --> api\nend'];
    for (const each of [lines, [...lines].reverse()])
      assert.ok(statementsIn(['flowchart LR', ...each].join('\n')).includes('api: users all'));
  });
});

describe('the suggested answer', () => {
  for (const [chart, expected] of [
    ['api --> s[SQL endpoint] --> a[(Postgres 1)] & b[(Postgres 2)]', 'needs="a, b" sometimes=""'],
    ['api --> s[SQL endpoint] --> a[(Shard 1)] & b[(Shard 2)]', 'needs="" sometimes="a, b"'],
    ['api -.-> db', 'needs="" sometimes="db"'],
    ['api -.-> stock --> db', 'needs="" sometimes="stock"'],
    ['api --> a[(Orders)] --> b[(Archive)]', 'needs="b" sometimes=""'],
  ] as const)
    it(`is ${expected} for ${chart}`, () => {
      const text = answered(`flowchart LR\nusers --> ${chart}`);
      assert.ok(text.includes(expected), text);
      assert.deepEqual([questionsIn(text), read(text).problems], [[], []]);
    });
});
