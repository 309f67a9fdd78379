/** A height that the page sets hides neither the picture, nor the bar, nor a panel. */
import { setViewport } from '@web/test-runner-commands';
import { assert } from '../../assert.ts';
import { emulateMedia } from '../../driver.ts';
import { pairs } from '../../sample.ts';
import { observersReported } from '../../until.ts';
import { clear, inside, show, until } from '../support.ts';
import type { Figure } from '../support.ts';

const ring = (style = '', attributes = 'servers="4" vnodes="8"'): string =>
  `<ds-hash-ring ${attributes} paused view="2d" style="${style}"></ds-hash-ring>`;
const boxed = (style: string, content = ring()): string => `<div style="${style}">${content}</div>`;
const open = (markup: string): Promise<Figure> => show(`${markup}<p style="height:100vh">The post goes on.</p>`, 358);

const find = (figure: Figure, selector: string) => inside(figure).querySelector<HTMLElement>(selector)!;
const boxOf = (element: Element): DOMRect => element.getBoundingClientRect();

async function openPanel(figure: Figure, opener: string): Promise<HTMLElement> {
  find(figure, opener).click();
  await until(() => find(figure, '.sheet') !== null, 'the panel');
  await observersReported();
  return find(figure, '.sheet');
}

async function closePanel(figure: Figure): Promise<void> {
  find(figure, '.sheet .close').click();
  await until(() => find(figure, '.sheet') === null, 'the closed panel');
  await observersReported();
}

const openers = ['.node', '.more-button'];

/** Checks that each panel opens below the bar and inside `box`, and gives its room back. */
async function tryPanels(figure: Figure, box: Element, pressed = openers): Promise<void> {
  const height = figure.offsetHeight;
  for (const opener of pressed) {
    const panel = boxOf(await openPanel(figure, opener));
    assert.ok(panel.top >= boxOf(find(figure, '.controls')).bottom - 1, 'the picture and the bar are free');
    assert.ok(panel.height >= 120 && panel.bottom <= boxOf(box).bottom + 1, 'the panel is whole');
    await closePanel(figure);
    assert.equal(figure.offsetHeight, height);
  }
}

describe('a diagram on a phone', () => {
  before(() => emulateMedia({ reducedMotion: 'reduce' }));
  before(() => setViewport({ width: 390, height: 664 }));
  after(() => emulateMedia({ reducedMotion: 'no-preference' }));
  after(() => setViewport({ width: 800, height: 600 }));
  afterEach(clear);

  for (const [style, opener] of pairs(['height:360px', 'max-height:360px'], openers, 'own heights'))
    it(`grows for the panel of ${opener}, which would cover its picture, given ${style}`, async () => {
      const figure = await open(ring(style));
      await tryPanels(figure, figure, [opener]);
    });

  it('does not give the height of a panel to a chart that had no room', async () => {
    const figure = await open('<ds-system scenario="retry-storm" paused view="2d" style="height:360px"></ds-system>');
    const chart = find(figure, 'slot[name=strip] > *');
    await until(() => chart.offsetHeight === 0, 'the chart to give way');
    await openPanel(figure, '.more-button');
    await observersReported();
    assert.deepEqual([figure.offsetHeight > 360, chart.offsetHeight], [true, 0]);
  });

  const clipping = [
    'height:560px;overflow:clip',
    'height:420px;overflow:hidden;border-radius:12px',
    'height:420px;overflow:hidden;transition:all 1s',
    'max-height:420px;overflow:hidden',
  ];
  for (const [style, opener] of pairs(clipping, openers, 'clipping parents'))
    it(`keeps its bar and the panel of ${opener} inside a parent with ${style}`, async () => {
      const figure = await open(boxed(style));
      assert.ok(boxOf(find(figure, '.controls')).bottom <= boxOf(figure.parentElement!).bottom);
      await tryPanels(figure, figure.parentElement!, [opener]);
    });

  it('keeps its panels inside a clipping box that has other content too', async () => {
    const figure = await open(boxed('height:560px;overflow:clip', `<div>A heading</div>${boxed('')}`));
    await tryPanels(figure, figure.parentElement!.parentElement!);
  });

  for (const style of ['height:340px', 'max-height:340px'])
    it(`stays inside a parent with ${style}, and closes the inspector to show what Crash did`, async () => {
      const figure = await open(boxed(style));
      await openPanel(figure, '.node');
      assert.equal(figure.offsetHeight, 340);
      find(figure, '.inspector .tiles button').click();
      await until(() => find(figure, '.inspector') === null, 'the closed inspector', 300);
      assert.ok(figure.snapshot().actions.some(({ action, by }) => action === 'crash' && by === 'user'));
    });

  let usual: number | undefined;
  for (const [name, style] of Object.entries({
    'is closed': 'height:0',
    'has an automatic height': '',
    'is opening': 'height:250px;transition:height 1s',
    'is opened by keyframes': 'animation:unfold 1s -0.5s linear paused',
    'is open up to a greatest height': 'max-height:900px;transition:all 1s',
  }))
    it(`is not squeezed by an accordion that ${name}`, async () => {
      usual ??= (await open(ring())).offsetHeight;
      clear();
      const keyframes = '<style>@keyframes unfold { from { height: 0 } to { height: 500px } }</style>';
      const figure = await open(keyframes + boxed(`overflow:hidden;${style}`));
      assert.equal(figure.offsetHeight, usual);
      figure.parentElement!.style.cssText = 'overflow:hidden;height:220px;max-height:220px';
      assert.equal(figure.offsetHeight, usual);
    });
});
