/** The site's own scripts restore what they had done to a page, so that a reload changes nothing for the reader. */
import { assert } from '../../assert.ts';
import { guide, readingTheGuide, Tab } from '../reading/tab.ts';
import { leave } from '../visit.ts';

describe('the reader’s choices on the site', () => {
  afterEach(() => {
    leave();
    for (const storage of [localStorage, sessionStorage]) storage.clear();
  });

  it('keep the theme on the next page, and 2D although the address asked for 3D', async () => {
    const tab = await new Tab().open('/demo/short.html?view=3d', '');
    for (const button of ['.top .theme', '.top .view-switch']) tab.one(button).click();
    const { theme } = tab.root.dataset;
    await tab.reload();
    assert.equal(tab.one('.chapters .view-switch').textContent, 'Show in 3D');

    await tab.navigate(() => tab.view.location.assign('/demo/source.html'));
    assert.ok(theme && tab.root.dataset['theme'] === theme);
  });
});

describe('the reader’s place', () => {
  afterEach(() => {
    leave();
    sessionStorage.clear();
  });

  it('is the same step of the guide after a reload, although the chapters above it are skipped again', async () => {
    const tab = await readingTheGuide();
    await tab.reload();
    await tab.showsStep('#ring-2', 'after the reload');
  });

  it('is the same quiz after a reload, although the icons of its chapter have not been added again', async () => {
    const tab = await new Tab().open(`${guide}#split-3`, '');
    await tab.showsStep('#split-3', 'after the link');
    await tab.reload();
    await tab.showsStep('#split-3', 'after the first reload');
    // Its first block is an icon.
    await tab.scrollTo('#partitions .quiz', 80);
    await tab.showsAt('#partitions .quiz', 80, 'before the second reload');
    await tab.reload();
    await tab.showsAt('#partitions .quiz', 80, 'after the second reload');
  });
});
