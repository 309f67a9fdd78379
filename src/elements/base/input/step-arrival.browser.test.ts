import { setViewport } from '@web/test-runner-commands';
import { assert } from '../../../../test/assert.ts';
import { emulateMedia } from '../../../../test/driver.ts';
import { pairs } from '../../../../test/sample.ts';
import { frames, observersReported, until } from '../../../../test/until.ts';
import { restAtStep } from '../../../editor/preview/frame/steps.ts';
import type { Diagram } from '../../../preview/story-lines.ts';
import '../../raft-cluster/ds-raft-cluster.ts';
import type { DsRaftCluster } from '../../raft-cluster/ds-raft-cluster.ts';
import '../../steps/ds-steps.ts';

const raft = (id: string): string =>
  `<ds-raft-cluster id="${id}" view="2d" scenario="none" nodes="3" client-rate="0" minimal>Raft</ds-raft-cluster>`;
const step = (id: string, from: number): string =>
  `<p data-ds-for="${id}" data-ds-time="${from}ms" data-ds-until="${from + 20}ms">Text <a href="#${id}">Replay</a></p>`;

const layouts = {
  'one diagram': `<ds-steps>${raft('a')}${step('a', 60)}${step('a', 200)}</ds-steps>`,
  scenes: `<ds-steps><figure>${raft('a')}${raft('b')}</figure>${step('a', 60)}${step('b', 200)}</ds-steps>`,
};

describe('the first reading step', () => {
  let page: HTMLElement;
  const diagram = () => page.querySelector<DsRaftCluster>('#a')!;
  const played = () => until(() => diagram().currentTime === 80, 'the end of the step');

  async function openBelow(html: string, above: string): Promise<void> {
    page.innerHTML = `<div style="height:${above}"></div>${html}<div style="height:200vh"></div>`;
    await until(() => diagram().engine?.session.stepDriver.isInStep === true, 'the step');
    await diagram().ready;
    await observersReported();
  }

  async function expectStartingState(): Promise<void> {
    await frames(5);
    assert.deepEqual([diagram().currentTime, diagram().paused], [60, true]);
  }

  beforeEach(() => void (page = document.body.appendChild(document.createElement('div'))));

  afterEach(async () => {
    page.remove();
    scrollTo(0, 0);
    await emulateMedia({ reducedMotion: 'no-preference' });
  });

  after(() => setViewport({ width: 800, height: 600 }));

  const sizes = [
    [1440, 900],
    [390, 664],
  ] as const;
  for (const [[name, html], [width, height]] of pairs(Object.entries(layouts), sizes, 'step arrival'))
    it(`holds its starting state until the reader arrives, with ${name} at ${width} px`, async () => {
      await setViewport({ width, height });
      await openBelow(html, '85vh');
      await expectStartingState();
      page.querySelector('ds-steps')!.scrollIntoView();
      await played();
    });

  it('waits while its pane is below the window', async () => {
    await setViewport({ width: 1440, height: 900 });
    const pane = `<div style="height:500px;overflow:auto">${layouts['one diagram']}<div style="height:200vh"></div></div>`;
    await openBelow(pane, '105vh');
    await expectStartingState();
    scrollTo(0, 120);
    await observersReported();
    await expectStartingState();
    page.children[1]!.scrollIntoView();
    await played();
  });

  describe('on a page that cannot scroll it to the reading line', () => {
    const short = `<div style="height:560px">${raft('a')}</div>${step('a', 60)}`;

    before(() => setViewport({ width: 800, height: 900 }));

    it('plays at once if its text and its diagram are in view', async () => {
      page.innerHTML = short;
      await played();
      assert.ok(page.querySelector('p')!.getBoundingClientRect().top > innerHeight * 0.6);
    });

    for (const [what, above] of [
      ['they come', '85vh'],
      ['its text comes', '400px'],
    ] as const)
      it(`plays when ${what} into view without any scrolling`, async () => {
        await openBelow(short, above);
        await expectStartingState();
        page.firstElementChild!.remove();
        await played();
      });

    it('plays when the reader asks for it', async () => {
      await openBelow(short, '400px');
      await expectStartingState();
      page.querySelector('a')!.click();
      await played();
    });

    async function expectRestAfterArrival(timeMs: number): Promise<void> {
      page.firstElementChild!.remove();
      await observersReported();
      await frames(5);
      assert.deepEqual([diagram().currentTime, diagram().paused], [timeMs, true]);
    }

    it('does not run past its end if it was played before the reader arrived', async () => {
      await openBelow(short, '400px');
      diagram().play();
      await played();
      await expectRestAfterArrival(80);
    });

    it('does not play if the reader turns motion off before arriving', async () => {
      await openBelow(short, '400px');
      await emulateMedia({ reducedMotion: 'reduce' });
      await until(() => !diagram().engine!.session.stepDriver.plays, 'the preference');
      await expectRestAfterArrival(60);
    });

    it('still plays after the page was printed', async () => {
      await openBelow(short, '85vh');
      for (const type of ['beforeprint', 'afterprint']) dispatchEvent(new Event(type));
      await expectStartingState();
      page.firstElementChild!.remove();
      await played();
    });

    it('still plays after another step was added', async () => {
      await openBelow(short, '400px');
      page.lastElementChild!.insertAdjacentHTML('afterend', step('a', 200));
      diagram().engine!.readingSteps.refresh();
      await expectStartingState();
      page.firstElementChild!.remove();
      await played();
    });

    it('rests on its end when the editor goes to it', async () => {
      await openBelow(short, '400px');
      await restAtStep(diagram() as unknown as Diagram, 0);
      assert.deepEqual([diagram().currentTime, diagram().paused], [80, true]);
    });
  });
});
