/** What the generated pages of the diagrams teach. reference.browser.test.ts compares them with running elements. */
import { runCommand } from '../../../src/cli/main.ts';
import { FakeMachine } from '../../../src/cli/testing.ts';
import { listedScenarios } from '../../../src/story/settings/specs.ts';
import { assert } from '../../assert.ts';
import { assertNoneBut } from '../../exceptions.ts';
import { conceptOf, modelSlugs, slugs } from '../../golden.ts';
import { examplesIn } from './docs-examples.ts';
import { rowsIn, sectionOf } from './reference-page.ts';

const fs = (await import('node:fs' as string)) as { readFileSync(path: URL, encoding: 'utf8'): string };
const pageOf = (slug: string): string =>
  fs.readFileSync(new URL(`../../../docs/reference/ds-${slug}.md`, import.meta.url), 'utf8');

/** The attributes that no example uses, because only saved runs write them. */
const unwritten: Record<string, string[]> = { system: ['parts'] };

describe('the controls of the reference', () => {
  const controls = JSON.parse(
    fs.readFileSync(new URL('../../../docs/reference/controls.json', import.meta.url), 'utf8'),
  ) as {
    [tag: string]: { name: string; grammar: { examples?: string[] } }[];
  };

  for (const slug of slugs)
    it(`start with the usual faults of ds-${slug} if it has any, and otherwise lack fault`, async () => {
      const { usualFaults } = await conceptOf(slug);
      const own = controls[`ds-${slug}`]!;

      if (usualFaults) assert.deepEqual([own[0]!.name, own[0]!.grammar.examples], ['fault', [...usualFaults, 'none']]);
      else assert.ok(own.every(({ name }) => name !== 'fault'));
    });
});

for (const slug of modelSlugs)
  describe(`the reference of ds-${slug}`, () => {
    const page = pageOf(slug);
    const examples = examplesIn(sectionOf(page, 'Examples'));

    it('has the attributes and their examples before the pictures and scenarios', () => {
      const sections = [...page.matchAll(/^## (Attributes|Examples|Pictures|Scenarios)$/gm)].map(([, title]) => title);
      assert.deepEqual(sections, ['Attributes', 'Examples', 'Scenarios', 'Pictures']);
      assert.equal(/^## (.+)/m.exec(page)?.[1], 'Attributes');
    });

    it('uses every attribute in an example', () => {
      const isUsed = (name: string) => examples.some(({ markup }) => new RegExp(`\\s${name}[=\\s>]`).test(markup));
      const names = rowsIn(page, 'Attributes').map(({ name }) => name);

      assert.ok(names.length > 0);
      const unused = names.filter((name) => !isUsed(name));
      assertNoneBut(unused, unwritten[slug]);
    });

    it('has no example on which check has a note, such as a setting without effect', async () => {
      const desk = new FakeMachine({ 'examples.html': examples.map(({ markup }) => markup).join('') });
      await runCommand(['check', 'examples.html'], desk);
      assert.deepEqual(
        [...desk.complaints, ...desk.said].filter((line) => /examples\.html:\d/.test(line)),
        [],
      );
    });

    it('says what happens in each scenario that is neither a figure nor a built-in story', async () => {
      const figures = rowsIn(page, 'Figures').map(({ name }) => name);
      const described = rowsIn(page, 'Scenarios').filter(({ cells: [sentence] }) => /^[^a-z].{20,}\.$/.test(sentence!));
      assert.deepEqual(
        described.map(({ name }) => name),
        listedScenarios(await conceptOf(slug)).filter((name) => !figures.includes(name)),
      );
    });
  });
