/** A deck or a carousel follows the drags that reach it, so it must not see one that moves a control. */
import { executeServerCommand, resetMouse, sendKeys, sendMouse, setViewport } from '@web/test-runner-commands';
import '../../../src/elements/chart/ds-chart.ts';
import '../../../src/elements/sequence/ds-sequence.ts';
import '../../../src/elements/slider/ds-slider.ts';
import '../../../src/elements/steps/ds-steps.ts';
import type { Spot } from '../../../src/scene/marks/point.ts';
import { assert } from '../../assert.ts';
import { needs } from '../../driver.ts';
import { pairs } from '../../sample.ts';
import { clear, figureIn, frames, put, until } from '../support.ts';

/** What reveal.js, Swiper, Embla and Splide listen for. */
const dragEvents = ['pointerdown', 'pointermove', 'mousedown', 'mousemove', 'touchstart', 'touchmove'];

const raft = (attributes = 'view="2d"') =>
  `<ds-raft-cluster id="raft" scenario="none" until="2s" paused ${attributes}></ds-raft-cluster>`;
const ring = (view: string) => `<ds-hash-ring id="ring" scenario="none" view="${view}" paused></ds-hash-ring>`;
const partOf = (box: Element, tag: string, selector: string) =>
  box.querySelector(tag)!.shadowRoot?.querySelector(selector) as HTMLInputElement;
const timeOf = (box: Element) => figureIn(box).currentTime;

/** `tag` and `part` find the control, and `read` returns what a drag on it changes. */
const controls = {
  'the time slider': { markup: raft(), tag: '#raft', part: '.scrubber input', read: timeOf },
  'a slider in the menu': {
    markup: ring('2d'),
    tag: '#ring',
    part: '.sheet input[type=range]',
    opener: '.more-button',
    read: (box: Element) => partOf(box, '#ring', '.sheet input[type=range]').value,
  },
  'a <ds-slider>': {
    markup: `<ds-slider for="ring" name="vnodes" min="1" max="64"></ds-slider>${ring('2d')}`,
    tag: 'ds-slider',
    part: 'input',
    read: (box: Element) => partOf(box, 'ds-slider', 'input').value,
  },
  'a chart': {
    markup: `<ds-chart for="raft" name="term"></ds-chart>${raft()}`,
    tag: 'ds-chart',
    part: '.scrubber:not([hidden])',
    read: timeOf,
  },
  'the overview of a sequence diagram': {
    markup: `<ds-sequence for="raft"></ds-sequence>${raft()}`,
    tag: 'ds-sequence',
    part: '.overview',
    read: timeOf,
  },
  'the scrubber of a reading step': {
    markup: `<ds-steps>${raft('view="2d" minimal')}
      <p data-ds-for="raft" data-ds-time="100ms" data-ds-until="900ms">A leader is elected.</p></ds-steps>`,
    tag: '#raft',
    part: '.step-scrubber .reach',
    read: timeOf,
  },
};

/** Opens the markup, and returns a sideways drag across its control. On a picture, it runs along the empty lower edge. */
async function open({ markup, tag, part, opener }: { markup: string; tag: string; part: string; opener?: string }) {
  const box = put(markup, 760);
  await figureIn(box).ready;
  if (opener) {
    await until(() => Boolean(partOf(box, tag, opener)), opener);
    partOf(box, tag, opener).click();
  }
  await until(() => partOf(box, tag, part)?.offsetWidth > 0, part);
  partOf(box, tag, part).scrollIntoView({ block: 'nearest' });
  await frames();

  const { left, bottom, width, height } = partOf(box, tag, part).getBoundingClientRect();
  const y = Math.round(bottom - Math.min(height / 2, 12));
  return { box, path: [0.3, 0.4, 0.5, 0.6, 0.7].map((share) => ({ x: Math.round(left + share * width), y })) };
}

const hover = ({ x, y }: Spot) => sendMouse({ type: 'move', position: [x, y] });

const pointers = {
  async 'a mouse'([, ...rest]: Spot[]) {
    await sendMouse({ type: 'down' });
    for (const point of rest) await hover(point);
    await sendMouse({ type: 'up' });
  },
  'a finger': (path: Spot[]) => executeServerCommand('swipe', path),
};

/** The types of the events that bubble to the box during `work`. */
async function heardDuring(box: Element, work: () => Promise<unknown>) {
  const heard = new Set();
  const listening = new AbortController();
  for (const type of dragEvents) box.addEventListener(type, () => heard.add(type), { signal: listening.signal });
  await work();
  listening.abort();
  return [...heard];
}

async function heardOfDrag(box: Element, path: Spot[], pointer: keyof typeof pointers) {
  let isReleased = false;
  box.addEventListener('pointerup', () => (isReleased = true), { once: true });
  if (pointer === 'a mouse') await hover(path[0]!);
  return heardDuring(box, async () => {
    await pointers[pointer](path);
    await until(() => isReleased, 'the release');
  });
}

const pointerNames = ['a mouse', 'a finger'] as const;
const drags = pairs(Object.entries(controls), pointerNames, 'drags');

for (const pointer of pointerNames)
  describe(`a drag with ${pointer}`, () => {
    before(async function () {
      if (pointer === 'a finger') await needs(this, 'touch');
      await setViewport({ width: 1000, height: 900 });
    });
    afterEach(async () => {
      await resetMouse();
      clear();
    });

    for (const [[name, control]] of drags.filter(([, each]) => each === pointer))
      it(`moves ${name}, and does not reach the page`, async () => {
        const { box, path } = await open(control);
        const before = control.read(box);
        assert.deepEqual(await heardOfDrag(box, path, pointer), []);
        await until(() => control.read(box) !== before, 'the change');
      });

    it('does not reach the page from a 3D picture, even before the code that turns it has loaded', async function () {
      await needs(this, 'offscreen WebGL');
      const { box, path } = await open({ markup: ring('3d'), tag: '#ring', part: '.in-3d .nodes' });
      assert.deepEqual(await heardOfDrag(box, path, pointer), []);
    });

    it('reaches the page from a 2D picture, which it does not move', async () => {
      const { box, path } = await open({ markup: ring('2d'), tag: '#ring', part: '.nodes' });
      const heard = await heardOfDrag(box, path, pointer);
      assert.ok(heard.includes('pointerdown') && heard.includes('pointermove'), heard.join());
    });

    it("reaches the page from an author's own slider in a caption", async () => {
      const markup = ring('2d').replace('><', '><input slot="caption" type="range"><');
      const { box } = await open({ markup, tag: '#ring', part: '.caption' });
      const { x, y, height } = box.querySelector('input')!.getBoundingClientRect();
      const path = [20, 40, 60].map((by) => ({ x: Math.round(x + by), y: Math.round(y + height / 2) }));
      assert.ok((await heardOfDrag(box, path, pointer)).includes('pointerdown'));
    });

    if (pointer !== 'a mouse') return;

    it('does not reach the page while it draws a cut on a 2D picture', async () => {
      const { box, path } = await open({ markup: raft(), tag: '#raft', part: '.nodes' });
      await until(
        () =>
          hover(path[1]!)
            .then(() => hover(path[0]!))
            .then(() => !!partOf(box, '#raft', '.cutline')),
        'the cut',
      );
      await sendKeys({ down: 'Shift' });
      const heard = await heardOfDrag(box, path, pointer).finally(() => sendKeys({ up: 'Shift' }));
      assert.deepEqual(heard, []);
    });

    it('lets the page see the mouse again once it is released', async () => {
      const { box, path } = await open(controls['the time slider']);
      await heardOfDrag(box, path, pointer);
      assert.deepEqual(await heardDuring(box, () => hover(path[0]!)), ['pointermove', 'mousemove']);
    });
  });
