/** Tests when a diagram swings its camera. */
import { sendKeys } from '@web/test-runner-commands';
import { assert } from '../../../../test/assert.ts';
import { HandFrames } from '../../../../test/base/frames.ts';
import { DsToy } from '../../../../test/base/toy.ts';
import { emulateMedia, tapOrClick } from '../../../../test/driver.ts';
import { until } from '../../../../test/until.ts';
import { SharedRenderer } from '../../../scene/webgl/index.ts';
import { define } from '../page/define.ts';
import { Page } from '../page/page.ts';
import { chooseView } from '../page/view-choice.ts';

const frames = new HandFrames();
const page = new Page(document, async (clock) => new SharedRenderer(document, clock, () => true), frames);
define(
  'ds-swung',
  class extends DsToy {
    static override page = () => page;
  },
);

const box = document.createElement('div');
box.style.width = '320px';
const isIn3d = (figure: DsToy): boolean => figure.shadowRoot!.querySelector('.in-3d') !== null;
const hasSwing = new WeakSet<object>();

/** Waits until a diagram is in 3D, and the code of its swing has arrived. */
async function goLive(figure: DsToy): Promise<void> {
  await until(() => (frames.pass(1, 0), isIn3d(figure) && hasSwing.has(figure)), '3D and the swing');
}

async function show(attributes: string, after = ''): Promise<DsToy> {
  box.innerHTML = `<ds-swung id="toy" paused ${attributes}></ds-swung>${after}`;
  document.body.prepend(box);
  const figure = box.firstElementChild as DsToy;
  const { addController } = figure;
  figure.addController = (controller) => {
    if ('isAsked' in controller) hasSwing.add(figure);
    addController.call(figure, controller);
  };
  await until(() => (frames.pass(1, 0), figure.engine.visibility.state.visible), 'the diagram');
  return figure;
}

/** How far the camera turns in each of some frames of 200 ms. */
function watch(figure: DsToy, count = 25): number[] {
  const azimuth = () => figure.engine.stage.shots.last!.pose?.azimuth ?? 0;
  const from = azimuth();
  return Array.from({ length: count }, () => (frames.pass(1, 200), Math.abs(Math.round(azimuth() - from))));
}

async function playing(attributes = '', after = ''): Promise<DsToy> {
  const figure = await show(attributes, after);
  await goLive(figure);
  figure.play();
  return figure;
}

describe('the swing of a diagram', () => {
  afterEach(async () => {
    box.remove();
    document.documentElement.removeAttribute('data-ds-view');
    sessionStorage.removeItem('ds-elements:view');
    await emulateMedia({ reducedMotion: 'no-preference' });
  });
  after(async () => ((await page.renderer()) as SharedRenderer).dispose());

  it('comes with its first playback in 3D, and not before', async () => {
    const figure = await show('');
    await goLive(figure);
    assert.equal(Math.max(...watch(figure)), 0);
    figure.play();
    const angles = watch(figure);
    assert.deepEqual([Math.max(...angles), angles.at(-1)], [12, 0]);
  });

  it('comes when the reader chooses 3D, after which the diagram rests', async () => {
    chooseView(document, '2d');
    const figure = await show('');
    chooseView(document, '3d');
    await goLive(figure);
    const angles = watch(figure);
    assert.deepEqual([Math.max(...angles), angles.at(-1), frames.asked], [12, 0, 0]);
  });

  for (const [name, press] of [
    ['a key', () => sendKeys({ press: 'Shift' })],
    ['a tap beside the diagram', () => tapOrClick({ x: 400, y: 20 })],
  ] as const)
    it(`is stopped by ${name}`, async () => {
      const figure = await playing();
      const angle = watch(figure, 7).at(-1)!;
      await press();
      watch(figure, 4);
      assert.deepEqual([angle > 3, figure.engine.stage.shots.last!.pose?.azimuth ?? 0], [true, 0]);
    });

  it('is left out with camera="still"', async () => {
    assert.equal(Math.max(...watch(await playing('camera="still"'))), 0);
  });

  it('is left out with reduced motion', async () => {
    await emulateMedia({ reducedMotion: 'reduce' });
    assert.equal(Math.max(...watch(await playing())), 0);
  });

  it('is left out in a reading step', async () => {
    const figure = await show('', '<p data-ds-for="toy" data-ds-time="0s">A step.</p>');
    await goLive(figure);
    box.querySelector('p')!.focus();
    await until(() => (frames.pass(1, 0), figure.engine.session.step !== null), 'the step');
    figure.play();
    assert.deepEqual([Math.max(...watch(figure)), figure.playing], [0, true]);
  });

  it('is in neither an image nor a printed page', async () => {
    const figure = await playing();
    assert.equal(watch(figure, 12).at(-1), 12);
    const image = async () => (await figure.toImage({ type: 'svg' })).text();
    const meanwhile = await image();

    dispatchEvent(new Event('beforeprint'));
    const { pose } = figure.engine.stage.shots.last!;
    dispatchEvent(new Event('afterprint'));
    assert.deepEqual([pose, await image()], [undefined, meanwhile]);
  });
});
