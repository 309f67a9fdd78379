/** The space above the tiers, for captions, the block that a step is in, and the question of a choice. In px. */
import { assignmentsAt } from '../../../models/script/holdings.ts';
import { rowOf } from '../../../models/script/model.ts';
import { optionsOf } from '../../../models/script/path.ts';
import type { Branch, Row } from '../../../models/script/script.ts';
import type { Sketch } from '../../../scene/kits/sketch.ts';
import { hasSwitch } from '../script.settings.ts';
import type { ScriptMoment } from '../script.types.ts';
import { contextOf, takenText } from '../script.words.ts';
import { isCaption } from './links.ts';
import { maxBy } from './packing.ts';
import { balanced } from './pill.ts';
import { choiceWords, questionHeight } from './question-panel.ts';
import { typeset } from './typeset.ts';
import type { Lines } from './typeset.ts';

export interface CaptionArea {
  /** The width for a text, and the height above y = 0. */
  readonly captionWidth: number;
  readonly captionHeight: number;
  /** The y below the line that names the block. */
  readonly captionTop: number;
}

const clearance = 8;

function captionOf(words: string, captionWidth: number): Lines {
  const large = balanced(words, captionWidth - 20, captionWidth > 500 ? 15 : 14);
  return large.lines.length > 2 ? balanced(words, captionWidth - 16, 12) : large;
}

const heightOf = ({ height, size }: Lines): number => height && height + 0.6 * size;
const smallLines = (words: string, captionWidth: number): Lines => typeset(words, captionWidth, 12, 500);

const isQuestion = ({ settings }: ScriptMoment, row: Row | undefined): row is Branch =>
  row?.kind === 'branch' && optionsOf(row.block).length > 0 && !hasSwitch(settings);

function wordsOf(moment: ScriptMoment, row: Row | undefined): readonly [above: string, said: string] {
  const { state, text } = moment;
  if (!row || row.kind === 'end') return ['', ''];
  if (row.kind !== 'branch') return [contextOf(state.script, row, text).at(-1) ?? '', isCaption(row) ? row.text : ''];
  return isQuestion(moment, row) ? choiceWords(moment, row) : ['', ''];
}

const dated = ({ text }: ScriptMoment, words: string, step: number): string =>
  text('script.said', { who: text('script.position', { step }), text: words });

/** Room for the tallest of these rows. */
export function captionAreaFor(
  moment: ScriptMoment,
  rows: readonly (Row | undefined)[],
  captionWidth: number,
  isBrief = false,
): CaptionArea {
  const words = rows.map((row) => wordsOf(moment, row));
  const above = isBrief ? 0 : maxBy(words, ([context]) => (context ? smallLines(context, captionWidth).height + 3 : 0));
  const said = maxBy(words, ([, each]) => heightOf(captionOf(each, captionWidth)));
  const staying = maxBy(rows.slice(0, -1), (row, at) =>
    isCaption(row) ? smallLines(dated(moment, row!.text, at + 1), captionWidth).height : 0,
  );
  const asked = maxBy(rows, (row) => (isQuestion(moment, row) ? questionHeight(moment, row, captionWidth) : 0));
  const captionHeight = Math.ceil(Math.max(above + Math.max(said, staying) + clearance, asked));
  return { captionWidth, captionHeight, captionTop: above - captionHeight };
}

/**
 * The caption that stays while messages play. It may no longer be true, so it names its step. The
 * opening shows the first step's caption, if that changes nothing.
 */
function stayingCaption(moment: ScriptMoment): string {
  const { script, path, step } = moment.state;
  const isIntroduced = step === 0 && path.length > 0 && assignmentsAt(script, path[0]!).length === 0;
  const at = path
    .slice(0, isIntroduced ? 1 : step)
    .map((row) => isCaption(script.rows[row]))
    .lastIndexOf(true);
  if (at < 0) return '';
  const words = script.rows[path[at]!]!.text;
  return step > 0 ? dated(moment, words, at + 1) : words;
}

export function drawCaptionArea(
  sketch: Sketch,
  moment: ScriptMoment,
  { captionWidth, captionHeight, captionTop }: CaptionArea,
  tone: string,
): void {
  const { state, text } = moment;
  const row = rowOf(state);
  const [block, said] = wordsOf(moment, row);
  const caption = captionOf(said, captionWidth);
  const write = (id: string, { lines, size }: Lines, y: number, ink: string): void =>
    sketch.write(id, lines.join('\n'), { x: 0, y }, { size, weight: 500, tone: ink });
  // At a question, the panel must cover both lines.
  const top = isQuestion(moment, row) ? -clearance - heightOf(caption) : captionTop;
  const context = smallLines(block || (row?.kind === 'branch' ? takenText(state, row, text) : ''), captionWidth);
  if (context.height <= captionTop + captionHeight)
    write(`context-${state.step}`, context, top - 2 - context.height / 2, 'muted');
  const y = (top - clearance) / 2;
  const id = `text-${state.step}`;
  if (isCaption(row)) return sketch.plaque(id, caption.lines.join('\n'), { x: 0, y }, caption.size, tone);
  if (said) return write(id, caption, y, 'text');
  const words = stayingCaption(moment);
  const staying = [14, 13, 12]
    .map((size) => typeset(words, captionWidth, size, 500))
    .find(({ height }) => height <= -top - clearance + 0.01);
  if (staying) write('earlier-text', staying, y, 'muted');
}
