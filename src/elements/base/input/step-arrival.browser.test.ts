import { setViewport } from '@web/test-runner-commands';
import { assert } from '../../../../test/assert.ts';
import { frames, observersReported, until } from '../../../../test/until.ts';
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

  afterEach(() => {
    page.remove();
    scrollTo(0, 0);
  });

  after(() => setViewport({ width: 800, height: 600 }));

  for (const [name, html] of Object.entries(layouts))
    for (const [width, height] of [
      [1440, 900],
      [390, 664],
    ] as const)
      it(`holds its starting state until the reader arrives, with ${name} at ${width} px`, async () => {
        await setViewport({ width, height });
        await openBelow(html, '85vh');
        await expectStartingState();
        page.querySelector('ds-steps')!.scrollIntoView();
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

    it('plays when they come into view without any scrolling', async () => {
      await openBelow(short, '85vh');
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
  });
});
