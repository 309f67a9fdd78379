import { assert } from '../../../../test/assert.ts';
import { pairs } from '../../../../test/sample.ts';
import { until } from '../../../../test/until.ts';
import { reusedPost } from '../../../../test/acceptance/reading/reused-post.ts';
import { leave, visitAfter } from '../../../../test/acceptance/visit.ts';
import type { Visit } from '../../../../test/acceptance/visit.ts';
import type { DsSlider } from '../../slider/ds-slider.ts';
import type { DsDiagram } from '../diagram.ts';
import type { DsValue } from '../value/value.ts';

const reducedMotion = `{ const real = matchMedia; matchMedia = (query) => real(/reduced-motion/.test(query) ? 'all' : query); }`;
/** At a speed that divides a step into whole frames, rounding can end a frame 1 µs before the rest, with the answer shown. */
const markup = `<style>li { min-height: 70vh }</style>
<ds-steps>
<ds-cap-theorem id="store" view="2d" scenario="none" read-rate="0" write-rate="0" choose="cp" speed="13" until="900ms">
  <ds-at time="100ms" do="cut groups=n1|n2,n3"></ds-at>
  <ds-at time="200ms" do="read n1"></ds-at>
</ds-cap-theorem><ol>
  <li id="slide" data-ds-for="store" data-ds-time="0s" data-ds-until="600ms" data-ds-expect="answered=0">
    <p>The read is refused. <a href="#store">Replay</a></p>
    <p><ds-slider for="store" name="choose" values="cp ap" labels="Refuse; Answer"></ds-slider></p>
    <p id="error" data-ds-answer data-ds-when="answered=0" hidden>An error.</p>
    <p id="value" data-ds-answer data-ds-when="answered=1; choose=ap or together" hidden>A value. ${'It may be stale. '.repeat(12)}</p>
    <p id="after">More text.</p>
  </li>
  <li id="press" data-ds-for="store" data-ds-time="610ms" data-ds-until="800ms">
    <p id="buttons"><a href="#store">Replay</a>
      <button id="ask" commandfor="store" command="--read n2" data-ds-turn="400ms">Ask</button>
      <button id="wait" commandfor="store" command="--play" data-ds-turn="400ms">Wait</button></p>
    <p id="waited" data-ds-answer data-ds-when="answered=0" data-ds-after="play" hidden>Nothing changes.</p>
    <p id="once" data-ds-answer data-ds-when="answered=1" hidden>One answer.</p>
    <p id="twice" data-ds-answer data-ds-when="answered=2" hidden>Two answers.</p>
  </li>
</ol></ds-steps><div style="height: 100vh"></div>`;

const asWritten = (text: string): string => text;

/** Waits for the first step to rest, and returns what a reader can see and do. */
async function readerOf({ one, all, page, view }: Visit) {
  const diagram = one<DsDiagram>('#store');
  const notice = () => page.querySelector('[data-ds-notice]')?.shadowRoot;
  const said = () => notice()?.querySelector('[role=status]')?.textContent ?? '';
  const isVisible = (element: Element) => view.getComputedStyle(element).visibility === 'visible';
  const shown = (step = '#slide') =>
    all(`${step} [data-ds-answer]`)
      .filter(isVisible)
      .map(({ id }) => id)
      .join();
  const shows = (id: string) => until(() => shown(id ? `li:has(#${id})` : '#slide') === id, `the answer "${id}"`);
  const choose = (at: number) => one('ds-slider').shadowRoot!.querySelectorAll('input')[at]!.click();
  await until(() => Boolean(one<DsSlider>('ds-slider').handle && diagram.engine.readingSteps.controls), 'the controls');
  await until(() => diagram.currentTime === 600 && !diagram.playing, 'the first step');
  return { one, all, view, diagram, notice, said, shown, shows, choose };
}

type Open = (edit?: typeof asWritten) => ReturnType<typeof readerOf>;

const behaviours: Record<string, (open: Open) => Promise<void>> = {
  'appear at rest in place of the note, are announced, move nothing, and reset': async (open) => {
    const { one, view, diagram, notice, said, shown, shows, choose } = await open();
    const place = () => [one('#after').offsetTop, view.scrollY];
    const before = place();
    await shows('error');
    assert.equal(said(), '');
    const seen = new Set();
    diagram.engine.context.changes.listen(() =>
      setTimeout(() => seen.add(shown() && diagram.currentTime).add(/longer/.test(said()))),
    );
    choose(1);
    await shows('value');
    assert.match(said(), /^A value\./);
    assert.deepEqual([one('#value').hidden, diagram.currentTime, place()], [false, 600, before]);
    choose(0);
    await shows('error');
    assert.deepEqual([said(), one('#value').hidden, place()], ['An error.', true, before]);
    assert.deepEqual(
      [...seen].filter((each) => each && each !== 600),
      [],
    );
    notice()!.querySelector('button')!.click();
    await shows('error');
    assert.deepEqual([said(), place()], ['', before]);
  },

  'follow the presses, give way to the note if none holds, and go with a replay': async (open) => {
    const { one, diagram, said, shown, shows } = await open();
    one('#wait').click();
    await shows('waited');
    for (const id of ['once', 'twice']) {
      one('#ask').click();
      await shows(id);
    }
    assert.equal(diagram.currentTime, 2000);
    one('#ask').click();
    await until(() => /further/.test(said()), 'the note');
    assert.equal(shown('#press'), '');
    one('#press a').click();
    await until(() => diagram.currentTime === 800 && !diagram.playing && said() === '', 'the replay');
    assert.equal(shown('#press'), '');
  },

  'start from the resting step for an alternative, and keep the slider’s value': async (open) => {
    const slider = '<ds-slider id="policy" for="store" name="choose" values="cp ap"></ds-slider>';
    const { one, diagram, shows } = await open((text) =>
      text.replace(
        '<button id="wait"',
        `${slider}<button id="instead" data-ds-alternative commandfor="store" command="--read n3" data-ds-turn="400ms">Other</button>$&`,
      ),
    );
    const press = async (ids: string[], answer: string, timeMs: number) => {
      for (const id of ids) one(id).click();
      await until(() => diagram.currentTime === timeMs && !diagram.playing, `the turn of ${ids}`);
      await shows(answer);
      return JSON.stringify(diagram.readouts);
    };
    const first = await press(['#instead'], 'once', 1200);
    await press(['#ask'], 'twice', 1600);
    assert.equal(await press(['#instead'], 'once', 1200), first);
    assert.equal(await press(['#ask', '#instead', '#instead'], 'once', 1200), first);
    await one<DsSlider>('#policy').handle!.choose('ap');
    await press(['#ask', '#ask', '#instead'], 'twice', 1200);
  },

  'open with the numbers of the resting step, wherever the playhead is, and announce the reader’s': async (open) => {
    const value = '<ds-value for="store" name="answered">some</ds-value>';
    const { one, diagram, shown, shows, said, choose } = await open((text) =>
      text
        .replace('choose="cp"', 'choose="ap"')
        .replace(' data-ds-expect="answered=0"', '')
        .replace('A value.', value)
        .replace('An error.', value),
    );
    const opening = () => [shown(), one<DsValue>('#value ds-value').said];
    await until(() => opening().join() === 'value,1', 'the opening answer');
    one('#slide a').click();
    diagram.pause();
    await diagram.updateComplete;
    assert.deepEqual([...opening(), said()], ['value', '1', '']);
    choose(0);
    await shows('error');
    assert.equal(said(), '0');
    one('#ask').click();
    await shows('twice');
    assert.deepEqual(opening(), ['value', '1']);
  },

  'open with another answer once the page has changed the story, and with none after a reader’s action': async (
    open,
  ) => {
    const { one, diagram, shows } = await open();
    await shows('error');
    diagram.engine.session.actions.obey([{ action: 'heal' }], 'user');
    await shows('');
    one('#slide a').click();
    await shows('error');
    one('ds-at').remove();
    await shows('');
    one('#press a').click();
    await shows('value');
  },

  'go when the picture no longer shows them, and when the reader moves on': async (open) => {
    const { one, view, diagram, shows, choose } = await open();
    choose(1);
    await shows('value');
    diagram.seek(150);
    await shows('');
    one('#slide a').click();
    await shows('value');
    view.scrollBy(0, one('#press').getBoundingClientRect().top - 200);
    await shows('error');
  },
};

const motions = [
  ['with motion', ''],
  ['with reduced motion', reducedMotion],
] as const;
const cases = pairs(Object.entries(behaviours), motions, 'step answers');

for (const [motion, script] of motions)
  describe(`the answers of a reading step, ${motion}`, () => {
    const post = reusedPost(script);
    const open: Open = async (edit = asWritten) => readerOf(await post(edit(markup)));

    for (const [[title, check]] of cases.filter(([, [each]]) => each === motion)) it(title, () => check(open));
  });

describe('the answers of a reading step', () => {
  const post = reusedPost(reducedMotion);
  const open = async (edit = asWritten, width?: number) => readerOf(await post(edit(markup), width));

  it('are announced for the option that is already selected', async () => {
    const { said, choose } = await open();
    choose(0);
    await until(() => said() === 'An error.', 'the announcement');
  });

  it('replace the response under the picture', async () => {
    const { one, diagram, shows } = await open();
    one('#ask').click();
    await shows('once');
    await diagram.updateComplete;
    assert.ok(diagram.engine.session.outcome.text !== '' && !diagram.shadowRoot!.querySelector('[part=outcome]'));
    assert.ok(!diagram.engine.context.announcer.look);
  });

  for (const [tag, width] of [
    ['ds-steps', 390],
    ['ds-steps', 1200],
    ['ds-steps stage', 1200],
  ] as const)
    it(`take the height of the longest, in <${tag}> at ${width} px`, async () => {
      const { one } = await open((text) => text.replace('ds-steps', tag), width);
      const boxOf = (id: string) => one(id).getBoundingClientRect();
      const [short, long, next] = [boxOf('#error'), boxOf('#value'), boxOf('#after')];
      assert.deepEqual([short.top, short.left], [long.top, long.left]);
      const words = one('#value').ownerDocument.createRange();
      words.selectNodeContents(one('#value'));
      assert.ok(long.height < words.getBoundingClientRect().height + 20 && next.top < boxOf('#store').bottom + 500);
      assert.ok(long.height > short.height && next.top >= long.bottom && next.top < long.bottom + 40);
    });

  it('appear above the control if the window ends below it', async () => {
    const { one, view, shows } = await open((text) => text.replace('id="after"', 'style="height: 100vh"'));
    view.scrollBy(0, one('#buttons').getBoundingClientRect().bottom - view.innerHeight + 2);
    one('#ask').click();
    await shows('once');
    const bottomOf = (id: string) => one(id).getBoundingClientRect().bottom;
    await until(() => bottomOf('#once') <= one('#buttons').getBoundingClientRect().top, 'a raised answer');
  });

  it('get their positions for print, which the screen does not show', async () => {
    const { all } = await open();
    await until(() => all('[data-ds-position]').length === 5, 'the positions');
    const labels = all('[data-ds-position]');
    assert.equal(labels.map((each) => each.textContent).join(''), 'Refuse: Answer: Wait: Ask: Ask → Ask: ');
    assert.ok(labels.every((each) => each.getClientRects().length === 0));
  });

  it('report a mistake on the diagram', async () => {
    const { diagram } = await open((text) => text.replace('answered=2', 'answerd=2'));
    await until(() => /answerd/.test(diagram.shadowRoot!.querySelector('.error')?.textContent ?? ''), 'the message');
  });
});

describe('the answers of a reading step, on a page of their own,', () => {
  afterEach(leave);

  async function open(script: string, edit = asWritten) {
    const withSteps = (source: string): string => source.replace(/<body>[^]*/, `<body>${edit(markup)}`);
    return readerOf(await visitAfter('/demo/blog-post.html', script, { edit: withSteps }));
  }

  it('are at most five seconds of playback away, although the step itself is slower', async () => {
    const { one, diagram, choose } = await open('');
    const { clock, pace } = diagram.engine.session;
    const secondsFor = (ms: number) => ms / (clock as unknown as { pace: number }).pace;
    diagram.speed = 1;
    assert.ok(600 / pace > 5);
    choose(1);
    await until(() => secondsFor(600) === 5, 'a faster replay');
    one('#slide a').click();
    await until(() => secondsFor(600) === 600 / pace, 'the usual pace');
  });

  it('have their styles in a shadow root, as do words that point', async () => {
    const { one, view } = await visitAfter('/demo/blog-post.html', reducedMotion, {
      edit: (source) => source.replace(/<body>[^]*/, '<body><div></div>'),
    });
    const root = one('div').attachShadow({ mode: 'open' });
    root.innerHTML = markup.replace('The read', '<span data-ds-point="n1">The read</span>');
    one('body').append(one('div'));
    const styleOf = (selector: string) => view.getComputedStyle(root.querySelector(selector)!);
    await until(() => root.querySelector('[data-ds-position]') !== null, 'the answers');
    // The loader's copy of the styles goes once every tag is defined.
    root.adoptedStyleSheets = root.adoptedStyleSheets.filter(({ cssRules }) => !/:defined/.test(cssRules[0]!.cssText));
    assert.deepEqual([styleOf('#value').display, styleOf('#value').visibility], ['block', 'hidden']);
    await until(() => styleOf('[data-ds-point]').textDecorationStyle === 'dotted', 'the underline', 600);
  });

  it('print only the opening answer if a slider has too many values to play', async () => {
    const { one, all, view } = await open(reducedMotion, (text) =>
      text
        .replace('<ds-at', '<ds-at id="cut"')
        .replace(/name="choose" values[^>]*/, 'target="cut" name="time" min="0ms" max="500ms" step="1ms"'),
    );
    const labels = () => all('#slide [data-ds-position]').map((each) => each.textContent);
    await until(() => labels().length > 0, 'the position');
    assert.match(labels().join(), /^time 100\sms: $/);
    const rules = one('body').ownerDocument.adoptedStyleSheets.flatMap(({ cssRules }) => [...cssRules]);
    for (const { media } of rules as Partial<CSSMediaRule>[]) if (media?.mediaText === 'print') media.mediaText = 'all';
    assert.deepEqual(
      all('#slide [data-ds-answer]').map((each) => view.getComputedStyle(each).display),
      ['block', 'none'],
    );
  });
});
