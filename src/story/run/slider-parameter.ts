/** Finds what a `<ds-slider>` varies. */
import { excerpt } from '../../models/kernel/grammar.ts';
import { scenarioFor } from '../../models/kernel/scenario.ts';
import { badChoice } from '../checks/bad-attribute.ts';
import { sliderMessages } from '../../languages/en/slider.ts';
import { asChild, timedChildrenOf } from '../markup/children.ts';
import type { MarkupElement } from '../markup/element.ts';
import { parseEach } from '../markup/timed-children.ts';
import type { Parameter, ParameterTargets } from '../parameter.ts';
import type { Story } from '../story.ts';
import { defineMessages } from '../text/message.ts';
import { actionParameter } from './action-parameter.ts';
import type { WrittenSlider } from './action-parameter.ts';
import { argumentSpecs } from './argument-spec.ts';
import { findParameter, keyOf } from './parameters.ts';

const advice = defineMessages(sliderMessages);

/** The diagram's `<ds-at>` children that have actions, including those with `time="never"`. */
function actingChildren(diagram: MarkupElement) {
  const children = timedChildrenOf(diagram);
  return parseEach(children.map((child) => asChild(child)))
    .map(({ actions, spare }, at) => ({ id: children[at]!.id, actions: spare ?? actions }))
    .filter(({ actions }) => actions.length > 0);
}

/**
 * What a slider's `name` and `target` refer to: a setting, or something about one of the diagram's `<ds-at>` children.
 *
 * @throws `BadAttribute` with the valid choices.
 */
export function sliderParameter(
  story: Story,
  targets: ParameterTargets | undefined,
  { name, target, values = '' }: WrittenSlider,
  diagram: MarkupElement,
): Parameter {
  const id = target.trim().replace(/^#/, '');
  const children = id ? actingChildren(diagram) : [];
  const child = children.find((each) => each.id === id) ?? children.find((each) => keyOf(each.id) === keyOf(id));
  if (child) {
    const siblings = children.filter((each) => each !== child).flatMap(({ actions }) => actions);
    const rest = [...siblings, ...(scenarioFor(story.concept, story.recipe)?.actions ?? [])];
    const slider = { name, target: child.id, values };
    return actionParameter(story, argumentSpecs(story, targets), slider, child.actions, rest);
  }
  const ids = children.flatMap((each) => each.id || []);
  if (id && !targets) {
    const phrase = advice(ids.length > 0 ? 'slider.error.unknown-action' : 'slider.error.no-action');
    throw badChoice(phrase, 'target', excerpt(target), ids);
  }
  // The message for an unknown target lists the ids too.
  const withActions: ParameterTargets | undefined =
    targets && ((settings) => [...targets(settings), ...ids.map((each) => ({ names: [each], parameters: [] }))]);
  return findParameter(story, withActions, { attribute: 'name', name, target });
}
