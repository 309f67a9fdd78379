/** The reader keeps their step or paragraph while the layout changes, with and without the browser's scroll anchoring. */
import { save, savedAt } from '../../../src/elements/base/place/saved-places.ts';
import { assert } from '../../assert.ts';
import { pairs } from '../../sample.ts';
import { frames, observersReported, until } from '../../until.ts';
import { leave } from '../visit.ts';
import { guide, guideWithoutDiagrams, phone, readingTheGuide, Tab } from './tab.ts';

const post = '/test/fixtures/post.html';
const landscape = { width: 800, height: 390 };

const source = new DOMParser().parseFromString(await (await fetch(guide)).text(), 'text/html');
const chapters = [...source.querySelectorAll('.chapter')].map(({ id }) => id);

const unanchored = '*{overflow-anchor:none}';
const paragraph = '#ending + p';

describe('the reader’s place', () => {
  afterEach(() => {
    leave();
    sessionStorage.clear();
  });

  const pages = [
    ['a post', post, '#step-4', '#ending', ''],
    ['a post without scroll anchoring', post, '#step-4', '#ending', unanchored],
    ['the guide without scroll anchoring', guide, '#ring-2', '#yours', unanchored],
  ] as const;
  for (const [[name, address, step, section, css], journey] of pairs(pages, ['reload', 'back'], 'journeys')) {
    if (journey === 'reload')
      it(`is the same step in ${name} after a link, a reload, a rotation and larger text`, async () => {
        const tab = await new Tab().open(address + step, css);
        await tab.showsStep(step, 'after the link');
        await tab.scrollTo(step, 400);
        await tab.showsAt(step, 400, 'before the reload');
        await tab.reload();
        await tab.showsAt(step, 400, 'after the reload');
        await tab.resize(landscape);
        await tab.showsStep(step, 'in landscape');
        await tab.resize(phone);
        await tab.showsAt(step, 400, 'upright again');
        await tab.enlargeText();
        await tab.showsStep(step, 'with large text');
      });

    if (journey === 'back')
      it(`is the target of a link in ${name} with large text, and of the previous link after Back`, async () => {
        const tab = await new Tab().open(
          address + section,
          `${css}html{font-size:200%;scroll-behavior:auto!important}`,
        );
        await tab.showsAt(section, 160, 'after the link');
        tab.view.location.hash = step;
        await frames(3);
        await tab.showsStep(step, 'after the link to the step');
        tab.one('details:not(.bar)').setAttribute('open', '');
        await frames(3);
        tab.view.history.back();
        await until(() => tab.view.location.hash === section, 'the previous address');
        await tab.showsAt(section, 160, 'back from the step');
        await tab.back();
        await tab.showsAt(section, 160, 'back from another page');
      });
  }

  it('is found again by its words if a script has added such an element before it', () => {
    const section = Object.assign(document.createElement('section'), {
      id: 'saved',
      innerHTML: '<p>One</p><p>Two</p>',
    });
    document.body.append(section);
    const element = section.lastElementChild;
    save('address', { offset: 0, height: 0, place: { element, part: 0, at: 0 } });

    section.prepend(document.createElement('p'));
    const found = savedAt('address')!.place.element;
    section.remove();
    assert.ok(found === element);
  });

  const sizes = [
    [390, 664],
    [1366, 768],
    [1920, 950],
    [1920, 1300],
  ] as const;
  it('is the step that a link names, for every step of the guide, in windows of several sizes', async function () {
    this.timeout(600_000);
    // Without their diagrams, the steps have the same places and take a fraction of the time.
    const tab = await guideWithoutDiagrams('.stage > * {display: none !important}');
    for (const [[width, height], chapter] of pairs(sizes, chapters, 'linked steps')) {
      await tab.resize({ width, height });
      for (const step of tab.root.querySelectorAll(`#${chapter} .steps > li`)) {
        const what = `#${step.id} at ${width} × ${height} px`;
        tab.view.location.hash = step.id;
        await until(() => step.matches('[aria-current=step]'), what);
        await observersReported(tab.view.document);
        assert.ok(step.matches('[aria-current=step]'), what);
      }
    }
  });

  it('stays at a linked step in a tall window until that step leaves the view', async () => {
    const tab = await guideWithoutDiagrams();
    await tab.resize({ width: 1920, height: 1300 });
    tab.view.location.hash = 'split-3';
    await frames(3);
    await tab.showsStep('#split-3', 'after the link');
    await tab.scrollTo('#split-3', 80);
    await tab.showsStep('#split-3', 'after a short scroll');
    await tab.scrollTo('#split-3', 0);
    await until(() => !tab.one('#split-3').matches('[aria-current]'), 'the next step');
  });

  it('is the same step of the guide if the page replaces its address while it reloads', async () => {
    const tab = await readingTheGuide();
    const { history, location } = tab.view;
    history.replaceState(null, '', location.href.split('#')[0]);
    await tab.navigate(() => {
      location.reload();
      history.replaceState(null, '', `${location.href}#ring-2`);
      tab.view.dispatchEvent(new Event('scroll'));
    });
    await tab.showsStep('#ring-2', 'after the reload');
  });

  it('is the target of a link if the steps load before the loader’s own request for this code', async () => {
    const tab = await new Tab().open(`/lost/place/keep-place.js${guide}#ring-2`, unanchored);
    await tab.showsStep('#ring-2', 'after the link');
  });

  it('is the same paragraph after a reload, Back, a rotation and larger text', async () => {
    const tab = await new Tab().open(post, unanchored);
    await tab.started();
    await tab.scrollTo(paragraph, 78);
    await tab.reload();
    await tab.showsAt(paragraph, 78, 'after the reload');
    await tab.back();
    await tab.showsAt(paragraph, 78, 'after Back');
    await tab.resize(landscape);
    await tab.showsAt(paragraph, (78 * landscape.height) / phone.height, 'in landscape');
    await tab.resize(phone);
    await tab.enlargeText();
    await tab.showsAt(paragraph, 78, 'with large text');
  });

  async function reading(css = unanchored): Promise<Tab> {
    const tab = await new Tab().open(`${post}#ending`, css);
    await tab.started();
    await tab.scrollTo(paragraph, 300);
    return tab;
  }

  it('stays when something above grows or shrinks, but not when something in view does', async () => {
    const tab = await reading();
    await tab.grow('#tall', 500);
    assert.closeTo(tab.top(paragraph), 300, 1);
    await tab.grow('#tall', -700);
    assert.closeTo(tab.top(paragraph), 300, 1);
    await tab.grow('#ending', 100);
    assert.closeTo(tab.top(paragraph), 400, 1);
  });

  it('stays below a diagram that grows as it comes into view, unless the reader is using the diagram', async () => {
    const tab = await reading();
    const bottom = () => tab.one('#tall').getBoundingClientRect().bottom;
    await tab.scrollTo('#tall + *', 200);
    await tab.grow('#tall', 100);
    assert.closeTo(bottom(), 200, 1);
    tab.one('#tall').click();
    await tab.grow('#tall', 100);
    assert.closeTo(bottom(), 300, 1);
  });

  it('stays without a scroll by script while a finger or its momentum moves the page', async () => {
    const tab = await reading();
    const { calls, scroll } = tab.watchScrolls();
    // Runs after the page's scroll event of the same frame.
    const nextFrame = () => new Promise((resolve) => tab.view.requestAnimationFrame(resolve));
    await nextFrame();
    tab.finger('touchstart', 1);
    tab.finger('touchmove', 1);
    for (let frame = 1; frame <= 10; frame++) {
      if (frame === 5) tab.finger('touchend', 0);
      scroll(-10);
      tab.one('#tall').style.height = `${800 + 30 * frame}px`;
      await nextFrame();
      assert.closeTo(tab.top(paragraph), 300 + 10 * frame, 1, `in frame ${frame}`);
    }
    assert.deepEqual(calls, []);
    await until(() => calls.length > 0, 'the scroll at rest');
    assert.closeTo(tab.top(paragraph), 400, 1);
    assert.equal(tab.view.getComputedStyle(tab.root).marginTop, '0px');
  });

  it('is left to the browser’s scroll anchoring, if it has any', async () => {
    const tab = await reading('');
    const { calls } = tab.watchScrolls();
    await tab.grow('#tall', 500);
    assert.closeTo(tab.top(paragraph), 300, 1);
    const isHelped = calls.length > 0 || tab.view.getComputedStyle(tab.root).marginTop !== '0px';
    assert.equal(isHelped, !CSS.supports('overflow-anchor', 'auto'));
  });

  it('is left to a script that scrolls as it changes the page, even from the target of a link', async () => {
    const tab = await new Tab().open(`${post}#ending`, unanchored);
    await tab.started();
    tab.one('#fold').setAttribute('open', '');
    await tab.scrollTo('#note', 200);
    assert.closeTo(tab.top('#note'), 200, 1);
    await tab.grow('#ending', 100);
    assert.closeTo(tab.top('#note'), 200, 1);
  });

  it('is left to a reader who scrolls on after a reload', async () => {
    const tab = await new Tab().open(post, unanchored);
    await tab.started();
    await tab.scrollTo(paragraph, 300);
    await tab.reload();
    await tab.showsAt(paragraph, 300, 'after the reload');
    tab.root.dispatchEvent(new WheelEvent('wheel', { bubbles: true }));
    await tab.scrollTo(paragraph, 290);
    await tab.grow('#tall', 300);
    await tab.showsAt(paragraph, 290, 'after the growth');
  });

  it('is left to a page that restores its own position, whose history state is untouched', async () => {
    const tab = await reading();
    tab.view.history.scrollRestoration = 'manual';
    tab.view.history.replaceState({ route: 1 }, '', tab.view.location.href.split('#')[0]);
    await tab.scrollTo(paragraph, 200);
    await tab.reload();
    await tab.started();
    assert.equal(tab.view.scrollY, 0);
    assert.equal(JSON.stringify(tab.view.history.state), '{"route":1}');
  });
});
