/** In every scenario, each element's pictures contain only marks that its renderers can draw. */
import type { Moment, FirstPicture } from '../../../src/story/concept.ts';
import { addStrings, translator } from '../../../src/story/text/strings.ts';
import { allMarks } from '../../../src/scene/testing/all-marks.ts';
import type { FlatMarks } from '../../../src/scene/flat/marks.ts';
import { TOKENS } from '../../../src/scene/palette.ts';
import { PictureBuilder } from '../../../src/scene/picture.ts';
import type { Picture } from '../../../src/scene/picture.ts';
import { drawMarks } from '../../../src/story/picture/picture-of.ts';
import { importers } from '../../../src/loader/elements.ts';
import { assert } from '../../assert.ts';
import { conceptOf, goldenRuns, sharedRunOf, slugs } from '../../golden.ts';
import type { PhraseValues, Strings, Translate } from '../../../src/story/text/strings.ts';
import { commonWords } from '../../../src/languages/en/base.ts';
import { onlyNodes } from '../../../src/story/text/names.ts';

/** Every painter draws the ground, so it needs no renderer. */
function kindsOf(marks: readonly FlatMarks[]): ReadonlySet<string> {
  assert.equal(new Set(marks).size, marks.length, 'a kind of mark is drawn twice');
  return new Set(['islands', 'panels', 'walls', ...marks.flatMap(({ kinds }) => kinds)]);
}

function drawn(concept: FirstPicture<object, unknown>, moment: Moment<unknown>): Picture {
  const builder = new PictureBuilder();
  drawMarks(concept, moment, builder);
  return builder.picture();
}

function check(picture: Picture, drawn: ReadonlySet<string>, where: string): void {
  for (const [kind, marks] of Object.entries(picture)) {
    if (!Array.isArray(marks) || marks.length === 0 || kind === 'labels') continue;
    assert.ok(drawn.has(kind), `${where}: nothing draws ${kind}`);
    const ids = (marks as readonly { readonly id: string }[]).map(({ id }) => id);
    assert.equal(
      new Set(ids).size,
      ids.length,
      `${where}: the same id twice among ${kind}: ${ids.find((id, at) => ids.indexOf(id) !== at)}`,
    );
    for (const { id, tone, edge } of marks as readonly { id: string; tone?: string; edge?: string }[])
      for (const token of [tone, edge]) assert.ok(!token || TOKENS.includes(token), `${where}: ${id} is in ${token}`);
  }
}

/** A translator that fails for an id outside these strings, which a reader would see until its table loads. */
function limitedTo(strings: Strings, where: string): Translate {
  const english = translator('en');
  return Object.assign((key: string, values?: PhraseValues): string => {
    assert.ok(key in strings || !/^[\w-]+\.[\w.-]+$/.test(key), `${key} has not loaded for ${where}`);
    return english(key, values);
  }, english);
}

/** Undefined for a diagram that loads in one step. */
const firstPictureOf = async (slug: string): Promise<FirstPicture<object, unknown> | undefined> =>
  importers.has(slug)
    ? (await import(`../../../src/elements/${slug}/${slug}.first-picture.ts`)).firstPicture
    : undefined;

describe('the pictures', () => {
  it('have a renderer for every kind of mark', () => {
    const lists = Object.entries(new PictureBuilder().picture()).filter(
      ([kind, marks]) => Array.isArray(marks) && kind !== 'labels',
    );
    for (const [kind] of lists) assert.ok(kindsOf(allMarks).has(kind), kind);
  });

  for (const slug of slugs) {
    it(`of ${slug} and its first picture agree on shared strings`, async () => {
      const concept = await conceptOf(slug);
      const firstPicture = await firstPictureOf(slug);
      for (const [key, words] of Object.entries(firstPicture?.strings ?? {}))
        assert.equal(concept.strings[key], words, key);
    });

    it(`of ${slug} contain only loaded strings and drawable marks with unique ids in every scenario, on wide screens and phones`, async function () {
      const concept = await conceptOf(slug);
      const firstPicture = await firstPictureOf(slug);
      addStrings('en', concept.strings);
      const text = limitedTo({ ...commonWords, ...concept.strings }, 'the picture and its sentence');
      const first = limitedTo(firstPicture?.strings ?? {}, 'the first picture');
      for (const { scenario, seed, times } of await goldenRuns(slug)) {
        const run = sharedRunOf(concept, { scenario, seed });
        for (const time of times) {
          run.seek(time);
          for (const tall of [false, true]) {
            const moment: Moment<unknown> = {
              state: run.timeline.state,
              nowUs: run.timeline.nowUs,
              tall,
              usPerViewingMs: concept.pace,
              name: onlyNodes((id) => concept.defaultName(id, text)),
              text,
              selected: null,
              settings: run.settings,
            };
            check(drawn(concept, moment), kindsOf(concept.marks), `${scenario} at ${time} ms`);
            for (const say of [concept.subtitle, concept.sentence, concept.facts, concept.legend]) say(moment);
            // The first picture does not handle actions at time 0.
            const acted = concept.scenarios.get(scenario)?.actions.some(({ timeMs }) => timeMs === 0);
            if (firstPicture && time === 0 && !acted && (firstPicture.covers?.(run.settings, false) ?? true))
              check(
                drawn(firstPicture, {
                  ...moment,
                  text: first,
                  name: onlyNodes(
                    (id) =>
                      firstPicture.plainName?.(id, first, moment.state, run.settings) ??
                      firstPicture.defaultName(id, first),
                  ),
                }),
                kindsOf(firstPicture.marks),
                `the first picture of ${scenario}`,
              );
          }
        }
      }
    });
  }
});
