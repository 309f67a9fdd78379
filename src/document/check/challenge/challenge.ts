/** Reads a `<ds-challenge>` from a page's source. */
import { rulesOf } from '../../../story/challenge/attempt.ts';
import type { Attempt, Rules } from '../../../story/challenge/attempt.ts';
import { advice, parseGoal } from '../../../story/challenge/goal.ts';
import type { Condition } from '../../../story/challenge/goal.ts';
import { measuredOf } from '../../../story/challenge/proof.ts';
import { grammarOfReasons, readReasons, reasonElements } from '../../../story/challenge/reasons.ts';
import { controlsOf, parseAttempt } from '../../../story/challenge/solution.ts';
import type { Controls, Slider } from '../../../story/challenge/solution.ts';
import { BadAttribute } from '../../../story/checks/bad-attribute.ts';
import type { Parameter } from '../../../story/parameter.ts';
import { sliderParameter } from '../../../story/run/slider-parameter.ts';
import { own } from '../../../story/settings/challenge.settings.ts';
import { readSettings } from '../../../story/settings/specs.ts';
import { startWithIds } from '../../../story/story.ts';
import type { Story } from '../../../story/story.ts';
import type { Diagram } from '../../source/diagram.ts';
import type { SourceElement } from '../../source/elements.ts';
import { askedTime } from '../../../story/settings/time.ts';

export interface Challenge extends ReturnType<typeof readReasons> {
  readonly story: Story;
  readonly parameterOf: (slider: Slider) => Parameter;
  readonly rules: Rules;
  readonly goal: readonly Condition[];
  readonly controls: Controls;
  readonly maxMoves: number;
  readonly solution: Attempt | null;
}

/** Rejects with the first error in the challenge's own attributes. */
export async function readChallenge(element: SourceElement, diagram: Diagram): Promise<Challenge> {
  const settings = readSettings(new Map(Object.entries(own)), (name) => element.getAttribute(name) ?? undefined);
  const { story, endMs } = diagram;
  const times = { time: Number(settings.get('time')), turn: Number(settings.get('turn')) };
  const rules = rulesOf(times, { openMs: askedTime(diagram.settings) ?? 0, endMs }, story);
  const controls = controlsOf(element);
  if (controls.sliders.length + controls.buttons.length === 0)
    throw new BadAttribute('for', advice('challenge.error.no-controls'));
  const targets = await story.concept.forSystem?.targets?.();
  const parameterOf = (slider: Slider): Parameter => sliderParameter(story, targets, slider, diagram.figure.element);
  const maxMoves = Number(settings.get('actions'));
  const parse = (attribute: string, written: string): Attempt =>
    parseAttempt(attribute, written, controls, maxMoves, parameterOf);
  const solution = String(settings.get('solution')).trim();
  const reasons = reasonElements(element);
  const measured = await measuredOf(story, startWithIds(story));
  const grammar = await grammarOfReasons(story.concept, reasons, measured.measures)?.();
  return {
    story,
    parameterOf,
    rules,
    controls,
    maxMoves,
    goal: parseGoal(String(settings.get('goal'))),
    solution: solution ? parse('solution', solution) : null,
    ...readReasons(reasons, measured, grammar, parse),
  };
}
