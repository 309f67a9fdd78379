/**
 * Lays out the values that one step sets, as chips on the lifelines of those that hold them. In px.
 *
 *           │                   │
 *     ╭───────────╮   ╭───────────────────╮
 *     │ price = 9 │   │ log = ┌───┐ ┌───┐ │   A chip has pieces. Each item of a list is one.
 *     ╰───────────╯   │       │ 4 │ │ 5 │ │
 *           │         ╰───────┴───┴─┴───┴─╯
 */
import type { Assignment } from '../../../models/script/holdings.ts';
import { idOf } from '../../../models/script/script.ts';
import type { Value } from '../../../models/script/script.ts';
import type { Size } from '../../../scene/chart-view.ts';
import { clamp } from '../../../scene/clamp.ts';
import type { Spot } from '../../../scene/marks/point.ts';
import { isolated } from '../../../story/text/strings.ts';
import type { ScriptMoment } from '../script.types.ts';
import { shownName, shownValue } from '../value-words.ts';
import { flow, plus } from './packing.ts';
import type { Lanes } from './sheet-header.ts';
import { tonesOf } from './tones.ts';
import { smallestSize, typeset } from './typeset.ts';
import type { Lines } from './typeset.ts';

/** A text in a chip. `x` and `y` are its top left corner, measured from the chip's. */
export interface Piece extends Spot, Size {
  readonly text: Lines;
  /** Only a list's item has a colour of its own. */
  readonly tone: string | undefined;
}

/** `x` and `y` are its top left corner in its band. */
export interface Chip extends Spot, Size {
  readonly tone: string;
  readonly pieces: readonly Piece[];
}

/** What a piece says, before it is measured. */
interface Phrase {
  readonly words: string;
  readonly tone?: string;
}

type Phrases = readonly [Phrase, ...Phrase[]];

/** The pieces of a chip, and the size that it needs for them. */
type Content = Size & Pick<Chip, 'pieces'>;

/** The space between a chip's edge and its pieces. */
const padding = { x: 4, y: 2 };
/** A list's item is wider than its text by this much, for its own outline. */
const itemPadding = 6;
const pieceGap = 2;
const chipGap = 3;
/** The space between a chip and a lifeline that is not its own. */
const laneClearance = 6;
/** A chip that would be this tall between its neighbours' lifelines takes the whole width instead. */
const tooTall = 80;

/** A chip has the colour of a mood, so its text needs no `(!)`. */
const withoutMood = (value: Value): Value => ({ ...value, mood: undefined });

function phrasesOf(written: Value, { state, text }: ScriptMoment): Phrases {
  const value = withoutMood(written);
  const isAboutParticipant = value.kind === 'status' || value.kind === 'role';
  if (isAboutParticipant && value.text) return [{ words: shownValue(value, text) }];

  // A right-to-left name would otherwise reorder its value, and turn `-5` into `5-`.
  const name = `${isolated(shownName(value, text))} =`;
  if (value.kind !== 'list' || value.items.length === 0)
    return [{ words: `${name} ${isolated(shownValue(value, text))}` }];

  const items = value.items.map((item) => {
    const asValue = { ...item, name: value.name, kind: 'card' as const };
    return { words: shownValue(withoutMood(asValue), text), tone: tonesOf(state.script)(asValue) };
  });
  // An empty list is shown as `[]` and then its tag.
  const tag = shownValue({ ...value, items: [] }, text).replace(/^\[\] ?/, '');
  return [{ words: name }, ...items, { words: tag }];
}

/** Puts the participant's name first, for a chip whose place does not show who holds it. */
function withHolder([first, ...rest]: Phrases, { owner, peer }: Assignment, { name, text }: ScriptMoment): Phrases {
  const who = [...new Set([owner, peer])].map((each) => name(idOf(each))).join(text.comma);
  // The words have their own isolates, which cannot be nested in those of a placeholder.
  return [{ words: text('script.said', { who, text: '' }) + first.words }, ...rest];
}

/** Sets the phrases side by side, and wraps them so that the chip is no wider than `room`. */
function contentOf(phrases: Phrases, room: number): Content {
  const inner = room - 2 * padding.x;
  const sized = phrases
    .filter(({ words }) => words !== '')
    .map(({ words, tone }) => {
      const extra = tone ? itemPadding : 0;
      const text = typeset(words, inner - extra, smallestSize, 500);
      return { width: text.width + extra, height: text.height + 1, text, tone };
    });

  const { places, width, height } = flow(sized, inner, pieceGap, pieceGap);
  const pieces = sized.map((piece, at) => ({ ...piece, ...plus(places[at]!, padding) }));
  return { pieces, width: width + 2 * padding.x, height: height + 2 * padding.y };
}

const isReadable = ({ height, pieces }: Content): boolean =>
  height < tooTall && pieces.every(({ text }) => !text.isSplit && text.lines.length <= 2);

/**
 * A chip's content, and the x that it must stay between. It touches no lifeline but its own. If it needs more room than
 * that, or the header does not have the full names, it may take the whole width and names its participant.
 */
function fitContent(moment: ScriptMoment, assignment: Assignment, sheet: Lanes, edge: number) {
  const { width, lanes, isStaggered } = sheet;
  const phrases = phrasesOf(assignment.value, moment);

  if (!isStaggered) {
    // The peer is the owner itself, except for the network between two participants.
    const left = Math.max(edge, (lanes[assignment.owner - 1] ?? -Infinity) + laneClearance);
    const right = Math.min(width - edge, (lanes[assignment.peer + 1] ?? Infinity) - laneClearance);
    const content = contentOf(phrases, right - left);
    if (isReadable(content)) return { content, left, right };
  }

  const right = width - edge;
  return { content: contentOf(withHolder(phrases, assignment, moment), right - edge), left: edge, right };
}

/** A chip at y = 0, centred on its lifeline as far as its room allows. */
function chipOf(moment: ScriptMoment, assignment: Assignment, sheet: Lanes, edge: number): Chip {
  const { content, left, right } = fitContent(moment, assignment, sheet, edge);
  const fromX = sheet.lanes[assignment.owner]!;
  const toX = sheet.lanes[assignment.peer]!;

  // The network's chip reaches over both its lifelines.
  const width = Math.max(content.width, Math.min(right - left, toX - fromX + 2 * laneClearance));
  return {
    x: clamp((fromX + toX - width) / 2, left, right - width),
    y: 0,
    width,
    height: content.height,
    tone: tonesOf(moment.state.script)(assignment.value),
    pieces: content.pieces.map((piece) => ({ ...piece, x: piece.x + (width - content.width) / 2 })),
  };
}

const wouldTouch = (one: Chip, other: Chip): boolean =>
  one.x < other.x + other.width + chipGap && other.x < one.x + one.width + chipGap;

/** The first free y below some chips, which is at least `top`. */
const below = (chips: readonly Chip[], top: number): number =>
  Math.max(top, ...chips.map(({ y, height }) => y + height + chipGap));

/**
 * Chips share a line where they fit. `bottom` is the y below the lowest, or `top` if there are none.
 *
 * @param edge - The space to leave at either side of the sheet.
 */
export function placeChips(
  moment: ScriptMoment,
  assignments: readonly Assignment[],
  sheet: Lanes,
  { top, edge }: { readonly top: number; readonly edge: number },
): { readonly chips: readonly Chip[]; readonly bottom: number } {
  const chips: Chip[] = [];
  for (const assignment of assignments) {
    const chip = chipOf(moment, assignment, sheet, edge);
    const obstacles = chips.filter((placed) => wouldTouch(placed, chip));
    chips.push({ ...chip, y: below(obstacles, top) });
  }
  return { chips, bottom: Math.ceil(below(chips, top)) };
}
