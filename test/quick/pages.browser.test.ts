/** The guide and the gallery, as a visitor first meets them. `test/site-pages.browser.test.ts` opens the other pages. */
import { leave, visit } from '../acceptance/visit.ts';
import { assert } from '../assert.ts';
import { until } from '../until.ts';

const hasPicture = (element: Element): boolean => Boolean(element.shadowRoot?.querySelector('.canvas > *'));

describe('the site', () => {
  afterEach(leave);

  it('opens the guide, and draws its first diagram', async () => {
    const { one } = await visit('/demo/index.html');
    const diagram = one('ds-overview');
    // Content above may still be growing.
    await until(() => {
      diagram.scrollIntoView({ behavior: 'instant' });
      return hasPicture(diagram);
    }, 'the picture');
  });

  it('opens the gallery, and draws the figure of a card', async () => {
    const { all, one } = await visit('/demo/elements.html#ds-network-partition-split-brain');
    await until(() => all('#live > *').some(hasPicture), 'the picture');
    assert.equal(one('#live > *').localName, 'ds-network-partition');
  });
});
