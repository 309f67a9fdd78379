/** Reads and sets the moment that a figure shows. */
import { elementOf } from '../../../preview/playheads.ts';
import { isHiddenScene } from '../../../elements/base/page/scene.ts';
import { coveredBy } from '../../../elements/base/place/reading-line.ts';
import type { Readouts } from '../../../story/concept.ts';
import { branchesOf, setBranches } from './branches.ts';
import type { Branches } from './branches.ts';
import { diagramAt, elementAt } from './figures.ts';
import { restAtStep, stepsOf } from './steps.ts';

export interface FigureState {
  /** In simulated ms. */
  readonly time: number;
  readonly playing: boolean;
  readonly readouts: Readouts;
}

export async function state(figure: number): Promise<FigureState> {
  const { currentTime: time, playing, readouts } = await diagramAt(figure);
  return { time, playing, readouts };
}

export async function seek(figure: number, ms: number, branches?: Branches): Promise<void> {
  const diagram = await diagramAt(figure);
  const { readingSteps, session } = diagram.engine;
  // Otherwise a step that is about to take over would undo the seek.
  if (readingSteps.all.length > 0) await restAtStep(diagram, session.stepDriver.index);
  diagram.pause();
  if (branches ?? branchesOf(diagram)) setBranches(diagram, branches);
  // The text describes the first branch, whatever the author has tried in the picture.
  await diagram.seek(ms, diagram.branches[0]?.id);
}

/** Only scripts need this code, so it loads on demand. */
async function momentOfRow(figure: number, row: number) {
  const { scriptMomentOf } = await import('../script-moment.ts');
  const diagram = await diagramAt(figure);
  return { diagram, ...scriptMomentOf(diagram.engine.session.recipe, row) };
}

/** Shows a row of a script, on the branches that contain it. */
export async function showRow(figure: number, row: number): Promise<void> {
  const { diagram, ms, vary } = await momentOfRow(figure, row);
  if (!vary) setBranches(diagram, undefined);
  await seek(figure, ms, vary && { name: 'cursor', vary });
}

export async function isAtRow(figure: number, row: number): Promise<boolean> {
  const { diagram, ms } = await momentOfRow(figure, row);
  return diagram.currentTime === ms;
}

/** The space above what is scrolled to, in px. */
const gap = 4;

/** `scrollIntoView()` would also scroll the page that holds the frame. */
export function scrollToShow(element: Element, covered = 0): void {
  const { top, bottom } = element.getBoundingClientRect();
  if (top < covered || bottom > innerHeight) scrollBy(0, top - covered - gap);
}

export async function reveal(figure: number): Promise<void> {
  const element = elementAt(figure);
  if (isHiddenScene(elementOf(element) ?? element)) await showStep(figure, 0);
  else scrollToShow(element);
}

/** Shows the moment at which a step rests, and its text if that fits beside the picture. */
export async function showStep(figure: number, index: number): Promise<void> {
  const element = elementAt(figure);
  const step = document.querySelectorAll(stepsOf(element))[index];
  if (!step) return;
  const covered = coveredBy(element, step);
  scrollToShow(covered > 0 || element.closest('ds-steps') ? step : element, covered);
  await restAtStep(await diagramAt(figure), index);
}
