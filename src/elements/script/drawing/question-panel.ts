/** The size of the panel that asks the reader for a branch. In px. */
import type { Branch } from '../../../models/script/script.ts';
import { hasSwitch } from '../script.settings.ts';
import type { ScriptMoment } from '../script.types.ts';
import { optionTexts, takenText } from '../script.words.ts';
import { typeset } from './typeset.ts';

/** Between the edge of the picture and what it shows. */
export const pad = 6;

/** The measures of the question's panel, which its style sheet shares. `pad` is around a button's label. */
export const panel = { size: 13, prompt: 16, button: 44, gap: 4, pad: 6, most: 240 } as const;

/** The number of columns of buttons that makes a question lowest, and its height. One above `panel.most` scrolls. */
export function questionOf({ state, text }: ScriptMoment, row: Branch, captionWidth: number) {
  const labels = optionTexts(state.script, row, text);
  const grids = labels.slice(0, 4).map((_, at) => {
    const columns = at + 1;
    const width = (captionWidth - at * panel.gap) / columns - 2 * panel.pad;
    const buttons = labels.map((label) => typeset(label, width, panel.size, 600));
    let height = panel.prompt + 2 * pad;
    for (let first = 0; first < buttons.length; first += columns) {
      const heights = buttons.slice(first, first + columns).map((each) => each.height + 2 * panel.pad);
      height += panel.gap + Math.max(panel.button, ...heights);
    }
    return { columns, height: columns > 1 && buttons.some(({ isSplit }) => isSplit) ? Infinity : height };
  });
  return grids.reduce((best, each) => (each.height < best.height ? each : best));
}

/** The room that the panel needs above the ground. A choice that is the figure's switch has no panel. */
export const questionHeight = (moment: ScriptMoment, row: Branch, captionWidth: number): number =>
  hasSwitch(moment.settings) ? 0 : Math.min(panel.most, questionOf(moment, row, captionWidth).height) + pad;

/** What the picture says at a choice, where no panel covers it: a small line, and a larger one. */
export const choiceWords = ({ state, text, settings }: ScriptMoment, row: Branch): readonly [string, string] =>
  hasSwitch(settings)
    ? ['', takenText(state, row, text)]
    : [text('script.choice'), optionTexts(state.script, row, text).join(' / ')];
