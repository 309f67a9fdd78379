/** Every step and example of the guide shows what its text says. */
import { parse } from 'parse5';
import { failedClaims } from '../../../src/elements/base/checks/failed-claims.ts';
import { inEnglish } from '../../../src/elements/base/messages/index.ts';
import { dryRun } from '../../../src/elements/base/playback/dry-run.ts';
import { momentOf, startRun } from '../../../src/elements/base/plot/index.ts';
import { idsNamed, subjectsOf } from '../../../src/elements/base/stage/subjects.ts';
import { cameraOf } from '../../../src/scene/camera.ts';
import { systemPose } from '../../../src/scene/framing.ts';
import { PictureBuilder } from '../../../src/scene/picture.ts';
import { assert } from '../../assert.ts';
import {
  attribute,
  diagramsIn,
  examples,
  guide,
  readDiagram,
  sourceOf,
  tagsIn,
  textOf,
  withClass,
} from '../guide-page.ts';
import { cropped } from './cropped.ts';

const inset = { top: 0, right: 0, bottom: 0, left: 0 };
/** The picture on a phone, and on the stage in a window of 1440 × 900 px. */
const frames = [
  { width: 344, height: 304, inset },
  { width: 992, height: 520, inset },
];

const chapters = withClass(guide, 'chapter').map(
  (chapter) => [attribute(chapter, 'id')!, diagramsIn(chapter)[0]!] as const,
);

describe('the guide', () => {
  for (const [name, tag] of [...chapters, ...examples])
    it(`meets every expectation of ${name}, and none of its actions is rejected`, async () => {
      const { story, claims, endMs, mistakes } = await readDiagram(tag);
      assert.deepEqual(mistakes, []);
      assert.ok(claims.length > 0);
      assert.deepEqual(
        (await failedClaims(claims, story, endMs)).map(({ phrase }) => inEnglish(phrase)),
        [],
      );
      const own = [0, story.recipe.actions.length] as const;
      assert.deepEqual(
        (await dryRun({ ...story, own, endMs }, () => true)).filter(({ refusal }) => refusal),
        [],
      );
    });

  for (const [name, tag] of chapters)
    it(`gives each step of ${name} an expectation, and a resting moment before the next step`, async () => {
      const { steps, plan } = await readDiagram(tag);
      assert.ok(steps.length >= 4 && steps.every(({ expect }) => expect));
      assert.deepEqual(
        plan.steps.map(({ restMs }) => restMs),
        steps.map(({ untilMs }) => untilMs),
      );
    });

  for (const [name, tag] of chapters)
    it(`keeps every node in frame where a step of ${name} rests`, async () => {
      // With any other camera, `data-ds-look` crops the picture.
      assert.equal(attribute(tag, 'camera'), 'fit');
      const { story, steps, plan } = await readDiagram(tag);
      const run = startRun(story);
      for (const [at, step] of steps.entries()) {
        run.seek(plan.steps[at]!.restMs);
        const moment = momentOf(story, run);
        const naming = { text: story.text, nameOf: moment.name, idOf: (id: string) => id };
        for (const frame of frames) {
          const builder = new PictureBuilder();
          story.concept.draw({ ...moment, tall: frame.width < 480 }, builder);
          const picture = builder.picture();
          const pose = systemPose(picture, frame, subjectsOf([step], picture, naming));
          const where = `step ${at + 1} at ${frame.width} px`;
          assert.deepEqual(idsNamed(step.look ?? '', picture, naming).unknown, [], where);
          assert.deepEqual(cropped(picture, cameraOf({ picture, frame, ...(pose && { pose }) })), [], where);
        }
      }
    });

  it('has an example for every button, and a button for every example', () => {
    const named = new Set(tagsIn(guide).flatMap((tag) => attribute(tag, 'data-example') ?? []));
    assert.deepEqual([...named].sort(), [...examples.keys()].sort());
  });

  it('shares its navigation with every page that it lists', async () => {
    const linksOf = (page: typeof guide) =>
      tagsIn(tagsIn(page).find((tag) => attribute(tag, 'aria-label') === 'Pages')!)
        .filter(({ tagName }) => tagName === 'a')
        .map((link) => [attribute(link, 'href')!, textOf(link)] as const);
    const links = linksOf(guide);
    assert.ok(links.some(([href]) => href === 'system.html'));
    for (const [href] of links)
      if (!href.startsWith('docs/')) assert.deepEqual(linksOf(parse(await sourceOf(href))), links, href);
  });
});
