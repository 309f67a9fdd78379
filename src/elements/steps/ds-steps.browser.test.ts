import { assert } from '../../../test/assert.ts';
import { frames, until } from '../../../test/until.ts';

/** Plain author markup, without styles or classes. */
const tags = `<ds-steps>
  <ds-raft-cluster id="told" paused view="2d">Five servers elect a leader.</ds-raft-cluster>
  <p data-ds-for="told" data-ds-time="200ms" data-ds-do="pause">One server leads.</p>
  <p data-ds-for="told" data-ds-time="500ms" data-ds-do="pause">It crashes.</p>
</ds-steps>`;
const stripped = tags
  .replace('<ds-steps>', '<div data-ds="steps">')
  .replace('</ds-steps>', '</div>')
  .replace(
    '<ds-raft-cluster id="told" paused view="2d">',
    '<div data-ds="raft-cluster" id="told" data-ds-paused data-ds-view="2d">',
  )
  .replace('</ds-raft-cluster>', '</div>');

const open = new Set<HTMLIFrameElement>();

/** Opens a page with the loader and the markup, under a CSP that blocks inline styles. */
async function pageWith(markup: string, width: number, height: number) {
  const frame = document.createElement('iframe');
  frame.style.cssText = `position:fixed;inset:0 auto auto 0;border:0;width:${width}px;height:${height}px`;
  open.add(frame);
  document.body.append(frame);
  const page = frame.contentDocument!;
  page.open();
  page.write(
    `<!doctype html><html lang="en"><head><meta http-equiv="Content-Security-Policy" content="style-src 'self'"><base href="${location.origin}/"><script type="module" src="/cdn/ds-elements.js"></script></head><body>${markup}</body></html>`,
  );
  page.close();
  const figure = (): (HTMLElement & { readonly currentTime: number }) | null => page.querySelector('ds-raft-cluster');
  await until(() => Boolean(figure()?.shadowRoot?.querySelector('.more-button')), 'the diagram', 3000);
  await frames(3);
  const text = page.querySelector('[data-ds-for="told"]')!.getBoundingClientRect();
  return { page, figure: figure()!, box: figure()!.getBoundingClientRect(), text };
}

describe('ds-steps', () => {
  afterEach(() => {
    for (const frame of open) frame.remove();
    open.clear();
  });

  for (const [kind, markup] of [
    ['tags', tags],
    ['what is left where an editor strips them', stripped],
  ] as const) {
    it(`puts the diagram above the text on a phone and seeks to the first step, given ${kind}`, async function () {
      const { figure, box, text } = await pageWith(markup, 390, 700);
      assert.ok(box.bottom <= text.top && box.height < 0.4 * 700, `${box.bottom} above ${text.top}`);
      assert.ok(figure.shadowRoot!.querySelector('.root.compact'), 'picture and play button only');
      await until(() => figure.currentTime === 200, 'the moment of the first step');
    });
  }

  it('puts the diagram beside the text in a short window and on a desktop, where it is not compact', async function () {
    const low = await pageWith(tags, 780, 390);
    assert.ok(low.text.right <= low.box.left && low.box.bottom <= 390, 'beside, and in view as a whole');
    const desk = await pageWith(tags, 1200, 800);
    assert.ok(desk.text.right <= desk.box.left && desk.text.width > 320, 'beside');
    assert.equal(desk.figure.shadowRoot!.querySelector('.root.compact'), null);
  });

  it('breaks out of a narrow column as a stage without covering a sidebar, and keeps the phone layout', async function () {
    const markup = `<nav></nav><main>${tags.replace('<ds-steps>', '<ds-steps stage>').replace('paused', 'scenario="default" paused')}</main>`;
    const { page, figure } = await pageWith(markup, 1280, 720);
    const box = (selector: string): DOMRect => page.querySelector(selector)!.getBoundingClientRect();
    const isShown = (selector: string): boolean =>
      figure.shadowRoot!.querySelector(selector)?.checkVisibility() === true;
    const { documentElement: root } = page;
    const spansFrom = (left: number) =>
      until(
        () => box('ds-steps').left === left && box('ds-steps').right === root.clientWidth,
        `a stage from ${left} px`,
      );
    page.querySelector('main')!.style.cssText = 'width:600px;margin-left:220px;--ds-top:44px';
    await spansFrom(0);
    await until(() => isShown('.unboxed .header .line'), 'readouts above the picture');
    const { width, height, left } = box('ds-raft-cluster');
    assert.ok(width * height >= 0.6 * 1280 * 720, `${width} × ${height}`);
    assert.ok(box('[data-ds-for]').right <= left);
    assert.equal(root.scrollWidth, root.clientWidth);
    assert.deepEqual(['.title', '.cards'].filter(isShown), []);
    const legend = () => [...figure.shadowRoot!.querySelectorAll('.legend li')].map((li) => li.textContent.trim());
    await until(
      () => legend().join(' / ') === 'Entry, white until committed / Election timeout',
      'a legend of the unlabelled marks',
    );

    const { style: frame } = [...open][0]!;
    page.querySelector('nav')!.style.cssText = 'position:fixed;inset:0 auto 0 0;width:200px';
    frame.width = '1440px';
    await spansFrom(200);

    page.querySelector('main')!.style.cssText = '';
    frame.width = '390px';
    await until(() => isShown('.compact:not(.unboxed)'), 'the phone layout');
    assert.equal(root.scrollWidth, root.clientWidth);
  });
});
