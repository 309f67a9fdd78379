/** The short version is made of the full guide's own parts, and the two lead to each other. */
import { parse, serializeOuter } from 'parse5';
import { assert } from '../../assert.ts';
import { attribute, diagramsIn, guide, sourceOf, tagsIn, textOf, withClass } from './page.ts';
import type { Tag } from './page.ts';

type Part = Parameters<typeof tagsIn>[0];

// The tool has no types. A computed URL stops the compiler from looking for them.
const { exactMinutesFor } = await import(new URL('../../../tools/guide/reading-time.mjs', import.meta.url).href);

const short = parse(await sourceOf('short.html'));
const named = (part: Part, name: string): Tag[] => tagsIn(part).filter(({ tagName }) => tagName === name);
const idsIn = (part: Part): string[] => tagsIn(part).flatMap((tag) => attribute(tag, 'id') ?? []);
const addressesIn = (part: Part): string[] => named(part, 'a').map((link) => attribute(link, 'href')!);
const wordsOf = (part: Part): string => textOf(part).replace(/\s+/g, ' ').trim();
const formOf = (tag: Tag): string[] =>
  tag.childNodes.filter((child) => 'tagName' in child).map((child) => attribute(child, 'class') ?? child.tagName);

const linksToSteps = (part: Part): string[][] =>
  withClass(part, 'step-links')
    .flatMap((list) => named(list, 'a'))
    .map((link) => [attribute(link, 'href')!, wordsOf(link)]);

const stepsOf = (part: Part, file: string): string[][] =>
  withClass(part, 'steps')
    .flatMap((list) => named(list, 'li'))
    .map((step) => [`${file}#${attribute(step, 'id')}`, wordsOf(named(step, 'h3')[0]!)]);

describe('the short version', () => {
  for (const [at, full] of withClass(guide, 'chapter').entries()) {
    const id = attribute(full, 'id');
    const chapter = withClass(short, 'chapter')[at]!;

    it(`gives #${id} its opening, its scene with a still, the cards, the table, the tag and its steps`, () => {
      const whole = withClass(chapter, 'whole')[0]!;
      const [scene] = diagramsIn(withClass(full, 'whole')[0]!);

      // The last chapter has one paragraph in place of its cards.
      const cards = at < 10 ? ['cards'] : [];
      assert.deepEqual(formOf(chapter), ['head', 'whole', ...cards, 'compare', 'markup', 'onward']);
      assert.deepEqual(formOf(whole), ['p', scene!.tagName]);
      assert.deepEqual(diagramsIn(whole)[0]!.attrs, scene!.attrs);
      assert.equal(withClass(whole, 'ds-poster').length, 1);
      assert.deepEqual(linksToSteps(chapter), stepsOf(full, 'index.html'));
    });

    it(`links #${id} to its full chapter, which links back`, () => {
      assert.ok(addressesIn(withClass(chapter, 'mark')[0]!).includes(`index.html#${id}`));
      assert.ok(addressesIn(withClass(full, 'mark')[0]!).includes(`short.html#${id}`));
    });
  }

  it('takes at most fifteen minutes for its nine main chapters, and no longer in all than it says', async () => {
    const main = withClass(short, 'chapter')
      .slice(0, 9)
      .map((chapter) => serializeOuter(chapter));
    assert.ok(exactMinutesFor(main.join('')) <= 15);
    const [, stated] = /^Short version (\d+) minutes/.exec(wordsOf(withClass(short, 'versions')[0]!))!;
    assert.ok(exactMinutesFor(await sourceOf('short.html')) <= Number(stated));
  });

  it('starts by saying what a distributed system is', () => {
    assert.match(wordsOf(withClass(short, 'opening')[0]!), /form a distributed system: .* running simulations/);
  });

  it('leads every link and label to an id that exists, here or in the full guide', () => {
    const [own, full] = [idsIn(short), idsIn(guide)];
    const known = [...own.map((id) => `#${id}`), ...full.map((id) => `index.html#${id}`)];
    const labels = tagsIn(short).flatMap((tag) => attribute(tag, 'aria-labelledby') ?? []);
    const links = addressesIn(short).filter((address) => /^(?:index\.html)?#/.test(address));

    assert.deepEqual(
      [...links, ...labels.map((id) => `#${id}`)].filter((address) => !known.includes(address)),
      [],
    );
    assert.equal(new Set(own).size, own.length);
  });

  it('has no source marks, and neither the buttons nor the scripts of further examples', () => {
    const scripts = named(short, 'script').map((script) => attribute(script, 'src')!);
    assert.equal(withClass(short, 'ref').length, 0);
    assert.equal(tagsIn(short).filter((tag) => attribute(tag, 'data-example')).length, 0);
    assert.deepEqual(
      scripts.filter((address) => /^(?:examples|protocols)\//.test(address)),
      [],
    );
  });
});

describe('the list of all steps', () => {
  it('links to every step by its heading, and so names the topics that readers look for', () => {
    const list = withClass(guide, 'contents')[0]!;
    assert.deepEqual(linksToSteps(list), stepsOf(guide, ''));
    for (const topic of ['split brain', 'saga', 'hot key']) assert.ok(wordsOf(list).includes(topic), topic);
  });
});
