/** Reads the answers of a diagram's reading steps from a page's source. */
import { readAnswers } from '../../story/answers/answers.ts';
import type { Answers } from '../../story/answers/answers.ts';
import { answersIn } from '../../story/markup/parse-step.ts';
import type { Diagram } from '../source/diagram.ts';

/** One entry for each step that has answers. */
export const answersOf = ({ figure, story, plan, endMs }: Diagram): Promise<Answers[]> =>
  Promise.all(
    figure.steps.flatMap(({ element: step }, at) => {
      if (answersIn(step).length === 0) return [];
      const planned = plan.steps[at]!;
      const isEndless = Math.min(planned.untilMs, endMs) === Infinity;
      return readAnswers({ step, diagram: figure.element, story, planned, isEndless });
    }),
  );
