/** The page behind each chapter's "View source" link. */
import { assert } from '../../assert.ts';
import { violations } from '../../axe.ts';
import { until } from '../../until.ts';
import { leave, visit } from '../visit.ts';

describe("a chapter's source", () => {
  afterEach(leave);

  it('is shown as text, and is copied with the scripts that it needs', async () => {
    const file = await (await fetch('/demo/chapters/04-partitions.html')).text();
    const { page, view, one } = await visit('/demo/source.html#04-partitions', { width: 360 });
    await until(() => !one('#source').hidden, 'the markup');
    assert.equal(one('pre').textContent, file);
    assert.equal(one('pre .tag').textContent, '<section');
    assert.equal(one('#back').getAttribute('href'), 'index.html#partitions');
    assert.ok(page.documentElement.scrollWidth <= 360);

    let copied = '';
    Object.defineProperty(view.navigator, 'clipboard', { value: { writeText: (text: string) => (copied = text) } });
    one('.copy button').click();
    const loader = `<script defer src="${origin}/cdn/ds-elements.classic.js"></script>\n`;
    const script = (path: string) => `<script type="module" src="${origin}/${path}"></script>\n`;
    assert.equal(copied, `${loader}${script('demo/protocols/mug-clocks.js')}\n${file}`);
    assert.equal((await violations(page.body, 'markup')).join('\n'), '');
  });

  for (const name of ['99-nothing', '../index'])
    it(`is reported as missing for the name "${name}"`, async () => {
      const { one } = await visit(`/demo/source.html#${name}`);
      await until(() => one('[role=alert]').textContent.includes('has no chapter'), 'the message');
      assert.ok(one('#source').hidden);
    });
});
