/** Renames everything that each figure lists, and looks for the old names in all that a reader can read. */
import type { Diagram } from '../../../src/document/source/diagram.ts';
import { unknownNames } from '../../../src/story/checks/unknown-names.ts';
import { chosenReadouts } from '../../../src/story/figure/readouts.ts';
import { questionOf } from '../../../src/story/figure/switch.ts';
import { momentOf } from '../../../src/story/moment.ts';
import { pictureOf } from '../../../src/story/picture/picture-of.ts';
import { runInSlices } from '../../../src/story/run/slices.ts';
import { startRun } from '../../../src/story/story.ts';
import { isId } from '../../../src/story/text/node-names.ts';
import { addDefaults } from '../../../src/story/text/strings.ts';
import { titlesOf } from '../../../src/story/text/titles.ts';
import { ShownNames } from '../../../src/story/wording/shown-names.ts';
import { assert } from '../../assert.ts';
import { slugs } from '../../golden.ts';
import { figureNames, open, sharedFigure, tagOf } from './support.ts';
import { inEnglish } from '../../../src/story/text/message.ts';

const readable =
  /^(?:text|caption|word|badge|label|brief|spoken|letter|title|subtitle|value|strong|rest|rows|columns|cells)$/;

function textsIn(value: unknown, key = 'text'): string[] {
  if (typeof value === 'string') return readable.test(key) ? [value] : [];
  if (!value || typeof value !== 'object' || key === 'args') return [];
  return Object.entries(value).flatMap(([name, each]) => textsIn(each, Array.isArray(value) ? key : name));
}

/** @param shown - Collects the names that the diagram lists. */
async function read(diagram: Diagram, shown?: ShownNames<object, unknown>) {
  const { concept, story, settings, rehearsal } = diagram;
  const { text } = story;
  const { inspect, strings } = { ...concept, ...(await concept.inspector?.()) };
  addDefaults('en', strings);
  const run = startRun(story);
  const all: unknown[] = [titlesOf(concept, settings, text).heading, questionOf(diagram, text)!.label];
  const facts = [];
  // A protocol's inspector and table print its data, in the words of its code.
  const isData = 'protocol' in concept;
  const look = (...given: Parameters<NonNullable<typeof inspect>>) =>
    isData ? inspect?.(...given)?.title : inspect?.(...given);
  for (const beat of rehearsal!.beats) {
    await runInSlices(run, beat.lastMs, () => true);
    const moment = momentOf(story, run, { settings });
    await concept.growth?.load(moment);
    shown?.add(moment, concept);
    const picture = pictureOf(concept, moment);
    facts.push([
      run.timeline.hash(),
      concept.readouts(moment),
      beat.caption,
      picture.nodes.map(({ id, body }) => id + body),
    ]);
    all.push(
      [beat.text, picture, chosenReadouts(diagram, text), concept.subtitle(moment), concept.sentence(moment)],
      [
        concept.legend(moment).map(({ label }) => text(label as 'role.ok')),
        !isData && concept.table?.(moment),
        concept.cards?.(moment),
      ],
      picture.nodes.map(({ id }) => [moment.name(id), look(moment, 'node', id)]),
      picture.packets.slice(0, 5).map(({ id }) => look(moment, 'message', id)),
      [...concept.events].map(([type, { say }]) => {
        const event = beat === rehearsal!.beats.at(-1) && say && moment.last?.(type);
        return event && say(event, text, moment.name, moment.settings);
      }),
    );
  }
  return { facts, texts: [...new Set(textsIn(all))] };
}

/** The shop's words. Wherever one is visible, it must be on the list. */
const examples = /(?<![\w/])(?:mug|tea|price|cart|shop|bank|stock|Paris|Tokyo|Europe|Asia|America)(?=s?\b)/gi;
const article = /(?:^|[.:] )A (?=[a-z])/gi;
const lostMessage = /A message is d/g;
/** Where a listed word is no name. */
const prose: { readonly [slug: string]: readonly RegExp[] } = {
  'causal-broadcast': [lostMessage],
  'chandy-lamport': [lostMessage],
  'load-balancer': [/^Probe the/g, /it probes/g],
  'message-queue': [/^Results(?= and)/g, /its results(?= and)/g],
  observability: [/^Log the/g, /logs it/g],
  'raft-cluster': [lostMessage, /logs \w+’/g],
  system: [/users(?=” of .+ is now)/g],
};

describe('with every listed name replaced', () => {
  for (const slug of slugs)
    it(`the figures of ${slug} show no old name, and keep their runs`, async () => {
      const left = new Set<string>();
      const phrases = prose[slug] ?? [];
      const needless = new Set(phrases);
      for (const name of await figureNames(slug)) {
        const plain = await sharedFigure(slug, name);
        const shown = new ShownNames(plain.story);
        const before = await read(plain, shown);
        const { nodes, words } = shown;
        const old = [...new Set([...nodes.values(), ...words])];
        for (const word of before.texts.flatMap((text) => text.match(examples) ?? []))
          if (!shown.has(word)) left.add(`not listed: ${word} in ${name}`);
        // In capitals, `cache` is the word as well as the node with that id.
        const items = old.map((word, at) => `${isId(word) ? word : word.toUpperCase()}=Z${at}zz`);
        const renamed = await open(tagOf(slug, name, `names="${items.join()}"`));
        for (const { phrase } of await unknownNames(renamed.story, renamed.settings, [])) left.add(inEnglish(phrase));
        const after = await read(renamed);
        if (JSON.stringify(after.facts) !== JSON.stringify(before.facts)) left.add(`another run or picture: ${name}`);
        const texts = after.texts.map((text) => ({
          text,
          withoutProse: [...phrases, article].reduce((rest, phrase) => rest.replace(phrase, ''), text),
        }));
        for (const word of old.filter((each) => each !== 'a')) {
          const pattern = word.replace(/[^\w ]/g, '\\$&').replace(/y$/, '(?:y|ie)');
          const isOld = new RegExp(
            `(?<![\\w’/])${pattern}${word.length > 2 ? 's?' : ''}(?!\\w)`,
            word.length > 2 ? 'i' : '',
          );
          for (const { text, withoutProse } of texts) if (isOld.test(withoutProse)) left.add(text.replace(/\d+/g, '1'));
          for (const phrase of needless)
            if (after.texts.some((text) => isOld.test(text.match(phrase)?.[0] ?? ''))) needless.delete(phrase);
        }
      }
      assert.ok(left.size === 0, [...left].slice(0, 30).join('\n'));
      assert.deepEqual([...needless].map(String), [], 'remove these from prose');
    });
});
