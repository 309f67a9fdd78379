import type { StringId } from '../../languages/words.ts';
import { parseReadout } from '../markup/parse-step.ts';
import type { StepReadout } from '../markup/reading-plan.ts';
import type { Translate } from '../text/strings.ts';
import { namedFigure } from './span.ts';
import type { FigureMarkup } from './span.ts';
import { ownText } from '../text/strings.ts';

/** The readouts that replace the element's own: those in `readout`, or else the named figure's. Null without either. */
export function chosenReadouts(markup: FigureMarkup, text: Translate): readonly StepReadout[] | null {
  // A protocol may have a setting of its own with that name.
  const written = 'readout' in (markup.concept.settings ?? {}) ? '' : String(markup.settings.get('readout'));
  if (written)
    return written
      .split(/[;；]/)
      .map(parseReadout)
      .filter(({ name }) => name)
      .map((each) => (each.label ? { ...each, label: ownText(text, each.label) } : each));
  const figure = namedFigure(markup);
  if (!figure) return null;
  const idOf = (at: number) => `${figure.id}.readout-${figure.readoutIds?.[at] ?? at + 1}` as StringId;
  return figure.readouts.map((name, at) => ({ name, label: text(idOf(at)) }));
}
