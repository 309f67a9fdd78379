/** A diagram works only while it has something new to show. */
import { Page } from '../../../src/elements/base/page/page.ts';
import type { DiagramParts } from '../../../src/elements/base/parts.ts';
import { isSame } from '../../../src/scene/is-same.ts';
import { assert } from '../../assert.ts';
import { HandFrames, TimedFrames } from '../../base/frames.ts';
import { isDeep } from '../../options.ts';
import { pairs, sample } from '../../sample.ts';
import { clear, elements, figureIn, frames, inside, put, until } from '../support.ts';
import type { Figure } from '../support.ts';

const partsOf = (figure: Figure) => (figure as unknown as { readonly engine: DiagramParts<object, unknown> }).engine;

const notes = `<ds-note time="0s">Four servers share the keys.</ds-note>
  <ds-note time="100ms">Each key belongs to the next server on the ring, going clockwise.</ds-note>
  <ds-note time="8s">Nothing has moved.</ds-note>`;

/** Diagrams lie on top of each other, so that all are in view. */
async function show(tag: string, attributes: string, children = ''): Promise<Figure> {
  const box = put(`<${tag} paused ${attributes}>${children}</${tag}>`, 390);
  Object.assign(box.style, { position: 'fixed', top: '0' });
  const figure = figureIn(box, tag);
  await figure.ready;
  await until(() => partsOf(figure).visibility.state.visible && !!inside(figure).querySelector('.more-button'), tag);
  return figure;
}

/** Defines every element again, with a suffix, on a page with these frames. */
function pageWith(source: HandFrames, suffix: string): Page {
  const page = new Page(document, () => Promise.reject(new Error('no 3D in this test')), source);
  for (const { tag, type } of elements)
    customElements.define(
      `${tag}-${suffix}`,
      class extends (type as unknown as typeof HTMLElement) {
        static page = (): Page => page;
      },
    );
  return page;
}

describe('a playing diagram', () => {
  const sources = [new TimedFrames(), new HandFrames()] as const;
  const { ticker } = pageWith(sources[0], 'sleeping');
  pageWith(sources[1], 'awake');
  const quiet = 'view="2d" scenario="none" lookup-rate="0"';
  afterEach(clear);

  /** Lets frames pass, and returns how many of them the page with timers drew. */
  async function pass(count: number, check?: () => void): Promise<number> {
    const { frame } = ticker;
    for (let n = 0; n < count; n += 1) {
      for (const source of sources) source.pass(1, 20);
      await new Promise((resolve) => setTimeout(resolve));
      check?.();
    }
    return ticker.frame - frame;
  }

  /** A diagram may be behind its twin only while both have the same picture and caption. */
  function assertAlike(sleeping: Figure, awake: Figure): void {
    if (Math.abs(sleeping.currentTime - awake.currentTime) < 0.002) return;
    const [one, other] = [sleeping, awake]
      .map(partsOf)
      .map(({ stage, session }) => [stage.shots.picture(), session.narration.caption?.text]);
    assert.ok(isSame(one, other), `it sleeps at ${sleeping.currentTime} ms, and misses ${awake.currentTime} ms`);
  }

  // The checkout has a change that is over within one sleep, so it always plays the longer time.
  for (const tag of new Set(['ds-checkout', ...sample(elements, 1, 'sleeping').map((each) => each.tag)]))
    it(`<${tag}> sleeps through no change`, async () => {
      const twins = [await show(`${tag}-sleeping`, 'view="2d"'), await show(`${tag}-awake`, 'view="2d"')] as const;
      for (const twin of twins) twin.play();
      await pass(isDeep || tag === 'ds-checkout' ? 300 : 100, () => assertAlike(...twins));
    });

  it('draws few frames while its picture stands, and answers an action in the next', async () => {
    const figure = await show('ds-hash-ring-sleeping', quiet);
    figure.play();
    await pass(100);
    const from = figure.currentTime;
    const drawn = await pass(100);
    assert.ok(drawn <= 22, `${drawn} frames`);
    assert.closeTo(figure.currentTime - from, 2 * figure.pace, 0.25 * figure.pace);
    assert.equal(figure.act('add').ok, true);
    assert.equal(await pass(10), 10);
  });

  it('keeps to the pace of its captions, whatever the length of a frame', async () => {
    const times: number[] = [];
    for (const frameMs of [20, 200]) {
      const figure = await show('ds-hash-ring-awake', `${quiet} auto-pace until="9s" speed="2"`, notes);
      await until(() => partsOf(figure).session.figure.beats.length > 0, 'the captions');
      const { pace } = figure;
      figure.play();
      sources[1].pass(1 + 2000 / frameMs, frameMs);
      assert.ok(figure.playing && figure.pace !== pace);
      times.push(figure.currentTime);
      clear();
    }
    assert.closeTo(times[0]!, times[1]!, 0.01);
  });

  it('sleeps with its follower, but through none of the follower’s changes', async () => {
    const followers: Figure[] = [];
    for (const kind of ['sleeping', 'awake']) {
      await show(`ds-hash-ring-${kind}`, `id="${kind}" ${quiet}`);
      followers.push(
        await show(`ds-hash-ring-${kind}`, `sync="${kind}" ${quiet}`, '<ds-at time="3130ms" do="add"></ds-at>'),
      );
    }
    for (const follower of followers) follower.play();
    const drawn = await pass(200, () => assertAlike(followers[0]!, followers[1]!));
    assert.ok(followers[0]!.currentTime > 3130 && drawn < 130, `${drawn} frames`);
  });
});

describe('diagrams that have stopped at their end', function () {
  // Without a GPU, WebKit takes minutes to composite this many canvases on a busy machine.
  this.timeout(400_000);
  const { requestAnimationFrame, cancelAnimationFrame, setTimeout, clearTimeout, setInterval } = globalThis;
  /** Where each pending frame and timer was requested. */
  const pending = new Map<string, string | undefined>();
  const { ticker } = elements[0]!.type.page(document);
  const nextFrame = () => new Promise((resolve) => requestAnimationFrame(resolve));

  function tracked(kind: string, start: (callback: (now: number) => void, ms?: number) => unknown) {
    return (callback: (now: number) => void, ms?: number) => {
      const handle = start((now) => {
        if (start !== setInterval) pending.delete(`${kind} ${handle}`);
        callback(now);
      }, ms) as number;
      pending.set(`${kind} ${handle}`, new Error(kind).stack);
      return handle;
    };
  }

  const untracked = (kind: string, cancel: (handle: number) => void) => (handle: number) => {
    pending.delete(`${kind} ${handle}`);
    cancel(handle);
  };

  before(() => {
    // A busy machine must not make the page fall back to 2D.
    Object.defineProperty(ticker, 'lastFrameMs', { value: null, configurable: true });
    Object.assign(globalThis, {
      requestAnimationFrame: tracked('frame', requestAnimationFrame),
      cancelAnimationFrame: untracked('frame', cancelAnimationFrame),
      setTimeout: tracked('timer', setTimeout),
      setInterval: tracked('timer', setInterval),
      clearTimeout: untracked('timer', clearTimeout),
    });
  });
  after(() => {
    Reflect.deleteProperty(ticker, 'lastFrameMs');
    Object.assign(globalThis, { requestAnimationFrame, cancelAnimationFrame, setTimeout, clearTimeout, setInterval });
  });
  afterEach(clear);

  const views = ['2d', '3d'];
  const cases = pairs(elements, views, 'resting');
  for (const view of views)
    it(`request no frames, and run no timers or animations, in ${view.toUpperCase()}`, async () => {
      const figures: Figure[] = [];
      for (const [{ tag }] of cases.filter(([, each]) => each === view)) {
        const figure = await show(tag, `view="${view}" until="2s" time="1980ms"`);
        const surface = view === '3d' ? 'canvas' : 'svg';
        await until(() => inside(figure).querySelector(`.canvas ${surface}`) !== null, `${tag} in ${view}`);
        figure.play();
        await until(() => !figure.playing && figure.currentTime === 2000, `the end of ${tag}`);
        figures.push(figure);
      }
      const paced = await show('ds-hash-ring', `view="${view}" scenario="none" auto-pace until="9s" speed="8"`, notes);
      paced.play();
      await until(() => !paced.playing, 'the figure’s own ending');
      figures.push(paced);
      await frames();
      const running = () => [
        ...pending.values(),
        ...figures
          .filter((figure) =>
            inside(figure)
              .getAnimations()
              .some(({ playState }) => playState === 'running'),
          )
          .map(({ localName }) => `an animation in ${localName}`),
      ];
      // The last transitions may finish. Whatever repeats has something pending in every frame.
      let restingFrames = 0;
      for (let left = 900; left > 0 && restingFrames < 30; left -= 1) {
        await nextFrame();
        restingFrames = running().length > 0 ? 0 : restingFrames + 1;
      }
      assert.deepEqual([running(), restingFrames], [[], 30]);
    });
});
