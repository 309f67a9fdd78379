import { assert } from '../../../test/assert.ts';
import { play, scenarioSystem } from '../../../test/models/observability.ts';
import type { Card } from '../../story/concept.ts';
import { addStrings, translator } from '../../story/text/strings.ts';
import { firstWords, liveWords } from '../../languages/en/observability.ts';
import { panelWords as strings } from '../../languages/en/observability.ts';
import { cards, inspect, table } from './observability.panels.ts';
import type { ObservingMoment } from './observability.types.ts';
import { onlyNodes } from '../../story/text/names.ts';

function momentOf(scenario: string, ms: number): ObservingMoment {
  for (const each of [firstWords, liveWords, strings]) addStrings('en', each);
  const run = scenarioSystem(scenario);
  const state = play(run, ms);
  return {
    state,
    nowUs: run.nowUs,
    tall: false,
    usPerViewingMs: 50,
    name: onlyNodes(),
    text: translator('en'),
    selected: null,
    settings: {},
  };
}

const kindOf = <Kind extends Card['kind']>(all: readonly Card[], kind: Kind): Card & { readonly kind: Kind } =>
  all.find((card): card is Card & { readonly kind: Kind } => card.kind === kind) ?? assert.fail(kind);

describe('The observability panels', () => {
  it('show the followed trace as a waterfall, with every span in bounds and one highlighted', () => {
    const { rows, note } = kindOf(cards(momentOf('default', 1200)), 'bars');
    assert.deepEqual(rows.map(({ label }) => label.trim().split(' · ')[0]).sort(), ['s1', 's2', 's3', 's4', 's5']);
    for (const { from = 0, share, label } of rows) assert.ok(from >= 0 && share > 0 && from + share <= 1.001, label);
    assert.ok(
      rows.every(({ label }, at) => /^\u2002/.test(label) === at > 0 && / · \S/.test(label)),
      'the called are indented, and tell what they did',
    );
    assert.deepEqual(
      rows.filter(({ dim }) => !dim).map(({ label }) => label.trim().split(' · ')[0]),
      ['s5'],
    );
    assert.equal(note, `${rows[0]!.value} ms`, 'the first is the whole');
  });

  it('show the histogram with its quantiles in order, and one exemplar dot', () => {
    const { columns, marks } = kindOf(cards(momentOf('default', 1200)), 'columns');
    assert.ok(columns.some(({ share }) => share === 1) && columns.every(({ share }) => share >= 0 && share <= 1));
    assert.equal(columns.filter(({ dot }) => dot !== undefined).length, 1);
    assert.deepEqual(
      marks.map(({ label }) => label.split(' ')[0]),
      ['p50', 'p95', 'p99'],
    );
    assert.ok(marks.every(({ at }, n) => at >= 0 && at <= 1 && at >= (marks[n - 1]?.at ?? 0)));
  });

  it('show one to three error log lines for a failed trace', () => {
    const { rows } = kindOf(cards(momentOf('from-alert-to-log', 1500)), 'lines');
    assert.ok(rows.length > 0 && rows.length <= 3);
    assert.ok(rows.every(({ role }) => role === 'fail'));
    assert.ok(rows.some(({ strong, rest }) => strong === 's5' && rest === 'failed: internal error'));
  });

  it('show metrics as the largest of three volumes during a cardinality explosion', () => {
    const all = cards(momentOf('cardinality-explosion', 3200));
    const { rows } = kindOf(all, 'bars');
    assert.equal(rows.length, 3);
    assert.equal(rows[1]!.share, 1, 'metrics outweigh the others');
    assert.ok(all.some((card) => card.kind === 'facts'));
  });

  it('have a row for each service, and inspect nodes, traces, messages and links', () => {
    const moment = momentOf('default', 1200);
    const { columns, rows } = table(moment);
    assert.equal(rows.length, 5);
    assert.ok(rows.every((row) => row.length === columns.length));
    const trace = [...moment.state.stores.traces.keys()][0]!;
    const message = [...moment.state.network.inFlight.keys()][0]!;
    for (const [kind, id] of [
      ['node', 's1'],
      ['node', 'o1'],
      ['entry', `trace:${trace}`],
      ['message', message],
      ['link', 's1-s2'],
    ] as const)
      assert.ok(inspect(moment, kind, id) !== null, id);
    assert.equal(inspect(moment, 'node', 's99'), null);
    assert.equal(inspect(moment, 'entry', 'trace:0'), null);
    for (const { value, label } of inspect(moment, 'entry', `trace:${trace}`)!.fields)
      assert.ok(!`${label}${value}`.includes('observability.'), label);
  });
});
