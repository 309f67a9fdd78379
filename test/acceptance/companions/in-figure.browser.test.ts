/** A chart or sequence diagram as the child of a figure. */
import '../../../src/elements/chart/ds-chart.ts';
import '../../../src/elements/raft-cluster/ds-raft-cluster.ts';
import '../../../src/elements/sequence/ds-sequence.ts';
import type { DsChart } from '../../../src/elements/chart/ds-chart.ts';
import type { DsRaftCluster } from '../../../src/elements/raft-cluster/ds-raft-cluster.ts';
import { assert } from '../../assert.ts';
import { clear, frames, put, until } from '../support.ts';

async function show(child: string) {
  const markup = `<ds-raft-cluster scenario="heartbeats" view="2d" readout="term: Round" paused>${child}</ds-raft-cluster>`;
  const figure = put(markup, 358).firstElementChild as DsRaftCluster;
  const strip = figure.firstElementChild as DsChart;
  await Promise.all([figure.ready, strip.ready]);
  const svg = strip.shadowRoot!.querySelector('svg')!;
  const shows = (words: string): Promise<void> => until(() => svg.textContent!.includes(words), words);
  const press = (key: string): boolean =>
    strip.shadowRoot!.querySelector('input')!.dispatchEvent(new KeyboardEvent('keydown', { key }));
  await until(() => svg.textContent !== '' && figure.shadowRoot!.querySelector('[role=switch]') !== null, 'the figure');
  const flip = (): void => figure.shadowRoot!.querySelector<HTMLElement>('[role=switch]')!.click();
  return { figure, strip, svg, shows, press, flip };
}

describe('inside a figure', () => {
  afterEach(clear);

  for (const [child, height] of [
    ['<ds-sequence></ds-sequence>', 176],
    ['<ds-chart name="term"></ds-chart>', 148],
  ] as const)
    it(`${child} seeks within the story, rests at its end, and follows free play`, async () => {
      const { figure, strip, svg, press } = await show(child);
      const openMs = figure.currentTime;
      press('End');
      await until(() => figure.currentTime > openMs, 'the ending');
      await frames(10);
      let changes = 0;
      new MutationObserver(() => (changes += 1)).observe(svg, { subtree: true, attributes: true, childList: true });
      await frames(10);
      assert.equal(changes, 0);
      assert.ok(figure.act('crash', 'n2').ok);
      await figure.seek(figure.currentTime + 300);
      await until(() => /is down|down.*down/.test(svg.textContent!), 'both faults');
      press('Home');
      await until(() => figure.currentTime === openMs, 'the opening');
      assert.equal(strip.offsetHeight, height);
    });

  it('a chart keeps the run from before the switch, until it is switched back', async () => {
    const { strip, svg, shows, flip } = await show('<ds-chart name="term"></ds-chart>');
    await shows('Round');
    flip();
    await until(() => /previous ?run/.test(svg.textContent!), 'the name of the faint line, which may wrap');
    flip();
    await until(() => !svg.querySelector('.ghost'), 'the first run alone');
    assert.equal(strip.offsetHeight, 148);
  });
});
