/** The picture at the end of each step of the guide, laid out as on a phone and on a desktop. */
import { cameraOf } from '../../../src/scene/camera.ts';
import { freeSize } from '../../../src/scene/chart-view.ts';
import { bounds, nodeBox, solidBox, union } from '../../../src/scene/layout/boxes.ts';
import { layoutLabels } from '../../../src/scene/layout/labels.ts';
import type { Frame } from '../../../src/scene/view.ts';
import { momentOf } from '../../../src/story/moment.ts';
import { layoutAt, STRIP } from '../../../src/story/picture/breakpoints.ts';
import { shows } from '../../../src/story/picture/layers.ts';
import { pictureOf } from '../../../src/story/picture/picture-of.ts';
import { idsNamed } from '../../../src/story/picture/subjects.ts';
import { startWithIds } from '../../../src/story/story.ts';
import type { StoryRun } from '../../../src/story/story.ts';
import { fits, marksOf, withTrail } from '../../../src/story/trail/marks.ts';
import { finish, loadRule, Tracer } from '../../../src/story/trail/trace.ts';
import { assert } from '../../assert.ts';
import { attribute, diagramsIn, guide, readDiagram, tagsIn, withClass } from '../guide/page.ts';
import type { Tag } from '../guide/page.ts';
import type { Seen } from './moments.ts';

const inset = { top: 0, right: 0, bottom: 0, left: 0 };
const phone: Frame = { width: 344, height: 304, inset };
/** The stage in the 390 × 664 px that a phone's browser shows, with its line of readouts, as measured in Chromium. */
const shortPhone: Frame = { width: 390, height: 239, inset: { ...inset, top: 30, right: STRIP } };
/** The same in a window of 360 × 560 px. */
const smallPhone: Frame = { ...shortPhone, width: 360, height: 202 };
/** The stage in a 1440 × 900 px window, with its line of readouts, as measured in Chromium. */
const desktop: Frame = { width: 992, height: 792, inset: { ...inset, top: 48 } };
/** The same in a low window. */
const low: Frame = { ...desktop, height: 568 };
export const usualStages = [phone, shortPhone, low, desktop];
/** The size of the steps' paragraphs in that window, in px. */
const bodyText = 17;
const trailListHeight = 46;

export const chapters = withClass(guide, 'chapter');
const allSteps = tagsIn(guide).filter((tag) => attribute(tag, 'data-ds-for'));
const wholeSystems = withClass(guide, 'whole').flatMap(diagramsIn);
/** The diagrams of the steps and the folds, by id. */
export const scenes = chapters
  .flatMap(diagramsIn)
  .filter((tag) => !wholeSystems.includes(tag))
  .map((tag) => [attribute(tag, 'id')!, tag] as const);

type Shown = Pick<Awaited<ReturnType<typeof readDiagram>>, 'story' | 'steps' | 'settings' | 'plan'>;

/** The picture of a run in the step with the index `at`, on each stage. */
export async function picturesOf(
  { story, steps, settings, plan }: Shown,
  at: number,
  id: string,
  run: StoryRun,
  stages: readonly Frame[] = usualStages,
) {
  const step = steps[at]!;
  const rule = await loadRule(story);
  const moment = momentOf(story, run, { step, settings });
  // A chart or a sequence has the stage.
  if (!shows(moment, 'picture')) return [];
  const naming = { text: story.text, nameOf: moment.name, idOf: (id: string) => id };
  const trail = step.trail && rule && finish(new Tracer({ ...story, recipe: run.recipe }, rule).trace(moment));
  const hasReadouts = steps.some(({ readout }) => readout?.name);
  return stages.map((stage) => {
    const tall = layoutAt(stage.width) === 'phone';
    const top = tall && !hasReadouts ? 0 : stage.inset.top;
    const frame = { ...stage, inset: { ...stage.inset, top, bottom: trail && !tall ? trailListHeight : 0 } };
    const plain = pictureOf(story.concept, { ...moment, tall, room: freeSize(frame) });
    const isResting = run.nowMs >= plan.steps[at]!.restMs;
    assert.ok(!step.trail || !isResting || (trail && fits(trail, plain)), `${id} has a trail`);
    const picture = trail && fits(trail, plain) ? withTrail(plain, marksOf(trail, plain, frame)) : plain;
    const camera = cameraOf({ picture, frame });
    return {
      id,
      where: `step ${at + 1} at ${frame.width} × ${frame.height} px`,
      isDesktop: stage === desktop,
      isSmallPhone: stage === smallPhone,
      picture,
      camera,
      layout: layoutLabels(picture, camera, { badgesOnly: tall }),
      unknown: idsNamed(step.look ?? '', picture, naming).unknown,
    };
  });
}

async function drawRestingPictures(tag: Tag) {
  const diagram = await readDiagram(tag);
  const steps = allSteps.filter((step) => attribute(step, 'data-ds-for') === attribute(tag, 'id'));
  const run = startWithIds(diagram.story);
  const pictures = [];
  for (const [at, step] of steps.entries()) {
    run.seek(diagram.plan.steps[at]!.restMs);
    pictures.push(...(await picturesOf(diagram, at, attribute(step, 'id')!, run, [...usualStages, smallPhone])));
  }
  return pictures;
}

const drawn = new Map<Tag, ReturnType<typeof drawRestingPictures>>();

/** A small phone has no room for every label, but it must show every value. */
export const withSmallPhone = (tag: Tag) => drawn.get(tag) ?? drawn.set(tag, drawRestingPictures(tag)).get(tag)!;

export const restingPictures = async (tag: Tag) =>
  (await withSmallPhone(tag)).filter(({ isSmallPhone }) => !isSmallPhone);

/** The share of the stage's free width or height, whichever is greater, that the marks and the text span. */
function filledShare({ picture, camera, layout }: Seen): number {
  const { nodes, solids, paints } = picture;
  const points = paints.flatMap((paint) => ('at' in paint ? [paint.at] : paint.points)).map((at) => ({ y: 0, ...at }));
  const { left, right, top, bottom } = union([
    ...nodes.map((node) => nodeBox(camera, node)),
    ...solids.map((solid) => solidBox(camera, solid)),
    ...layout.texts,
    bounds(camera, points),
  ]);
  const { width, height } = freeSize(camera.frame);
  return Math.max((right - left) / width, (bottom - top) / height);
}

/** The steps of a diagram that span less than two thirds of a desktop's stage both across and down, or have text smaller than the body text. */
export async function desktopDefects(tag: Tag): Promise<readonly string[]> {
  return (await restingPictures(tag))
    .filter(({ isDesktop }) => isDesktop)
    .flatMap((seen) => {
      const share = filledShare(seen);
      // A value is as large as the object that it is written on.
      const small = seen.layout.texts.filter(({ kind, size }) => kind !== 'digit' && size < bodyText);
      return [
        ...(share < 2 / 3 ? [`${seen.id} fills ${Math.floor(100 * share)}% of the stage`] : []),
        ...small.map(({ text, key, size }) => `${seen.id} has ${JSON.stringify(text)} (${key}) at ${size} px`),
      ];
    });
}
