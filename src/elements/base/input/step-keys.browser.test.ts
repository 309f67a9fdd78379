/** Goes from a reading step to its diagram and back with real keys. */
import { resetMouse, sendKeys, sendMouse, setViewport } from '@web/test-runner-commands';
import { assert } from '../../../../test/assert.ts';
import { pairs } from '../../../../test/sample.ts';
import { observersReported, until } from '../../../../test/until.ts';
import '../../cap-theorem/ds-cap-theorem.ts';
import '../../slider/ds-slider.ts';
import '../../steps/ds-steps.ts';
import type { DsDiagram } from '../diagram.ts';
import { isInView } from '../place/view.ts';
import { focusedIn, playButtonOf } from './focus.ts';

/** A step plays for longer than a test takes. */
const store = (id: string): string =>
  `<ds-cap-theorem id="${id}" view="2d" scenario="none" read-rate="0" write-rate="0" speed="0.1" minimal></ds-cap-theorem>`;

/** The last step has a slider instead of a link. */
const stepsFor = (...ids: string[]): string =>
  ids
    .map((id, at) => {
      const control =
        at < 3
          ? `<a href="#${id}">Replay</a> <input aria-label="Notes">`
          : `<ds-slider for="${id}" name="latency" min="10ms" max="50ms">Latency</ds-slider>`;
      return `<div data-ds-for="${id}" data-ds-time="${at * 10}s" data-ds-until="${at * 10 + 9}s"
        style="min-height: 500px"><p>Step ${at}. ${control}</p></div>`;
    })
    .join('');

const layouts = {
  'a diagram that scrolls away': store('a') + stepsFor('a', 'a', 'a', 'a'),
  'a diagram that stays in view': `<ds-steps>${store('a')}${stepsFor('a', 'a', 'a', 'a')}</ds-steps>`,
  'several scenes': `<ds-steps><figure>${['a', 'b', 'c'].map(store).join('')}</figure>${stepsFor('a', 'b', 'c', 'c')}</ds-steps>`,
};

let page: HTMLElement;
const steps = () => [...page.querySelectorAll<HTMLElement>('[data-ds-for]')];
const current = (): number => steps().findIndex((step) => step.hasAttribute('aria-current'));
const linkOf = (at: number) => steps()[at]!.querySelector('a')!;
const diagramOf = (at: number) => page.querySelector<DsDiagram>(`#${steps()[at]!.dataset['dsFor']}`)!;
const focused = (): Element => focusedIn(document.body);
const press = (key: string): Promise<void> => sendKeys({ press: key });

const assertFocusOn = (wanted: Element | null | undefined): void =>
  assert.ok(focused() === wanted, `the focus is on ${focused().outerHTML.slice(0, 80)}`);

async function open(markup: string): Promise<void> {
  page = document.body.appendChild(document.createElement('div'));
  page.style.paddingBottom = '100vh';
  page.innerHTML = markup;
  await until(() => current() === 0 && diagramOf(0).playing, 'the first step');
}

/** Reaches a step's link with a key, so that every engine shows the focus. */
async function tabTo(at: number): Promise<void> {
  steps()[at]!.querySelector('input')!.focus();
  await pressShiftTab();
  assertFocusOn(linkOf(at));
}

async function pressShiftTab(): Promise<void> {
  await sendKeys({ down: 'Shift' });
  await press('Tab');
  await sendKeys({ up: 'Shift' });
}

const reachesPlayButton = (at: number) => until(() => focused() === playButtonOf(diagramOf(at)), 'the play button');

async function staysAt(at: number): Promise<void> {
  await observersReported();
  assert.equal(current(), at);
  assert.ok(isInView(focused()), 'the focus is in sight');
}

/** Whether a press of Escape reaches the page unused, as a dialog needs. */
async function escapeReachesPage(): Promise<boolean> {
  let hasReached = false;
  const note = (event: KeyboardEvent) => (hasReached = !event.defaultPrevented);
  addEventListener('keydown', note);
  await press('Escape');
  removeEventListener('keydown', note);
  return hasReached;
}

describe('the keyboard in reading steps', () => {
  afterEach(() => {
    page.remove();
    scrollTo(0, 0);
  });

  for (const [[name, markup], width] of pairs(Object.entries(layouts), [480, 1200], 'step keys'))
    describe(`with ${name}, at ${width} px,`, () => {
      before(() => setViewport({ width, height: 700 }));
      beforeEach(() => open(markup));

      it('goes from a link to the controls, pauses and scrubs, and returns with Tab', async () => {
        await tabTo(2);
        await press('Enter');
        await reachesPlayButton(2);
        await until(
          () => diagramOf(2).playing && diagramOf(2).shadowRoot!.querySelector('.step-scrubber') !== null,
          'the step',
        );
        await staysAt(2);
        await press('Enter');
        assert.equal(diagramOf(2).playing, false);

        await press('Tab');
        await press('End');
        await until(() => diagramOf(2).currentTime === 29_000, 'the end of the step');
        await press('Tab');
        assert.equal(focused().localName, 'summary');
        await staysAt(2);

        await press('Tab');
        assertFocusOn(linkOf(2));
        await staysAt(2);
        assert.equal(diagramOf(2).currentTime, 29_000);
        await press('Tab');
        assertFocusOn(steps()[2]!.querySelector('input'));
      });

      it('pauses with k from a slider, and returns with Escape once the inspector is closed', async () => {
        await tabTo(2);
        const { shadowRoot } = steps()[3]!.querySelector('ds-slider')!;
        await until(() => !diagramOf(2).inert && diagramOf(2).playing, 'the third step');
        await until(() => shadowRoot!.querySelector('input:enabled') !== null, 'the slider');
        await press('Tab');
        await press('Tab');
        const slider = shadowRoot!.querySelector('input');
        assertFocusOn(slider);
        await until(() => diagramOf(3).playing && diagramOf(3).currentTime >= 30_000, 'the last step');
        await press('k');
        await reachesPlayButton(3);
        assert.equal(diagramOf(3).playing, false);

        await diagramOf(3).ready;
        await pressShiftTab();
        await press('Enter');
        await until(() => focused().closest('.inspector') !== null, 'the inspector');
        await press('Escape');
        assert.ok(focused().matches('.node'));
        await staysAt(3);

        assert.equal(await escapeReachesPage(), false);
        assertFocusOn(slider);
        await staysAt(3);
      });
    });

  describe('with several scenes', () => {
    beforeEach(() => open(layouts['several scenes']));
    after(() => resetMouse());

    it('passes the focus to the next scene, and returns to the step that the reader has scrolled to', async () => {
      await tabTo(0);
      await press('k');
      await reachesPlayButton(0);
      steps()[1]!.scrollIntoView();
      await reachesPlayButton(1);
      assert.equal(diagramOf(0).inert, true);
      await press('Escape');
      assertFocusOn(linkOf(1));

      await press('k');
      await reachesPlayButton(1);
      steps()[3]!.scrollIntoView();
      await reachesPlayButton(3);
      await press('Escape');
      assertFocusOn(steps()[3]);
    });

    it('leaves Escape alone when the focus did not come from a step', async () => {
      await tabTo(0);
      await press('k');
      await reachesPlayButton(0);
      await press('Escape');
      await pressShiftTab();
      assert.equal(focused().localName, 'summary');
      assert.equal(await escapeReachesPage(), true);
      assert.equal(focused().localName, 'summary');
    });

    it('returns to the step with Shift+Tab from the first control', async () => {
      await tabTo(2);
      await press('k');
      await reachesPlayButton(2);
      await diagramOf(2).ready;
      await pressShiftTab();
      assert.ok(focused().matches('.node'));
      await pressShiftTab();
      assertFocusOn(linkOf(2));
      await staysAt(2);
    });

    it('leaves k to a text field', async () => {
      const field = steps()[0]!.querySelector('input')!;
      field.focus();
      await press('k');
      assert.deepEqual([field.value, diagramOf(0).playing], ['k', true]);
    });

    it('does not move the focus for a click on a link', async () => {
      linkOf(1).scrollIntoView({ block: 'center' });
      await observersReported();
      const { x, y } = linkOf(1).getBoundingClientRect();
      await sendMouse({ type: 'click', position: [Math.round(x) + 5, Math.round(y) + 5] });
      await until(() => !diagramOf(1).inert && diagramOf(1).currentTime > 10_000, 'the step');
      await observersReported();
      assert.equal(diagramOf(1).matches(':focus-within'), false);
    });

    it('is explained by the description of the play button', async () => {
      const description = () =>
        diagramOf(0).shadowRoot!.getElementById(playButtonOf(diagramOf(0))!.getAttribute('aria-describedby') ?? '');
      await until(() => description() !== null, 'the description');
      assert.match(description()!.textContent, /press K .* Escape/);
    });
  });
});
