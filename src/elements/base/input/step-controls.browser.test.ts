import { assert } from '../../../../test/assert.ts';
import { pairs } from '../../../../test/sample.ts';
import { until } from '../../../../test/until.ts';
import { reusedPost } from '../../../../test/acceptance/reading/reused-post.ts';
import type { Visit } from '../../../../test/acceptance/visit.ts';
import type { DsSlider } from '../../slider/ds-slider.ts';
import type { DsDiagram } from '../diagram.ts';

const reducedMotion = `{ const real = matchMedia; matchMedia = (query) => real(/reduced-motion/.test(query) ? 'all' : query); }`;
const store = (id: string): string => `
  <ds-cap-theorem id="${id}" view="2d" scenario="none" read-rate="0" write-rate="0" choose="cp" speed="13" until="900ms">
    <ds-at id="${id}-cut" time="100ms" do="cut groups=n1|n2,n3"></ds-at>
    <ds-at time="200ms" do="read n1"></ds-at>
  </ds-cap-theorem>`;
const markup = `<style>li { min-height: 70vh }</style>
<ds-steps><figure>${store('one')}${store('two')}</figure><ol>
  <li id="start" data-ds-for="one" data-ds-time="0s" data-ds-until="50ms">All is well.</li>
  <li id="cut" data-ds-for="one" data-ds-time="60ms" data-ds-until="800ms" data-ds-expect="answered=0; partitionActive=true">
    <p>The read is refused. <a href="#one">Replay</a></p>
    <p>
      <ds-slider id="choose" for="one" name="choose" values="cp ap" labels="Refuse; Answer"></ds-slider>
      <ds-slider id="when" for="one" target="one-cut" name="time" min="100ms" max="700ms" step="50ms"></ds-slider>
      <button id="heal" commandfor="one" command="--heal" data-ds-turn="300ms">Heal</button>
      <button id="wait" commandfor="one" command="--play" data-ds-turn="400ms">Wait</button>
      <button id="crash" commandfor="one" command="--crash n3">Crash</button>
    </p>
  </li>
  <li id="other" data-ds-for="two" data-ds-time="0s" data-ds-until="50ms">Another store.</li>
</ol></ds-steps><div style="height: 100vh"></div>`;

/** Waits for the first step to rest, and returns what a reader can see and do. */
async function readerOf({ one, page, view }: Visit) {
  const diagram = one<DsDiagram>('#one');
  const slider = (id: string) => one<DsSlider>(`#${id}`);
  const notice = () => page.querySelector('[data-ds-notice]')?.shadowRoot;
  const said = (): string => notice()?.querySelector('[role=status]')?.textContent ?? '';
  const restsAt = (ms: number) => until(() => diagram.currentTime === ms && !diagram.playing, `a rest at ${ms} ms`);
  const scrollTo = (id: string): void => view.scrollBy(0, one(`#${id}`).getBoundingClientRect().top - 300);
  const answer = (): void => slider('choose').shadowRoot!.querySelectorAll('input')[1]!.click();
  const drag = (ms: number, type = 'input'): void => {
    const input = slider('when').shadowRoot!.querySelector('input')!;
    input.valueAsNumber = ms;
    input.dispatchEvent(new Event(type, { bubbles: true, composed: true }));
  };
  await until(
    () => Boolean(slider('choose').handle && slider('when').handle && diagram.engine.readingSteps.controls),
    'the controls',
  );
  await restsAt(50);
  return { one, diagram, slider, notice, said, restsAt, scrollTo, answer, drag };
}

type Open = () => ReturnType<typeof readerOf>;

async function assertRestores(open: Open, next: string): Promise<void> {
  const { diagram, slider, said, restsAt, scrollTo, answer, drag } = await open();
  const { actions } = diagram.engine.session.run.recipe;
  scrollTo('cut');
  await restsAt(800);
  answer();
  drag(700);
  await until(() => slider('when').handle!.value === 700 && said() !== '', 'both changes');
  scrollTo(next);
  await until(() => slider('when').handle!.value === 100, 'the author’s time');
  assert.deepEqual([diagram.readSetting('choose'), said()], ['cp', '']);
  assert.deepEqual(diagram.engine.session.run.recipe.actions, actions);
}

const behaviours: Record<string, (open: Open) => Promise<void>> = {
  'makes its step current, says when the text no longer applies without moving it, and resets': async (open) => {
    const { one, diagram, notice, said, restsAt, answer, slider } = await open();
    const top = one('#other').offsetTop;
    answer();
    await restsAt(800);
    assert.equal(one('[aria-current=step]').id, 'cut');
    assert.equal(diagram.readouts['answered'], 1);
    await until(() => /no longer applies/.test(said()), 'the notice');
    assert.equal(one('#other').offsetTop, top);
    assert.equal(diagram.shadowRoot!.querySelector('.error li'), null);
    notice()!.querySelector('button')!.click();
    await restsAt(800);
    assert.deepEqual([diagram.readouts['answered'], said(), slider('choose').handle!.value], [0, '', 'cp']);
  },

  "restores the author's values when the reader moves on to #start": (open) => assertRestores(open, 'start'),
  "restores the author's values when the reader moves on to #other": (open) => assertRestores(open, 'other'),

  "removes the notice and the reader's value when the diagram is removed": async (open) => {
    const { diagram, notice, said, answer } = await open();
    answer();
    await until(() => said() !== '', 'the notice');
    diagram.remove();
    assert.deepEqual([notice(), diagram.readSetting('choose')], [undefined, 'cp']);
  },

  'runs for a turn after each press, however fast they come': async (open) => {
    const { one, diagram, said, restsAt } = await open();
    one('#wait').click();
    one('#wait').click();
    await restsAt(1600);
    one('#heal').click();
    await restsAt(1900);
    assert.equal(diagram.readouts['partitionActive'], false);
    await until(() => said() === 'You took the story further.', 'the notice');
    one('a').click();
    await restsAt(800);
    await until(() => said() === '', 'no notice after a replay');
  },
};

const motions = [
  ['with motion', ''],
  ['with reduced motion', reducedMotion],
] as const;
const cases = pairs(Object.entries(behaviours), motions, 'step controls');

for (const [motion, script] of motions)
  describe(`a control in a reading step, ${motion}`, () => {
    const post = reusedPost(script);
    const open: Open = async () => readerOf(await post(markup));

    for (const [[title, check]] of cases.filter(([, [each]]) => each === motion)) it(title, () => check(open));
  });

describe('a slider with a range in a reading step', () => {
  const post = reusedPost('');
  const open = async () => readerOf(await post(markup));

  it('shows the result during a drag, and plays the step on release', async () => {
    const { diagram, drag, restsAt } = await open();
    drag(700);
    await restsAt(800);
    assert.equal(diagram.readouts['answered'], 1);
    drag(700, 'change');
    await until(() => diagram.playing && diagram.currentTime < 800, 'the replay');
  });

  it('replays after the task that moved the thumb, and only with the last value', async () => {
    const { diagram, drag, restsAt } = await open();
    let changes = 0;
    diagram.addEventListener('ds-change', () => (changes += 1));
    for (const ms of [400, 700]) drag(ms);
    assert.equal(changes, 0);
    await restsAt(800);
    assert.deepEqual([changes, diagram.readouts['answered']], [1, 1]);
  });
});

describe('a control in a reading step', () => {
  const post = reusedPost(reducedMotion);
  const open = async (body = markup) => readerOf(await post(body));

  it('saves the changed time of an action in the run, and finds it there again', async () => {
    const { diagram, slider, drag, restsAt } = await open();
    drag(650);
    await until(() => diagram.currentTime === 800 && diagram.readouts['answered'] === 1, 'the later cut');
    await restsAt(800);
    const saved = diagram.snapshot();
    drag(100);
    await until(() => diagram.readouts['answered'] === 0, 'the earlier cut');
    assert.equal(await diagram.restore(saved), true);
    await until(() => slider('when').handle!.value === 650, 'the saved time');
    drag(150);
    await until(() => diagram.readouts['answered'] === 0, 'the earlier cut');
    assert.equal(diagram.engine.session.run.actions.length, 2);
  });

  it('says that the text does not apply to a saved run with another value, and resets', async () => {
    const { diagram, slider, notice, said, answer } = await open();
    answer();
    await until(() => said() !== '', 'the notice');
    const saved = diagram.snapshot();
    notice()!.querySelector('button')!.click();
    assert.equal(said(), '');
    await diagram.restore(saved);
    await until(() => said() !== '', 'the notice about the saved run');
    notice()!.querySelector('button')!.click();
    await until(() => slider('choose').handle!.value === 'cp', 'the author’s value');
    assert.equal(said(), '');
  });

  it('keeps the value of a slider outside the steps, which may be inserted before its diagram', async () => {
    const { one, diagram, scrollTo, restsAt } = await open();
    one('body').insertAdjacentHTML(
      'beforeend',
      `<ds-slider id="free" for="one" target="one-cut" name="time"></ds-slider>
      <ds-slider id="early" for="late" name="choose"></ds-slider>${store('late')}`,
    );
    const [free, early] = [one<DsSlider>('#free'), one<DsSlider>('#early')];
    await Promise.all([free.updateComplete, early.updateComplete]);
    await until(() => Boolean(free.handle && early.handle), 'the sliders');
    free.handle!.choose(700);
    scrollTo('cut');
    await restsAt(800);
    assert.equal(diagram.readouts['answered'], 1);
  });

  it('returns to the step at the reading line when the reader scrolls on from an earlier control', async () => {
    const { one, slider, scrollTo, answer } = await open();
    const current = (): string => one('[aria-current=step]').id;
    scrollTo('other');
    await until(() => current() === 'other', 'the last step');
    answer();
    await until(() => current() === 'cut' && slider('choose').handle!.value === 'ap', 'the control’s step');
    one('#other').ownerDocument.defaultView!.scrollBy(0, 40);
    await until(() => current() === 'other' && slider('choose').handle!.value === 'cp', 'the last step again');
  });

  it('jumps ahead with reduced motion, even without a turn', async () => {
    const { one, diagram } = await open();
    one('#crash').click();
    await until(() => diagram.currentTime === 800 + 4 * diagram.pace, 'four seconds of playback');
  });

  it('translates its notice', async () => {
    const { said, answer } = await open(`<div lang="de">${markup}</div>`);
    answer();
    await until(() => said().startsWith('Der Text'), 'the German notice');
  });

  it('translates a notice that was shown before the translation arrived', async () => {
    const { diagram, said, answer, restsAt } = await open();
    answer();
    await restsAt(800);
    await until(() => /no longer applies/.test(said()), 'the English notice');
    diagram.lang = 'de';
    await until(() => said().startsWith('Der Text'), 'the German notice');
  });
});
