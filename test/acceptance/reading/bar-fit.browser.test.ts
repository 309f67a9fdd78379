/** The bar is one row, whatever the width of the font. Letter spacing stands in for fonts that may not be installed. */
import { assert } from '../../assert.ts';
import { emulateMedia } from '../../driver.ts';
import { observersReported } from '../../until.ts';
import { clear, inside, show, until } from '../support.ts';
import type { Figure } from '../support.ts';

const find = (figure: Figure, selector: string) => inside(figure).querySelector<HTMLElement>(selector)!;
const boxOf = (element: Element): DOMRect => element.getBoundingClientRect();
const shown = (figure: Figure, selector: string): HTMLElement[] =>
  [...inside(figure).querySelectorAll<HTMLElement>(selector)].filter((each) =>
    each.checkVisibility({ visibilityProperty: true }),
  );

async function open(tag: string, width: number, spacing = 0, attributes = ''): Promise<Figure> {
  const style = `<style>::part(controls) { letter-spacing: ${spacing}px }</style>`;
  const figure = await show(`${style}<ds-${tag} ${attributes} view="2d" paused></ds-${tag.split(' ')[0]}>`, width);
  await until(() => find(figure, '.root').lang === (figure.lang || 'en'), 'the translation');
  await observersReported();
  return figure;
}

function assertOneRow(figure: Figure): void {
  const bar = boxOf(find(figure, '.controls'));
  assert.equal(bar.height, 54);
  const buttons = shown(figure, '.controls button').sort((a, b) => boxOf(a).left - boxOf(b).left);
  let edge = bar.left;
  for (const button of buttons) {
    assert.ok(boxOf(button).left >= edge - 0.5, `"${button.textContent.trim()}" is clear of the button before it`);
    assert.ok(button.scrollWidth <= button.clientWidth + 1, `"${button.textContent.trim()}" is whole`);
    edge = boxOf(button).right;
  }
  assert.ok(edge <= bar.right - 8, 'the last button is inside the bar');
}

describe('the bar on a phone', () => {
  afterEach(clear);

  it('keeps short values wide enough for a finger in a narrow font', async () => {
    const figure = await open('replication', 288, -2);
    assert.ok(boxOf(find(figure, '.pair')).width >= 100);
    for (const value of shown(figure, '.pair button')) assert.ok(boxOf(value).width >= 44);
  });

  for (const tag of ['message-queue', 'load-balancer algorithm="least-connections"'])
    it(`wraps the switch of <ds-${tag}> before the scrubber gets short`, async () => {
      const figure = await open(tag, 358);
      assert.ok(boxOf(find(figure, '.scrubber')).width >= 80, `${boxOf(find(figure, '.scrubber')).width} px`);
      assertOneRow(figure);
    });

  it('fits long values in a wide font', async () => {
    const figure = await open('hash-ring algorithm="rendezvous"', 288);
    // The switch is made 12 px too wide for its room, whichever font it has.
    const room = boxOf(find(figure, '.scrubber')).width - 24;
    const spacing = find(figure, '.controls').dataset['fit'] ? 0 : (room + 12) / 'RendezvousModulo'.length;
    clear();
    assertOneRow(await open('hash-ring algorithm="rendezvous"', 288, spacing));
  });

  it('keeps its height before it has been measured for a new width', async () => {
    const figure = await open('raft-cluster scenario="none" time="1s"', 1000);
    figure.parentElement!.style.width = '320px';
    assert.equal(find(figure, '.controls').offsetHeight, 54);
  });

  for (const state of ['paused', 'playing'])
    it(`takes a second row if its text becomes very large while it is ${state}`, async () => {
      const figure = await open('hash-ring algorithm="rendezvous"', 328);
      if (state === 'playing') figure.play();
      await observersReported();
      figure.style.setProperty('--ds-type', '2');
      const hasTwoRows = () => boxOf(find(figure, '.more-button')).top >= boxOf(find(figure, '.play')).bottom;
      await until(hasTwoRows, 'the second row');
      assert.equal(figure.playing, state === 'playing');
      assert.ok(boxOf(find(figure, '.pair')).right <= boxOf(figure).right);
    });

  describe('with reduced motion', () => {
    before(() => emulateMedia({ reducedMotion: 'reduce' }));
    after(() => emulateMedia({ reducedMotion: 'no-preference' }));

    for (const [tag, width, attributes] of [
      ['hash-ring algorithm="rendezvous"', 328, ''],
      ['hash-ring algorithm="rendezvous"', 288, 'dir="rtl"'],
      ['load-balancer weights="5 3 1"', 328, 'lang="de"'],
      ['hash-ring scenario="virtual-nodes"', 288, 'lang="de"'],
      ['cap-theorem', 288, ''],
    ] as const)
      it(`fits <ds-${tag} ${attributes}> at ${width} px, and leaves the steps that it hides to the menu`, async () => {
        const figure = await open(tag, width, 0.5, attributes);
        assertOneRow(figure);

        find(figure, '.more-button').click();
        await until(() => shown(figure, '.more').length > 0, 'the menu');
        assert.deepEqual([shown(figure, 'button.back').length, shown(figure, 'button.forward').length], [1, 1]);
        const time = figure.currentTime;
        shown(figure, 'button.back')[0]!.click();
        await until(() => figure.currentTime < time, 'the previous caption');
      });

    it('takes its step buttons back when it has room again', async () => {
      const figure = await open('hash-ring algorithm="rendezvous"', 288);
      assert.ok(shown(figure, '.by-caption').length < 2);
      figure.parentElement!.style.width = '440px';
      await until(() => shown(figure, '.by-caption').length === 2, 'both step buttons');
      assertOneRow(figure);
    });
  });
});
