/** Checks `data-ds-gesture`. */
import { diagramWithId } from '../../story/markup/find-diagram.ts';
import { BadAttribute } from '../../story/checks/bad-attribute.ts';
import { gestureProblem } from '../../story/checks/gestures.ts';
import { gestureAttribute, gestureControls, gestureOf, isSlider, stepOf } from '../../story/gestures/gesture.ts';
import { trackOf } from '../../story/gestures/track.ts';
import { gestureMessages } from '../../languages/en/messages.ts';
import { parseStep } from '../../story/markup/parse-step.ts';
import { momentOf } from '../../story/moment.ts';
import { namingOf } from '../../story/naming.ts';
import { withValue } from '../../story/run/parameters.ts';
import { startRun } from '../../story/story.ts';
import { defineMessages } from '../../story/text/message.ts';
import type { Phrase } from '../../story/text/strings.ts';
import { advance } from '../source/advance.ts';
import { readSlider } from './controls.ts';
import { problemOf } from '../source/diagnostics.ts';
import type { SourceProblem } from '../source/diagnostics.ts';
import type { Diagram } from '../source/diagram.ts';
import type { SourceElement } from '../source/elements.ts';

/** Reports a drag whose object stands in the same place for the slider's first, middle and last values. */
async function neverMoved(control: SourceElement, diagram: Diagram): Promise<Phrase | null> {
  const { settings, story, plan, stillMs } = diagram;
  const get = (name: string): string => control.getAttribute(name) ?? control.getAttribute(`data-ds-${name}`) ?? '';
  const slider = await readSlider(get, diagram).catch((error: unknown) => {
    // The slider's own check reports it.
    if (!(error instanceof BadAttribute)) throw error;
  });
  if (!slider) return null;
  const { parameter, values } = slider;
  const within = stepOf(control);
  const steps = control.getRootNode().querySelectorAll('[data-ds-for]:not([data-ds])');
  const target = (step: SourceElement) => diagramWithId(step, step.getAttribute('data-ds-for')!);
  const own = steps.filter((step) => within && target(step) === target(within));
  const restMs = plan.steps[own.indexOf(within!)]?.restMs ?? stillMs;
  const run = startRun(story);
  // This enforces the event limit, and makes the names of nodes added by the story available.
  advance(run, restMs);
  const track = await trackOf(
    gestureOf(control),
    {
      values: [values[0]!, values[values.length >> 1]!, values.at(-1)!],
      actionMs: parameter.action?.timeIn(story.recipe.actions),
      storyFor: (value) => withValue(story, parameter, value),
    },
    { settings, step: within && parseStep(within), naming: namingOf(story, momentOf(story, run)), restMs },
  );
  return track ? null : defineMessages(gestureMessages)('gesture.no-track');
}

export async function checkGestures(diagram: Diagram): Promise<SourceProblem[]> {
  const { figure, settings, story } = diagram;
  const found: SourceProblem[] = [];
  for (const element of gestureControls(figure.element)) {
    const dragProblem = isSlider(element) ? () => neverMoved(element, diagram) : undefined;
    const phrase = await gestureProblem(element, story, settings, dragProblem);
    if (phrase) found.push(problemOf({ element, phrase, attribute: gestureAttribute }));
  }
  return found;
}
