/** The guide's links to the editor, which its scripts add. `examples.test.ts` tests the text behind every link. */
import { leave, visitAfter } from '../acceptance/visit.ts';
import { assert } from '../assert.ts';
import { until } from '../until.ts';
import { openEditor } from './page.ts';

const withoutDiagrams = (source: string): string =>
  source.replace(/<script [^>]*(ds-elements|hero|lazy)\.js"><\/script>/g, '');

async function openGuide(width: number) {
  const guide = await visitAfter('/demo/index.html', '', { width, height: 800, edit: withoutDiagrams });
  // A chapter gets its links when the reader is near.
  for (const chapter of guide.all('.chapter').reverse())
    await until(() => {
      chapter.scrollIntoView();
      return chapter.querySelector('.edit') !== null;
    }, `the links of #${chapter.id}`);
  return guide;
}

describe('"Edit this figure" in the guide', () => {
  afterEach(leave);

  for (const width of [360, 760, 1200])
    it(`is in every step at ${width} px, fits a finger and adds no height`, async () => {
      const { all, one } = await openGuide(width);
      const steps = all('.steps > li');
      for (const { id } of steps) {
        const link = one<HTMLAnchorElement>(`#${id} > .edit`);
        assert.equal(link.hash, `#example=guide/${id}`);
        assert.equal(link.getAttribute('aria-label'), `Edit this figure: ${one(`#${id} h3`).textContent}`);
        assert.ok(Math.min(link.offsetWidth, link.offsetHeight) >= 44, id);
      }
      const heights = () => steps.map(({ offsetHeight }) => offsetHeight);
      const before = heights();
      for (const link of all('.steps .edit')) link.remove();
      assert.deepEqual(heights(), before);
    });

  it('opens the run of a quiz in the editor', async () => {
    const { all, one } = await openGuide(1200);
    one('.quiz .run').click();
    await until(() => all('.quiz .edit').length > 0, 'the run');
    const fragment = one<HTMLAnchorElement>('.quiz .edit').hash.slice(1);
    const label = one('.quiz [label]').getAttribute('label');
    leave();
    const { session } = await openEditor({ fragment });
    await until(() => session.post.text.includes(`label="${label}"`), 'its text');
    assert.match(session.post.text, /Which requests\s+succeed\?/);
  });
});
