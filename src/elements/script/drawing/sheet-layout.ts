/**
 * Lays a script out as a sequence diagram that never needs more than the given width: a header (`sheet-header.ts`), and
 * below it a band for each row. A band has the whole width for its text. In px, from the top of the band.
 *
 *     │                 │    ┬ lead         ┬              ┬
 *          Set 12            ┼ textHeight   │ headHeight   │
 *     │────────────────▶│    ┴              ┴              │ height
 *     │           ( price = 12 )   The chips               ┴
 */
import { assignmentsAt } from '../../../models/script/holdings.ts';
import type { Assignment } from '../../../models/script/holdings.ts';
import { idOf, opening } from '../../../models/script/script.ts';
import type { Branch, Message, Note, Row, Script } from '../../../models/script/script.ts';
import { clamp } from '../../../scene/clamp.ts';
import type { ScriptMoment } from '../script.types.ts';
import { branchText, numbered, whoOf, withFate } from '../script.words.ts';
import { sumBy, widest } from './packing.ts';
import { placeChips } from './sheet-chips.ts';
import type { Chip } from './sheet-chips.ts';
import { planHeader } from './sheet-header.ts';
import type { Header, Lanes } from './sheet-header.ts';
import { smallestSize, typeset } from './typeset.ts';
import type { Lines } from './typeset.ts';

/** The upper part of a band: a row's text, with its arrow or paper. */
interface Head {
  /** A branch has its label. A message or note has its participants, unless the header names them, and its text. */
  readonly texts: readonly Lines[];
  /** The edges of the texts. */
  readonly left: number;
  readonly right: number;
  readonly textHeight: number;
  readonly headHeight: number;
}

/** A row with the state that it sets, or the opening state, which has no row. */
export interface Band extends Head {
  /** The index of the row, or `opening`. */
  readonly at: number;
  readonly row: Row | undefined;
  readonly chips: readonly Chip[];
  readonly height: number;
}

export interface SheetPlan extends Header {
  readonly bands: readonly Band[];
}

/** The space above a row's text. */
export const lead = 6;
/** The space below a row's text, which has room for its arrow or the edge of its paper. */
const belowText = { branch: 3, note: 10, message: 15, loop: 27 };
/** The space between a block's frame and what is inside it. */
const insideFrame = { chip: 2, message: 4, note: 8, branch: 8 };
/** The font size of a message or a note. */
const labelSize = 13;
/** The band that closes a block. */
const endHeight = 8;
/** Longer lines are hard to read, so a text is only wider if its arrow is. */
const longestLine = 380;
/** Between a lifeline and a note beside it. */
const noteOffset = 12;
/** A note with less room than this beside its lifeline may cover that lifeline. */
const narrowestNote = 120;
/** A note over some lifelines is wider than their distance by up to this much. */
const noteOverhang = 24;

/** The x of a block's frame. */
export const insetAt = (depth: number): number => 1 + 3 * depth;

/** The space that a row's text leaves at either side of the sheet. */
const edgeOf = (row: Message | Note | Branch): number => insetAt(row.within.length) + insideFrame[row.kind];

const emptyHead = (headHeight: number): Head => ({ texts: [], left: 0, right: 0, textHeight: 0, headHeight });

/** The label of a branch, at the left of its frame. */
export function branchHead(label: string, row: Branch, { width }: Lanes): Head {
  const left = edgeOf(row);
  const text = typeset(label, width - 2 * left, smallestSize, 600);
  const headHeight = Math.ceil(text.height) + lead + belowText.branch;
  return { texts: [text], left, right: left + text.width, textHeight: text.height, headHeight };
}

/** Such as `Ann → Database`. */
function participantsText(moment: ScriptMoment, row: Message | Note): string {
  if (row.kind === 'note') return whoOf(row, moment);

  const sender = moment.name(idOf(row.from));
  if (row.from === row.to) return sender;
  return `${sender} ${row.isTwoWay ? '↔' : '→'} ${moment.name(idOf(row.to))}`;
}

const labelOf = ({ text }: ScriptMoment, row: Message | Note): string =>
  row.kind === 'message' && row.fate ? withFate(numbered(row), row.fate, false, text) : numbered(row);

/** -1 for a note to the left of its lifeline, 1 for one to the right, and 0 for a text that is centred. */
const sideOf = (row: Message | Note): number => (row.kind === 'note' ? { left: -1, over: 0, right: 1 }[row.side] : 0);

/** The x of a row's two lifelines. */
const lanesOf = (row: Message | Note, { lanes }: Lanes) => ({ fromX: lanes[row.from]!, toX: lanes[row.to]! });

/** The width at which a row's text wraps. */
function wrapWidth(row: Message | Note, sheet: Lanes): number {
  const { fromX, toX } = lanesOf(row, sheet);
  const edge = edgeOf(row);
  const alongArrow = Math.abs(toX - fromX) - 16;
  const usual = Math.min(sheet.width - 2 * edge, Math.max(longestLine, alongArrow));

  const side = sideOf(row);
  const beside = (side < 0 ? fromX : sheet.width - toX) - edge - noteOffset;
  return side !== 0 && beside >= narrowestNote ? Math.min(usual, beside) : usual;
}

/** The edges of a row's texts: centred on its lifelines or beside one, and always inside its frame. */
function placeTexts(row: Message | Note, sheet: Lanes, textWidth: number): Pick<Head, 'left' | 'right'> {
  const { fromX, toX } = lanesOf(row, sheet);
  const edge = edgeOf(row);
  const isOver = row.kind === 'note' && row.side === 'over';
  const leastWidth = isOver ? toX - fromX + Math.min(noteOverhang, sheet.gap / 2) : 0;
  const width = Math.min(sheet.width - 2 * edge, Math.max(textWidth, leastWidth));

  const wantedLeft = (fromX + toX - width) / 2 + sideOf(row) * (width / 2 + noteOffset);
  const left = clamp(wantedLeft, edge, sheet.width - edge - width);
  return { left, right: left + width };
}

function textHead(moment: ScriptMoment, row: Message | Note, sheet: Lanes): Head {
  const width = wrapWidth(row, sheet);
  const who = sheet.isStaggered ? participantsText(moment, row) : '';
  const texts = [typeset(who, width, smallestSize), typeset(labelOf(moment, row), width, labelSize)];

  const textHeight = sumBy(texts, ({ height }) => height);
  const isLoop = row.kind === 'message' && row.from === row.to;
  const headHeight = Math.ceil(lead + textHeight + belowText[isLoop ? 'loop' : row.kind]);
  return { texts, ...placeTexts(row, sheet, widest(texts)), textHeight, headHeight };
}

function headOf(moment: ScriptMoment, row: Row | undefined, sheet: Lanes): Head {
  const hasOnlyValues = !row || (row.kind === 'note' && row.values && row.text === '');
  if (hasOnlyValues) return emptyHead(lead);
  if (row.kind === 'end') return emptyHead(endHeight);
  if (row.kind === 'branch') return branchHead(branchText(row, moment.text), row, sheet);
  return textHead(moment, row, sheet);
}

/** What a row's step sets. Only the last value that it gives a name is ever held. */
function lastAssignments(script: Script, at: number): Assignment[] {
  const keyOf = ({ owner, peer, value }: Assignment): string => [owner, peer, value.name].join();
  const byName = new Map(assignmentsAt(script, at).map((each) => [keyOf(each), each]));
  return [...byName.values()];
}

/** An opening without state has no band. Nor has a note that joins another step, whose band gets its values. */
function hasBand(script: Script, at: number): boolean {
  const row = script.rows[at];
  if (!row) return assignmentsAt(script, at).length > 0;
  return row.kind !== 'note' || row.joins === undefined;
}

function bandOf(moment: ScriptMoment, at: number, sheet: Lanes): Band {
  const { script } = moment.state;
  const row = script.rows[at];
  const head = headOf(moment, row, sheet);

  const edge = insetAt(row?.within.length ?? 0) + insideFrame.chip;
  const { chips, bottom } = placeChips(moment, lastAssignments(script, at), sheet, { top: head.headHeight, edge });
  return { ...head, at, row, chips, height: bottom };
}

export function planSheet(moment: ScriptMoment, width: number): SheetPlan {
  const { script } = moment.state;
  const header = planHeader(moment, width);
  const rows = [opening, ...script.rows.keys()].filter((at) => hasBand(script, at));
  return { ...header, bands: rows.map((at) => bandOf(moment, at, header)) };
}
