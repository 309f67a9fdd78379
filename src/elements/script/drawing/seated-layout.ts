/** Divides the stage between the seats and the space above them, for a step's text or question. In px. */
import { rowOf } from '../../../models/script/model.ts';
import { optionsOf } from '../../../models/script/path.ts';
import type { Row } from '../../../models/script/script.ts';
import { CHART_MARGIN } from '../../../scene/chart-view.ts';
import type { ScriptMoment } from '../script.types.ts';
import { contextOf, nameLines, numbered, whoOf } from '../script.words.ts';
import { captionWidthIn, choiceWords, questionHeight } from './question-panel.ts';
import type { Arrangement, SeatedParticipant } from './seat-arrangements.ts';
import { arrangementsOf } from './seating.ts';
import { typeset } from './typeset.ts';
import type { Lines } from './typeset.ts';

export interface SeatedLayout extends Arrangement {
  /** The width for the text, and the height of the tallest text or question. The seats start under it, at y = 0. */
  readonly captionWidth: number;
  readonly captionHeight: number;
}

/** The text of a step, and the smaller line above it. */
interface Caption {
  readonly context: Lines;
  readonly text: Lines;
}

/** The space above and below a caption, together. */
const captionMargins = 14;

function captionWords(moment: ScriptMoment, row: Row | undefined): readonly [context: string, text: string] {
  const { state, text } = moment;
  if (!row || row.kind === 'end') return [text('script.opening'), text('script.opening.rest')];
  if (row.kind === 'branch') return choiceWords(moment, row);

  const innermostBlock = contextOf(state.script, row, text).slice(-1);
  const context = row.kind === 'note' ? [...innermostBlock, whoOf(row, moment)] : innermostBlock;
  return [context.join(' · '), numbered(row)];
}

/** A text that would take more than two lines is set smaller. */
export function captionOf(moment: ScriptMoment, row: Row | undefined, width: number): Caption {
  const [context, text] = captionWords(moment, row);
  const large = typeset(text, width, 15, 500);
  return { context: typeset(context, width, 12), text: large.lines.length > 2 ? typeset(text, width, 13, 500) : large };
}

/** The height that a row of the script needs above the seats. Without a row, it is that of the opening text. */
function captionHeightOf(moment: ScriptMoment, row: Row | undefined, width: number): number {
  // The end of a block is never shown, and nor is a branch that offers no choice.
  if (row?.kind === 'end') return 0;
  if (row?.kind === 'branch' && optionsOf(row.block).length === 0) return 0;

  const { context, text } = captionOf(moment, row, width);
  const height = captionMargins + context.height + text.height;
  return row?.kind === 'branch' ? Math.max(height, questionHeight(moment, row, width)) : height;
}

function participantsOf(moment: ScriptMoment): SeatedParticipant[] {
  const { participants, boxes } = moment.state.script;
  return participants.map(({ box }, index) => ({ index, name: nameLines(moment, index), box: boxes[box ?? -1] }));
}

/**
 * The best layout for a stage that is `room` wide and `height` tall, or the last resort if none fits.
 *
 * @param ends - The participants to keep if not all of them fit.
 */
export function seatedLayoutOf(
  moment: ScriptMoment,
  room: number,
  height: number,
  ends: readonly number[] = [],
): SeatedLayout {
  const captionWidth = captionWidthIn(room);
  const layoutsOf = (shown: readonly SeatedParticipant[], captionHeight: number): SeatedLayout[] =>
    arrangementsOf(shown, room).map((arrangement) => ({ ...arrangement, captionWidth, captionHeight }));
  const fits = (layout: SeatedLayout): boolean =>
    layout.height + layout.captionHeight + CHART_MARGIN.top + CHART_MARGIN.bottom <= height + 0.5;

  // The best layout shows everyone and has room for the tallest caption, so that nothing moves between steps.
  const everyone = participantsOf(moment);
  const rows = [undefined, ...moment.state.script.rows];
  const tallestCaption = Math.max(...rows.map((row) => captionHeightOf(moment, row, captionWidth)));
  const complete = layoutsOf(everyone, tallestCaption).find(fits);
  if (complete) return complete;

  // A low stage gives up the other participants first, and then the room for the captions of other steps.
  const kept = everyone.filter(({ index }) => ends.includes(index));
  const currentCaption = captionHeightOf(moment, rowOf(moment.state), captionWidth);
  const reduced = [...layoutsOf(kept, tallestCaption), ...layoutsOf(kept, currentCaption)];
  return reduced.find(fits) ?? reduced.at(-1)!;
}
