/** The two versions of the guide are as long as their first screen says, and one press there finds any step. */
import { assert } from '../../assert.ts';
import { violations } from '../../axe.ts';
import { frames, until } from '../../until.ts';
import { leave, visit } from '../visit.ts';
import type { Visit } from '../visit.ts';
import { layOutChapters } from './excerpt.ts';

const phone = { width: 390, height: 664 };
const laptop = { width: 1440, height: 900 };
const wordsPerMinute = 240;

/** Skipped chapters have no rendered text, so all of them are laid out first. */
async function wordsOf({ page, one, all }: Visit): Promise<number> {
  // Until its chapter is near, a diagram shows its fallback text, and a control shows all of its answers.
  for (const part of all('.chapter :is(.stage, [scenario], .whole > p + *, [data-ds-answer])')) part.remove();
  layOutChapters(page);
  await frames();
  return one('body').innerText.match(/\S+/g)!.length;
}

function isInView({ view }: Visit, part: Element): boolean {
  const { top, bottom } = part.getBoundingClientRect();
  return top >= 0 && bottom > top && bottom <= view.innerHeight;
}

describe('the versions of the guide', () => {
  afterEach(leave);

  for (const file of ['index.html', 'short.html'])
    it(`are both offered on a phone's first screen of ${file}, with its own reading time`, async () => {
      const visited = await visit(`/demo/${file}`, phone);
      const links = visited.all('.versions a');
      assert.match(
        links.map(({ innerText }) => innerText.replace(/\s+/g, ' ').trim()).join(),
        /^Short version \d+ minutes,Full guide \d+ minutes,All steps/,
      );
      assert.ok(links.every((link) => isInView(visited, link) && link.offsetHeight >= 44));

      const minutes = parseInt(visited.one('.versions [aria-current] small').innerText);
      assert.closeTo((await wordsOf(visited)) / wordsPerMinute, minutes, minutes / 6);
    });

  it('take fewer than 5,000 words in the short version', async () => {
    const words = await wordsOf(await visit('/demo/short.html', laptop));
    assert.ok(words < 5000, `${words} words`);
  });

  it("take at most 100 of a laptop's screens in the full guide, also in a wide font", async () => {
    const { page, one } = await visit('/demo/index.html', laptop);
    // Many Linux desktops use this font, which makes the guide about four screens longer than others do.
    one('body').style.fontFamily = "'DejaVu Sans', var(--font)";
    layOutChapters(page);
    for (const tag of ['ds-steps', 'ds-slider', 'ds-challenge'])
      await until(() => {
        one(tag).scrollIntoView({ behavior: 'instant' });
        return one(tag).matches(':defined');
      }, tag);
    await frames(3);

    const screens = page.documentElement.scrollHeight / laptop.height;
    assert.ok(screens <= 100, `${screens.toFixed(1)} screens`);
  });

  for (const [size, topics] of [
    [laptop, ['split brain', 'saga', 'hot key']],
    [phone, ['single point of failure']],
  ] as const)
    it(`list all steps after one press at ${size.width} px`, async () => {
      const visited = await visit('/demo/index.html', size);
      const { view, one, all } = visited;
      one('.versions [href="#contents"]').click();
      await until(() => view.document.title.startsWith('All steps'), 'the list');

      const seen = all('.step-links a').filter((link) => isInView(visited, link));
      for (const topic of topics)
        assert.ok(
          seen.some(({ textContent }) => textContent.includes(topic)),
          topic,
        );
    });
});

describe('a chapter of the short version', () => {
  afterEach(leave);

  it('is reached by its address, draws its scene, offers its tag, and passes an audit', async () => {
    const { page, one } = await visit('/demo/short.html#hashing', phone);
    await until(() => page.title.startsWith('Consistent Hashing · A short visual guide'), 'the title');
    // On a phone, the chapter's text fills the first screen.
    one('#hashing [scenario]').scrollIntoView({ block: 'center' });
    await until(() => Boolean(one('#hashing [scenario]').shadowRoot?.querySelector('.canvas > *')), 'the scene');

    assert.equal(one('#hashing .copy button').textContent, 'Copy');
    assert.equal((await violations(one('#hashing'), 'all')).join('\n'), '');
  });
});
