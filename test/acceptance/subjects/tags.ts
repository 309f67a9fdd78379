/** Plays a single tag in Node, and reports what its reader sees. */
import { openStory, prepare } from '../../../src/document/source/diagram.ts';
import type { Diagram } from '../../../src/document/source/diagram.ts';
import { findFigures } from '../../../src/document/source/figures.ts';
import { freeSize } from '../../../src/scene/chart-view.ts';
import { momentOf } from '../../../src/story/moment.ts';
import { layoutAt } from '../../../src/story/picture/breakpoints.ts';
import { pictureOf } from '../../../src/story/picture/picture-of.ts';
import { startRun } from '../../../src/story/story.ts';
import { conceptOf } from '../../golden.ts';
import { defectsOf } from '../legibility/label-defects.ts';
import { grownStage, seenAt, stageAt } from '../legibility/moments.ts';

export interface Cases {
  /** Two lists of attributes that differ in one setting. Both are played with the plot of the first. */
  readonly pairs: readonly (readonly string[])[];
  /** The values that authors commonly give to each attribute. */
  readonly ordinary: { readonly [attribute: string]: readonly string[] };
  /** Tags of ordinary sizes, which must reach their endings. */
  readonly sizes: readonly string[];
}

/** The attributes of a tag for each of an element's built-in stories. */
export async function subjectsOf(slug: string): Promise<string[]> {
  const cases: Cases | undefined = (await conceptOf(slug)).subjects && (await import(`./cases/${slug}.ts`)).cases;
  return [...new Set(['', ...(cases?.pairs.map(([first]) => first!) ?? [])])];
}

export async function openedTag(slug: string, attributes: string): Promise<Diagram> {
  const concept = await conceptOf(slug);
  await concept.loadDependencies?.();
  const { figures } = findFigures(`<ds-${slug} ${attributes}></ds-${slug}>`);
  return openStory(prepare(figures[0]!, concept), [], null);
}

/** The moment after a share of the story. */
export async function momentAfter(diagram: Diagram, share: number, run = startRun(diagram.story)) {
  const { openMs, endMs } = diagram.span!;
  run.seek(openMs + share * (endMs - openMs));

  const moment = momentOf(diagram.story, run, diagram);
  await diagram.concept.growth?.load(moment);
  return moment;
}

/** The subtitle and a caption of several lines take this many px from the picture, by the diagram's width. */
const takenAt = new Map([
  [390, 40],
  [720, 20],
]);

/** Names that are hidden or cut off, and texts that overlap, at the start, in the middle and at the end. */
export async function hiddenNames(diagram: Diagram): Promise<string[]> {
  const found = new Set<string>();
  const run = startRun(diagram.story);
  for (const share of [0, 0.5, 1]) {
    const moment = await momentAfter(diagram, share, run);

    for (const [width, taken] of takenAt) {
      const at = { ...moment, tall: layoutAt(width) === 'phone' };
      const stage = grownStage(diagram.concept, at, width) ?? {
        ...stageAt(width),
        height: stageAt(width).height - taken,
      };
      const picture = pictureOf(diagram.concept, { ...at, room: freeSize(stage) });

      for (const { kind, what } of defectsOf(seenAt(picture, width, '', stage)))
        if (['nameless', 'covered', 'cut', 'clipped', 'missing'].includes(kind))
          found.add(`${width} px, ${kind}: ${what}`);
    }
  }
  return [...found];
}
