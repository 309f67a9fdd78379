/** A figure's only `alt` as its switch, which varies a `choose` at the start of the run. */
import { stateAfter } from '../../models/script/model.ts';
import { onlyAlt, optionsOf, skip, takenIn } from '../../models/script/path.ts';
import type { SwitchOffer } from '../../story/parameter.ts';
import type { GivenValues } from '../../story/scripted.ts';
import type { Translate } from '../../story/text/strings.ts';
import { hasSwitch, scriptOf, sourceOf } from './script.settings.ts';
import { optionTexts } from './script.words.ts';

export function switchOf(settings: GivenValues, text: Translate): SwitchOffer | null {
  if (!hasSwitch(settings)) return null;
  const script = scriptOf(settings);
  const choice = onlyAlt(script)!;
  const options = optionsOf(choice.block);
  const labels = optionTexts(script, choice, text);
  const isLabelled = options.map((option) => option !== skip && script.rows[option]!.text !== '');
  // Two branches are off and on. On is the second, unless only the first has a label.
  const on = options.length === 2 ? isLabelled.lastIndexOf(true) : -1;
  return {
    label: labels[on] ?? text('script.block.alt'),
    labels: on < 0 ? labels : null,
    values: on === 0 ? [2, 1] : options.map((_, at) => at + 1),
    parameter: {
      name: 'choose',
      spec: { kind: 'integer', fallback: 1, min: 1, max: options.length, change: 'restart' },
      read: () => 1,
      write: (_, value) => ['choose', value],
      action: {
        timeIn: () => 0,
        read: (actions) => options.indexOf(takenIn(choice.block, stateAfter(sourceOf(settings), actions).picks)) + 1,
        write: (actions, value) => [
          { timeMs: 0, action: 'choose', target: String(value) },
          ...actions.filter(({ action }) => action !== 'choose'),
        ],
      },
    },
  };
}
