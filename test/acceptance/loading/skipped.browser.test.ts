/** An author can let the browser skip distant sections with `content-visibility`. Measuring inside one would undo that. */
import { assert } from '../../assert.ts';
import { frames, observersReported, until } from '../../until.ts';
import { leave, visitWritten } from '../visit.ts';

/** Counts how often a script reads the style or size of something inside the section. */
const counter = `
  window.reads = 0;
  const count = (element) => { if (element.matches('section *')) reads += 1; };
  const styleOf = getComputedStyle, boxOf = Element.prototype.getBoundingClientRect;
  window.getComputedStyle = (element, pseudo) => (count(element), styleOf(element, pseudo));
  Element.prototype.getBoundingClientRect = function () { return count(this), boxOf.call(this); };`;

const lesson = (id: string): string => `<div style="overflow-x: hidden"><ds-steps stage>
  <ds-hash-ring id="${id}" view="2d" paused><img class="ds-poster" alt=""></ds-hash-ring>
  <p data-ds-for="${id}">One</p><p data-ds-for="${id}">Two</p><p style="height: 2000px"></p></ds-steps></div>`;

const page = `<!doctype html><script>${counter}</script><script type="module" src="/cdn/ds-elements.js"></script>
  ${lesson('first')}<div style="height: 6000px"></div>
  <section style="content-visibility: auto; contain-intrinsic-size: auto 3000px">${lesson('last')}</section>`;

describe('a section that the browser skips', () => {
  afterEach(leave);

  it('is not measured until the reader comes to it, and then its steps work', async () => {
    const { one, view } = await visitWritten(page);
    const isDrawn = (selector: string) => Boolean(one(selector).shadowRoot?.querySelector('.canvas > *'));
    await until(() => isDrawn('#first'), 'the first diagram');
    await frames();
    assert.equal(Reflect.get(view, 'reads'), 0);

    one('section').scrollIntoView();
    await until(() => isDrawn('#last'), 'the last diagram');
    await until(() => one('section > div').style.overflowX === 'clip', 'a wrapper that lets the diagram stick');
    await until(() => one('section ds-steps').style.getPropertyValue('--_left') !== '', 'the width of the stage');
  });

  it('keeps the target of a link in place if its stage widens before the page hears of the jump', async () => {
    const styles = `<style>body { max-width: 500px; padding-bottom: 6000px } section > div { overflow: visible !important }
      section:has(:target) { content-visibility: visible !important }</style>`;
    const { one, view, page: visited } = await visitWritten(`${page}${styles}`);
    await until(() => one('#first').matches(':defined'), 'the first diagram');
    await observersReported(visited);
    const target = one('section ds-steps > :last-child');
    target.id = 'target';

    // When the page grows, each stage measures itself in the next frame, right after the jump and before its event.
    await new Promise((resolve) => view.requestAnimationFrame(resolve));
    one('body > div:empty').style.height = '7000px';
    await new Promise((resolve) => view.requestAnimationFrame(resolve));
    view.location.hash = 'target';
    await until(() => one('section ds-steps').style.getPropertyValue('--_right') !== '', 'the width of the stage');
    await observersReported(visited);

    const margin = parseFloat(view.getComputedStyle(target).scrollMarginTop);
    assert.closeTo(target.getBoundingClientRect().top, margin, 1);
  });
});
