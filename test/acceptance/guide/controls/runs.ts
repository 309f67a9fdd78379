/** Finds the controls in the guide's steps, and works them as a reader would. */
import { readSlider } from '../../../../src/document/check/controls.ts';
import type { Diagram } from '../../../../src/document/source/diagram.ts';
import type { SourceElement } from '../../../../src/document/source/elements.ts';
import { readPage } from '../../../../src/document/source/page.ts';
import { FakeMachine } from '../../../../src/cli/testing.ts';
import { parseDuration } from '../../../../src/models/kernel/grammar.ts';
import type { SettingValue } from '../../../../src/models/kernel/settings.ts';
import { conditionsIn, readCondition, readValue } from '../../../../src/story/checks/readout-conditions.ts';
import { parseCommands, viewCommands } from '../../../../src/story/markup/commands.ts';
import { momentOf } from '../../../../src/story/moment.ts';
import { withValue } from '../../../../src/story/run/parameters.ts';
import { withSteps } from '../../../../src/story/run/telling.ts';
import { startRun } from '../../../../src/story/story.ts';
import type { Story, StoryRun } from '../../../../src/story/story.ts';
import { inEnglish } from '../../../../src/story/text/message.ts';
import { withIds } from '../../../../src/story/text/node-ids.ts';
import { assert } from '../../../assert.ts';
import { sourceOf } from '../page.ts';
import type { Press, Result, Row } from './claims.ts';

export interface Step {
  readonly id: string;
  readonly chapter: string;
  readonly diagram: Diagram;
  readonly restMs: number;
  readonly hasAnswers: boolean;
  readonly sliders: readonly SourceElement[];
  readonly buttons: readonly SourceElement[];
}

export type Shown = Result & { show(readout: string): string };

const page = await readPage('index.html', new FakeMachine({ 'index.html': await sourceOf('index.html') }));

const stepsWithControls = (areInChallenge: boolean): readonly Step[] =>
  [...page.diagrams.values()].flatMap((diagram) =>
    diagram.figure.steps.flatMap(({ element }, at) => {
      const find = (selector: string) =>
        element.querySelectorAll(selector).filter((each) => Boolean(each.closest('ds-challenge')) === areInChallenge);
      const [sliders, buttons] = [find('ds-slider'), find('button[command]')];
      const chapter = element.closest('.chapter')?.id ?? '';
      const { restMs } = diagram.plan.steps[at]!;
      const hasAnswers = find('[data-ds-answer]').length > 0;
      if (sliders.length + buttons.length === 0) return [];
      return { id: element.id, chapter, diagram, restMs, hasAnswers, sliders, buttons };
    }),
  );

/** The steps that have a control outside a challenge. */
export const steps = stepsWithControls(false);
export const challenges = stepsWithControls(true);

const written = (element: SourceElement, name: string): string => element.getAttribute(name) ?? '';
const tidy = (text: string): string => text.replace(/\s+/g, ' ').trim().replace(/^--/, '');

export function sliderOf({ sliders }: Step, { slider: name, presses }: Row): SourceElement | undefined {
  if (name === undefined) return presses ? undefined : sliders[0];
  const found = sliders.find((each) =>
    [written(each, 'name'), `${written(each, 'target')}.${written(each, 'name')}`].includes(name),
  );
  assert.ok(found, `the step has no slider "${name}"`);
  return found;
}

export const sequencesOf = (step: Step, row: Row): readonly (readonly Press[])[] =>
  row.presses ?? (sliderOf(step, row) ? [[]] : step.buttons.map((button) => [tidy(written(button, 'command'))]));

export function buttonOf({ buttons }: Step, press: string): SourceElement {
  const found = buttons.find((each) =>
    [each.textContent ?? '', written(each, 'command')].map(tidy).includes(tidy(press)),
  );
  assert.ok(found, `the step has no button "${press}"`);
  return found;
}

/** The story for each value that a slider offers. */
async function variantsOf(diagram: Diagram, slider: SourceElement): Promise<(readonly [SettingValue, Story])[]> {
  const { parameter, initial, values } = await readSlider((name) => written(slider, name), diagram);
  assert.ok(values.includes(initial), `the slider does not offer the step's own value, ${initial}`);
  return values.map((value) => [value, withValue(diagram.story, parameter, value)]);
}

function press(step: Step, row: Row, story: Story, run: StoryRun, pressed: Press): void {
  const button = typeof pressed === 'string' ? buttonOf(step, pressed) : null;
  const { do: text, wait } =
    typeof pressed === 'string' ? { do: written(button!, 'command'), wait: written(button!, 'data-ds-turn') } : pressed;
  const turnMs = parseDuration(wait).value;
  assert.ok(turnMs !== undefined, `"${text}" needs a data-ds-turn`);
  const parsed = text === undefined ? null : parseCommands(text);
  assert.ok(parsed?.ok !== false, `"${text}" is not a command`);
  for (const command of parsed?.ok ? parsed.commands : []) {
    if (command.action === 'play') continue;
    assert.ok(!viewCommands.includes(command.action), `"${text}" moves the view, which this test does not follow`);
    const { state } = run.timeline;
    const defaults = story.concept.actions.find(({ action }) => action === command.action)?.defaults?.(state);
    const asked = defaults ? { ...command, args: { ...defaults, ...command.args } } : command;
    const action = withIds(asked, story.concept.nodes(state), story.nameOf.at(state));
    const result = run.act(action, 'user', withSteps(run.telling));
    assert.ok(result.ok || row.mayRefuse, `"${text}" is refused: ${JSON.stringify({ ...result, events: undefined })}`);
  }
  run.runOn(run.nowMs + turnMs!, () => true);
}

/** One result for each value and each sequence of presses. */
export async function resultsOf(step: Step, row: Row): Promise<Shown[]> {
  const slider = sliderOf(step, row);
  const variants = slider ? await variantsOf(step.diagram, slider) : [[undefined, step.diagram.story] as const];
  const measures = step.diagram.concept.measures ?? {};
  return variants.flatMap(([value, story]) =>
    sequencesOf(step, row).map((presses): Shown => {
      const run = startRun(story);
      run.runOn(step.restMs, () => true);
      const from = presses
        .map((each) => typeof each === 'string' && buttonOf(step, each).getAttribute('data-ds-alternative') !== null)
        .lastIndexOf(true);
      for (const pressed of presses.slice(Math.max(0, from))) press(step, row, story, run, pressed);
      const moment = momentOf(story, run);
      const idOf = (target: string): string =>
        withIds({ action: '', target }, story.concept.nodes(moment.state), moment.name).target;
      const measured = {
        readouts: story.concept.readouts(moment),
        measures,
        text: story.text,
        nameOf: moment.name,
        idOf,
      };
      const valid = <Found extends object>(found: Found) => {
        if ('problem' in found) throw new Error(inEnglish(found.problem as Parameters<typeof inEnglish>[0]));
        return found as Exclude<Found, { readonly problem: unknown }>;
      };
      return {
        value,
        presses,
        run,
        holds: (conditions) => conditionsIn(conditions).every((each) => valid(readCondition(each, measured)).holds),
        read: (readout) => valid(readValue(readout, measured)).value,
        show: (readout) => valid(readCondition(`${readout}!=none`, measured)).actual ?? 'none',
      };
    }),
  );
}
