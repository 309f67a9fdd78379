/** Every story that the project tells: each tag without attributes, each figure, and each step and whole system of the guide. */
import { cameraOf } from '../../../src/scene/camera.ts';
import { freeSize } from '../../../src/scene/chart-view.ts';
import { layoutLabels } from '../../../src/scene/layout/labels.ts';
import type { Frame } from '../../../src/scene/view.ts';
import { playedSpan } from '../../../src/story/figure/span.ts';
import { momentOf } from '../../../src/story/moment.ts';
import { insetsAt, layoutAt } from '../../../src/story/picture/breakpoints.ts';
import { pictureOf } from '../../../src/story/picture/picture-of.ts';
import { startWithIds } from '../../../src/story/story.ts';
import type { Story as Run } from '../../../src/story/story.ts';
import { slugs } from '../../golden.ts';
import { figureNames, open, sharedFigure } from '../figures/support.ts';
import { attribute, guide, readDiagram, tagsIn, textOf, withClass } from '../guide/page.ts';
import type { Tag } from '../guide/page.ts';
import { picturesOf, scenes } from '../legibility/guide-pictures.ts';
import type { Seen } from '../legibility/moments.ts';

export const widths = [720, 390] as const;
export type Width = (typeof widths)[number];

/** What a story shows at one moment. It has no entry for a width at which a chart or a sequence has the stage. */
export type Sight = Partial<Record<Width, Seen>>;

export interface Story {
  /** Such as `ds-raft-cluster`, `raft-cluster.tied-votes` or `guide.raft-4`. */
  readonly name: string;
  readonly slug: string;
  /** @param shares - How far the story has played, from 0 to 1, in ascending order. */
  sights(shares: readonly number[]): Promise<{ sights: Sight[]; concept: Run['concept'] }>;
}

/** The stages of a diagram in a post whose caption takes an extra line, as measured in Chromium. */
const postStages: Record<Width, Frame> = {
  720: { width: 720, height: 431, inset: insetsAt(720) },
  390: { width: 358, height: 339, inset: insetsAt(358) },
};
const guideInset = { top: 30, right: 0, bottom: 0, left: 0 };
const guideStages: Record<Width, Frame> = {
  720: { width: 720, height: 560, inset: { ...guideInset, top: 48 } },
  390: { width: 390, height: 304, inset: guideInset },
};

/** As in a browser, a label keeps its place while that stays free, and makes way for a message only once the story rests. */
function asPlayed(seen: Omit<Seen, 'layout'>, before: Seen | undefined, share: number): Seen {
  const { picture, camera } = seen;
  const options = { badgesOnly: layoutAt(camera.frame.width) === 'phone', waits: share < 1, nowMs: 20_000 * share };
  const layout = layoutLabels(picture, camera, { ...options, ...(before && { previous: before.layout.memory }) });
  return { ...seen, layout };
}

function inPost(name: string, slug: string, read: () => ReturnType<typeof open>): Story {
  const sights = async (shares: readonly number[]) => {
    const diagram = await read();
    const { concept, story, settings } = diagram;
    const { openMs = 0, endMs = Infinity } = playedSpan(diagram) ?? {};
    const lastMs = endMs < Infinity ? endMs : Math.min(diagram.endMs, openMs + concept.pace * 20);
    const run = startWithIds(story);
    const all: Sight[] = [];
    for (const share of shares) {
      run.seek(openMs + (lastMs - openMs) * share);
      const sight: Sight = {};
      for (const width of widths) {
        const stage = postStages[width];
        const tall = layoutAt(stage.width) === 'phone';
        const moment = momentOf(story, run, { settings, tall });
        await concept.growth?.load(moment);
        const wanted = stage.inset.top + (concept.growth?.size(moment, stage.width)?.height ?? 0);
        const frame = { ...stage, height: Math.max(stage.height, wanted) };
        const picture = pictureOf(concept, { ...moment, room: freeSize(frame) });
        const camera = cameraOf({ picture, frame });
        const where = `${Math.round(run.nowMs)} ms, ${width} px`;
        sight[width] = asPlayed({ where, picture, camera }, all.at(-1)?.[width], share);
      }
      all.push(sight);
    }
    return { sights: all, concept };
  };
  return { name, slug, sights };
}

function stepsOf(id: string, tag: Tag): Story[] {
  let diagram: ReturnType<typeof readDiagram> | undefined;
  let run: ReturnType<typeof startWithIds> | undefined;
  const steps = tagsIn(guide).filter((step) => attribute(step, 'data-ds-for') === id);
  return steps.map((step, at) => {
    const name = `guide.${attribute(step, 'id')}`;
    const sights = async (shares: readonly number[]) => {
      const shown = await (diagram ??= readDiagram(tag));
      const { atMs, restMs } = shown.plan.steps[at]!;
      run ??= startWithIds(shown.story);
      const all: Sight[] = [];
      for (const share of shares) {
        run.seek(atMs + (restMs - atMs) * share);
        const seen = await picturesOf(shown, at, name, run, [guideStages[720], guideStages[390]]);
        all.push(
          Object.fromEntries(seen.map((each, nth) => [widths[nth], asPlayed(each, all.at(-1)?.[widths[nth]!], share)])),
        );
      }
      return { sights: all, concept: shown.story.concept };
    };
    return { name, slug: tag.tagName.slice('ds-'.length), sights };
  });
}

const wholeSystems = withClass(guide, 'whole').map((whole, at) => {
  const markup = textOf(withClass(whole, 'markup')[0]!).match(/<ds-[^]*>/)![0];
  const slug = /^<ds-([\w-]+)/.exec(markup)![1]!;
  return inPost(`guide.whole-${at + 1}`, slug, () => open(markup));
});

async function storiesOf(slug: string): Promise<Story[]> {
  const figures = await figureNames(slug);
  return [
    inPost(`ds-${slug}`, slug, () => open(`<ds-${slug}></ds-${slug}>`)),
    ...figures.map((name) => inPost(`${slug}.${name}`, slug, () => sharedFigure(slug, name))),
  ];
}

export const stories: readonly Story[] = [
  ...(await Promise.all(slugs.map(storiesOf))).flat(),
  ...scenes.flatMap(([id, tag]) => stepsOf(id, tag)),
  ...wholeSystems,
];
