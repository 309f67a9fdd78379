/** Tests when the 3D view is used, and that it recovers from context loss. */
import { assert } from '../../../../test/assert.ts';
import { expectConsole } from '../../../../test/console.ts';
import { needs } from '../../../../test/driver.ts';
import { until } from '../../../../test/until.ts';
import type { SharedRenderer } from '../../../scene/webgl/index.ts';
import { define } from '../page/define.ts';
import { Page } from '../page/page.ts';
import { HandFrames, TimedFrames } from '../../../../test/base/frames.ts';
import { DsToy } from '../../../../test/base/toy.ts';

const frames = new HandFrames();
const page = new Page(
  document,
  (clock) => import('../../../scene/webgl/index.ts').then((webgl) => new webgl.SharedRenderer(document, clock)),
  frames,
);

/** Plays only when the test advances frames. */
class DsPlayed extends DsToy {
  static override page(): Page {
    return page;
  }
}
define('ds-toy', DsToy);
define('ds-played', DsPlayed);

const surfaces = (figure: DsToy): string[] =>
  [...figure.shadowRoot!.querySelector('.canvas')!.children].map(({ localName }) => localName);
const isLive = (figure: DsToy): boolean => surfaces(figure).includes('div');

async function show(markup: string): Promise<DsToy> {
  const box = document.createElement('div');
  box.innerHTML = markup;
  document.body.prepend(box);
  const figure = box.firstElementChild as DsToy;
  await figure.ready;
  return figure;
}

describe('the 3D view', () => {
  afterEach(() => document.body.firstElementChild?.remove());

  it('is not loaded without a GPU until the author sets view="3d"', async function () {
    await needs(this, 'the name of the renderer');
    const figure = await show('<ds-toy paused></ds-toy>');
    await until(() => figure.matches(':state(fallback)'), 'the flat picture');
    assert.deepEqual(surfaces(figure), ['svg']);
    assert.equal(
      performance.getEntriesByType('resource').some(({ name }) => /scene\/webgl/.test(name)),
      false,
      'its code is not even fetched',
    );
    figure.view = '3d';
    await until(() => isLive(figure) && !figure.matches(':state(fallback)'), 'the picture in 3D');
  });

  it('recovers from repeated context loss during playback, without an empty frame', async () => {
    const figure = await show('<ds-played style="width: 240px"></ds-played>');
    const renderer = (await page.renderer()) as SharedRenderer;
    const seen: string[] = [];
    const look = (): void => {
      frames.pass(1);
      seen.push(surfaces(figure)[0] ?? 'nothing');
    };
    for (let times = 1; times <= 5; times++) {
      await until(() => {
        look();
        return isLive(figure);
      }, `3D before loss ${times}`);
      const loser = renderer.loser!;
      loser.loseContext();
      assert.ok(figure.playing);
      // The frame runs before the context loss event fires.
      look();
      assert.deepEqual(surfaces(figure), ['svg']);
      await until(() => renderer.isLost, 'the news of it');
      // The browser ignores the request until it has dispatched its own event.
      await until(() => {
        look();
        if (renderer.isLost) loser.restoreContext();
        return !renderer.isLost;
      }, 'a restored context');
    }
    await until(() => {
      look();
      return isLive(figure);
    }, '3D after the last');
    assert.ok(!seen.includes('nothing'));
    assert.equal(figure.matches(':state(fallback)'), false);
  });

  it('keeps only three distant canvases on a long page, prints the others, and draws them again before they are in view', async () => {
    const figure = await show('<ds-played paused style="position: absolute; width: 240px"></ds-played>'.repeat(5));
    const box = figure.parentElement!;
    const figures = [...box.children] as DsToy[];
    // A short post keeps all its drawings, so these tags make the page a long one.
    box.insertAdjacentHTML('beforeend', '<ds-later hidden></ds-later>'.repeat(8));
    const renderer = (await page.renderer()) as SharedRenderer;
    const hasCanvases = async (top: string, count: number) => {
      box.style.cssText = `position: absolute; top: ${top}`;
      await until(() => (frames.pass(1), figures.filter(isLive).length === count), `${count} canvases at ${top}`);
    };
    await hasCanvases('0', 5);
    const canvases = figures.map(({ shadowRoot }) => shadowRoot!.querySelector('canvas')!);
    let events = 0;
    box.addEventListener('ds-ready', () => (events += 1));
    await hasCanvases('400vh', 3);
    assert.deepEqual([canvases.filter(({ width }) => width === 0).length, renderer.info.painters], [2, 3]);
    await hasCanvases('200vh', 5);
    await hasCanvases('400vh', 3);
    dispatchEvent(new Event('beforeprint'));
    for (const { shadowRoot } of figures) assert.ok(shadowRoot!.querySelector('.canvas svg path'));
    dispatchEvent(new Event('afterprint'));
    await hasCanvases('0', 5);
    assert.equal(events, 0);
  });

  it('keeps its canvas when a script moves it', async () => {
    const figure = await show('<ds-played paused></ds-played>');
    await until(() => (frames.pass(1), isLive(figure)), '3D');
    const canvas = figure.shadowRoot!.querySelector('canvas');
    figure.parentElement!.append(figure);
    await until(() => figure.engine.visibility.state.visible, 'the report');
    assert.ok(figure.shadowRoot!.querySelector('canvas') === canvas);
  });

  it('is drawn once more at full resolution when it is paused or ends after a busy moment', async () => {
    const busyFrames = new HandFrames();
    const { SharedRenderer } = await import('../../../scene/webgl/index.ts');
    const busyPage = new Page(document, async (clock) => new SharedRenderer(document, clock, () => true), busyFrames);
    define(
      'ds-busy',
      class extends DsToy {
        static override page = () => busyPage;
      },
    );
    // An enlarged page has a resolution to give up.
    const figure = await show('<ds-busy until="60s" style="width: 240px; scale: 2"></ds-busy>');
    const sharpness = async (): Promise<number> => {
      const canvas = figure.shadowRoot!.querySelector('canvas')!;
      return (await createImageBitmap(canvas)).width / parseFloat(canvas.style.inlineSize);
    };
    await until(() => (busyFrames.pass(1), isLive(figure)), '3D');

    for (const stop of [() => figure.pause(), () => figure.seek(59_999)]) {
      figure.play();
      for (let at = 0; at < 25; at += 1) {
        figure.engine.stage.looksChanged();
        busyFrames.pass(1, 200);
      }
      assert.deepEqual([figure.playing, await sharpness()], [true, 1]);
      void stop();
      await until(() => (busyFrames.pass(1, 200), !figure.playing && busyFrames.asked === 0), 'rest');
      assert.equal(await sharpness(), 2);
    }
    ((await busyPage.renderer()) as SharedRenderer).dispose();
  });

  it('falls back to 2D while its frames are slow, but not if they are only paced, and then returns', async () => {
    const slowFrames = new TimedFrames();
    const { SharedRenderer } = await import('../../../scene/webgl/index.ts');
    const slowPage = new Page(document, async (clock) => new SharedRenderer(document, clock), slowFrames);
    define(
      'ds-paced',
      class extends DsToy {
        static override page = () => slowPage;
      },
    );
    const figure = await show('<ds-paced view="3d" style="width: 240px"></ds-paced>');
    const { session, view } = figure.engine;
    // This keeps playback from sleeping between events.
    session.pacer.viewers.add(() => 0);
    await until(() => (slowFrames.pass(1), isLive(figure)), '3D');
    const renderer = (await slowPage.renderer()) as SharedRenderer;
    const { ticker } = slowPage;
    const play = (count: number, ms: number) => {
      for (let at = 0; at < count && isLive(figure); at += 1) {
        // New colours give every frame something to draw.
        figure.engine.stage.looksChanged();
        slowFrames.pass(1, ms);
      }
    };
    // Late enough for the lowest rate, but not slow.
    play(36, 41.5);
    const [drawn, rendered] = [ticker.frame, renderer.info.frames];
    play(180, 1000 / 60);
    assert.deepEqual([ticker.frame - drawn, renderer.info.frames - rendered, isLive(figure)], [60, 60, true]);

    const passUntil = (holds: () => boolean, what: string) => until(() => (slowFrames.pass(1), holds()), what);
    const isBack = () => isLive(figure) && !figure.matches(':state(fallback)') && view.flatBecause === null;
    const fallBack = () => {
      play(200, 300);
      return passUntil(() => figure.matches(':state(fallback)') && !isLive(figure), 'the fallback');
    };
    expectConsole('warn', /view="3d" is not available: slow/);
    await fallBack();
    assert.deepEqual([view.flatBecause, view.badge], ['slow', null]);
    assert.equal(figure.shadowRoot!.querySelector('.error li'), null);
    slowFrames.pass(1, 10_000);
    await passUntil(isBack, '3D during playback');

    await fallBack();
    figure.pause();
    await passUntil(isBack, '3D at rest, without a wait');

    // A machine that stays slow does not change views with every pause.
    figure.play();
    await fallBack();
    figure.pause();
    await passUntil(() => slowFrames.asked + slowFrames.timers.size === 0, 'a diagram without frames or timers');
    assert.equal(view.flatBecause, 'slow');
    slowFrames.pass(1, 160_000);
    figure.step();
    await passUntil(isBack, '3D after a step');
    renderer.dispose();
  });
});
