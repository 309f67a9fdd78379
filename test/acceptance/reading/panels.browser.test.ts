/** The menu and the inspector stay inside the element's box, so they work in any wrapper and never hide the focus. */
import { sendKeys, setViewport } from '@web/test-runner-commands';
import { assert } from '../../assert.ts';
import { emulateMedia } from '../../driver.ts';
import { pairs } from '../../sample.ts';
import { observersReported } from '../../until.ts';
import { clear, frames, inside, show, until } from '../support.ts';
import type { Figure } from '../support.ts';
import '../../../src/elements/steps/ds-steps.ts';

const raft = (attributes = ''): string => `<ds-raft-cluster paused view="2d" ${attributes}></ds-raft-cluster>`;
const compact = raft('style="--ds-compact:1;height:230px"');
const sections = (style: string): string =>
  `<section style="${style}">${raft()}</section><section style="${style};height:400px">The next section.</section>`;
const slide = (content: string): string =>
  `<section style="height:514px;padding-top:150px;scroll-snap-align:start">${content}</section>`;

const boxOf = (element: Element): DOMRect => element.getBoundingClientRect();
const find = (figure: Figure, selector: string) => inside(figure).querySelector<HTMLElement>(selector);
const openers = { menu: '.more-button', inspector: '.node:not(.crowded)' };

async function openPanel(figure: Figure, opener: string): Promise<HTMLElement> {
  find(figure, opener)!.focus();
  await sendKeys({ press: 'Enter' });
  await until(() => find(figure, '.sheet:focus') !== null, 'the panel');
  await observersReported(document);
  return find(figure, '.sheet:focus')!;
}

async function closePanel(figure: Figure): Promise<void> {
  await sendKeys({ press: 'Escape' });
  await until(() => find(figure, '.sheet') === null, 'the closed panel');
  await observersReported(document);
}

/** Checks that a pointer can reach all of each panel, and that the element has its former height afterwards. */
async function tryPanels(figure: Figure, mayGrow = true, panels = Object.entries(openers)): Promise<void> {
  const height = figure.offsetHeight;
  for (const [name, opener] of panels) {
    const panel = await openPanel(figure, opener);
    const [box, around] = [boxOf(panel), boxOf(figure)];
    assert.ok(box.height >= 120, `enough of the ${name} shows`);
    assert.ok(box.top >= around.top && box.bottom <= around.bottom + 1, `the ${name} is within the height`);
    assert.ok(box.left >= around.left && box.right <= around.right + 1, `the ${name} is within the width`);
    for (const x of [box.left + 8, box.right - 8])
      for (const y of [box.top + 8, box.top + box.height / 2, box.bottom - 8])
        assert.ok(panel.contains(inside(figure).elementFromPoint(x, y)), `the ${name} takes a press at ${x}, ${y}`);
    if (!mayGrow) assert.equal(figure.offsetHeight, height);

    await closePanel(figure);
    assert.equal(figure.offsetHeight, height, `the ${name} gives its room back`);
  }
}

/** Presses Tab until the link has the focus. No panel may lie over anything that has it on the way. */
async function tabTo(figure: Figure, link: Element): Promise<void> {
  for (let presses = 0; document.activeElement !== link; presses += 1) {
    assert.ok(presses < 40, 'Tab reaches the link');
    await sendKeys({ press: 'Tab' });
    await frames(3);
    const focused = inside(figure).activeElement ?? document.activeElement!;
    const { x, y, width, height } = boxOf(focused);
    const cover = inside(figure)
      .elementFromPoint(x + width / 2, y + height / 2)
      ?.closest('.sheet');
    assert.ok(!cover || cover.contains(focused), `${focused.localName} is not covered`);
  }
}

describe('a panel', () => {
  before(() => emulateMedia({ reducedMotion: 'reduce' }));
  after(() => emulateMedia({ reducedMotion: 'no-preference' }));
  after(() => setViewport({ width: 800, height: 600 }));
  afterEach(clear);

  describe('on a phone', () => {
    before(() => setViewport({ width: 390, height: 664 }));

    const wrappers = Object.entries({
      'a figure that scrolls sideways': `<figure style="margin:0;overflow-x:auto">${raft()}</figure>`,
      'sections with content-visibility': sections('content-visibility:auto'),
      'sections that have faded in': sections('transform:translateZ(0)'),
      'sections that each have a z-index': sections('position:relative;z-index:2'),
      'a box of a fixed height that hides its overflow': `<div style="height:500px;overflow:hidden">${raft()}</div>`,
      'a figure that clips a compact diagram': `<figure style="margin:0;overflow:clip">${compact}</figure>`,
    });
    for (const [[name, markup], panel] of pairs(wrappers, Object.entries(openers), 'wrappers'))
      it(`can be used in ${name}, if it is the ${panel[0]}`, async () =>
        tryPanels(await show(markup, 358), true, [panel]));

    // WebKit's window cannot be as narrow as a phone, and its scrollbars take the presses near the edge of a pane.
    const limits = Object.entries({
      'a fixed height': raft('style="height:460px"'),
      'a greatest height': raft('style="max-height:500px"'),
      'a compact diagram that fills its parent': `<div style="height:230px;overflow:clip">${compact}</div>`,
      'a slide, which cannot scroll': `<div style="position:fixed;inset:0;width:358px;padding:150px 16px 0;overflow:clip">${raft()}</div>`,
      'slides that snap': `<div style="height:664px;overflow:auto;scrollbar-width:none;scroll-snap-type:y mandatory">${slide(raft())}${slide('The end.')}</div>`,
    });
    for (const [[name, markup], panel] of pairs(limits, Object.entries(openers), 'limits'))
      it(`keeps the element's height, given the ${panel[0]} and ${name}`, async () =>
        tryPanels(await show(markup, 358), false, [panel]));

    it('brings the picture back if the reader has scrolled it out of sight', async () => {
      const figure = await show(`${raft()}<div style="height:200vh"></div>`, 358);
      scrollTo(0, 300);
      await openPanel(figure, openers.menu);
      assert.ok(boxOf(figure).top >= -48);
    });

    for (const anchoring of ['auto', 'none'])
      it(`keeps the reading step current and in sight, given overflow-anchor: ${anchoring}`, async () => {
        const steps = [0, 1, 2, 3, 4].map((at) => `<p data-ds-for="told" data-ds-time="${at}00ms">Step ${at}.</p>`);
        const markup = `<ds-steps style="overflow-anchor:${anchoring}">${raft('id="told"')}${steps.join('')}</ds-steps>`;
        const figure = await show(markup, 358);
        const step = figure.parentElement!.children[2]!;
        scrollBy(0, boxOf(step).top - 360);
        await until(() => step.hasAttribute('aria-current') && figure.currentTime >= 100, 'the second step', 300);
        const top = boxOf(step).top;

        const menu = await openPanel(figure, openers.menu);
        assert.ok(boxOf(menu).top >= boxOf(find(figure, '.stage')!).bottom - 1, 'the picture is free');
        assert.ok(boxOf(step).top >= boxOf(menu).bottom && boxOf(step).top < 600, 'the text is free');
        assert.ok(step.hasAttribute('aria-current'));
        await closePanel(figure);
        assert.ok(Math.abs(boxOf(step).top - top) <= 1, 'the text is back in its place');
        await tryPanels(figure);
      });
  });

  it('leaves the text in its place beside a sticky diagram that fills the height of the window', async () => {
    await setViewport({ width: 844, height: 390 });
    const sticky = `<div style="position:sticky;top:60px">${raft('style="--ds-compact:1;height:326px"')}</div>`;
    const figure = await show(`${sticky}<div style="height:400vh"></div>`, 460);
    scrollTo(0, 200);
    await tryPanels(figure, false);
    assert.equal(scrollY, 200);
  });

  it('can be used beside a flowchart in an article that scrolls sideways, in a wide window', async () => {
    await setViewport({ width: 1440, height: 800 });
    const chart =
      '<ds-system paused view="2d"><pre>flowchart LR\nu[Users] --> a[API] --> d[(Ledger)]</pre></ds-system>';
    await tryPanels(await show(`<article style="overflow-x:auto">${chart}</article>`, 720));
  });

  for (const [name, opener] of Object.entries(openers))
    it(`returns the focus from the ${name} to a place in sight, at 400% zoom`, async () => {
      await setViewport({ width: 320, height: 256 });
      const figure = await show(`${raft()}<div style="height:600px"></div>`, 288);
      await openPanel(figure, opener);
      await closePanel(figure);
      const { top, bottom } = boxOf(inside(figure).activeElement!);
      assert.ok(top >= -4 && bottom <= innerHeight + 4, `the focus is from ${top} to ${bottom} px`);
    });

  it('gives each slider of the menu a row as high as its label', async () => {
    await setViewport({ width: 800, height: 600 });
    const figure = await show('<ds-hash-ring servers="4" vnodes="1" paused view="2d"></ds-hash-ring>', 720);
    const rows = (await openPanel(figure, openers.menu)).querySelectorAll('.setting:has(> [type=range])');
    assert.ok(rows.length > 0);
    for (const row of rows) assert.ok(boxOf(row.querySelector('b')!).bottom <= boxOf(row).bottom + 1, row.textContent);
  });

  describe('at 320 px', () => {
    const link = '<p><a id="after" href="#after">A link</a></p>';
    before(() => setViewport({ width: 320, height: 568 }));

    it('does not cover the link that follows the last item of the menu', async () => {
      const figure = await show(raft() + link, 288);
      await openPanel(figure, openers.menu);
      await tabTo(figure, document.querySelector('#after')!);
      assert.ok(find(figure, '.sheet.more'), 'the menu stays open');
    });

    for (const [name, opener] of Object.entries(openers))
      it(`closes when the focus moves to a node under the ${name}`, async () => {
        const figure = await show(`<div style="height:300px">${raft()}</div>`, 288);
        const panel = await openPanel(figure, opener);
        const under = [...inside(figure).querySelectorAll<HTMLElement>('.node')].find(
          (node) => boxOf(node).top > boxOf(panel).top && boxOf(node).top < boxOf(panel).bottom - 8,
        );
        assert.ok(under, 'the diagram is too low to keep the panel off its picture');
        under.focus();
        await until(() => find(figure, '.sheet') === null, 'the closed panel');
        assert.ok(under.matches(':focus'));
      });

    it('closes when the focus moves to text under a sticky diagram', async () => {
      const sticky = `<div style="position:sticky;top:0">${compact}</div>`;
      const figure = await show(`${sticky}${link}<div style="height:200vh"></div>`, 288);
      const after = document.querySelector<HTMLElement>('#after')!;
      const menu = await openPanel(figure, openers.menu);
      scrollBy(0, boxOf(after).top - 330);
      assert.ok(boxOf(menu).bottom > boxOf(after).bottom);
      after.focus();
      await until(() => find(figure, '.sheet') === null, 'the closed menu');
    });
  });
});
