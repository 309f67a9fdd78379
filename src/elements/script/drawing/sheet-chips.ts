/** Lays out the values that one step sets, as chips on the lifelines of those that hold them. */
import type { Assignment } from '../../../models/script/holdings.ts';
import { idOf } from '../../../models/script/script.ts';
import type { Value } from '../../../models/script/script.ts';
import type { Size } from '../../../scene/chart-view.ts';
import type { Spot } from '../../../scene/marks/point.ts';
import type { ScriptMoment } from '../script.types.ts';
import { isolated } from '../../../story/text/strings.ts';
import { shownName, shownValue } from '../value-words.ts';
import { flow, plus } from './packing.ts';
import { tonesOf } from './tones.ts';
import type { ToneOf } from './tones.ts';
import { typeset } from './typeset.ts';
import type { Lines } from './typeset.ts';

/** `x` and `y` are its top left corner. */
type Box = Spot & Size;

/** A text, placed from its chip's corner. A list's item has a colour of its own. */
export interface Piece extends Box {
  readonly text: Lines;
  readonly tone: string | undefined;
}

export interface Chip extends Box {
  readonly tone: string;
  readonly pieces: readonly Piece[];
}

export interface Lanes {
  readonly width: number;
  /** The x of each lifeline, and the distance between neighbours. */
  readonly lanes: readonly number[];
  readonly gap: number;
  /** The names in the header take two tiers and may be shortened, so rows name their participants. */
  readonly hasTiers: boolean;
}

/** The space in a chip beside its text. */
const padX = 4;
/** The space in a chip above its text. */
const padY = 2;
/** The space between the pieces of a chip. */
const between = 2;
/** The space between chips. */
const apart = 3;

type Words = readonly (readonly [text: string, tone?: string])[];

/** A chip has the colour of a mood, so its text needs no `(!)`. */
const unmarked = (value: Value): Value => ({ ...value, mood: undefined });

function wordsOf(written: Value, { text }: ScriptMoment, toneOf: ToneOf): Words {
  const value = unmarked(written);
  // As in the picture, these are a word about the participant itself.
  if ((value.kind === 'status' || value.kind === 'role') && value.text) return [[shownValue(value, text)]];
  // A right-to-left name would otherwise reorder its value, and turn `-5` into `5-`.
  const head = `${isolated(shownName(value, text))} =`;
  if (value.kind !== 'list' || value.items.length === 0) return [[`${head} ${isolated(shownValue(value, text))}`]];
  const tag = shownValue({ ...value, items: [] }, text).replace(/^\[\] ?/, '');
  const items = value.items.map((item) => ({ ...item, name: value.name, kind: 'card' as const }));
  return [[head], ...items.map((item) => [shownValue(unmarked(item), text), toneOf(item)] as const), [tag]];
}

/** Sets the words side by side, and wraps them. The size is that of their chip. */
function setWords(words: Words, room: number) {
  const sized = words.flatMap(([written, tone]) => {
    const margin = tone ? 6 : 0;
    const text = typeset(written, room - 2 * padX - margin, 12, 500);
    return written === '' ? [] : { width: text.width + margin, height: text.height + 1, text, tone };
  });
  const { places, width, height } = flow(sized, room - 2 * padX, between, between);
  const pieces = sized.map((piece, at) => ({ ...piece, ...plus(places[at]!, { x: padX, y: padY }) }));
  return { pieces, width: width + 2 * padX, height: height + 2 * padY };
}

/** A chip touches no lifeline but its own. If it needs more room than that, it names its participant. */
function chipOf(moment: ScriptMoment, { owner, peer, value }: Assignment, frame: Lanes, edge: number): Chip {
  const { width, lanes, hasTiers } = frame;
  const toneOf = tonesOf(moment.state.script);
  const words = wordsOf(value, moment, toneOf);
  const from = lanes[owner]!;
  const to = lanes[peer]!;
  const own = [
    Math.max(edge, (lanes[owner - 1] ?? -Infinity) + 6),
    Math.min(width - edge, (lanes[peer + 1] ?? Infinity) - 6),
  ] as const;
  const snug = !hasTiers && setWords(words, own[1] - own[0]);
  const fits = snug && snug.height < 80 && !snug.pieces.some(({ text }) => text.isSplit || text.lines.length > 2);
  const who = [...new Set([owner, peer])].map((each) => moment.name(idOf(each))).join(moment.text.comma);
  const [[first], ...rest] = words as [Words[0], ...Words];
  // The text has its own isolates, which cannot be nested in those of a placeholder.
  const named = moment.text('script.said', { who, text: '' }) + first;
  const [left, right] = fits ? own : [edge, width - edge];
  const set = fits ? snug : setWords([[named], ...rest], right - left);
  // The network's chip reaches from one lifeline to the other.
  const wide = Math.max(set.width, Math.min(right - left, to - from + 12));
  return {
    x: Math.max(left, Math.min(right - wide, (from + to - wide) / 2)),
    y: 0,
    width: wide,
    height: set.height,
    tone: toneOf(value),
    pieces: set.pieces.map((piece) => ({ ...piece, x: piece.x + (wide - set.width) / 2 })),
  };
}

/**
 * Chips share a line where they fit. `bottom` is the y below the lowest, or `top` if there are none.
 *
 * @param edge - The space to leave at either side of the sheet.
 */
export function placeChips(
  moment: ScriptMoment,
  assignments: readonly Assignment[],
  frame: Lanes,
  { top, edge }: { readonly top: number; readonly edge: number },
): { readonly chips: readonly Chip[]; readonly bottom: number } {
  const chips: Chip[] = [];
  const below = (above: readonly Chip[]): number => Math.max(top, ...above.map(({ y, height }) => y + height + apart));
  for (const assignment of assignments) {
    const chip = chipOf(moment, assignment, frame, edge);
    const above = chips.filter(({ x, width }) => x < chip.x + chip.width + apart && chip.x < x + width + apart);
    chips.push({ ...chip, y: below(above) });
  }
  return { chips, bottom: Math.ceil(below(chips)) };
}
