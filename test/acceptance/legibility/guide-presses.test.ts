/** The guide's pictures stay legible at each value of a slider, and after any one or two presses. */
import { parseDuration } from '../../../src/models/kernel/grammar.ts';
import { assert } from '../../assert.ts';
import { pairs } from '../../sample.ts';
import type { Row } from '../guide/controls/claims.ts';
import { challenges, resultsOf, steps, type Step } from '../guide/controls/runs.ts';
import { attribute, readDiagram } from '../guide/page.ts';
import { picturesOf, scenes, usualStages } from './guide-pictures.ts';
import { blankValues, collisionsOf, onSigns } from './label-defects.ts';
import { misreadingsOf } from './misreadings.ts';

function movesIn({ buttons, sliders, restMs }: Step) {
  const commands = buttons.map((button) => button.getAttribute('command')!);
  const names = sliders.map((each) => `${each.getAttribute('target') ?? ''}.${each.getAttribute('name')}`);
  // After a move, a challenge runs for a turn, or until its time.
  const challenge = [...buttons, ...sliders][0]!.closest('ds-challenge');
  const time = challenge?.getAttribute('time');
  const wait = time ? `${Math.max(0, parseDuration(time).value! - restMs)}ms` : challenge?.getAttribute('turn');
  const presses = wait
    ? commands.map((command) => [{ do: command, wait }])
    : commands.flatMap((first) => [[first], ...commands.map((second) => [first, second])]);
  return [{ presses, mayRefuse: true }, ...names.map((slider) => ({ slider, ...(wait && { presses: [[{ wait }]] }) }))];
}

describe('the guide, after its controls were used', () => {
  for (const step of [...steps, ...challenges])
    it(`keeps the labels of ${step.id} by their subjects, and off nodes, signs, lines and each other`, async () => {
      const { figure } = step.diagram;
      const diagram = await readDiagram(scenes.find(([, tag]) => attribute(tag, 'id') === figure.element.id)![1]);
      const at = figure.steps.findIndex(({ element }) => element.id === step.id);
      const defects: string[] = [];
      const results = [];
      for (const row of movesIn(step)) results.push(...(await resultsOf(step, row as unknown as Row)));
      for (const [{ run, value, presses: pressed }, stage] of pairs(results, usualStages, step.id)) {
        const story = { ...diagram.story, recipe: run.recipe };
        for (const seen of await picturesOf({ ...diagram, story }, at, step.id, run, [stage]))
          for (const { kind, what } of [
            ...collisionsOf(seen),
            ...onSigns(seen),
            ...misreadingsOf(seen),
            ...blankValues(seen),
          ])
            defects.push(`${JSON.stringify(value ?? pressed)}, ${seen.where}: ${kind} ${what}`);
      }
      assert.ok(defects.length === 0, defects.join('\n'));
    });
});
