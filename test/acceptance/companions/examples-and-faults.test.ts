/** Values and charts say what their diagram says: they include its fault, and mark its example numbers. */
import { openedTag } from '../subjects/tags.ts';
import { FakeMachine } from '../../../src/cli/testing.ts';
import { readPage } from '../../../src/document/source/page.ts';
import { readValue } from '../../../src/document/source/values.ts';
import { readChart } from '../../../src/elements/chart/chart.poster.ts';
import { isPlaceholder, textAcross } from '../../../src/story/answers/values.ts';
import { momentOf } from '../../../src/story/moment.ts';
import { startRun } from '../../../src/story/story.ts';
import type { Story } from '../../../src/story/story.ts';
import { readoutFact } from '../../../src/story/text/step-readout.ts';
import { assert } from '../../assert.ts';

async function plotted(story: Story, attributes: Record<string, string>) {
  const request = { stories: [story], attributes: new Map(Object.entries(attributes)), nowMs: 0, text: story.text };
  const chart = await readChart(request);
  chart.work(() => true);
  return chart.view();
}

async function pageOf(markup: string) {
  const page = await readPage('page.html', new FakeMachine({ 'page.html': markup }));
  const diagram = [...page.diagrams.values()][0]!;
  const run = startRun(diagram.story);
  run.seek(3000);
  return { page, diagram, moment: momentOf(diagram.story, run), value: page.root.querySelector('ds-value')! };
}

describe('a sweep of a load-balancer', () => {
  const sweep = { name: 'failed', vary: 'health-interval', values: '200ms 1s 4s', seeds: '1' };

  it('includes the fault of its diagram', async () => {
    const { diagram } = await pageOf('<ds-load-balancer fault="crash b2"></ds-load-balancer>');
    const { series, note } = await plotted(diagram.story, sweep);
    const failures = series[0]!.points.map(({ y }) => y!);

    assert.ok(failures[0]! < failures.at(-1)!, failures.join());
    assert.ok(!note.includes('not included'), note);
  });

  it('measures the undisturbed system without one', async () => {
    for (const attributes of ['fault="none"', 'scenario="health-checks"']) {
      const { series } = await plotted((await openedTag('load-balancer', attributes)).story, sweep);
      assert.deepEqual([...new Set(series[0]!.points.map(({ y }) => y))], [0]);
    }
  });
});

describe('a number of a system', () => {
  const rate = '<ds-node name="users" rate="50"></ds-node>';
  const numbers = `${rate}<ds-node name="api" time="5ms"></ds-node>`;
  const system = (children: string, name = 'p99', fallback = '') =>
    pageOf(
      `<ds-system id="a" flow="users > api" until="4s">${children}</ds-system><ds-value for="a" name="${name}" time="3s">${fallback}</ds-value>`,
    );

  for (const [what, children, name, isExample] of [
    ['no numbers', '', 'p99', true],
    ['no numbers', '', 'ready.api', false],
    ['a rate', rate, 'requestsPerSecond', false],
    ['a rate', rate, 'p99', true],
    ['a rate and a time', numbers, 'p99', false],
    ['a rate and a time', numbers, 'capacity', true],
    ['a rate and a time', numbers, 'utilisation.api', true],
    ['a load that its default workers cannot carry', numbers.replace('5ms', '500ms'), 'p99', true],
  ] as const)
    it(`${isExample ? 'is' : 'is not'} marked as an example for ${name} with ${what}`, async () => {
      const { page, diagram, moment, value } = await system(children, name);
      const said = (await readValue(value, diagram, page))(moment);
      const { title } = await plotted(diagram.story, { name });

      assert.match(said, /^\d/);
      assert.deepEqual([said.endsWith(' (example)'), title.endsWith(' (example)')], [isExample, isExample]);
    });

  it('is marked in the readout of a step, and in an answer that a command fills in', async () => {
    const { diagram, moment, value } = await system('', 'p99', '1 ms (example)');
    const { concept, story } = diagram;
    const measured = {
      readouts: concept.readouts(moment),
      measures: concept.measures!,
      text: story.text,
      nameOf: moment.name,
      idOf: (name: string) => name,
    };

    assert.match(readoutFact({ name: 'p99', label: 'Slowest' }, measured).value, /^\d+\sms \(example\)$/);
    assert.match(textAcross(value, [{ measured }])!, /^\d+\sms \(example\)$/);
    assert.ok(isPlaceholder(value, story.text), 'the next run of the command can correct it');
  });
});
