/** Divides the stage between the seats and the space above them, for a step's text or question. In px. */
import { rowOf } from '../../../models/script/model.ts';
import { optionsOf } from '../../../models/script/path.ts';
import type { Row } from '../../../models/script/script.ts';
import { CHART_MARGIN } from '../../../scene/chart-view.ts';
import type { ScriptMoment } from '../script.types.ts';
import { contextOf, nameLines, numbered, whoOf } from '../script.words.ts';
import { choiceWords, pad, questionHeight } from './question-panel.ts';
import { arrangementsOf } from './seating.ts';
import type { Arrangement } from './seating.ts';
import { typeset } from './typeset.ts';
import type { Lines } from './typeset.ts';

export interface SeatedLayout extends Arrangement {
  /** The width for the text, and the height of the tallest text or question. The ground starts under it, at y = 0. */
  readonly captionWidth: number;
  readonly captionHeight: number;
}

/** The text of a step, and the smaller line above it. */
export function captionOf(moment: ScriptMoment, row: Row | undefined, captionWidth: number): readonly [Lines, Lines] {
  const { state, text } = moment;
  const context = row ? contextOf(state.script, row, text).slice(-1) : [];
  const [above, said] =
    !row || row.kind === 'end'
      ? [text('script.opening'), text('script.opening.rest')]
      : row.kind === 'branch'
        ? choiceWords(moment, row)
        : [[...context, ...(row.kind === 'note' ? [whoOf(row, moment)] : [])].join(' · '), numbered(row)];
  const large = typeset(said, captionWidth, 15, 500);
  return [typeset(above, captionWidth, 12), large.lines.length > 2 ? typeset(said, captionWidth, 13, 500) : large];
}

function captionHeightOf(moment: ScriptMoment, row: Row | undefined, captionWidth: number): number {
  const isChoice = row?.kind === 'branch' && optionsOf(row.block).length > 0;
  if (row?.kind === 'end' || (row?.kind === 'branch' && !isChoice)) return 0;
  const caption = captionOf(moment, row, captionWidth).reduce((sum, { height }) => sum + height, 14);
  return Math.max(caption, isChoice ? questionHeight(moment, row, captionWidth) : 0);
}

/** The caption area is the same for every step, unless only the participants at `ends` fit into the height. */
export function seatedLayoutOf(
  moment: ScriptMoment,
  room: number,
  height: number,
  ends: readonly number[] = [],
): SeatedLayout {
  const { script } = moment.state;
  const guests = script.participants.map(({ box }, participant) => ({
    participant,
    name: nameLines(moment, participant),
    box: script.boxes[box ?? -1],
  }));
  const captionWidth = Math.min(room - 2 * pad, 620);
  const tallest = Math.max(...[undefined, ...script.rows].map((row) => captionHeightOf(moment, row, captionWidth)));
  const layoutsOf = (shown: typeof guests, captionHeight: number) =>
    arrangementsOf(shown, room).map((each) => ({ ...each, captionWidth, captionHeight }));
  const fits = (layout: SeatedLayout): boolean =>
    layout.height + layout.captionHeight + CHART_MARGIN.top + CHART_MARGIN.bottom <= height + 0.5;
  const whole = layoutsOf(guests, tallest).find(fits);
  if (whole) return whole;
  const near = guests.filter(({ participant }) => ends.includes(participant));
  const close = [tallest, captionHeightOf(moment, rowOf(moment.state), captionWidth)].flatMap((captionHeight) =>
    layoutsOf(near, captionHeight),
  );
  return close.find(fits) ?? close.at(-1)!;
}
