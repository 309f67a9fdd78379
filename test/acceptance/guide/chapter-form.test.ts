/** Every chapter of the guide states its rules, and ends in the same way. */
import { parseFragment } from 'parse5';
import { assert } from '../../assert.ts';
import { attribute, diagramsIn, guide, tagsIn, textOf, withClass } from './page.ts';
import type { Tag } from './page.ts';

const childrenOf = (tag: Tag): Tag[] => tag.childNodes.filter((child) => 'tagName' in child);
const named = (tag: Tag, name: string): Tag[] => tagsIn(tag).filter(({ tagName }) => tagName === name);
const linksIn = (tag: Tag): string[] => named(tag, 'a').map((link) => attribute(link, 'href')!);

for (const chapter of withClass(guide, 'chapter'))
  describe(`the guide's chapter #${attribute(chapter, 'id')}`, () => {
    const part = (name: string): Tag => withClass(chapter, name)[0]!;

    it('states two to four rules in its steps, each with a source', () => {
      const rules = withClass(part('steps'), 'rule');
      assert.ok(rules.length >= 2 && rules.length <= 4, `${rules.length} rules`);
      for (const rule of rules) {
        assert.match(textOf(rule).trim(), /^Rule:/);
        assert.ok(withClass(rule, 'ref').length > 0, textOf(rule));
      }
    });

    it('ends with the whole system, its main table, a quiz, the folds and a closing sentence', () => {
      const shown = childrenOf(chapter).map((tag) => attribute(tag, 'class') ?? tag.tagName);
      assert.equal(shown.join(' '), 'head ds-steps whole compare quiz folds closing');
      const folds = childrenOf(part('folds'));
      assert.deepEqual(
        folds.map((fold) => [textOf(childrenOf(fold)[0]!.childNodes[0]!).trim(), attribute(fold, 'open')]),
        ['Definitions', 'Go deeper', 'Sources'].map((title) => [title, undefined]),
      );
      assert.ok(linksIn(folds[1]!).some((href) => /^(?:protocols|outages)\.html#/.test(href)));
    });

    it('shows exactly the tag that draws the whole system, and links to its editor and attributes', () => {
      const [running] = diagramsIn(part('whole'));
      const [shown] = diagramsIn(parseFragment(textOf(named(part('markup'), 'code')[0]!)));
      assert.deepEqual([shown!.tagName, shown!.attrs], [running!.tagName, running!.attrs]);
      const childrenIn = (diagram: Tag) =>
        childrenOf(diagram)
          .filter(({ tagName }) => tagName !== 'img')
          .map((child) => [child.tagName, child.attrs, textOf(child).replace(/\s+/g, ' ').trim()]);
      assert.deepEqual(childrenIn(shown!), childrenIn(running!));
      assert.deepEqual(linksIn(part('markup')), [
        `editor.html#example=guide/${attribute(part('whole'), 'id')}`,
        `docs/${running!.tagName}.html#attributes`,
      ]);
    });

    it('names real systems in its main table', () => {
      const headers = named(named(part('compare'), 'thead')[0]!, 'th').map((header) => textOf(header).trim());
      assert.ok(headers.includes('Real systems'), headers.join(', '));
    });
  });
