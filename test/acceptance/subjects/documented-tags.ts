/** The tags that authors start from: each element with subjects, bare and as the examples of its reference page. */
import { FakeMachine } from '../../../src/cli/testing.ts';
import { checkPage } from '../../../src/document/check/page.ts';
import type { Diagram } from '../../../src/document/source/diagram.ts';
import { readPage } from '../../../src/document/source/page.ts';
import { assert } from '../../assert.ts';
import { conceptOf, slugs } from '../../golden.ts';

async function attributesOf(slug: string): Promise<string[]> {
  const { examples } = (await import(`../../../src/elements/${slug}/docs/examples.mjs`)) as {
    examples: readonly { attributes: string }[];
  };
  return ['', ...examples.map(({ attributes }) => attributes).filter((each) => each && !/\bscenario=/.test(each))];
}

/** The attributes of each tag, by slug. */
export const documentedTags = new Map<string, readonly string[]>();
for (const slug of slugs) if ((await conceptOf(slug)).subjects) documentedTags.set(slug, await attributesOf(slug));

/** Opens markup in a fence, asserts that it passes check without a note, and returns its first diagram. */
export async function openChecked(source: string): Promise<Diagram> {
  const machine = new FakeMachine({ 'post.md': `\`\`\`ds\n${source}\n\`\`\`\n` });
  const page = await readPage('post.md', machine);
  const { problems, notes } = await checkPage(page);
  assert.equal([...problems, ...notes].map(({ text }) => text).join('\n'), '');
  const [diagram] = page.diagrams.values();
  return diagram!;
}
