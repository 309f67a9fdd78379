import { assert } from '../../assert.ts';
import { openEditor } from '../../editor/page.ts';
import { mainPages, pagesWithDiagram, specialPages } from '../../site-pages.ts';
import { until } from '../../until.ts';
import { leave, visit, visitAfter } from '../visit.ts';

describe('the theme that a reader has chosen', () => {
  afterEach(() => {
    localStorage.removeItem('ds-elements:theme');
    return leave();
  });

  it('is set on the other pages before their body is parsed', async () => {
    const { page, one } = await visit('/demo/source.html');
    one('button.theme').click();
    const { theme } = page.documentElement.dataset;
    assert.ok(theme);

    const watch = `new MutationObserver(() => {
      if (document.body) window.firstTheme ??= document.documentElement.dataset.theme ?? 'none';
    }).observe(document, { childList: true, subtree: true });`;
    for (const name of ['short', 'elements', 'outages', 'docs/install']) {
      await leave();
      assert.equal(Reflect.get((await visitAfter(`/demo/${name}.html`, watch)).view, 'firstTheme'), theme, name);
    }
  });
});

describe('the reader’s choices', () => {
  afterEach(() => {
    leave();
    for (const storage of [localStorage, sessionStorage]) storage.clear();
  });

  const choicesOn = ({ documentElement: { dataset } }: Document) => [dataset['theme'], dataset['dsView']];

  it('are read again when Back shows a page as it was left', async () => {
    const { page, view } = await visit('/demo/source.html');
    const back = () => view.dispatchEvent(new PageTransitionEvent('pageshow', { persisted: true }));
    // A page gets no storage event for its own changes, and none while the browser keeps it for Back.
    Object.assign(view.localStorage, { 'ds-elements:theme': 'dark', 'ds-elements:view': '3d' });
    back();
    assert.deepEqual(choicesOn(page), ['dark', '3d']);
    view.localStorage.removeItem('ds-elements:theme');
    back();
    assert.deepEqual(choicesOn(page), [undefined, '3d']);
  });

  it('reach a page that is open in another tab', async () => {
    const [first, second] = [await visit('/demo/source.html'), await visit('/demo/source.html')];
    for (const button of ['.theme', '.view-switch']) first.one(button).click();
    await until(() => choicesOn(second.page).join() === choicesOn(first.page).join(), 'the same choices');
    assert.equal(second.one('.view-switch').textContent, 'Show in 2D');
  });

  it('include the view on every page that has a button for the theme', async () => {
    for (const page of [...mainPages, ...pagesWithDiagram, ...specialPages]) {
      const parsed = new DOMParser().parseFromString(await (await fetch(`/demo/${page}`)).text(), 'text/html');
      const count = (selector: string): number => parsed.querySelectorAll(selector).length;
      assert.equal(count('button.view-switch + button.theme'), count('button.theme'), page);
      assert.equal(count('button.view-switch'), count('button.theme'), page);
    }
  });

  it('offer the view that the device does not draw by default, also on a page without a diagram', async () => {
    const { page, one } = await visit('/demo/source.html');
    const offerAfter = (detail: object, view = '3d') => {
      const diagram = Object.assign(page.body.appendChild(page.createElement('div')), { view });
      diagram.dispatchEvent(new CustomEvent('ds-ready', { detail, bubbles: true }));
      const { textContent, disabled } = one<HTMLButtonElement>('.view-switch');
      return disabled ? 'nothing' : textContent;
    };
    assert.equal(offerAfter({ reason: 'no WebGL 2' }), 'nothing');
    assert.equal(offerAfter({ reason: 'Failed to fetch' }), 'Show in 3D');
    assert.equal(offerAfter({ reason: 'slow' }), 'Show in 3D');
    assert.equal(offerAfter({}, '2d'), 'Show in 3D');
    assert.equal(offerAfter({}), 'Show in 2D');
    assert.equal((await visit('/demo/source.html')).one('.view-switch').textContent, 'Show in 2D');
  });

  it('include the view of the editor’s preview, whichever button changes it', async () => {
    localStorage.setItem('ds-elements:view', '2d');
    const { one } = await openEditor('<ds-hash-ring paused>A ring.</ds-hash-ring>', { isInspected: true });
    const preview = one<HTMLIFrameElement>('#preview iframe').contentDocument!;
    const inRing = (selector: string) =>
      preview.querySelector('ds-hash-ring')?.shadowRoot?.querySelector<HTMLElement>(selector);
    await until(() => !!inRing('.show-3d'), 'the diagram’s button', 900);

    inRing('.show-3d')!.click();
    await until(() => !!inRing('.in-3d') && one('.view-switch').textContent === 'Show in 2D', '3D', 900);
    assert.equal(localStorage.getItem('ds-elements:view'), '3d');
    one('.view-switch').click();
    await until(() => !inRing('.in-3d'), '2D', 900);
  });
});
