/** The picture of a figure at one moment, on the stages that readers have. */
import type { Diagram } from '../../../src/document/source/diagram.ts';
import { freeSize } from '../../../src/scene/chart-view.ts';
import { namedFigure } from '../../../src/story/figure/span.ts';
import { momentOf } from '../../../src/story/moment.ts';
import { insetsAt, layoutAt } from '../../../src/story/picture/breakpoints.ts';
import { pictureOf } from '../../../src/story/picture/picture-of.ts';
import type { StoryRun } from '../../../src/story/story.ts';
import { seenAt, type Seen } from './moments.ts';

/**
 * The stage in a post on each screen, in px. On a short screen, a strip and a long caption lower it, and a picture
 * that chooses its own height loses up to `yields` px.
 */
export const stages = [
  { screen: '390 × 844', width: 356, height: 356, yields: 0 },
  { screen: '390 × 664', width: 356, height: 318, yields: 130 },
  { screen: '760 × 900', width: 726, height: 454, yields: 0 },
];

export function figurePictures(diagram: Diagram, run: StoryRun, screens = stages): Seen[] {
  const { concept, story, settings } = diagram;
  return screens.map(({ screen, width, height, yields }) => {
    const moment = momentOf(story, run, { settings, tall: layoutAt(width) === 'phone' });
    const inset = insetsAt(width);
    const wanted = inset.top + (concept.growth?.size(moment, width)?.height ?? 0);
    const frame = { width, height: Math.max(height, wanted - (namedFigure(diagram)?.strip ? yields : 0)), inset };
    const picture = pictureOf(concept, { ...moment, room: freeSize(frame) });
    return seenAt(picture, width, `${Math.round(run.nowMs)} ms on a screen of ${screen}`, frame);
  });
}
