/**
 * Places the lifelines of a sequence diagram, and the names and boxes above them. Names that do not fit side by side
 * are staggered, so that each can reach to the lifelines on either side. In px.
 *
 *     ┌──── Europe ────┐             ┬ titleHeight   ┬
 *       Gateway     Payments                         │ headerHeight
 *          │   Orders   │   Ledger                   ┴
 *          │      │     │      │
 *          ├─gap──┤
 */
import { idOf } from '../../../models/script/script.ts';
import type { Script } from '../../../models/script/script.ts';
import { clamp } from '../../../scene/clamp.ts';
import type { Spot } from '../../../scene/marks/point.ts';
import type { ScriptMoment } from '../script.types.ts';
import { nameLines } from '../script.words.ts';
import { maxBy } from './packing.ts';
import { readsWell, shortName, shortTitle, typesetName } from './sheet-names.ts';
import type { Lines } from './typeset.ts';

export interface Lanes {
  readonly width: number;
  /** The x of each lifeline. */
  readonly lanes: readonly number[];
  /** The distance between neighbouring lifelines. */
  readonly gap: number;
  /** The names are on two levels and may be shortened, so each row names its participants. */
  readonly isStaggered: boolean;
}

interface TitledBox {
  readonly left: number;
  readonly right: number;
  readonly colour: string;
  readonly title: Lines;
}

export interface Header extends Lanes {
  /** The centre and the top of each name. */
  readonly names: readonly (Lines & Spot)[];
  readonly boxes: readonly TitledBox[];
  readonly titleHeight: number;
  readonly headerHeight: number;
}

/** Longer arrows are harder to follow, so a few lifelines stay in the middle of a wide sheet. */
const widestGap = 240;
/** The space at either side of the sheet. */
const sideMargin = 4;
/** The space between a staggered name and its neighbours' lifelines. */
const laneClearance = 3;
/** The space between two names, side by side or one above the other. */
const nameGap = 2;
/** The space below the titles, and below the names. */
const marginBelow = { titles: 4, names: 8 };

/** The names for a staggered header. A participant whose name has no form that fits gets its number. */
function staggeredNames(moment: ScriptMoment, { width, lanes, gap }: Lanes): Lines[] {
  const { participants } = moment.state.script;
  const fullNames = participants.map((_, at) => moment.name(idOf(at)));

  return participants.map(({ key }, at) => {
    const x = lanes[at]!;
    const room = Math.min(width, x + gap - laneClearance) - Math.max(0, x - gap + laneClearance);
    const others = fullNames.filter((_, other) => other !== at);
    return typesetName(shortName(moment.name(idOf(at)), key, others, room) ?? String(at + 1), room);
  });
}

/** Each box reaches halfway to the lifelines outside it, less 1 px so that two boxes do not touch. */
function boxesOf({ boxes, participants }: Script, { lanes, gap }: Lanes): TitledBox[] {
  return boxes.flatMap(({ title, colour }, box) => {
    const own = lanes.filter((_, at) => participants[at]?.box === box);
    if (own.length === 0) return [];

    const left = Math.min(...own) - gap / 2 + 1;
    const right = Math.max(...own) + gap / 2 - 1;
    return { left, right, colour, title: shortTitle(title, right - left - 2) };
  });
}

/** Stands the names on one level, or in turn on two, below the titles. */
function placeNames(names: readonly Lines[], { width, lanes, isStaggered }: Lanes, titleHeight: number) {
  const isLower = (at: number): boolean => isStaggered && at % 2 === 1;
  const upperHeight = maxBy(names, ({ height }, at) => (isLower(at) ? 0 : height + nameGap));
  const lowerHeight = maxBy(names, ({ height }, at) => (isLower(at) ? height + nameGap : 0));

  const placed = names.map((name, at) => {
    const bottom = titleHeight + nameGap + upperHeight + (isLower(at) ? lowerHeight : 0);
    const x = clamp(lanes[at]!, name.width / 2, width - name.width / 2);
    return { ...name, x, y: bottom - name.height };
  });
  return { names: placed, headerHeight: Math.ceil(titleHeight + upperHeight + lowerHeight) + marginBelow.names };
}

export function planHeader(moment: ScriptMoment, width: number): Header {
  const { script } = moment.state;
  const count = script.participants.length;
  const gap = Math.min(widestGap, (width - 2 * sideMargin) / Math.max(1, count));
  const lanes = script.participants.map((_, at) => Math.round(width / 2 + (at + 0.5 - count / 2) * gap));

  const sideBySide = script.participants.map((_, at) => typesetName(nameLines(moment, at), gap - nameGap));
  const isStaggered = !sideBySide.every((name) => readsWell(name, 3));
  const sheet = { width, lanes, gap, isStaggered };
  const names = isStaggered ? staggeredNames(moment, sheet) : sideBySide;

  const boxes = boxesOf(script, sheet);
  const titleHeight = maxBy(boxes, ({ title }) => (title.height > 0 ? title.height + marginBelow.titles : 0));
  return { ...sheet, ...placeNames(names, sheet, titleHeight), boxes, titleHeight };
}
