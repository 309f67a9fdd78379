/** Tries a slider's values on its timed action, since only the model knows what the action accepts. */
import type { SettingValue } from '../../models/kernel/settings.ts';
import { sliderMessages } from '../../languages/en/slider.ts';
import type { Parameter } from '../parameter.ts';
import { dryRun } from '../run/dry-run.ts';
import type { Limit } from '../run/dry-run.ts';
import { settingText, withValue } from '../run/parameters.ts';
import type { Story } from '../story.ts';
import { defineMessages } from '../text/message.ts';
import type { Phrase, PhraseValues } from '../text/strings.ts';
import { unsettled } from '../run/timing.ts';
import { settle } from '../figure/settle.ts';

export { extremesOf } from './extremes.ts';

/** Explains the first value that the system refuses. */
export async function refusedValue(
  story: Story,
  parameter: Parameter,
  values: readonly SettingValue[],
  goesOn: () => boolean = () => true,
  limit?: Limit,
): Promise<Phrase | null> {
  for (const value of values) {
    const varied = withValue(story, parameter, value);
    const before = (parameter.action ? unsettled(story.recipe) : story.recipe).actions;
    const { recipe } = await settle(varied, goesOn);
    const changed = varied.recipe.actions.flatMap((action, at) => (action === before[at] ? [] : at));
    const own = [changed[0]!, changed.at(-1)! + 1] as const;
    const idle = await dryRun({ ...story, recipe, own, endMs: Infinity }, goesOn, limit);
    const refusal = idle.find((each) => each.refusal && changed.includes(each.at))?.refusal;
    if (!refusal) continue;
    const why = {
      id: refusal.id ?? '',
      template: refusal.template ?? refusal.reason,
      values: refusal.values as PhraseValues,
    };
    const written = { name: parameter.name, value: settingText(parameter, value, story.text), why };
    return defineMessages(sliderMessages)('slider.error.refused-value', written);
  }
  return null;
}
