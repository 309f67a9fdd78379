/** The answers of a reading step: its descendants with `data-ds-answer`, which say what a control's position shows. */
import { advice } from '../challenge/goal.ts';
import { measuredOf } from '../challenge/proof.ts';
import { grammarOfReasons, readReasons } from '../challenge/reasons.ts';
import type { Reason } from '../challenge/reasons.ts';
import { buttonOf, buttonSelector, moveOf, parseAttempt, sliderOf, slidersIn } from '../challenge/solution.ts';
import type { Controls, Slider } from '../challenge/solution.ts';
import { attachedIds } from '../checks/attached-for.ts';
import type { Finding } from '../checks/finding.ts';
import { conditionsIn } from '../checks/readout-conditions.ts';
import { isDetour } from '../markup/detour.ts';
import type { MarkupElement } from '../markup/element.ts';
import { diagramWithId } from '../markup/find-diagram.ts';
import { answersIn } from '../markup/parse-step.ts';
import type { PlannedStep } from '../markup/reading-plan.ts';
import { isAlternative, turnOf } from '../markup/turn.ts';
import type { Parameter } from '../parameter.ts';
import { sliderParameter } from '../run/slider-parameter.ts';
import { startWithIds } from '../story.ts';
import type { Story } from '../story.ts';

/** A reading step, with what it needs to know of its diagram. */
export interface StepPlace {
  readonly step: MarkupElement;
  readonly diagram: MarkupElement;
  readonly story: Story;
  readonly planned: PlannedStep;
  /** The end of the story, or Infinity. */
  readonly endMs: number;
  /** The story of another scenario, which is built from the markup. Without this, such a slider is not tried. */
  readonly storyOfScenario?: (scenario: string) => Promise<Story>;
}

export interface Answers extends StepPlace {
  readonly controls: Controls;
  readonly parameterOf: (slider: Slider) => Parameter;
  readonly reasons: readonly Reason[];
  readonly problems: readonly Finding[];
}

const attributes = ['data-ds-when', 'data-ds-after', 'data-ds-answer', 'data-ds-shown'];

/** A step's own controls. Those of a challenge, or for another diagram, do not count. */
export function controlsIn({ step, diagram }: Pick<StepPlace, 'step' | 'diagram'>) {
  const isOwn = (control: MarkupElement, written: string | null): boolean =>
    !control.closest('ds-challenge') &&
    attachedIds(written ?? '', control).some((id) => diagramWithId(control, id) === diagram);
  return {
    sliders: slidersIn(step).filter((each) =>
      isOwn(each, each.getAttribute('for') ?? each.getAttribute('data-ds-for')),
    ),
    buttons: [...step.querySelectorAll(buttonSelector)].filter((each) => isOwn(each, each.getAttribute('commandfor'))),
  };
}

/** With its turn, because in a step even a button that only plays on is a move. */
export function stepButtonOf(button: MarkupElement): Controls['buttons'][number] {
  const { turnMs } = turnOf(button);
  return { ...buttonOf(button), isAlternative: isAlternative(button), ...(turnMs !== undefined && { turnMs }) };
}

export async function readAnswers(place: StepPlace): Promise<Answers> {
  const { step, diagram, story } = place;
  const { sliders, buttons } = controlsIn(place);
  const controls = { sliders: sliders.map(sliderOf), buttons: buttons.map(stepButtonOf) };
  const targets = await story.concept.forSystem?.targets?.();
  const parameterOf = (slider: Slider): Parameter => sliderParameter(story, targets, slider, diagram);
  const elements = answersIn(step);
  const bare = elements.filter((each) => conditionsIn(each.getAttribute('data-ds-when') ?? '').length === 0);
  const measured = await measuredOf(story, startWithIds(story));
  const { reasons, problems } = readReasons(
    elements.filter((each) => !bare.includes(each)),
    measured,
    await grammarOfReasons(story.concept, elements, measured.measures)?.(),
    (attribute, written) => parseAttempt(attribute, written, controls, Infinity, parameterOf),
    attributes,
  );
  const untimed = buttons.filter(
    (button) => !button.hasAttribute('data-ds-turn') && !isDetour(story, moveOf(buttonOf(button))?.commands ?? []),
  );
  const found = [
    [bare, 'challenge.answer.missing-when'],
    [untimed, 'challenge.answer.missing-turn'],
    [sliders.length + buttons.length === 0 ? [step] : [], 'challenge.answer.no-controls'],
    [Math.min(place.planned.untilMs, place.endMs) === Infinity ? [step] : [], 'challenge.answer.missing-until'],
  ] as const;
  const own = found.flatMap(([wrong, id]) => wrong.map((element) => ({ element, phrase: advice(id) })));
  return { ...place, controls, parameterOf, reasons, problems: [...problems, ...own] };
}
