/** Whatever colours a page sets, the controls are visible on screen and the words are legible on paper. */
import type { DsDiagram } from '../../../src/elements/base/diagram.ts';
import { hexOf } from '../../../src/elements/base/style/css-colours.ts';
import { channels, contrast, defaults } from '../../../src/scene/palette.ts';
import { assert } from '../../assert.ts';
import { emulateMedia, needs } from '../../driver.ts';
import { until } from '../../until.ts';
import { leave, resize, visitWritten } from '../visit.ts';
import type { Visit } from '../visit.ts';

const white = '#ffffff';
const markup = `<!doctype html><script type="module" src="/cdn/ds-elements.js"></script>
  <body style="background: #111; color: #eee">
  <ds-raft-cluster id="raft" view="2d" paused time="1s" loading="eager" style="max-width: 900px"></ds-raft-cluster>
  <ds-chart for="raft" name="term"></ds-chart><ds-sequence for="raft"></ds-sequence>
  <ds-slider for="cap" name="choose" labels="CP; AP; CA">Choice</ds-slider><ds-cap-theorem id="cap" view="2d" paused></ds-cap-theorem>
  <ds-system view="2d" paused><pre>flowchart TD\nusers --> lb --> web --> api --> orders --> db</pre></ds-system>`;

describe('a dark page with colours of its own', () => {
  let visit: Visit;
  const inside = (tag: string, selector: string): Element[] => [
    ...(visit.one(tag).shadowRoot?.querySelectorAll(selector) ?? []),
  ];
  const inDiagram = (selector: string): Element => inside('#raft', selector)[0]!;
  const colourOf = (element: Element, property: string): string =>
    hexOf(visit.view.getComputedStyle(element).getPropertyValue(property), white, document.body)!;
  const fillsOf = (tag: string, selector: string): string[] =>
    inside(tag, selector).map((each) => colourOf(each, 'fill'));

  function setColours(colours: string): void {
    visit.page.documentElement.style.cssText = colours;
  }

  before(async () => {
    visit = await visitWritten(markup, { width: 1100, height: 1400 });
    await Promise.all(['#raft', 'ds-system'].map((selector) => visit.one<DsDiagram>(selector).ready));
    await until(() => ['ds-chart', 'ds-sequence'].every((tag) => inside(tag, 'svg text').length > 0), 'the drawings');
  });
  after(leave);

  it('shows Play and the labels in the colour of its text, if it sets currentColor', async () => {
    setColours('--ds-text: currentColor');
    await until(() => colourOf(inDiagram('.play'), 'background-color') === '#eeeeee', 'the pale button');
    assert.ok(contrast(colourOf(inDiagram('.play svg'), 'fill'), '#eeeeee') > 7);
    await until(() => inside('#raft', '.type > *').some((label) => colourOf(label, 'color') === '#eeeeee'), 'a label');
  });

  it('shows the words of a pressed choice, if its accent is currentColor', async () => {
    setColours('--ds-accent: currentColor');
    await until(() => inside('#raft', '.more-button').length > 0, 'the controls');
    (inDiagram('.more-button') as HTMLElement).click();
    for (const [tag, selector] of [
      ['ds-slider', ':checked + span'],
      ['#raft', '.more .switch [aria-pressed=true]'],
    ] as const) {
      await until(() => inside(tag, selector).length > 0, selector);
      const [choice] = inside(tag, selector) as [Element];
      const isLegible = () =>
        contrast(colourOf(choice, '-webkit-text-fill-color'), colourOf(choice, 'background-color')) > 7;
      await until(isLegible, `the words of ${selector}`);
    }
    (inDiagram('.more-button') as HTMLElement).click();
  });

  describe('on paper', () => {
    before(async function () {
      await needs(this, 'print media');
      setColours('--ds-text: #eee; --ds-muted: #ccc; --ds-surface: #181818; --ds-plate: #223; --ds-follower: #9fe');
      // Browsers fire this event while the styles for the screen still apply.
      visit.view.dispatchEvent(new Event('beforeprint'));
      await emulateMedia({ media: 'print' });
    });
    after(async () => {
      // On a busy machine, laying the page out for the screen again takes longer than the driver waits.
      visit.page.body.replaceChildren();
      await emulateMedia({ media: 'screen' });
    });

    for (const tag of ['ds-raft-cluster', 'ds-chart', 'ds-sequence'])
      it(`prints the words of <${tag}> dark, on a white background of its own`, () => {
        const [root] = inside(tag, '.root') as [Element];
        assert.equal(visit.view.getComputedStyle(root).backgroundColor, 'rgb(255, 255, 255)');
        assert.equal(colourOf(root, 'color'), defaults('light')['text']!.toLowerCase());
        const fills = fillsOf(tag, 'svg text');
        assert.ok(fills.length > 0);
        assert.deepEqual(
          fills.filter((fill) => fill !== white && contrast(fill, white) < 4),
          [],
        );
      });

    it('lightens the ground', () => {
      const plate = hexOf(
        visit.view.getComputedStyle(inDiagram('.root')).getPropertyValue('--_plate'),
        white,
        document.body,
      );
      assert.ok(channels(plate!).every((channel) => channel > 200));
    });

    it('does not enlarge the picture, which would then not fit on a slide', () => {
      const picture = inDiagram('.canvas > svg');
      assert.ok(inDiagram('.canvas').clientWidth > 800);
      assert.equal(picture.clientWidth, Number(picture.getAttribute('width')));
    });

    it('shrinks a tall picture to leave room for the heading of a slide', async () => {
      const [picture] = inside('ds-system', '.canvas > svg') as [Element];
      assert.ok(picture.clientHeight > 500);
      for (const other of visit.page.querySelectorAll('body > :not(ds-system)')) other.remove();
      await resize(visit, { width: 1000, height: 720 });
      assert.equal(picture.clientHeight, 400);
    });
  });
});

describe('a page with a dark colour for its servers', () => {
  after(leave);

  it('has white letters on them, also in a saved image, unless it sets the ink', async () => {
    const visit = await visitWritten(
      `<!doctype html><script type="module" src="/cdn/ds-elements.js"></script>
      <ds-hash-ring scenario="none" view="2d" theme="light" paused style="--ds-owner-1: #1f3a5f"></ds-hash-ring>`,
      { width: 800, height: 700 },
    );
    const ring = visit.one<DsDiagram>('ds-hash-ring');
    await ring.ready;
    const inkOf = (role: string): string | undefined => {
      const letter = ring.shadowRoot!.querySelector(`.type > .arc.r-${role}`);
      return letter ? visit.view.getComputedStyle(letter).color : undefined;
    };

    await until(() => inkOf('owner-1') === 'rgb(255, 255, 255)', 'a white letter');
    assert.equal(inkOf('owner-2'), 'rgb(19, 26, 42)');
    assert.match(await (await ring.toImage({ type: 'svg' })).text(), /<text[^>]* fill="#ffffff"[^>]*>A</i);

    ring.style.setProperty('--ds-ink', '#ff0');
    await until(() => inkOf('owner-1') === 'rgb(255, 255, 0)', 'a yellow letter');
    assert.equal(inkOf('owner-2'), 'rgb(255, 255, 0)');
  });
});
