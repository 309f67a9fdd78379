/** The branches and the time that show a row of a sequence diagram. */
import { sourceOf } from '../../elements/script/script.settings.ts';
import { stateAfter, stepMs } from '../../models/script/model.ts';
import { choicesIn, optionsOf, pathOf } from '../../models/script/path.ts';
import { readScript } from '../../models/script/read.ts';
import { opening } from '../../models/script/script.ts';
import type { Branch, Script } from '../../models/script/script.ts';
import { arrivalMs } from '../../models/script/steps.ts';
import type { Story } from '../../story/story.ts';

const optionsAt = ({ rows }: Script, choice: number) => optionsOf((rows[choice] as Branch).block);

/** @param route - The index of an option for each choice, or -1. Unlike rows and times, these outlast a new line. */
function withRoute(story: Story, route: readonly number[]): Story {
  const source = sourceOf(story.recipe.settings);
  const script = readScript(source);
  const actions = story.recipe.actions.filter(({ action }) => action !== 'choose');
  choicesIn(script).forEach((choice, at) => {
    const step = stateAfter(source, actions).path.indexOf(choice) + 1;
    if (step > 0 && optionsAt(script, choice)[route[at] ?? -1] !== undefined)
      actions.push({ timeMs: step * stepMs + 1, action: 'choose', target: String(route[at]! + 1) });
  });
  return { ...story, recipe: { ...story.recipe, actions } };
}

/** `ms` is just after the step's message has arrived. `vary` is set if the author's actions do not lead to the row. */
export function scriptMomentOf({ settings, actions }: Story['recipe'], at: number) {
  const { script, picks: written, path: told } = stateAfter(sourceOf(settings), actions);
  const row = script.rows[at]!;
  const picks = { ...written };
  const choices = choicesIn(script);
  for (const choice of choices) {
    const { block } = script.rows[choice] as Branch;
    const around = block.branches.find((branch) => branch === at || row.within.includes(branch));
    if (around !== undefined) picks[choice] = around;
    // A `break` that the author takes may end the script before the row.
    else if (block.kind === 'break' && choice < at && !told.includes(at)) delete picks[choice];
  }
  const path = pathOf(script, picks);
  const step = row.kind === 'note' && row.joins === opening ? 0 : path.filter((each) => each <= at).length;
  const route = choices.map((choice) => optionsAt(script, choice).indexOf(picks[choice] ?? NaN));
  const vary = path.join() === told.join() ? undefined : (story: Story) => withRoute(story, route);
  return { ms: step > 0 ? step * stepMs + arrivalMs : 0, vary };
}
