import { assert } from '../../../test/assert.ts';
import { until } from '../../../test/until.ts';
import { GLYPHS } from '../../scene/glyphs.ts';
import '../cap-theorem/ds-cap-theorem.ts';
import '../presenter/ds-presenter.ts';
import './ds-steps.ts';

const ids = ['one', 'two', 'three', 'four'];
const scene = (id: string): string =>
  `<ds-cap-theorem id="${id}" view="2d" scenario="none" read-rate="0" write-rate="0" speed="16" bodies="n1=shop">Scene ${id}.
    <ds-at time="100ms" do="cut"></ds-at><ds-at time="400ms" do="heal"></ds-at></ds-cap-theorem>`;
const step = (id: string): string =>
  `<p data-ds-for="${id}" data-ds-time="200ms" data-ds-do="pause" data-ds-readout="partitionActive: Split">
    <b data-ds-point="n1">It</b> is cut off.</p>`;

describe('<ds-steps> with several scenes', () => {
  let page: HTMLElement;
  const scenes = () => [...page.querySelectorAll('ds-cap-theorem')];
  const states = (): string =>
    scenes()
      .map((each) => each.getAttribute('data-steps-scene'))
      .join();
  const textOf = (at: number, selector: string): string | undefined =>
    scenes()[at]!.shadowRoot?.querySelector(selector)?.textContent?.replace(/\s+/g, ' ').trim();

  beforeEach(async () => {
    page = document.createElement('div');
    page.style.paddingBottom = '100vh';
    page.innerHTML = `<ds-steps><figure>${ids.map(scene).join('')}</figure>${ids.map(step).join('')}</ds-steps>`;
    document.body.append(page);
    await until(() => textOf(0, '.chosen') === 'Split yes', 'the readout of the first step');
  });

  afterEach(() => {
    page.remove();
    scrollTo(0, 0);
  });

  it('gives a pointing word the icon of the body that the author chose', async () => {
    const icon = () => page.querySelector('[data-ds-point] path')?.getAttribute('d');
    await until(() => Boolean(icon()), 'the icon');
    assert.equal(icon(), GLYPHS.shop);
  });

  it("shows the current step's scene at a constant height, makes the others inert, and does not start a distant one", async () => {
    const { offsetHeight } = page.querySelector('figure')!;
    assert.equal(states(), 'current,near,far,far');
    assert.deepEqual(
      scenes().map(({ inert }) => inert),
      [false, true, true, true],
    );
    assert.equal(scenes()[3]!.shadowRoot, null);
    scrollTo(0, 1e5);
    await until(() => states().endsWith('near,current'), 'the last scene');
    assert.equal(page.querySelector('figure')!.offsetHeight, offsetHeight);
  });

  it('follows the steps again when the reader returns from far away', async () => {
    page.style.paddingBottom = '600vh';
    scrollTo(0, 1e5);
    await until(() => states().endsWith('current'), 'the last scene');
    scrollTo(0, 0);
    await until(() => states().startsWith('current'), 'the first scene');
    page.querySelectorAll('p')[3]!.scrollIntoView();
    await until(() => states().endsWith('current'), 'the last scene again');
  });

  it('skips scripted actions after the reader acts, and shows the response', async () => {
    const diagram = scenes()[0]!;
    await until(() => diagram.currentTime === 200 && !diagram.playing, 'the step at rest');
    diagram.engine.view.act('read', 'n1');
    diagram.play();
    await until(() => diagram.currentTime > 600, 'a time after the scripted heal');
    assert.equal(diagram.readouts.partitionActive, true);
    await until(() => /cannot read/.test(textOf(0, '[part=outcome]') ?? ''), 'the answer');
  });

  it('reads the key that the reader last wrote', async () => {
    const diagram = scenes()[0]!;
    await until(() => diagram.currentTime === 200 && !diagram.playing, 'the step at rest');
    diagram.engine.view.act('write', 'n2', { key: 'mugs', value: '1' });
    diagram.play();
    await until(() => /mugs/.test(textOf(0, '[part=outcome]') ?? ''), 'the answer to the write');
    diagram.engine.view.act('read', 'n1');
    diagram.play();
    await until(() => /cannot read mugs/.test(textOf(0, '[part=outcome]') ?? ''), 'the answer to the read');
  });

  it("shows a node's shape beside a word that points to it, and toggles its highlight on click", async () => {
    const word = page.querySelector('b')!;
    await until(() => word.querySelector('svg') !== null, 'the shape');
    word.click();
    assert.deepEqual(scenes()[0]!.engine.session.looks.now.pointed, ['n1']);
    word.click();
    assert.deepEqual(scenes()[0]!.engine.session.looks.now.pointed, []);
  });

  it('advances to the next scene in presenter mode', async () => {
    const presenter = page.appendChild(document.createElement('ds-presenter'));
    await presenter.updateComplete;
    assert.ok(presenter.start() && presenter.next());
    await until(() => states().startsWith('near,current'), 'the second scene');
  });
});
