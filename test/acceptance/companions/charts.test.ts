/** Tests chart data and drawing, and the settings that sliders and sweeps vary. Runs in Node. */
import { BadAttribute } from '../../../src/story/checks/bad-attribute.ts';
import { findParameter, parseValues, unitOf, withValue } from '../../../src/story/run/parameters.ts';
import { startRun } from '../../../src/story/story.ts';
import type { Shape } from '../../../src/story/plot/shapes.ts';
import type { Story } from '../../../src/story/story.ts';
import { readChart } from '../../../src/elements/chart/chart.poster.ts';
import type { ChartView } from '../../../src/elements/chart/chart.ts';
import { scaleFor } from '../../../src/elements/chart/frame.ts';
import { numericMeasures } from '../../../src/elements/chart/readout-names.ts';
import { mostSamples, Recording } from '../../../src/elements/chart/recording.ts';
import { rangeOf } from '../../../src/story/slider/range.ts';
import { systemOf } from '../../../src/elements/system/description.ts';
import { targets } from '../../../src/elements/system/system.targets.ts';
import { Stream } from '../../../src/models/kernel/random.ts';
import { textWidth } from '../../../src/scene/layout/widths.ts';
import { assert } from '../../assert.ts';
import { slugs } from '../../golden.ts';
import { storyOf } from '../../stories.ts';
import { translator } from '../../../src/story/text/strings.ts';
import { momentOf } from '../../../src/story/moment.ts';

async function plot(attributes: Record<string, string>, ...stories: Story[]): Promise<ChartView> {
  const chart = await readChart({
    stories,
    attributes: new Map(Object.entries(attributes)),
    nowMs: 0,
    text: stories[0]!.text,
  });
  // Interrupt the work frequently, as on a slow machine.
  let calls = 0;
  while (!chart.work(() => ++calls % 3 > 0));
  return chart.view();
}

function afterSeek(story: Story, timeMs: number, run = startRun(story)): (path: string) => number | null {
  run.seek(timeMs);
  const readouts = story.concept.readouts(momentOf(story, run));
  return (path) =>
    (readouts[path] ??
      path.split('.').reduce<unknown>((at, key) => (at as Record<string, unknown> | null)?.[key], readouts) ??
      null) as number | null;
}

const textOf = ({ content }: Shape): string => (typeof content === 'string' ? content : content.map(textOf).join(''));
const textsIn = (shapes: Shape['content']): Shape[] =>
  typeof shapes === 'string' ? [] : shapes.flatMap((shape) => (shape.tag === 'text' ? shape : textsIn(shape.content)));
const drawn = (view: ChartView, width: number, timeMs = 0, isStrip = false): readonly Shape[] =>
  view.draw({ width, height: isStrip ? 200 : 370, isStrip }, { timeMs, isMoving: false, readouts: [] }).shapes;

function assertLegible(shapes: readonly Shape[], width: number): void {
  assert.ok(!/NaN|Infinity|null|undefined/.test(JSON.stringify(shapes)), 'all coordinates are numbers');
  const boxes = textsIn(shapes).map((shape) => {
    const { x, y, 'font-size': size, 'text-anchor': anchor } = shape.attributes;
    const wide = textWidth(textOf(shape), Number(size));
    const left = Number(x) - (anchor === 'end' ? wide : anchor === 'middle' ? wide / 2 : 0);
    return { text: textOf(shape), left, right: left + wide, y: Number(y) };
  });
  for (const [at, a] of boxes.entries()) {
    assert.ok(a.left > -1 && a.right < width + 1, `"${a.text}" is inside ${width} px`);
    for (const b of boxes.slice(at + 1))
      assert.ok(
        a.right <= b.left || b.right <= a.left || Math.abs(a.y - b.y) >= 11,
        `"${a.text}" clears "${b.text}" at ${width} px`,
      );
  }
}

describe('a chart over time', () => {
  for (const [overrides, count, title] of [
    ['customers.retries=0', 1, 'labels a capacity once if the compared runs share it'],
    ['db.workers=8', 2, 'labels the capacity of each compared run if they differ'],
  ] as const)
    it(title, async () => {
      const usual = await storyOf('system', { scenario: 'load-shedding' });
      const other = await storyOf('system', { scenario: 'load-shedding', overrides });
      const view = await plot({ for: 'usual other', name: 'offered capacity', until: '4s' }, usual, other);
      const labels = textsIn(drawn(view, 900, 4000)).map(textOf);
      assert.equal(labels.filter((label) => label.includes('capacity')).length, count, labels.join('; '));
      assert.equal(view.series.filter(({ name }) => name === 'capacity').length, 2);
    });

  it('draws a baseline in grey, and uses the author’s words for lines and marks', async () => {
    const storm = await storyOf('system', { scenario: 'load-shedding' });
    const calm = await storyOf('system', { scenario: 'load-shedding', overrides: 'customers.retries=0' });
    const given = { for: 'storm calm', name: 'waiting.db', until: '8s' };
    const names = 'storm=waiting, calm=without retries, slow=Backup';
    const view = await plot({ ...given, baseline: 'calm', names }, storm, calm);
    const shapes = drawn(view, 390, 3000, true);
    const [high, low] = [storm, calm].map((story) => afterSeek(story, 3000)('waiting.db'));
    const texts = new Map(textsIn(shapes).map((shape) => [textOf(shape), shape.attributes['fill']]));
    assert.ok(high! > low! && texts.has('Backup'));
    assert.equal(texts.get(`${high} waiting`), 'var(--_client-text)');
    assert.equal(texts.get(`${low} without retries`), 'var(--_idle-text)');
    assertLegible(shapes, 390);
    for (const [attribute, value] of [
      ['baseline', 'clam'],
      ['names', 'slwo=Backup'],
      ['names', 'Backup'],
    ] as const) {
      const error = await plot({ ...given, [attribute]: value }, storm, calm).catch((thrown: unknown) => thrown);
      assert.ok(error instanceof BadAttribute && error.attribute === attribute);
    }
  });

  for (const slug of slugs) {
    it(`plots every numeric readout of ${slug}, matching a seek at five sample times`, async () => {
      const story = await storyOf(slug);
      const name = Object.keys(numericMeasures(story.concept.measures!)).join(' ');
      const { series } = await plot({ name, until: `${story.concept.pace * 13}ms` }, story);
      const { points } = series[0]!;
      const run = startRun(story);
      for (const at of [points.length - 1, 0, 77, 1, 40]) {
        const read = afterSeek(story, Number(points[at]!.x), run);
        for (const line of series) assert.equal(line.points[at]!.y, read(line.name), `${line.name}, sample ${at}`);
      }
    });

    it(`draws the default chart of ${slug} without overlapping text`, async () => {
      const story = await storyOf(slug);
      const endMs = story.concept.pace * 30;
      const view = await plot({ until: `${endMs}ms` }, story);
      assert.ok(
        view.series.some(({ points }) => new Set(points.map(({ y }) => y ?? 0)).size > 1),
        'a line changes',
      );
      for (const width of [288, 696, 1376])
        for (const share of [0, 0.2, 0.5, 0.9, 1])
          for (const isStrip of [false, true]) assertLegible(drawn(view, width, share * endMs, isStrip), width);
    });
  }

  it('marks a fault as a band until it ends, and omits rejected actions', async () => {
    const story = await storyOf('raft-cluster', { scenario: 'none' }, [
      { timeMs: 500, action: 'crash', target: 'n1' },
      { timeMs: 500, action: 'crash', target: 'n2' },
      { timeMs: 600, action: 'crash', target: 'n1' },
      { timeMs: 700, action: 'recover', target: 'n2' },
      { timeMs: 800, action: 'set', args: { name: 'preVote', value: true } },
    ]);
    const { summary } = await plot({ name: 'quorum' }, story);
    assert.equal(
      summary.replaceAll('\u202f', ' '),
      'quorum: constant at 3. At 0.5 s: S1 down. From 0.5 s to 0.7 s: S2 down. At 0.8 s: pre-vote → on.',
    );
  });

  it('labels a removed node with its name from the diagram', async () => {
    assert.match((await plot({ name: 'servers', until: '12s' }, await storyOf('hash-ring'))).summary, /: B removed/);
  });

  it('stays exact and bounded when the run grows', async () => {
    const story = await storyOf('raft-cluster');
    const recording = new Recording(story, ['commitIndex'], 333);
    for (const endMs of [333, 400, 666, 21_000]) {
      assert.equal(recording.extended(endMs), recording);
      recording.work(() => true);
      assert.ok(recording.rows.length <= mostSamples + 1);
    }
    const run = startRun(story);
    for (const { timeMs, values } of recording.rows)
      assert.equal(values.get('commitIndex'), afterSeek(story, timeMs, run)('commitIndex'));
  });

  /** Stories of one concept that counts its runs. */
  async function counted() {
    const story = await storyOf('raft-cluster');
    const count = { runs: 0 };
    const configure: Story['concept']['configure'] = (settings) => (count.runs++, story.concept.configure(settings));
    const concept = { ...story.concept, configure };
    return { count, withSeed: (seed: string): Story => ({ ...story, concept, recipe: { ...story.recipe, seed } }) };
  }

  it('runs a story once for all the charts that plot the same of it', async () => {
    const { count, withSeed } = await counted();
    const same = { name: 'term', until: '500ms' };
    const charts = [
      await plot(same, withSeed('1')),
      await plot({ ...same, for: 'b a', baseline: 'a' }, withSeed('2'), withSeed('1')),
      await plot({ ...same, for: 'c b', baseline: 'b' }, withSeed('3'), withSeed('2')),
    ];
    assert.equal(count.runs, 3);
    await plot({ ...same, name: 'commitIndex' }, withSeed('1'));
    await plot({ ...same, until: '600ms' }, withSeed('1'));
    await plot(same, { ...withSeed('1'), text: translator('de') });
    assert.equal(count.runs, 6);
    assert.deepEqual(charts[1]!.series.find((line) => line.for === 'a')!.points, charts[0]!.series[0]!.points);
  });

  it('leaves a shared recording as it is when one run grows, and shares its errors', async () => {
    const story = (await counted()).withSeed('1');
    const shared = Recording.of(story, ['term'], 300);
    const longer = Recording.of(story, ['term'], 300).extended(600);
    assert.deepEqual([shared.endMs, longer.endMs], [300, 600]);
    assert.equal(shared.extended(600), longer);
    assert.throws(() => shared.work(() => JSON.parse('{')), /JSON/);
    assert.throws(() => shared.work(() => true), /JSON/);
  });

  it('has a scale from zero with two or three gridlines for peaks from 0.001 to 1e9', () => {
    for (let peak = 0.001; peak < 1e9; peak *= 1.07) {
      const { max, ticks } = scaleFor(peak, 'ms');
      assert.ok(max >= peak && max < 1.3 * peak && ticks[0] === 0 && [2, 3].includes(ticks.length), String(peak));
    }
  });
});

describe('a sweep', () => {
  it('matches the median and range of the equivalent hand-written runs', async () => {
    const written = { scenario: 'retry-storm', seed: '7' };
    const view = await plot(
      { name: 'p99', vary: 'rate', values: '50 150', seeds: '3', time: '2s' },
      await storyOf('system', written),
    );
    const { points } = view.series[0]!;
    assert.deepEqual(
      points.map(({ x }) => x),
      [50, 140, 150],
    );
    for (const { x, low, y, high } of points) {
      const parts = JSON.stringify([['node', { name: 'clients', rate: String(x) }]]);
      const stories = await Promise.all(['7', '8', '9'].map((seed) => storyOf('system', { ...written, parts, seed })));
      assert.deepEqual(
        [low, y, high],
        stories.map((story) => afterSeek(story, 2000)('p99')!).sort((a, b) => a - b),
      );
    }
    for (const width of [288, 696]) assertLegible(drawn(view, width), width);
  });

  it('reports the value that overflows the scale', async () => {
    const story = await storyOf('system', { scenario: 'retry-storm', until: '6s' });
    const view = await plot({ vary: 'rate', values: '10 20 270', seeds: '1' }, story);
    assert.match(textsIn(drawn(view, 696)).map(textOf).join('|'), /\d\u202fs at 270/);
  });

  for (const [attributes, message] of [
    [{ name: 'p98' }, /name="p98" is not a numeric readout. Choose from: .*p99/],
    [{ name: 'waiting.postgress', until: '1s' }, /waiting.api.*Did you mean name="waiting.postgres"\?/],
    [{ values: '1 2' }, /values only applies to a sweep/],
    [{ vary: 'rat' }, /Did you mean vary="rate"\?/],
    [{ vary: 'workers', values: '1 2' }, /workers needs target=.*api, postgres/],
    [{ vary: 'rate', target: 'client' }, /Choose from: clients, api, postgres, clients > api/],
    [{ vary: 'rate' }, /at least two different values. Each must be a number from 0/],
    [{ vary: 'rate', values: '1 many' }, /"many" is not a number from 0 to/],
    [{ vary: 'rate', values: '1 9999999' }, /"9999999" is not a number from 0 to/],
    [{ vary: 'rate', values: '1 '.repeat(25) }, /25 items. The limit is 24/],
    [{ vary: 'rate', values: '90 100', time: '20h' }, /would exceed the limit of/],
    [{ vary: 'speed', values: '1 2' }, /cannot be swept/],
  ] as const)
    it(`explains the error in ${JSON.stringify(attributes)}`, async () => {
      const story = await storyOf('system', { scenario: 'retry-storm' });
      assert.match(await plot(attributes, story).then(() => 'accepted', String), message);
    });
});

describe('a varied setting', () => {
  const find = (story: Story, name: string, target = '') =>
    findParameter(story, story.concept.forSystem?.targets && targets, { attribute: 'name', name, target });

  it('parses values in common formats', async () => {
    const story = await storyOf('system', { scenario: 'retry-storm' });
    for (const [name, written, values] of [
      ['rate', '50,100,150', [50, 100, 150]],
      ['Rate', '50/s, 100 rps, 1k', [50, 100, 1000]],
      ['rate', '0,5 1,5', [0.5, 1.5]],
      ['timeout', '500 ms 1,5 s never', [500, 1500, Infinity]],
      ['errors', '[1 %, 10%]', [0.01, 0.1]],
    ] as const)
      assert.deepEqual(parseValues(find(story, name, 'Clients'), written), values);
  });

  it('either parses random text or rejects it with BadAttribute', async () => {
    const story = await storyOf('system', { scenario: 'retry-storm' });
    const random = Stream.named(1, 'values');
    const pieces = [...'0159 ,;.%-[]"k>=', 'ms', '/s', 'never', 'api', 'clients.rate=', '__proto__', 'api>postgres.'];
    const parameter = find(story, 'timeout', 'api>postgres');
    for (let round = 0; round < 300; round++) {
      const text = Array.from({ length: 6 }, () => pieces[Math.floor(random.next() * pieces.length)]).join('');
      assert.equal(systemOf({ ...story.recipe.settings, overrides: text }).config.nodes.length, 3, text);
      try {
        assert.ok(
          parseValues(parameter, text).every((value) => Number(value) >= 1),
          text,
        );
      } catch (error) {
        if (!(error instanceof BadAttribute)) throw error;
      }
    }
  });

  it('can be set on every part and link, and only `rate` and `users` affect the default load', async () => {
    const story = await storyOf('system', { flow: 'Web App > redis, postgres' });
    const rate = find(story, 'rate');
    for (const { names, parameters } of targets(story.recipe.settings))
      for (const parameter of parameters.filter((each) => unitOf(each) || each.spec.kind === 'boolean')) {
        const { spec } = parameter;
        const value = spec.kind === 'boolean' || Math.max(1, ('min' in spec && spec.min) || 0);
        const { settings } = withValue(story, parameter, value).recipe;
        assert.equal(parameter.read(settings), value, `${names[0]} ${parameter.name}`);
        if (!/^(rate|users)$/.test(parameter.name)) assert.equal(rate.read(settings), rate.read(story.recipe.settings));
      }
  });

  for (const slug of slugs)
    it(`of ${slug} has a slider range with a step at the initial value`, async () => {
      const story = await storyOf(slug);
      for (const parameter of Object.entries(story.concept.settings)
        .map(([name, spec]) => find(story, spec.attribute ?? name))
        .filter(unitOf)) {
        const initial = Number(parameter.read(story.recipe.settings));
        const { min, max, step, stops } = rangeOf(parameter, initial, { min: '', max: '', step: '' });
        const steps = (initial - min) / step;
        assert.ok(stops?.includes(initial) ?? Math.abs(steps - Math.round(steps)) < 1e-6, `${slug} ${parameter.name}`);
        assert.ok((max - min) / step <= 500);
      }
    });
});
