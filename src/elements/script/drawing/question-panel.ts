/**
 * Measures the panel that asks the reader for a branch, so that the layout can keep its space free. In px.
 *
 *     ┌─────────────────────────────┐
 *     │ The prompt                  │  panel.prompt, with `pad` around the panel's content
 *     │ ┌──────────┐  ┌──────────┐  │  panel.gap above each row, and between the columns
 *     │ │ in stock │  │ sold out │  │  At least panel.button, with panel.pad around each label
 *     │ └──────────┘  └──────────┘  │
 *     └─────────────────────────────┘
 */
import type { Branch } from '../../../models/script/script.ts';
import { hasSwitch } from '../script.settings.ts';
import type { ScriptMoment } from '../script.types.ts';
import { optionTexts, takenText } from '../script.words.ts';
import { tallest } from './packing.ts';
import { typeset } from './typeset.ts';

/** Between the edge of the picture and what it shows. */
export const pad = 6;

/** The measures that the panel's style sheet shares. `size` is the font size, and a panel taller than `most` scrolls. */
export const panel = { size: 13, prompt: 16, button: 44, gap: 4, pad: 6, most: 240 } as const;

const mostColumns = 4;
/** Longer lines are hard to read. */
const widestCaption = 620;

/** The width of the captions and of the panel's buttons, in a layout of this width. */
export const captionWidthIn = (width: number): number => Math.min(width - 2 * pad, widestCaption);

/** The panel's height with its buttons in this many columns. Infinity if several columns would split a word. */
function heightWith(columns: number, labels: readonly string[], width: number): number {
  const labelWidth = (width - (columns - 1) * panel.gap) / columns - 2 * panel.pad;
  const texts = labels.map((label) => typeset(label, labelWidth, panel.size, 600));
  if (columns > 1 && texts.some(({ isSplit }) => isSplit)) return Infinity;

  let height = panel.prompt + 2 * pad;
  for (let first = 0; first < texts.length; first += columns) {
    const row = texts.slice(first, first + columns);
    height += panel.gap + Math.max(panel.button, tallest(row) + 2 * panel.pad);
  }
  return height;
}

/** The number of columns that makes the panel lowest, and its height then. In a tie, the fewest columns win. */
export function questionOf({ state, text }: ScriptMoment, row: Branch, captionWidth: number) {
  const labels = optionTexts(state.script, row, text);
  const heights = labels.slice(0, mostColumns).map((_, at) => heightWith(at + 1, labels, captionWidth));
  const height = Math.min(...heights);
  return { columns: heights.indexOf(height) + 1, height };
}

/** The room that the panel needs above the ground. A choice that is the figure's switch has no panel. */
export function questionHeight(moment: ScriptMoment, row: Branch, captionWidth: number): number {
  if (hasSwitch(moment.settings)) return 0;
  return Math.min(panel.most, questionOf(moment, row, captionWidth).height) + pad;
}

/** What the picture says at a choice, where no panel covers it. */
export function choiceWords(moment: ScriptMoment, row: Branch): readonly [context: string, caption: string] {
  const { state, text, settings } = moment;
  if (hasSwitch(settings)) return ['', takenText(state, row, text)];
  return [text('script.choice'), optionTexts(state.script, row, text).join(' / ')];
}
