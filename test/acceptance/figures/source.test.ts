import { builtInFigures, fullName } from '../../../src/document/source/figure-source.ts';
import type { Diagram } from '../../../src/document/source/diagram.ts';
import { conditionsOf } from '../../../src/story/figure/conditions.ts';
import { chosenReadouts } from '../../../src/story/figure/readouts.ts';
import { playedSpan } from '../../../src/story/figure/span.ts';
import { questionOf } from '../../../src/story/figure/switch.ts';
import { momentOf } from '../../../src/story/moment.ts';
import { pictureOf } from '../../../src/story/picture/picture-of.ts';
import { withLineBreaks } from '../../../src/document/source/line-breaks.ts';
import { assertSurvivesLineBreaks } from '../../editor/line-breaks.ts';
import { writeSource } from '../../../src/story/source/write-source.ts';
import { startRun } from '../../../src/story/story.ts';
import { noteAt, noteText } from '../../../src/story/text/choose-caption.ts';
import { readoutFact } from '../../../src/story/text/step-readout.ts';
import { titlesOf } from '../../../src/story/text/titles.ts';
import { assert } from '../../assert.ts';
import { slugs } from '../../golden.ts';
import { isDeep } from '../../options.ts';
import { pairs } from '../../sample.ts';
import { openChecked } from '../subjects/documented-tags.ts';
import { sharedSourceOf } from './shared-source.ts';
import { open, positionsOf, sharedFigure, tagOf } from './support.ts';

/** A `<ds-note>` reads a no-break space as an ordinary one. */
const spaced = (text = ''): string => text.replace(/\s/g, ' ');

/** What a reader sees at each time. */
async function seen(diagram: Diagram, times: readonly number[]) {
  const { concept, story, settings, rehearsal, children } = diagram;
  const conditions = conditionsOf(concept);
  const { captions } = concept;
  const run = startRun(story);
  const frames = [];
  for (const [index, ms] of times.entries()) {
    run.seek(ms);
    // An introduction's paces are written with four digits.
    const pace = rehearsal ? run.pace : Number(run.pace.toPrecision(4));
    const now = momentOf(story, run, { settings });
    const moment = { ...now, usPerViewingMs: pace };
    await concept.growth?.load(moment);
    const note = noteAt(run.scenario, captions, moment);
    const own = children.notes.filter(
      (each) => each.fromMs <= ms && ms < each.untilMs && conditions.hold(each.when, moment),
    );
    const caption = rehearsal
      ? rehearsal.captionAt(moment)
      : note
        ? { ...note, text: noteText(note, moment) }
        : own.at(-1);
    // A caption is seen as it begins and as it ends, so the wide and the tall picture can take turns.
    const layouts = isDeep || !rehearsal ? [false, true] : [index % 2 === 0];
    frames.push(
      JSON.stringify({
        pace,
        titles: [titlesOf(concept, settings, story.text), concept.subtitle(moment)],
        caption: [spaced(caption?.text), caption?.look],
        facts:
          chosenReadouts(diagram, story.text)?.map((each) => readoutFact(each, conditions.measure(moment))) ??
          concept.facts(moment),
        readouts: concept.readouts(moment),
        pictures: layouts.map((tall) => pictureOf(concept, { ...moment, tall })),
        hash: run.timeline.hash(),
      }),
    );
  }
  return frames;
}

async function assertLooksAlike(copy: Diagram, tag: Diagram, times: readonly number[]): Promise<void> {
  const [actual, expected] = [await seen(copy, times), await seen(tag, times)];
  for (const [index, frame] of expected.entries()) {
    if (frame === actual[index]) continue;
    const at = frame.split('').findIndex((letter, place) => letter !== actual[index]![place]);
    const around = (text: string): string => text.slice(Math.max(0, at - 80), at + 120);
    assert.fail(`at ${times[index]} ms\nsource: ${around(actual[index]!)}\n   tag: ${around(frame)}`);
  }
}

/** Compares the captions in both positions of the switch, and every frame in those that are `watched`. */
async function assertSameFigure(copy: Diagram, original: Diagram, watched: readonly number[]): Promise<void> {
  const copies = await positionsOf(copy);
  const tags = await positionsOf(original);
  for (const [at, tag] of tags.entries()) {
    const outline = (each: Diagram) => [
      playedSpan(each),
      each.rehearsal!.beats.map(({ fromMs, stillMs, text, mark }) => [fromMs, stillMs, spaced(text), mark]),
      questionOf(each, each.story.text)!.label,
    ];
    assert.deepEqual(outline(copies[at]!), outline(tag));
    if (!watched.includes(at)) continue;
    const { beats, paces } = tag.rehearsal!;
    const times = [...beats.map(({ lastMs }) => lastMs), ...paces.map(({ fromMs }) => fromMs)];
    await assertLooksAlike(
      copies[at]!,
      tag,
      times.filter((ms) => ms <= playedSpan(tag)!.endMs).sort((a, b) => a - b),
    );
  }
}

const figures = builtInFigures.filter(({ slug }) => slugs.includes(slug));
const turns = pairs(figures, [0, 1], 'positions');
const watchedIn = (figure: (typeof figures)[number]): number[] =>
  turns.flatMap(([each, position]) => (each === figure ? position : []));

describe('the source of', () => {
  for (const figure of figures)
    it(`${fullName(figure)} passes check, and shows what its tag shows`, async () => {
      const { slug, scenario } = figure;
      const source = await sharedSourceOf(figure);
      assert.match(source, /^<ds-[a-z-]+ scenario="none" .*>\n {2}[^<\n]+\n/);
      assert.ok(!source.includes(' data-'));
      await assertSurvivesLineBreaks(source);
      const copy = await openChecked(withLineBreaks(source));
      if (scenario) await assertSameFigure(copy, await sharedFigure(slug, scenario), watchedIn(figure));
      else {
        const tag = await open(`<ds-${slug}></ds-${slug}>`);
        const { openMs, endMs } = playedSpan(tag)!;
        assert.deepEqual([copy.settings.get('time'), copy.endMs], [openMs, Math.floor(endMs)]);
        const times = startRun(tag.story).scenario!.notes!.map(
          ({ fromMs, untilMs }) => (Math.max(openMs, fromMs) + untilMs) / 2,
        );
        await assertLooksAlike(copy, tag, [openMs, ...times, copy.endMs]);
      }
    });

  for (const slug of slugs) {
    const first = figures.find((each) => each.slug === slug && each.scenario)?.scenario;
    // The first system has thousands of requests, which have no bearing on its words.
    const scenario = slug === 'system' && !isDeep ? 'cache-aside' : first;
    if (scenario)
      it(`${slug}/${scenario} has the page’s language, and the author’s names and caption`, async () => {
        const plain = await sharedFigure(slug, scenario);
        const [id] = plain.concept.nodes(startRun(plain.story).timeline.state);
        const note = `<ds-note time="${playedSpan(plain)!.openMs}ms">Mein Satz.</ds-note>`;
        const inGerman = (markup: string): string => `<div lang="de">${markup}</div>`;
        const tag = await open(inGerman(tagOf(slug, scenario, `names="${id}=Köln"`, note)));
        const source = await writeSource(tag, tag.story, { tag: `ds-${slug}` });
        assert.equal(source.split('\n')[1]!.trim(), tag.rehearsal!.beats.at(-1)!.text);
        await assertSameFigure(await open(inGerman(source)), tag, [0, 1]);
      });
  }
});
