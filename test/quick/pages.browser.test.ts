/** The site's three main pages, as a visitor first meets them. `npm run test:site` tests each in detail. */
import { leave, visit } from '../acceptance/visit.ts';
import { assert } from '../assert.ts';
import { openEditor } from '../editor/page.ts';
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

  it('opens the editor, draws its first example and finds no problem in it', async () => {
    const { one } = await openEditor({ fragment: '' }, { isInspected: true });
    const preview = () => one<HTMLIFrameElement>('iframe').contentDocument?.querySelectorAll('*') ?? [];
    await until(() => [...preview()].some(hasPicture), 'the picture');
    await until(() => one('#status').textContent.includes('No problems'), 'the check');
  });
});
