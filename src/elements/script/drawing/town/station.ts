/** Lays out one participant on its ground: its body, its name, and what it holds. In px, from the body's foot. */
import { tagHeight, tagWidth } from '../../../../scene/kits/holdings/content.ts';
import { slotOf } from '../../../../scene/kits/holdings/slot.ts';
import type { Slot, SlotSpec } from '../../../../scene/kits/holdings/slot.ts';
import { boxAround } from '../../../../scene/layout/boxes.ts';
import type { Box } from '../../../../scene/layout/boxes.ts';
import type { Spot } from '../../script.types.ts';
import { typeset } from '../typeset.ts';
import type { Lines } from '../typeset.ts';
import { union } from './boxes.ts';
import type { Resident } from './residents.ts';

export interface Style {
  readonly scale: number;
  /** The width that a station keeps to if it shares its row, and if it does not. */
  readonly cell: number;
  readonly row: number;
  /** What does not fit under the body in one line takes more lines, or more width. `beside` saves height. */
  readonly holdings: 'wrapped' | 'spread' | 'beside';
}

export interface Station {
  readonly resident: Resident;
  readonly scale: number;
  readonly name: Lines & Spot;
  /** The y of the role and the status, which may be that of the name. */
  readonly signsY: readonly [role: number, status: number];
  /** Each at the middle of its top edge. */
  readonly slots: readonly (Spot & { readonly keys: readonly string[]; readonly slot: Slot })[];
  readonly body: Box;
  /** How far to the right an arrow at the body's height is hidden. */
  readonly reach: number;
  readonly ground: Box;
  /** What arrows and texts keep off (the body, the name, and each slot), and the box around the whole station. */
  readonly solids: readonly Box[];
  readonly extent: Box;
  /** What it costs the reader: items left out, and words split. */
  readonly flaws: number;
}

/** How far each further instance stands to the side, at scale 1. */
export const instanceStep = 17;
const gap = 8;
const rim = 9;

/** A slot with the width of its column. */
type Keyed = { readonly keys: readonly string[]; readonly slot: Slot; readonly width: number };
const widthOf = (line: readonly Keyed[]): number => line.reduce((sum, { width }) => sum + width + gap, -gap);

const measured = new WeakMap<SlotSpec, Map<number, Slot>>();

/** Several styles ask for the same widths. */
function slotFor(spec: SlotSpec, most: number): Slot {
  const slots = measured.get(spec) ?? measured.set(spec, new Map()).get(spec)!;
  return slots.get(most) ?? slots.set(most, slotOf(spec, most)).get(most)!;
}

/** In the author's order. Slots of about one size that take several lines form a grid. */
function linesOf({ slots }: Resident, most: number): Keyed[][] {
  const all = slots.map((spec) => {
    const slot = slotFor(spec, Math.floor(most));
    return { keys: spec.keys, slot, width: slot.width };
  });
  const lines: Keyed[][] = [];
  for (const each of all)
    if (lines.length > 0 && widthOf([...lines.at(-1)!, each]) <= most) lines.at(-1)!.push(each);
    else lines.push([each]);
  const width = Math.max(0, ...all.map((each) => each.width));
  const columns = Math.ceil(all.length / lines.length);
  if (lines.length < 2 || columns * (width + gap) - gap > most) return lines;
  const grid = lines.map((_, at) => all.slice(at * columns, (at + 1) * columns).map((each) => ({ ...each, width })));
  return grid.filter(({ length }) => length > 0);
}

const hiddenIn = (lines: readonly Keyed[][]): number => lines.flat().reduce((sum, { slot }) => sum + slot.hidden, 0);

/** The name with its role and status, each on the line of the one before if there is room. */
function nameOf({ name, roles, statuses }: Resident, most: number, top: number) {
  const usual = typeset(name, most, 13, 600);
  const text = usual.isSplit || usual.lines.length > 2 ? typeset(name, most + 10, 12, 600) : usual;
  let y = top + text.height / 2;
  let line = text.lines.length > 1 ? Infinity : text.width;
  let width = text.width;
  let bottom = top + text.height;
  const signsY = [roles, statuses].map((words) => {
    const wide = Math.max(0, ...words.map(tagWidth));
    if (wide === 0) return y;
    if (line + 10 + wide <= most) line += 10 + wide;
    else {
      y = bottom + tagHeight / 2;
      line = wide;
    }
    width = Math.max(width, line);
    bottom = Math.max(bottom, y + tagHeight / 2);
    return y;
  }) as [number, number];
  return {
    name: { ...text, x: 0, y: top + text.height / 2 },
    signsY,
    box: { left: -width / 2, right: width / 2, top, bottom },
  };
}

/** @param solids - The body first. It stands near the back edge. */
export function groundUnder([body, ...others]: readonly Box[], scale: number): Box {
  const { left, right, top, bottom } = union([{ ...body!, top: body!.bottom - 31 * scale }, ...others]);
  return { left: left - rim, right: right + rim, top: top - 4, bottom: bottom + 7 };
}

/** @param lead - For a participant that shares a list: how far from its foot the list starts. */
function stationOf(resident: Resident, { scale, cell, row, holdings }: Style, lead = 0): Station {
  const half = (25 + instanceStep * Math.floor(resident.bodies / 2)) * scale;
  const body = {
    left: -half,
    right: half,
    top: -(resident.height + (resident.bodies > 1 ? 4 : 0)) * scale,
    bottom: 15 * scale,
  };
  const narrow = nameOf(resident, 84, body.bottom + 3);
  const margin = Math.max(half, narrow.box.right);
  const start = Math.max(lead, margin + gap);
  let lines = linesOf(resident, cell - 2 * rim);
  const isCramped = hiddenIn(lines) > 0 || (holdings !== 'wrapped' && lines.length > 1);
  let isBeside = false;
  if (lines.length > 0 && (isCramped || (resident.sharesList && holdings !== 'wrapped') || holdings === 'beside')) {
    const most = row - 2 * rim - margin - start;
    const beside = linesOf(resident, most);
    const under = linesOf(resident, row - 2 * rim);
    const fits = beside.every((line) => widthOf(line) <= most) && !narrow.name.isSplit;
    const isAsGood = hiddenIn(beside) <= (hiddenIn(under) && hiddenIn(under) + 3) && beside.length <= under.length + 1;
    isBeside = fits && (isAsGood || (resident.sharesList && hiddenIn(under) > 0));
    lines = isBeside ? beside : under;
  }
  const { name, signsY, box } = isBeside
    ? narrow
    : nameOf(resident, Math.max(cell - 2 * rim, ...lines.map(widthOf)), body.bottom + 3);
  const heights = lines.map((line) => Math.max(...line.map(({ slot }) => slot.height)) + 2);
  const whole = heights.reduce((sum, each) => sum + each, 0);
  let y = isBeside ? Math.max(-24 * scale, box.bottom - whole) : box.bottom + 5;
  const slots = lines.flatMap((line, at) => {
    let x = isBeside
      ? start
      : -(line[0]!.width === lines[0]![0]!.width ? Math.max(widthOf(lines[0]!), widthOf(line)) : widthOf(line)) / 2;
    const top = (y += heights[at]!) - heights[at]!;
    return line.map(({ keys, slot, width }) => ({ keys, slot, x: (x += width + gap) - gap - width / 2, y: top }));
  });
  const things = slots.map(({ x, y: top, slot }) => boxAround(x, top + slot.height / 2, slot.width, slot.height));
  const solids = [body, box, ...things];
  const ground = groundUnder(solids, scale);
  const flaws = hiddenIn(lines) + 2 * Number(name.isSplit) + 6 * Number(name.isBroken);
  const extent = union([body, ground]);
  return {
    resident,
    scale,
    name,
    signsY,
    slots,
    body,
    reach: (isBeside ? extent : body).right,
    ground,
    solids,
    extent,
    flaws,
  };
}

/** The stations of a cast, with the left ends of shared lists at one distance from their bodies. */
export function stationsOf(residents: readonly Resident[], style: Style): Station[] {
  const stations = residents.map((each) => stationOf(each, style));
  const leads = stations.flatMap(({ resident, slots: [first] }) =>
    resident.sharesList ? first!.x - first!.slot.width / 2 : [],
  );
  return stations.map((each) =>
    each.resident.sharesList ? stationOf(each.resident, style, Math.max(...leads)) : each,
  );
}
