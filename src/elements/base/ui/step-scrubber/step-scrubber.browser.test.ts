/** Scrubs a reading step with real mouse, touch and keyboard input. */
import { executeServerCommand, resetMouse, sendKeys, sendMouse, setViewport } from '@web/test-runner-commands';
import { assert } from '../../../../../test/assert.ts';
import { emulateMedia, needs, tapOrClick } from '../../../../../test/driver.ts';
import { frames, observersReported, until } from '../../../../../test/until.ts';
import type { Spot } from '../../../../scene/marks/point.ts';
import '../../../cap-theorem/ds-cap-theorem.ts';
import '../../../challenge/ds-challenge.ts';
import '../../../slider/ds-slider.ts';
import '../../../steps/ds-steps.ts';
import type { DsDiagram } from '../../diagram.ts';

const store = (attributes: string, id = 'store'): string =>
  `<ds-cap-theorem id="${id}" view="2d" scenario="none" read-rate="0" write-rate="0" choose="cp" until="2s" ${attributes}>
    <ds-at time="100ms" do="cut groups=n1|n2,n3"></ds-at><ds-at time="200ms" do="read n1"></ds-at>
  </ds-cap-theorem>`;

const clauses = `<span data-ds-moment="0ms">All is well.</span> <span data-ds-moment="150ms">A client reads,</span>
  <span data-ds-moment="300ms">and waits.</span> <a href="#store">Replay</a>`;

const controls = `<ds-slider for="store" name="choose" values="cp ap" labels="Refuse; Answer"></ds-slider>
  <button id="ask" commandfor="store" command="--read n2" data-ds-turn="100ms">Ask</button>
  <p id="error" data-ds-answer data-ds-when="answered=0" hidden>An error.</p>
  <p id="value" data-ds-answer data-ds-when="answered=1" hidden>A value.</p>`;

const restMs = 600;
/** The step then plays for longer than a test takes. */
const slow = 'minimal speed="0.1"';
const fast = 'minimal speed="16"';
const wide = { width: 1200, height: 800 };
const narrow = { width: 480, height: 700 };

const position = ({ x, y }: Spot): [number, number] => [Math.round(x), Math.round(y)];
const line = (from: Spot, to: Spot): Spot[] =>
  [0, 0.2, 0.4, 0.6, 0.8, 1, 1].map((share) => ({
    x: from.x + (to.x - from.x) * share,
    y: from.y + (to.y - from.y) * share,
  }));

describe('the scrubber of a reading step', () => {
  let page: HTMLElement;
  const diagram = () => page.querySelector<DsDiagram>('#store')!;
  const find = <Found extends HTMLElement>(selector: string) => diagram().shadowRoot!.querySelector<Found>(selector)!;
  const scrubber = (): HTMLElement | null => find('[part=step-scrubber]');
  const slider = () => find<HTMLInputElement>('.step-scrubber input');
  const boxOf = (selector: string) => find(selector).getBoundingClientRect();
  const isInStep = () => diagram().engine.session.stepDriver.isInStep;
  const rests = () => until(() => diagram().currentTime === restMs && find('.play').ariaLabel === 'Replay', 'the rest');
  const pausesNear = (ms: number) =>
    until(() => !diagram().playing && Math.abs(diagram().currentTime - ms) < 6, `a pause at ${ms} ms`);

  /** A point on the track, counted from its left end. */
  function spotAt(share: number): Spot {
    const { x, y, width } = boxOf('.segments');
    return { x: x + width * share, y };
  }

  function click(element: Element): Promise<void> {
    const { x, y, width, height } = element.getBoundingClientRect();
    return sendMouse({ type: 'click', position: position({ x: x + width / 2, y: y + height / 2 }) });
  }

  async function open(attributes: string, size = wide, inside = clauses): Promise<void> {
    await setViewport(size);
    page.innerHTML = `<ds-steps>${store(attributes)}
      <div data-ds-for="store" data-ds-time="0s" data-ds-until="${restMs}ms" style="height:100vh">${inside}</div>
      <p data-ds-for="store" data-ds-time="1s" style="height:100vh">Later.</p></ds-steps>`;
    await until(() => Boolean(diagram().shadowRoot && diagram().engine.session.stepDriver.tempo), 'the step');
    await diagram().firstFrame;
    await observersReported(document);
  }

  beforeEach(() => {
    page = document.body.appendChild(document.createElement('div'));
  });

  afterEach(async () => {
    page.remove();
    scrollTo(0, 0);
    await resetMouse();
    await emulateMedia({ media: 'screen', reducedMotion: 'no-preference' });
  });

  it('lies beside the play button, with a segment for each clause, and takes no height', async () => {
    await open(slow);
    const [track, play] = [boxOf('.segments'), boxOf('.play')];
    assert.equal(Math.round(track.width), 240);
    assert.ok(track.left > play.right && track.top > play.top && track.top < play.bottom);
    const starts = [...find('.segments').querySelectorAll('i')].map((each) => Math.round(each.offsetLeft));
    assert.deepEqual(starts, [0, 60, 120]);

    const { height } = boxOf('.stage');
    diagram().setAttribute('hide', 'step-scrubber');
    await until(() => !scrubber(), 'the scrubber to go');
    assert.equal(boxOf('.stage').height, height);
  });

  it('lies on the lower edge of a narrow stage, and has a thumb only while it is paused', async () => {
    await open(slow, narrow);
    await until(() => diagram().playing && boxOf('.segments b').width === 0, 'playback without a thumb');
    assert.ok(Math.abs(boxOf('.segments').top - diagram().getBoundingClientRect().bottom) < 1);
    assert.ok(boxOf('.reach').height >= 24 && boxOf('.reach').top >= boxOf('.play').bottom);
    assert.equal(find('.root').scrollHeight, find('.root').clientHeight);

    await tapOrClick({ x: spotAt(0.5).x, y: spotAt(0.5).y + 10 });
    await pausesNear(300);
    await until(() => boxOf('.segments b').width > 0, 'the thumb');
  });

  it('fills its segments up to the thumb, and changes nothing but transforms to do so', async () => {
    await open(fast);
    await rests();
    const parts = () => [...find('.segments').querySelectorAll<HTMLElement>('*')];
    const layout = () => parts().map((each) => [each.offsetLeft, each.offsetWidth, getComputedStyle(each).background]);
    await sendMouse({ type: 'click', position: position(spotAt(0.1)) });
    await pausesNear(60);
    await until(() => boxOf('.segments u').width > 0, 'the played part');
    const before = layout();

    await sendMouse({ type: 'click', position: position(spotAt(0.75)) });
    await until(() => Math.abs(boxOf('.segments b').x + 6 - spotAt(0.75).x) < 2, 'the thumb under the pointer');
    const played = parts().flatMap((each) => (each.matches('u') ? each.getBoundingClientRect().width : []));
    assert.deepEqual(
      played.map((width) => 2 * Math.round(width / 2)),
      [56, 56, 60],
    );
    assert.deepEqual(layout(), before);
  });

  it('follows a mouse that drags beyond it, and plays on only to the rest of the step', async () => {
    await open(fast);
    await rests();
    await sendMouse({ type: 'move', position: position(spotAt(0.75)) });
    await sendMouse({ type: 'down' });
    await pausesNear(450);
    await sendMouse({ type: 'move', position: position({ x: spotAt(0.25).x, y: spotAt(0).y - 80 }) });
    await sendMouse({ type: 'up' });
    await pausesNear(150);
    await until(() => find('.play').ariaLabel === 'Play', 'the play button');

    await click(find('.play'));
    await rests();
    assert.ok(isInStep());
  });

  it('does not follow a mouse that was released while the scrubber was away', async () => {
    await open(fast);
    await rests();
    await sendMouse({ type: 'move', position: position(spotAt(0.75)) });
    await sendMouse({ type: 'down' });
    await pausesNear(450);
    diagram().setAttribute('hide', 'step-scrubber');
    await until(() => !scrubber(), 'the removal');
    await sendMouse({ type: 'up' });
    diagram().removeAttribute('hide');
    await until(() => !!scrubber(), 'the return');

    const before = diagram().currentTime;
    await sendMouse({ type: 'move', position: position(spotAt(0.25)) });
    await frames();
    assert.equal(diagram().currentTime, before);
  });

  it('follows a finger that drags sideways', async function () {
    await needs(this, 'touch');
    await open(slow, narrow);
    await executeServerCommand('swipe', line(spotAt(0.2), spotAt(0.75)));
    await pausesNear(450);
  });

  it('lets a finger scroll the page, without moving or pausing the step', async function () {
    await needs(this, 'touch scrolling');
    await open(slow, narrow);
    await until(() => diagram().playing, 'playback');
    const events: string[] = [];
    for (const type of ['ds-seek', 'ds-pause']) page.addEventListener(type, () => events.push(type));

    const from = spotAt(0.8);
    await executeServerCommand('swipe', line(from, { x: from.x + 12, y: from.y - 70 }));
    await until(() => scrollY > 0, 'the scrolling');
    await frames(2);
    assert.deepEqual(events, []);
  });

  it('comes after the play button for the keyboard, and says the time and the clause', async () => {
    await open(slow);
    find('.play').focus();
    await sendKeys({ press: 'Tab' });
    assert.equal(diagram().shadowRoot!.activeElement, slider());
    assert.equal(slider().ariaLabel, 'Position in this step');

    const keys = { End: 600, PageDown: 300, ArrowLeft: 288, Home: 0, ArrowRight: 12, PageUp: 150 };
    for (const [press, ms] of Object.entries(keys)) {
      await sendKeys({ press });
      await pausesNear(ms);
    }
    await until(() => slider().valueAsNumber === 25, 'the value');
    assert.match(slider().getAttribute('aria-valuetext')!, /^[\d.]+\ss of [\d.]+\ss, A client reads,$/);
    assert.ok(isInStep());
  });

  it('runs from right to left on such a page', async () => {
    page.dir = 'rtl';
    await open(slow);
    await sendMouse({ type: 'click', position: position(spotAt(0.25)) });
    await pausesNear(450);
    await until(() => Math.abs(boxOf('.segments b').x + 6 - spotAt(0.25).x) < 2, 'the thumb under the pointer');
    await sendKeys({ press: 'ArrowLeft' });
    await pausesNear(462);
  });

  it('keeps the value of a slider and its answer', async () => {
    await open(fast, wide, controls);
    await rests();
    const answer = () => getComputedStyle(page.querySelector('#value')!).visibility;
    const choice = () => page.querySelector('ds-slider')!.shadowRoot?.querySelectorAll('input')[1];
    await until(() => Boolean(choice() && diagram().engine.readingSteps.controls), 'the slider');
    await click(choice()!);
    await until(() => answer() === 'visible' && !page.querySelector<HTMLElement>('#value')!.hidden, 'the answer');
    await rests();

    await sendMouse({ type: 'click', position: position(spotAt(0.1)) });
    await pausesNear(60);
    await frames(2);
    assert.equal(answer(), 'visible');
    assert.ok(choice()!.checked);
  });

  it("is gone after a button's turn, and returns with Replay and the step's own answer", async () => {
    await open(fast, wide, controls);
    await rests();
    await click(page.querySelector('#ask')!);
    await until(
      () => !scrubber() && diagram().currentTime > restMs && find('.play').ariaLabel === 'Replay',
      'the turn',
    );

    await click(find('.play'));
    await rests();
    assert.ok(scrubber());
    await until(() => getComputedStyle(page.querySelector('#error')!).visibility === 'visible', 'the first answer');
  });

  it('opens on the result with reduced motion, and shows what led to it', async () => {
    await emulateMedia({ reducedMotion: 'reduce' });
    await open(slow);
    await rests();
    await sendMouse({ type: 'click', position: position(spotAt(0.4)) });
    await pausesNear(240);
    assert.equal(page.querySelector('[data-playing]')?.textContent, 'A client reads,');
  });

  it('takes the place of a hidden toolbar, unless the author wants no controls', async () => {
    await open('speed="0.1"');
    assert.equal(scrubber(), null);
    diagram().setAttribute('hide', 'controls');
    await until(() => scrubber() !== null, 'the scrubber');
    diagram().toggleAttribute('no-controls');
    await until(() => !scrubber(), 'the scrubber to go');
  });

  it('is absent while the diagram follows another, and leaves the focus to the play button', async () => {
    await open(slow);
    slider().focus();
    page.insertAdjacentHTML('beforeend', store('paused', 'leader'));
    diagram().setAttribute('sync', 'leader');
    await until(() => !scrubber(), 'the scrubber to go');
    assert.equal(diagram().shadowRoot!.activeElement, find('.play'));
  });

  it("is absent during a challenge's attempt, even if its step plays again", async () => {
    const challenge = `<a href="#store">Replay</a><ds-challenge for="store" goal="answered=1" turn="100ms">
      <button commandfor="store" command="--read n2">Ask</button></ds-challenge>`;
    await open(fast, wide, challenge);
    await until(() => diagram().engine.session.actions.readonly, 'the challenge');
    await click(page.querySelector('button')!);
    await until(() => diagram().engine.session.restored && !scrubber(), 'the attempt');

    await click(page.querySelector('a')!);
    await until(isInStep, 'the step');
    await frames(2);
    assert.equal(scrubber(), null);
  });

  it('is not printed', async function () {
    await needs(this, 'print media');
    await open(slow);
    assert.ok(boxOf('.reach').width > 0);
    await emulateMedia({ media: 'print' });
    assert.equal(scrubber()?.getClientRects().length ?? 0, 0);
  });
});
