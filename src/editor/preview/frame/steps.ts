/** Takes a diagram to one of its reading steps, as scrolling does for a reader, but without playing it. */
import type { Diagram } from '../../../preview/story-lines.ts';
import { waitFor } from './figures.ts';

/** The code that tracks steps loads on demand. Until it has, no step is current. */
export async function whenTracked(diagram: Diagram): Promise<void> {
  const { all } = diagram.engine.readingSteps;
  await waitFor(diagram, () => all.every((step) => step.parentElement?.hasAttribute('data-ds-steps')));
}

export async function restAtStep(diagram: Diagram, index: number): Promise<void> {
  const { readingSteps, session } = diagram.engine;
  const step = readingSteps.all[index];
  if (!step) return;
  await whenTracked(diagram);
  // Using a control in a step makes it current at once, wherever the page is scrolled to.
  step.dispatchEvent(new Event('input'));
  if (readingSteps.current !== step || !session.stepDriver.isInStep || diagram.playing)
    session.stepDriver.goTo(index, false, true);
  await session.playhead.seeking.arrived();
}

/** A selector for the steps of a diagram or stand-in that may not have loaded. */
export const stepsOf = (figure: Element): string =>
  `[data-ds-for="${CSS.escape(figure.getAttribute('data-ds-id') ?? figure.id)}"]:not([data-ds])`;
