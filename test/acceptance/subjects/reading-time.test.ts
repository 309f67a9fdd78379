/** The captions of a tag leave its reader time to read them, and to look at the picture. */
import type { Diagram } from '../../../src/document/source/diagram.ts';
import { scenarioFor } from '../../../src/models/kernel/scenario.ts';
import { readingSeconds } from '../../../src/story/figure/reading-time.ts';
import { momentOf } from '../../../src/story/moment.ts';
import { startRun } from '../../../src/story/story.ts';
import { noteAt, noteText } from '../../../src/story/text/choose-caption.ts';
import { assert } from '../../assert.ts';
import { conceptOf, slugs } from '../../golden.ts';
import { momentAfter, openedTag } from './tags.ts';
import type { Cases } from './tags.ts';

const framesPerSecond = 20;
const secondsToLook = 1;
const openingSeconds = 4;

/** The captions in their order. The text is empty where the story has none. */
function captionsOf(tag: Diagram) {
  const { concept, story, span } = tag;
  const scenario = scenarioFor(concept, story.recipe);
  const run = startRun(story);
  const captions: { text: string; frames: number }[] = [];

  for (run.seek(span!.openMs); run.nowMs < span!.endMs; run.seek(run.nowMs + run.pace / framesPerSecond)) {
    const moment = momentOf(story, run, tag);
    const note = noteAt(scenario, concept.captions, moment);
    const text = note ? noteText(note, moment) : '';
    if (captions.at(-1)?.text !== text) captions.push({ text, frames: 0 });
    captions.at(-1)!.frames++;
  }
  return captions;
}

/** The last caption is never too brief, because it stays when playback stops. */
function* tooBrief(tag: Diagram): Generator<string> {
  for (const [at, { text, frames }] of captionsOf(tag).slice(0, -1).entries()) {
    const needed = Math.max(readingSeconds(text) + secondsToLook, at === 0 ? openingSeconds : 0);
    const seconds = frames / framesPerSecond;
    if (!text) yield `it has no caption for ${seconds} s`;
    else if (seconds + 1 / framesPerSecond < needed) yield `"${text}" has ${seconds} s of ${needed.toFixed(2)} s`;
  }
}

const concepts = (await Promise.all(slugs.map(conceptOf))).filter(({ scenarios }) => scenarios.has('intro'));

for (const { slug, subjects, facts } of concepts)
  describe(`the introductions of <ds-${slug}>`, () => {
    it('leave time to read each caption, and show at most two readouts', async () => {
      const cases: Cases | undefined = subjects && (await import(`./cases/${slug}.ts`)).cases;
      const found = [];

      for (const attributes of new Set(['', ...(cases?.pairs.flat() ?? [])])) {
        const tag = await openedTag(slug, attributes);
        const faults = [...tooBrief(tag)];
        if (facts(await momentAfter(tag, 1)).length > 2) faults.push('it has more than two readouts');
        found.push(...faults.map((fault) => `[${attributes}] ${fault}`));
      }
      assert.ok(found.length === 0, `\n${found.join('\n')}`);
    });
  });
