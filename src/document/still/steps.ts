/** How reading steps decide which diagrams get a still, and what it shows. */
import { parseStep } from '../../story/markup/parse-step.ts';
import type { StepRequest } from '../../story/markup/reading-plan.ts';
import { sceneSteps } from '../../story/markup/scenes.ts';
import type { Diagram } from '../source/diagram.ts';
import type { FoundFigure } from '../source/figures.ts';
import { stepIndexAt } from '../../story/still/key-moment.ts';

const sceneStepsOf = ({ element, steps }: FoundFigure) => (steps.length > 0 ? sceneSteps(element) : []);

const chosenStep = ({ steps }: FoundFigure): number => steps.findIndex((step) => parseStep(step).isStill);

/** If some steps of a `<ds-steps>` have `data-ds-still`, only their scenes get a still. */
export const wantsStill = (figure: FoundFigure): boolean =>
  chosenStep(figure) >= 0 || !sceneStepsOf(figure).some((step) => step.hasAttribute('data-ds-still'));

/** Whether it takes turns with other diagrams in a `<ds-steps>`. */
export const isScene = (figure: FoundFigure): boolean => sceneStepsOf(figure).length > 0;

/** The step whose `picture`, `hide` and `follow` apply at a time. */
export const stepAt = (diagram: Diagram, timeMs: number): StepRequest | undefined =>
  diagram.steps[stepIndexAt(diagram, timeMs)];
