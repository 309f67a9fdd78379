/** A tag's story, written out, shows what the tag shows. Each tag is a bare one or an example in the reference. */
import { momentOf } from '../../../src/story/moment.ts';
import type { Diagram } from '../../../src/document/source/diagram.ts';
import { pictureOf } from '../../../src/story/picture/picture-of.ts';
import { writeSource } from '../../../src/story/source/write-source.ts';
import { conditionsOf } from '../../../src/story/figure/conditions.ts';
import { chosenReadouts } from '../../../src/story/figure/readouts.ts';
import { startRun } from '../../../src/story/story.ts';
import { entryOf } from '../../../src/story/text/measures.ts';
import { readoutFact } from '../../../src/story/text/step-readout.ts';
import { assert } from '../../assert.ts';
import { conceptOf } from '../../golden.ts';
import { documentedTags, openChecked } from './documented-tags.ts';
import { openedTag } from './tags.ts';

async function seenAt(diagram: Diagram, ms: number) {
  const { concept, story } = diagram;
  const run = startRun(story);
  run.seek(ms);
  // The source writes its paces with four digits.
  const moment = { ...momentOf(story, run, diagram), usPerViewingMs: Number(run.pace.toPrecision(4)) };
  await concept.growth?.load(moment);

  const measured = conditionsOf(concept).measure(moment);
  return {
    subtitle: concept.subtitle(moment),
    facts: chosenReadouts(diagram, story.text)?.map((each) => readoutFact(each, measured)) ?? concept.facts(moment),
    readouts: concept.readouts(moment),
    legend: concept.legend(moment),
    wide: pictureOf(concept, moment),
    tall: pictureOf(concept, { ...moment, tall: true }),
  };
}

function assertAlike(what: string, inSource: unknown, inTag: unknown): void {
  const [actual, expected] = [JSON.stringify(inSource), JSON.stringify(inTag)];
  if (actual === expected) return;

  const at = expected.split('').findIndex((letter, place) => letter !== actual[place]);
  const around = (text: string): string => text.slice(Math.max(0, at - 80), at + 120);
  assert.fail(`${what}\nsource: ${around(actual)}\n   tag: ${around(expected)}`);
}

for (const [slug, tags] of documentedTags)
  describe(`the written-out story of ${slug}`, () => {
    it('can name each of its facts, because they are ordinary readouts', async () => {
      const concept = await conceptOf(slug);
      const measures = concept.measures!;
      const names = Object.keys(concept.readoutFacts ?? {});
      assert.ok(names.length > 0);
      for (const name of names) assert.ok(entryOf(name, measures), name);
    });

    for (const attributes of tags)
      it(`passes check, and has the tag's picture, subtitle and readouts: <ds-${slug} ${attributes}>`, async () => {
        const tag = await openedTag(slug, attributes);
        const copy = await openChecked(await writeSource(tag, tag.story, { tag: `ds-${slug}` }));
        const { openMs, endMs } = tag.span!;

        for (const ms of [Math.ceil((openMs + endMs) / 2), Math.floor(endMs)]) {
          const [inSource, inTag] = [await seenAt(copy, ms), await seenAt(tag, ms)];
          for (const [part, expected] of Object.entries(inTag))
            assertAlike(`${part} at ${ms} ms`, inSource[part as keyof typeof inTag], expected);
        }
      });
  });
