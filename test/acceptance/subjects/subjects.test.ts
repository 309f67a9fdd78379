/** A tag tells a story about the attributes that its author wrote. */
import { checkEnding } from '../../../src/document/check/introduction.ts';
import type { Diagram } from '../../../src/document/source/diagram.ts';
import { Stream } from '../../../src/models/kernel/random.ts';
import { outlineOf, storyFrom } from '../../../src/story/markup/outline.ts';
import { pictureOf } from '../../../src/story/picture/picture-of.ts';
import { readSettings } from '../../../src/story/settings/specs.ts';
import { startWithIds } from '../../../src/story/story.ts';
import { assert } from '../../assert.ts';
import { conceptOf, modelSlugs } from '../../golden.ts';
import { isDeep } from '../../options.ts';
import { hiddenNames, momentAfter, openedTag } from './tags.ts';
import type { Cases } from './tags.ts';

const casesOf = async (slug: string): Promise<Cases> => (await import(`./cases/${slug}.ts`)).cases;

const assertNone = (found: readonly string[]) => assert.ok(found.length === 0, `\n${found.join('\n')}`);

/** The tag's own settings, with the plot and the nodes that another tag gets. */
function withPlotOf(first: Diagram, tag: Diagram): Diagram {
  const settings = readSettings(tag.settings.specs, (name) => tag.figure.attributes.get(name));
  const outline = outlineOf(tag.concept, { ...tag, settings, lead: 'story', playing: first.settings.introduction });
  const story = storyFrom(outline, tag.story.text);
  return { ...tag, ...outline, story: { ...story, recipe: startWithIds(story).recipe } };
}

/** What stands still in the last picture. Messages in flight and countdowns would differ by chance. */
async function endingOf(diagram: Diagram): Promise<string> {
  const { nodes, labels, solids } = pictureOf(diagram.concept, await momentAfter(diagram, 1));
  return JSON.stringify([
    nodes.map(({ id, role }) => [id, role]),
    labels.map(({ node, text }) => [node, text]),
    solids.map(({ role, body, text }) => [role, body, text]),
  ]);
}

/** Random combinations of about three attributes. */
function combinations({ ordinary }: Cases, slug: string): string[] {
  const random = Stream.named(1, slug);
  const entries = Object.entries(ordinary);
  return Array.from({ length: isDeep ? 300 : 30 }, () =>
    entries
      .filter(() => random.chance(3 / entries.length))
      .map(([name, values]) => `${name}="${values[random.integer(0, values.length - 1)]}"`)
      .join(' '),
  );
}

const concepts = (await Promise.all(modelSlugs.map(conceptOf))).filter(({ subjects }) => subjects);

for (const { slug, subjects = [] } of concepts)
  describe(`the subjects of <ds-${slug}>`, () => {
    // Opening a tag plays its story, to find when each awaited event comes.
    const tags = new Map<string, Promise<Diagram>>();
    const sharedTag = (attributes: string): Promise<Diagram> =>
      tags.get(attributes) ?? tags.set(attributes, openedTag(slug, attributes)).get(attributes)!;
    after(() => tags.clear());

    it('end on another picture if their attribute has another value', async () => {
      const untested = new Set(
        subjects.flatMap(({ about, scenario }) => about.map((name) => `${name} in ${scenario}`)),
      );
      const found = [];

      for (const pair of (await casesOf(slug)).pairs) {
        const [first, second] = [await sharedTag(pair[0]!), await sharedTag(pair[1]!)];
        const differing = [...first.settings.specs.keys()].filter(
          (name) => first.settings.textOf(name) !== second.settings.textOf(name),
        );
        assert.equal(differing.length, 1, pair.join(' and '));
        untested.delete(`${differing[0]} in ${first.recipe.scenario}`);

        if ((await endingOf(first)) === (await endingOf(withPlotOf(first, second))))
          found.push(`${pair.join(' and ')} end on the same picture`);
      }
      assertNone([...found, ...[...untested].map((each) => `no pair varies ${each}`)]);
    });

    it('reach their endings, and show every name at ordinary sizes', async () => {
      const { pairs, sizes } = await casesOf(slug);
      const found = [];

      for (const attributes of new Set(['', ...pairs.flat(), ...sizes])) {
        const tag = await sharedTag(attributes);
        const messages = [...tag.problems, ...(await checkEnding(tag))].map(({ text }) => text);
        found.push(...[...messages, ...(await hiddenNames(tag))].map((each) => `${attributes}: ${each}`));
      }
      assertNone(found);
    });

    it('keep their runs when they get a time', async () => {
      for (const attributes of combinations(await casesOf(slug), slug)) {
        const tag = await sharedTag(attributes);
        const { recipe } = await openedTag(slug, `${attributes} time="0"`);
        assert.deepEqual([recipe.settings, recipe.actions], [tag.recipe.settings, tag.recipe.actions], attributes);
      }
    });

    it('show every name in ordinary combinations, and name the attribute that defeats a story', async () => {
      const all = combinations(await casesOf(slug), slug);
      const found = [];
      const defeated = [];

      for (const attributes of all) {
        const tag = await sharedTag(attributes);
        // The author is already told of settings that conflict.
        if (tag.problems.length > 0) continue;

        found.push(...(await hiddenNames(tag)).map((each) => `${attributes}: ${each}`));
        defeated.push(...(await checkEnding(tag)).map(({ text }) => `${attributes}: ${text}`));
      }
      assertNone([...found, ...defeated.filter((text) => !text.includes('Change or remove'))]);
      assert.ok(defeated.length <= all.length / 10, `too many stories are defeated:\n${defeated.join('\n')}`);
    });
  });
