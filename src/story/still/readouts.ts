/** The row of a still or animation that shows the headline readouts and the time. No DOM. */
import { lineMarkup } from '../../scene/flat/svg-text.ts';
import { textWidth } from '../../scene/layout/widths.ts';
import { colour } from '../../scene/palette.ts';
import { ROLES } from '../../scene/roles.ts';
import type { Concept, Fact, Moment } from '../concept.ts';
import { conditionsOf } from '../figure/conditions.ts';
import { chosenReadouts } from '../figure/readouts.ts';
import type { FigureMarkup } from '../figure/span.ts';
import { shownReadouts } from '../story-facts.ts';
import type { Story } from '../story.ts';
import { readoutFact } from '../text/step-readout.ts';
import { formatTime } from '../text/format.ts';
import { withBand } from './still.ts';
import type { StillLook } from './still.ts';

const HEIGHT = 52;
const MARGIN = 16;
const GAP = 22;
const MOST_FACTS = 3;
const LABEL = { y: 19, size: 12, weight: 400 };
const VALUE = { y: 40, size: 18, weight: 620 };
/** Allows for viewers' fonts being wider than the width table assumes. */
const SLACK = 1.08;

export interface ReadoutRow {
  readonly facts: readonly Fact[];
  readonly time: string;
}

export type FactsAt<State> = (moment: Moment<State>) => readonly Fact[];

/** The readouts that the author or the figure has chosen. Undefined if the element's own apply. */
export async function loadChosenFacts<Config extends object, State>(
  markup: FigureMarkup,
  { concept, text }: Story<Config, State>,
): Promise<FactsAt<State> | undefined> {
  const { measure } = conditionsOf(concept);
  const chosen = chosenReadouts(markup, text);
  if (!chosen) return undefined;

  return (moment) => {
    const measured = measure(moment);
    const readouts = shownReadouts(concept, moment, measured.readouts);
    return chosen.map((readout) => readoutFact(readout, { ...measured, readouts }));
  };
}

/** @param spanMs - The end time of an animation, which determines the unit. */
export const readoutRow = <State>(
  { facts, scripted }: Pick<Concept<object, State>, 'facts' | 'scripted'>,
  moment: Moment<State>,
  spanMs?: number,
): ReadoutRow => ({
  facts: facts(moment).slice(0, MOST_FACTS),
  time: scripted ? '' : formatTime(moment.nowUs / 1000, moment.text.tag, spanMs),
});

const widthOf = (text: string, { size, weight }: typeof LABEL): number => SLACK * textWidth(text, size, weight);

/**
 * Adds the row below the picture. Facts that do not fit are omitted, never clipped.
 *
 * @param others - The other rows of an animation. Each column gets its widest width, so that nothing jumps.
 */
export function withReadouts(look: StillLook, row: ReadoutRow, others: readonly ReadoutRow[] = []): StillLook {
  if (look.hidden?.has('readouts')) return look;

  const { width } = look.size.laid;
  const rows = [row, ...others];
  const text = (content: string, x: number, { y, size, weight }: typeof LABEL, token: string, isEnd = false): string =>
    `<text x="${Math.round(look.rightToLeft ? width - x : x)}" y="${y}" font-size="${size}" font-weight="${weight}" fill="${colour(look.colours, token)}"${isEnd === look.rightToLeft ? '' : ' text-anchor="end"'}>${lineMarkup(content)}</text>`;

  let markup = `<path d="M${MARGIN} .5H${width - MARGIN}" stroke="${colour(look.colours, 'pill-edge')}" stroke-opacity=".6"/>`;
  markup += text(row.time, width - MARGIN, VALUE, 'muted', true);
  const timeLeft = width - MARGIN - GAP / 2 - Math.max(...rows.map(({ time }) => widthOf(time, VALUE)));
  let x = MARGIN;
  for (const [column, { label, value, role }] of row.facts.entries()) {
    const facts = rows.flatMap((each) => each.facts[column] ?? []);
    const labelWidth = Math.max(...facts.map((fact) => widthOf(fact.label, LABEL)));
    const valueWidth = Math.max(...facts.map((fact) => widthOf(fact.value, VALUE)));
    // A long name gets smaller type before it is omitted.
    const isLong = facts.some((fact) => fact.value.length > 10);
    const size = Math.min(VALUE.size, Math.floor((VALUE.size * (timeLeft - x)) / (valueWidth || 1)));
    if (x + labelWidth > width - MARGIN || size < (isLong ? 10 : VALUE.size)) break;
    markup +=
      text(label, x, LABEL, 'muted') + text(value, x, { ...VALUE, size }, role === 'fail' ? ROLES[role].text : 'text');
    x += Math.max(labelWidth, valueWidth) + GAP;
  }
  return withBand(look, { height: HEIGHT, markup });
}
