/** The space above the town, for captions, the block that a step is in, and the question of a choice. In px. */
import { rowOf } from '../../../../models/script/model.ts';
import { optionsOf } from '../../../../models/script/path.ts';
import type { Message, Mood, Note, Row } from '../../../../models/script/script.ts';
import type { Sketch } from '../../../../scene/kits/sketch.ts';
import { overlaps } from '../../../../scene/layout/boxes.ts';
import type { Translate } from '../../../../story/text/strings.ts';
import type { ScriptMoment } from '../../script.types.ts';
import { branchText, contextOf, numbered, withFate } from '../../script.words.ts';
import { choiceWords, questionHeight } from '../question-panel.ts';
import { moodTones } from '../tones.ts';
import { typeset } from '../typeset.ts';
import type { Lines } from '../typeset.ts';
import type { Town } from './plan.ts';

export interface Sky {
  /** The width for a text, and the height above y = 0. */
  readonly measure: number;
  readonly sky: number;
  /** The y below the line that names the block. */
  readonly skyTop: number;
}

export const labelOf = (message: Message, text: Translate): string =>
  withFate(numbered(message), message.fate, false, text);

function captionOf(words: string, measure: number): Lines {
  const large = typeset(words, Math.min(measure - 20, 520), 14, 600);
  if (large.lines.length !== 2) return large.lines.length > 2 ? typeset(words, measure - 16, 12, 600) : large;
  // Two lines of about equal length read better than one with a word left over.
  const even = typeset(words, 0.62 * typeset(words, Infinity, 14, 600).width, 14, 600);
  return even.lines.length === 2 && even.width < large.width && !even.isSplit ? even : large;
}

const heightOf = ({ height, size }: Lines): number => height && height + 0.6 * size;
const clearance = 8;

/** A caption, or the text of a message that found no room beside its arrow. It stands as near to `x` as it can. */
export function skyPlace(words: string, { measure, skyTop }: Sky, x: number) {
  const lines = captionOf(words, measure);
  const reach = Math.max(0, (measure - lines.width) / 2 - lines.size * 0.65);
  return { ...lines, x: Math.max(-reach, Math.min(reach, x)), y: (skyTop - clearance) / 2 };
}

function wordsOf(moment: ScriptMoment, row: Row | undefined): readonly [above: string, said: string] {
  const { state, text } = moment;
  if (!row || row.kind === 'end') return ['', ''];
  const above = contextOf(state.script, row, text).at(-1) ?? '';
  if (row.kind === 'branch') return choiceWords(moment, row);
  return [above, row.kind === 'message' ? labelOf(row, text) : row.text];
}

const contextLines = (words: string, measure: number): Lines => typeset(words, measure, 12, 500);

/** Room for the tallest of these rows. */
export function skyFor(
  moment: ScriptMoment,
  rows: readonly (Row | undefined)[],
  measure: number,
  isBrief = false,
): Sky {
  const steps = rows.filter(
    (row) => row?.kind !== 'end' && (row?.kind !== 'branch' || optionsOf(row.block).length > 0),
  );
  // A switch says which branch plays, and the sky has room for each.
  const branches = steps.flatMap((row) =>
    row?.kind === 'branch' ? [['', branchText(row, moment.text)] as const] : [],
  );
  const words = [...steps.map((row) => wordsOf(moment, row)), ...branches];
  const above = isBrief
    ? 0
    : Math.max(0, ...words.map(([context]) => context && contextLines(context, measure).height + 3).map(Number));
  const said = Math.max(0, ...words.map(([, each]) => heightOf(captionOf(each, measure))));
  const asked = steps.map((row) => (row?.kind === 'branch' ? questionHeight(moment, row, measure) : 0));
  const sky = Math.ceil(Math.max(above + said + clearance, ...asked));
  return { measure, sky, skyTop: above - sky };
}

/** A note's caption, with a line down to its participant if no other stands in the way. */
function drawCaption(sketch: Sketch, id: string, note: Note, town: Town & Sky, tone: string): void {
  const site = note.from === note.to ? town.sites.get(note.from) : undefined;
  const line = site && { left: site.foot.x - 2, right: site.foot.x + 2, top: 0, bottom: site.foot.y };
  const isUnder = line && [...town.sites.values()].every((each) => each === site || !overlaps(each.extent, line));
  const place = skyPlace(note.text, town, isUnder ? site.foot.x : 0);
  sketch.plaque(id, place.lines.join('\n'), place, place.size, tone);
  if (!isUnder) return;
  const points = [place.y, site.foot.y - 20].map((y) => sketch.floor({ x: site.foot.x, y }));
  sketch.picture.paint({ id, form: 'line', points, width: 0.045, tone, moves: true });
}

/** @param mood - That of the step's changes, which colours its caption. */
export function drawSky(sketch: Sketch, moment: ScriptMoment, town: Town & Sky, mood: Mood | undefined): void {
  const { step } = moment.state;
  const row = rowOf(moment.state);
  const [above, said] = wordsOf(moment, row);
  // At a choice, the panel must cover both lines.
  const skyTop = row?.kind === 'branch' ? -clearance - heightOf(captionOf(said, town.measure)) : town.skyTop;
  const { lines, height } = contextLines(town.skyTop > -town.sky ? above : '', town.measure);
  sketch.write(
    `context-${step}`,
    lines.join('\n'),
    { x: 0, y: skyTop - 2 - height / 2 },
    { size: 12, weight: 500 },
    'muted',
  );
  if (row?.kind === 'message' || said === '') return;
  if (row?.kind === 'note') return drawCaption(sketch, `text-${step}`, row, town, mood ? moodTones[mood] : 'text');
  const place = skyPlace(said, { ...town, skyTop }, 0);
  sketch.write(`text-${step}`, place.lines.join('\n'), place, { size: place.size, weight: 500 }, 'text');
}
