/** Every page that the quick tier does not open still draws. `npm run test:site` tests the pages in detail. */
import { encodeLink } from '../src/editor/links/link.ts';
import { playedSlugs } from '../src/story/markup/tags.ts';
import { leave, visit } from './acceptance/visit.ts';
import { assert } from './assert.ts';
import { openEditor } from './editor/page.ts';
import { pagesWithDiagram, redirects } from './site-pages.ts';
import { until } from './until.ts';

const protocols = ['logical-clocks', 'my-gossip', 'my-paxos'];
const diagrams = [...playedSlugs.map((slug) => `ds-${slug}`), ...protocols].join();

function hasDrawn(page: Document | null | undefined): boolean {
  const first = page?.querySelector(diagrams);
  // Content above may still be growing.
  first?.scrollIntoView({ behavior: 'instant' });
  return Boolean(first?.shadowRoot?.querySelector('.canvas > *'));
}

describe('a page of the site', () => {
  afterEach(leave);

  for (const address of pagesWithDiagram)
    it(`draws its first diagram, if it is ${address}`, async () => {
      const { page } = await visit(`/demo/${address}`);
      await until(() => hasDrawn(page), 'the picture');
    });

  it('draws the diagram in its link, if it is view.html', async () => {
    const link = encodeLink('<ds-hash-ring view="2d" paused></ds-hash-ring>');
    const { page } = await visit(`/demo/view.html#${link}`, { isInspected: true });
    await until(() => hasDrawn(page.querySelector('iframe')?.contentDocument), 'the picture');
  });

  it('shows the markup of a chapter, if it is source.html', async () => {
    const { one } = await visit('/demo/source.html#02-consensus');
    await until(() => !one('#source').hidden, 'the source');
    assert.match(one('pre').textContent, /<ds-raft-cluster/);
  });

  it('draws its first example and finds no problem in it, if it is editor.html', async () => {
    const { one } = await openEditor({ fragment: '' }, { isInspected: true });
    await until(() => hasDrawn(one<HTMLIFrameElement>('iframe').contentDocument), 'the picture');
    await until(() => one('#status').textContent.includes('No problems'), 'the check');
  });

  for (const address of redirects)
    it(`leads to the editor, if it is ${address}`, async () => {
      const { view } = await visit(`/demo/${address}`);
      await until(() => view.location.pathname === '/demo/editor.html', 'the editor');
    });
});
