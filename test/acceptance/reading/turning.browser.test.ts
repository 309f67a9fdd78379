/** A plain drag turns the picture, and 3D is one press away. The test browser has WebGL, but no GPU. */
import { sendMouse } from '@web/test-runner-commands';
import { assert } from '../../assert.ts';
import { violations } from '../../axe.ts';
import { unfold } from '../../base/menu.ts';
import { visitExcerpt } from '../guide/excerpt.ts';
import { clear, figureIn, frames, inside, put, show, until } from '../support.ts';
import type { Figure } from '../support.ts';
import { leave, visit } from '../visit.ts';

const find = (figure: Element, selector: string) => figure.shadowRoot?.querySelector<HTMLElement>(selector) ?? null;
const isIn3d = (figure: Element): boolean => find(figure, '.in-3d') !== null;
const azimuthOf = (figure: Figure): number => figure.engine.stage.shots.last?.pose?.azimuth ?? 0;

describe('a plain drag', () => {
  afterEach(clear);

  for (const [name, start, style] of [
    ['an empty spot', '.nodes', ''],
    ['a node', '.node', ''],
    ['a picture whose page hides the nodes', '.stage', '<style>::part(nodes) { display: none }</style>'],
  ] as const)
    it(`from ${name} turns the picture at the first attempt, and changes nothing`, async () => {
      const figure = figureIn(put(`${style}<ds-raft-cluster paused view="3d" camera="still"></ds-raft-cluster>`, 720));
      await until(() => isIn3d(figure) && find(figure, '.corner-hint') !== null, '3D and its hint', 900);
      assert.equal(find(figure, '.corner-hint')!.textContent.trim(), 'Drag to rotate');
      const { hash } = figure.snapshot();
      // The press takes the focus from this node.
      [...inside(figure).querySelectorAll<HTMLElement>('.node')].at(-1)!.focus();

      const { left, top, height } = find(figure, start)!.getBoundingClientRect();
      const [x, y] = [Math.round(left + 12), Math.round(top + height / 2)];
      await sendMouse({ type: 'move', position: [x, y] });
      await sendMouse({ type: 'down' });
      await sendMouse({ type: 'move', position: [x + 260, y] });
      await until(() => azimuthOf(figure) === -20, 'the full turn', 240);
      await sendMouse({ type: 'up' });

      await until(() => azimuthOf(figure) === 0, 'the picture as it was', 240);
      assert.deepEqual([figure.snapshot().hash, figure.engine.view.selection], [hash, null]);
    });
});

describe('the hint', () => {
  afterEach(clear);

  it('shows only while the picture has the pointer or the focus', async () => {
    await sendMouse({ type: 'move', position: [0, 0] });
    const figure = figureIn(put('<ds-raft-cluster paused view="3d" camera="still"></ds-raft-cluster>', 720));
    await until(() => isIn3d(figure) && find(figure, '.corner-hint') !== null, '3D and its hint', 900);
    const isShown = (): boolean => getComputedStyle(find(figure, '.corner-hint > span')!).visibility === 'visible';
    assert.ok(!isShown());

    find(figure, '.node')!.focus();
    assert.ok(isShown(), 'with the focus');
    find(figure, '.node')!.blur();

    const { left, top, height } = find(figure, '.stage')!.getBoundingClientRect();
    await sendMouse({ type: 'move', position: [Math.round(left + 12), Math.round(top + height / 2)] });
    await until(isShown, 'the hint under the pointer');
  });
});

describe('Show in 3D', () => {
  afterEach(() => {
    clear();
    leave();
    document.documentElement.removeAttribute('data-ds-view');
    for (const storage of [localStorage, sessionStorage]) storage.clear();
  });

  const offerIn = async (figure: Figure): Promise<HTMLElement> => {
    await until(() => find(figure, '.show-3d') !== null, 'the button', 900);
    return find(figure, '.show-3d')!;
  };

  it('switches the whole page, except for a diagram with view="2d", and the menu undoes that', async () => {
    const first = await show('<ds-raft-cluster paused></ds-raft-cluster>', 720);
    const second = await show('<ds-raft-cluster paused></ds-raft-cluster>', 720);
    const flat = await show('<ds-raft-cluster paused view="2d"></ds-raft-cluster>', 720);
    const button = await offerIn(first);
    assert.deepEqual(await violations(first), []);
    assert.equal(find(flat, '.show-3d'), null);

    button.click();
    await until(() => isIn3d(first) && isIn3d(second), 'both in 3D', 900);
    assert.deepEqual([find(first, '.show-3d'), sessionStorage.getItem('ds-elements:view')], [null, '3d']);
    assert.equal(localStorage.length, 0, 'an author’s page stores nothing that outlasts the tab');
    flat.scrollIntoView();
    await frames(3);
    assert.ok(!isIn3d(flat));

    first.scrollIntoView();
    find(first, '.more-button')!.click();
    await unfold(inside(first));
    [...inside(first).querySelectorAll('button')].find((each) => each.textContent.trim() === 'Show in 2D')!.click();
    await until(() => !isIn3d(first), '2D', 240);

    (await offerIn(first)).click();
    await until(() => isIn3d(first), '3D again', 900);
  });

  it('is in the header of the guide, and the choice lasts for the next visit', async () => {
    const guide = await visitExcerpt(['overview'], { edit: (page) => page.replace('<ds-overview', '$& paused') });
    const button = guide.one<HTMLElement>('.view-switch');
    await until(() => sessionStorage.getItem('ds-elements:default-view') === '2d', 'the fallback', 900);
    assert.equal(button.textContent, 'Show in 3D');

    button.click();
    await until(() => isIn3d(guide.one('ds-overview')), '3D', 900);
    assert.equal(button.textContent, 'Show in 2D');
    leave();
    sessionStorage.clear();

    const next = await visitExcerpt(['overview'], { edit: (page) => page.replace('<ds-overview', '$& paused') });
    await until(() => isIn3d(next.one('ds-overview')), '3D on the next page', 900);
    next.one<HTMLElement>('.view-switch').click();
    await until(() => !isIn3d(next.one('ds-overview')), '2D', 240);
  });

  it('is chosen by ?view=3d on a page of the site', async () => {
    const { one } = await visit('/demo/side-by-side.html?view=3d');
    assert.equal(one<HTMLElement>('html').dataset['dsView'], '3d');
  });
});
