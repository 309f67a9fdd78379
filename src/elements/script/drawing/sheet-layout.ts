/**
 * Lays a script out as a sequence diagram that never needs more than the given width. Each row has the whole width for
 * its text. Where the names do not fit side by side, they take two tiers, and each row names its participants.
 */
import { assignmentsAt } from '../../../models/script/holdings.ts';
import { idOf, opening } from '../../../models/script/script.ts';
import type { Message, Note, Row } from '../../../models/script/script.ts';
import { textWidth } from '../../../scene/layout/widths.ts';
import type { Spot } from '../../../scene/marks/point.ts';
import type { ScriptMoment } from '../script.types.ts';
import { branchText, nameLines, numbered, whoOf, withFate } from '../script.words.ts';
import { placeChips } from './sheet-chips.ts';
import type { Chip, Lanes } from './sheet-chips.ts';
import { typeset } from './typeset.ts';
import type { Lines } from './typeset.ts';

/** The upper part of a band: a row's text, with its arrow or paper. */
interface Head {
  /** The participants' names, if the header lacks them, and the row's text. */
  readonly texts: readonly Lines[];
  /** The box of the texts. */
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

export interface SheetPlan extends Lanes {
  /** The centre and the top of each name. */
  readonly names: readonly (Lines & Spot)[];
  readonly boxes: readonly {
    readonly left: number;
    readonly right: number;
    readonly colour: string;
    readonly title: Lines;
  }[];
  readonly titleHeight: number;
  readonly headerHeight: number;
  readonly bands: readonly Band[];
}

/** The space above a row's text. */
export const lead = 6;
/** The x of a block's frame. */
export const insetAt = (depth: number): number => 1 + 3 * depth;

const isWhole = ({ isBroken, lines }: Lines, most = 2): boolean => !isBroken && lines.length <= most;

/** The starts of a text, longest first, with an ellipsis. One that another text shares would not tell them apart. */
function startsOf(text: string, ends: RegExp, others: readonly string[] = []): string[] {
  return [...text.matchAll(ends)]
    .map(({ index, 0: last }) => text.slice(0, index + last.length))
    .filter((start) => start.length > 1 && start !== text && !others.some((other) => other.startsWith(start)))
    .map((start) => `${start}…`)
    .reverse();
}
const wordEnds = /[\p{L}\d](?![\p{L}\d\p{M}])|\p{Ll}(?=\p{Lu})/gu;
const letterEnds = /[\p{L}\d]\p{M}*/gu;

/** Forms such as `Noti…Queue`, which skip to the first word that no other name has after the same start. */
function differingParts(name: string, others: readonly string[]): string[] {
  const words = [...name.matchAll(/\p{Lu}?\p{Ll}+|\p{Lu}+(?!\p{Ll})|\p{Lo}+|\d+/gu)];
  const word = words.find(({ index, 0: own }) => !others.some((other) => other.startsWith(name.slice(0, index) + own)));
  const from = word?.index ?? words.at(-1)?.index;
  const heads = from ? [4, 1].map((count) => [...name.slice(0, from)].slice(0, count).join('').trimEnd()) : [];
  const rest = name.slice(from);
  const rivals = others.filter((other) => other.startsWith(name.slice(0, from))).map((other) => other.slice(from));
  const ends = [rest, ...[wordEnds, letterEnds].flatMap((each) => startsOf(rest, each, rivals))];
  return heads.flatMap((head) => ends.map((end) => `${head}…\n${end}`));
}

/** What fits of a name: all of it, its first words, the author's id, its first letters, or the part that differs. */
function shortName(moment: ScriptMoment, at: number, width: number): Lines {
  const whole = typeset(moment.name(idOf(at)), width, 12, 500);
  if (isWhole(whole)) return whole;
  const { participants } = moment.state.script;
  const others = participants.map((_, each) => moment.name(idOf(each)));
  const [name] = others.splice(at, 1) as [string];
  const { key } = participants[at]!;
  const last = name.split(' ').at(-1)!;
  const forms = [
    ...startsOf(name, wordEnds, others).filter(({ length }) => length > 3),
    ...(key.length > 2 ? [key] : []),
    ...startsOf(name, letterEnds, others),
    ...(others.some((other) => other.endsWith(last)) ? [] : [`…${last}`]),
    key,
    ...differingParts(name, others),
    // The order of the lifelines and the rows' full names tell these apart.
    ...startsOf(name, wordEnds),
    ...startsOf(name, letterEnds),
  ];
  // Most forms are wider than two lines, which is much quicker to find out than to wrap them.
  const form = forms.find((each) => textWidth(each, 12) <= 2 * width + 4 && isWhole(typeset(each, width, 12, 500)));
  return typeset(form ?? String(at + 1), width, 12, 500);
}

function endsOf(moment: ScriptMoment, row: Message | Note): string {
  if (row.kind === 'note') return whoOf(row, moment);
  const [first, second] = [row.from, row.to].map((end) => moment.name(idOf(end)));
  return row.from === row.to ? first! : `${first} ${row.isTwoWay ? '↔' : '→'} ${second}`;
}

const labelOf = ({ text }: ScriptMoment, row: Message | Note): string =>
  row.kind === 'message' && row.fate ? withFate(numbered(row), row.fate, false, text) : numbered(row);

const blank = (headHeight: number): Head => ({ texts: [], left: 0, right: 0, textHeight: 0, headHeight });

/** @param title - Replaces the label of a branch. */
export function headOf(
  moment: ScriptMoment,
  row: Row | undefined,
  { width, lanes, gap, hasTiers }: Lanes,
  title?: string,
): Head {
  if (!row || (row.kind === 'note' && row.values && row.text === '')) return blank(lead);
  const edge = insetAt(row.within.length) + (row.kind === 'message' ? 4 : 8);
  const room = width - 2 * edge;
  if (row.kind === 'end') return blank(8);
  if (row.kind === 'branch') {
    const label = typeset(title ?? branchText(row, moment.text), room, 12, 600);
    return {
      texts: [label],
      left: edge,
      right: edge + label.width,
      textHeight: label.height,
      headHeight: Math.ceil(label.height) + lead + 3,
    };
  }
  const from = lanes[row.from]!;
  const to = lanes[row.to]!;
  const side = row.kind === 'note' && row.side !== 'over' ? (row.side === 'left' ? -1 : 1) : 0;
  // A note stays on its side of the lifeline, unless that is too narrow to read.
  const beside = (side < 0 ? from : width - to) - edge - 12;
  const measure = Math.min(
    room,
    Math.max(380, Math.abs(to - from) - 16),
    side !== 0 && beside >= 120 ? beside : Infinity,
  );
  const texts = [typeset(hasTiers ? endsOf(moment, row) : '', measure, 12), typeset(labelOf(moment, row), measure, 13)];
  const isSpread = row.kind === 'note' && row.side === 'over';
  const wide = Math.min(
    room,
    Math.max(...texts.map((each) => each.width), isSpread ? to - from + Math.min(24, gap / 2) : 0),
  );
  const left = Math.max(edge, Math.min(width - edge - wide, (from + to - wide) / 2 + side * (wide / 2 + 12)));
  const textHeight = texts[0]!.height + texts[1]!.height;
  const under = row.kind === 'note' ? 10 : row.from === row.to ? 27 : 15;
  return { texts, left, right: left + wide, textHeight, headHeight: Math.ceil(lead + textHeight + under) };
}

/** None for a note that joins another step, or for an opening without state. */
function bandOf(moment: ScriptMoment, at: number, frame: Lanes): Band | [] {
  const { script } = moment.state;
  const row = script.rows[at];
  // Only the last value that a step gives a name is ever held.
  const set = new Map(assignmentsAt(script, at).map((each) => [[each.owner, each.peer, each.value.name].join(), each]));
  if (row ? row.kind === 'note' && row.joins !== undefined : set.size === 0) return [];
  const head = headOf(moment, row, frame);
  const edge = insetAt(row?.within.length ?? 0) + 2;
  const { chips, bottom } = placeChips(moment, [...set.values()], frame, { top: head.headHeight, edge });
  return { ...head, at, row, chips, height: bottom };
}

export function planSheet(moment: ScriptMoment, width: number): SheetPlan {
  const { participants, rows, boxes: written } = moment.state.script;
  const gap = Math.min(240, (width - 8) / Math.max(1, participants.length));
  const lanes = participants.map((_, at) => Math.round(width / 2 + (at + 0.5 - participants.length / 2) * gap));
  const full = participants.map((_, at) => typeset(nameLines(moment, at), gap - 2, 12, 500));
  const hasTiers = !full.every((name) => isWhole(name, 3));
  // In two tiers, a name reaches to the lifelines on either side.
  const spans = lanes.map((x) => [Math.max(0, x - gap + 3), Math.min(width, x + gap - 3)] as const);
  const names = hasTiers ? spans.map(([left, right], at) => shortName(moment, at, right - left)) : full;
  const boxes = written.flatMap(({ title, colour }, box) => {
    const own = lanes.filter((_, at) => participants[at]!.box === box);
    if (own.length === 0) return [];
    const left = own[0]! - gap / 2 + 1;
    const right = own.at(-1)! + gap / 2 - 1;
    const forms = [title, ...startsOf(title, wordEnds), ...startsOf(title, letterEnds), ''];
    const set = (form: string): Lines => typeset(form, right - left - 2, 12);
    return { left, right, colour, title: set(forms.find((form) => isWhole(set(form)))!) };
  });
  const titleHeight = Math.max(0, ...boxes.map(({ title }) => title.height && title.height + 4));
  const tierOf = (at: number): number => (hasTiers ? at % 2 : 0);
  const [upper, lower] = [0, 1].map((tier) =>
    Math.max(0, ...names.map(({ height }, at) => (tierOf(at) === tier ? height + 2 : 0))),
  ) as [number, number];
  const headerHeight = Math.ceil(titleHeight + upper + lower) + 8;
  const frame = { width, lanes, gap, hasTiers };
  return {
    ...frame,
    names: names.map((name, at) => ({
      ...name,
      x: Math.max(name.width / 2, Math.min(width - name.width / 2, lanes[at]!)),
      y: titleHeight + 2 + upper + tierOf(at) * lower - name.height,
    })),
    boxes,
    titleHeight,
    headerHeight,
    bands: [opening, ...rows.keys()].flatMap((at) => bandOf(moment, at, frame)),
  };
}
