/** Tests what a diagram gives up when the reader has left it far behind, and what it keeps. */
import { assert } from '../../../../test/assert.ts';
import { DsToy } from '../../../../test/base/toy.ts';
import { until } from '../../../../test/until.ts';
import { define } from '../page/define.ts';

define('ds-toy', DsToy);

const toy = '<ds-toy paused view="2d" style="position: absolute; top: 0; width: 100%"></ds-toy>';
/** One that only has to hold a drawing needs no controls. */
const bareToy = toy.replace('paused', 'paused no-controls');
/** A diagram whose code has not loaded. It makes the page longer at no cost. */
const unstarted = '<ds-unstarted></ds-unstarted>';

const inside = (diagram: DsToy, selector: string) => diagram.shadowRoot!.querySelector<HTMLElement>(selector)!;
const drawnCount = (diagram: DsToy): number => diagram.shadowRoot!.querySelectorAll('.canvas *, .type *').length;
const isDark = (diagram: DsToy): boolean => inside(diagram, '.root').matches('.dark');
const labelsOf = (diagram: DsToy) =>
  [...inside(diagram, '.type').children].map(({ textContent }) => textContent).sort();
const fillsOf = (diagram: DsToy): string =>
  [...new Set(inside(diagram, '.canvas').innerHTML.match(/"#[\da-f]{6}"/gi))].sort().join();

async function move(diagram: DsToy, top: '0' | '200vh' | '400vh'): Promise<void> {
  diagram.style.top = top;
  await until(() => diagram.engine.visibility.state.near === (top !== '400vh'), `the diagram at ${top}`);
}

describe('a diagram that the reader has left behind', () => {
  let box: HTMLElement;
  let diagram: DsToy;
  /** It stays in view, to show what the diagram should look like. */
  let twin: DsToy;
  let others: DsToy[];

  /** On a long page, only the three that left last keep their drawings. */
  async function leave(): Promise<void> {
    await move(diagram, '400vh');
    await Promise.all(others.map((other) => move(other, '400vh')));
  }

  async function darken(): Promise<void> {
    const before = fillsOf(twin);
    Object.assign(box.style, { background: '#000', color: '#fff' });
    await until(() => isDark(twin) && fillsOf(twin) !== before, 'the dark twin');
  }

  beforeEach(async () => {
    box = document.body.appendChild(document.createElement('div'));
    box.style.cssText = 'position: absolute; top: 0; width: 400px; background: #fff';
    box.innerHTML = toy.repeat(2) + bareToy.repeat(3);
    const all = [...box.children] as [DsToy, DsToy, ...DsToy[]];
    [diagram, twin, ...others] = all;
    box.insertAdjacentHTML('beforeend', unstarted.repeat(8));
    await until(() => [diagram, twin].every((each) => inside(each, '.more-button')), 'the controls');
    await until(() => others.every((other) => inside(other, '.canvas path')), 'the other pictures');
  });
  afterEach(() => box.remove());

  it('gives up its picture and labels, but keeps its height, its focus and its words', async () => {
    const button = inside(diagram, '.node');
    button.focus({ preventScroll: true });
    const kept = () => [
      diagram.offsetHeight,
      inside(diagram, '.nodes').textContent,
      inside(diagram, '.vh').textContent,
    ];
    const before = kept();
    await leave();

    assert.equal(drawnCount(diagram), 0);
    assert.ok(others.every((other) => drawnCount(other) > 0));
    assert.deepEqual(kept(), before);
    assert.ok(diagram.shadowRoot!.activeElement === button);
  });

  it('ignores a new theme and width, and catches up with its changed run before it is in view', async () => {
    for (const each of [diagram, twin]) assert.ok(each.act('crash', 'n1').ok);
    await leave();
    await diagram.updateComplete;
    let renders = 0;
    diagram.addController({ hostUpdated: () => (renders += 1) });
    box.style.width = '440px';
    await darken();
    assert.deepEqual([renders, drawnCount(diagram)], [0, 0]);

    await move(diagram, '200vh');
    await until(() => drawnCount(diagram) > 0, 'the picture');
    assert.equal(fillsOf(diagram), fillsOf(twin));
    assert.deepEqual(labelsOf(diagram), labelsOf(twin));
    assert.deepEqual(diagram.engine.stage.places, twin.engine.stage.places);
    assert.deepEqual(diagram.snapshot(), twin.snapshot());
  });

  it('follows the language of the page, for screen readers', async () => {
    await leave();
    box.lang = 'de';
    await until(() => inside(diagram, '.root').lang === 'de', 'the German words');
    assert.equal(drawnCount(diagram), 0);
  });

  it('gives the words of a step the current theme once that step is near', async () => {
    box.insertAdjacentHTML('beforeend', '<p data-ds-for="left">A <span data-ds-point="n1">beacon</span> blinks.</p>');
    diagram.id = 'left';
    const step = box.querySelector('p')!;
    const colour = () => step.querySelector('span')!.style.getPropertyValue('--_word');
    await until(() => colour() !== '', 'the coloured word');
    const light = colour();
    step.style.cssText = 'position: absolute; top: 400vh';
    await leave();
    await darken();

    step.style.top = '0';
    await until(() => colour() !== light, 'the colour for a dark page');
    assert.equal(drawnCount(diagram), 0);
  });

  it('is printed, and gives up its drawing again afterwards', async () => {
    await leave();
    dispatchEvent(new Event('beforeprint'));
    await diagram.updateComplete;
    for (const each of [diagram, ...others]) assert.ok(inside(each, '.canvas path') && inside(each, '.canvas text'));
    dispatchEvent(new Event('afterprint'));
    assert.equal(drawnCount(diagram), 0);
  });

  it('exports an image in the current theme', async () => {
    await leave();
    await darken();
    const imageOf = async (each: DsToy) => (await each.toImage({ type: 'svg' })).text();
    assert.equal(await imageOf(diagram), await imageOf(twin));
  });

  it('draws again when a script reads ready', async () => {
    await leave();
    await darken();
    await diagram.ready;
    await until(() => drawnCount(diagram) > 0, 'the picture');
    assert.equal(fillsOf(diagram), fillsOf(twin));
  });

  it('is not mistaken for one that a script has only moved', async () => {
    const picture = inside(diagram, '.canvas svg');
    document.body.append(box);
    await until(() => diagram.engine.visibility.state.visible, 'the report');
    assert.ok(picture.isConnected);
  });
});

describe('a post with twelve diagrams', () => {
  let box: HTMLElement;

  beforeEach(() => {
    box = document.body.appendChild(document.createElement('div'));
    box.style.cssText = 'position: absolute; top: 0; width: 400px';
  });
  afterEach(() => box.remove());

  it('keeps every drawing after it has been read, for a screenshot of the whole page', async () => {
    box.innerHTML = toy.repeat(12);
    const all = [...box.children] as DsToy[];
    await until(() => all.every((each) => inside(each, '.more-button') && labelsOf(each).length > 0), 'the pictures');
    await Promise.all(all.map((each) => move(each, '400vh')));
    assert.equal(all.filter((each) => inside(each, '.canvas path') && labelsOf(each).length > 0).length, 12);
  });
});
