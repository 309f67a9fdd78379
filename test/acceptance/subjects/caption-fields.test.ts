/** The editor has one field for each caption of an introduction, whether the story is built in or written out. */
import { captionsShown } from '../../../src/document/source/introduction-captions.ts';
import { pageOf, reportOn } from '../../../src/editor/check/read.ts';
import { factsOf } from '../../../src/editor/forms/facts.ts';
import { reword, sectionsOf } from '../../../src/editor/forms/wordings.ts';
import { applyEdits } from '../../../src/editor/post/edits.ts';
import type { Edit } from '../../../src/editor/post/edits.ts';
import { readPost } from '../../../src/editor/post/post.ts';
import { withoutIsolates } from '../../../src/story/text/without-isolates.ts';
import { assert } from '../../assert.ts';
import { documentedTags } from './documented-tags.ts';

async function opened(text: string) {
  const post = readPost(text);
  const facts = (await factsOf(text, 0))!;
  const fields = sectionsOf(post, post.figures[0]!, facts).find(({ heading }) => heading === 'Captions')!.wordings;
  return { fields, texts: fields.map((field) => field.text), source: facts.source! };
}

/** The captions that a reader sees, in order. */
async function captionsOf(text: string): Promise<string[]> {
  const diagram = (await pageOf(text)).figures[0]!.diagram!;
  const shown = (await captionsShown(diagram, diagram.children.notes)).map(({ caption }) => caption.text);
  return shown.filter((each, at) => each !== shown[at - 1]).map(withoutIsolates);
}

for (const [slug, tags] of documentedTags)
  describe(`the captions of ${slug} in the editor`, () => {
    for (const attributes of tags)
      it(`have one field each, also when they are written out: <ds-${slug} ${attributes}>`, async () => {
        const tag = await opened(`<ds-${slug} ${attributes}></ds-${slug}>`);
        for (const { texts } of [tag, await opened(tag.source)]) assert.deepEqual(texts, [...new Set(texts)]);
      });
  });

describe('a caption that lasts through several beats', () => {
  for (const slug of ['raft-cluster', 'message-queue', 'cap-theorem'])
    it(`does not come back after it is reworded in ${slug}, and no other caption changes`, async () => {
      const tag = `<ds-${slug}></ds-${slug}>`;
      const before = await captionsOf(tag);
      for (const [at, field] of (await opened(tag)).fields.entries()) {
        const edited = applyEdits(tag, reword(field, 'Mine.') as Edit[]);
        const mine = (text: string): string => (text === field.text ? 'Mine.' : text);
        const { texts, source } = await opened(edited);
        const { problems, notes } = await reportOn(edited);

        assert.deepEqual(await captionsOf(edited), before.map(mine));
        assert.deepEqual([texts.indexOf('Mine.'), texts.includes(field.text)], [at, false]);
        assert.ok(!source.includes(`>${field.text}</ds-note>`), source);
        assert.deepEqual([...problems, ...notes], []);
      }
    });
});
