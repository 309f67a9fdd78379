/**
 * Turns the sides of an aisle into the positions of bodies, names and boxes. In px, with x = 0 in the middle of the
 * ground and y = 0 at its top.
 *
 *     In rows                       In columns
 *      name   name   name           name ● ┊       ┊ ● name
 *       ●      ●      ●             name ● ┊ aisle ┊ ● name
 *     ┈┈┈┈┈┈┈ aisle ┈┈┈┈┈┈┈         name ● ┊       ┊ ● name
 *       ●      ●      ●
 *      name   name   name
 */
import type { Box } from '../../../scene/layout/nearness.ts';
import type { Spot } from '../../../scene/marks/point.ts';
import { maxBy, tallest } from './packing.ts';
import { pad } from './question-panel.ts';
import { typeset } from './typeset.ts';
import type { Lines } from './typeset.ts';

export interface SeatedParticipant {
  /** Its index among the script's participants. */
  readonly index: number;
  readonly name: string;
  /** The script's `box` that it is a member of. */
  readonly box: { readonly title: string } | undefined;
}

/** The places on one side of the aisle. A place can be empty. */
export type Side = readonly (SeatedParticipant | undefined)[];

export interface Seat {
  /** Where the body stands. */
  readonly foot: Spot;
  /** Where its messages start and end, and the direction from there into the aisle. */
  readonly port: Spot;
  readonly facing: Spot;
  readonly name: Lines & Spot;
}

/** The rectangle around the members of a script's `box`. */
export interface Area extends Box {
  readonly title: Lines & Spot;
}

export interface Arrangement {
  /** By the participant's index. */
  readonly seats: ReadonlyMap<number, Seat>;
  readonly areas: readonly Area[];
  readonly width: number;
  readonly height: number;
  /** How far a message between neighbours swings into the aisle. */
  readonly swing: number;
  /** The scale of the bodies. */
  readonly scale: number;
}

/** A participant with its side of the aisle, its place on that side, and the lines of its name. */
interface Occupant extends Omit<SeatedParticipant, 'name'> {
  readonly side: number;
  readonly place: number;
  readonly name: Lines;
}

/** The places and the sides that a script's `box` covers. */
interface BoxExtent {
  readonly title: string;
  readonly firstPlace: number;
  readonly lastPlace: number;
  readonly firstSide: number;
  readonly lastSide: number;
}

/** A body at scale 1: how far it reaches above and below its foot, and to each side. */
const body = { above: 55, below: 18, side: 27 };
/** The limits of the width of a place in a row. */
const placeWidths = { least: 104, most: 180 };
/** How far a message between neighbours in a row swings out. That is also the aisle's height behind a single row. */
const rowSwing = 46;
const aisleBetweenRows = 58;
const maxColumnsWidth = 560;
const titleSize = 12;

/** The number of places on the longer side. */
export const placesIn = (sides: readonly Side[]): number => Math.max(1, ...sides.map(({ length }) => length));

export const placesPerRow = (room: number): number => Math.floor((room - 2 * pad) / placeWidths.least);

/** A name in the smaller size. It may take a little more than its width, if that keeps a word together. */
function smallName(name: string, width: number): Lines {
  const usual = typeset(name, width, 12, 500);
  const wider = typeset(name, width * 1.08, 12, 500);

  // A whole word is best, and one that is split between its parts is better than one that is broken at any letter.
  const savesWord = (usual.isSplit && !wider.isSplit) || (usual.isBroken && !wider.isBroken);
  return savesWord ? { ...wider, width } : usual;
}

/** Who sits where, one side after the other. All names have one size, which is the smaller one if any needs it. */
function occupantsOf(sides: readonly Side[], nameWidth: number): Occupant[] {
  const seated = sides.flatMap((places, side) =>
    places.flatMap((participant, place) => (participant ? { ...participant, side, place } : [])),
  );

  const usual = seated.map((each) => ({ ...each, name: typeset(each.name, nameWidth, 13, 600) }));
  if (usual.every(({ name }) => !name.isSplit && name.lines.length <= 2)) return usual;
  return seated.map((each) => ({ ...each, name: smallName(each.name, nameWidth) }));
}

function boxExtentsOf(occupants: readonly Occupant[]): BoxExtent[] {
  const boxes = new Set(occupants.flatMap(({ box }) => box ?? []));
  return [...boxes].map((box) => {
    const members = occupants.filter((occupant) => occupant.box === box);
    const places = members.map(({ place }) => place);
    const sides = members.map(({ side }) => side);
    return {
      title: box.title,
      firstPlace: Math.min(...places),
      lastPlace: Math.max(...places),
      firstSide: Math.min(...sides),
      lastSide: Math.max(...sides),
    };
  });
}

/** The height for the titles of the boxes that begin in one row, with a gap under them if there are any. */
function titlesHeight(boxes: readonly { readonly title: Lines }[], gap: number): number {
  const height = tallest(boxes.map(({ title }) => title));
  return height > 0 ? height + gap : 0;
}

const tallestName = (occupants: readonly Occupant[]): number => maxBy(occupants, ({ name }) => name.height);

/** The heights in a row. From the aisle outwards, it has the bodies, their names, and the titles of boxes. */
interface Row {
  /** Whether it is above the aisle. */
  readonly isBack: boolean;
  readonly top: number;
  readonly bottom: number;
  readonly titleY: number;
}

function seatInRow({ isBack, top, bottom }: Row, x: number, name: Lines, scale: number): Seat {
  const above = scale * body.above;
  const below = scale * body.below;
  const foot = isBack ? bottom - below : top + above;
  return {
    foot: { x, y: foot },
    port: { x, y: isBack ? bottom + 2 : top },
    facing: { x: 0, y: isBack ? 1 : -1 },
    name: { ...name, x, y: isBack ? foot - above - name.height / 2 : foot + below + name.height / 2 },
  };
}

/** One row in front of the aisle, or one on each side of it. */
export function inRows(sides: readonly Side[], room: number, scale: number): Arrangement {
  const placeWidth = Math.min(placeWidths.most, (room - 2 * pad) / placesIn(sides));
  const xOf = (side: number, place: number): number => (place + 0.5 - sides[side]!.length / 2) * placeWidth;

  const occupants = occupantsOf(sides, placeWidth - 10);
  const boxes = boxExtentsOf(occupants).map((box) => {
    const places = box.lastPlace - box.firstPlace + 1;
    return { ...box, title: typeset(box.title, places * placeWidth - 12, titleSize) };
  });

  // Stack the rows from the top.
  const rows: Row[] = [];
  let top = sides.length > 1 ? pad : rowSwing;
  for (const side of sides.keys()) {
    const isBack = side < sides.length - 1;
    const beginning = boxes.filter((box) => box.firstSide === side);
    const titles = titlesHeight(beginning, 6);
    const names = tallestName(occupants.filter((occupant) => occupant.side === side));
    const bottom = top + titles + names + scale * body.above + scale * body.below + 4;

    rows.push({ isBack, top, bottom, titleY: isBack ? top + titles / 2 : bottom - titles / 2 });
    top = bottom + (isBack ? aisleBetweenRows : pad);
  }

  const seats = new Map(
    occupants.map(({ index, side, place, name }) => [index, seatInRow(rows[side]!, xOf(side, place), name, scale)]),
  );

  const areas = boxes.map(({ title, firstPlace, lastPlace, firstSide, lastSide }): Area => {
    const left = xOf(firstSide, firstPlace) - placeWidth / 2 + 2;
    const right = xOf(firstSide, lastPlace) + placeWidth / 2 - 2;
    const firstRow = rows[firstSide]!;
    return {
      left,
      right,
      top: firstRow.top,
      bottom: rows[lastSide]!.bottom,
      title: { ...title, x: (left + right) / 2, y: firstRow.titleY },
    };
  });

  return { seats, areas, width: placeWidth * placesIn(sides) + 2 * pad, height: top, swing: rowSwing, scale };
}

/** The heights of two places that face each other across the aisle. The titles of boxes come above the bodies. */
interface Pair {
  readonly top: number;
  /** The middle of the bodies and the names. */
  readonly middle: number;
  readonly bottom: number;
}

/** The sign of x in a column. The first one is on the left. */
const signOf = (side: number): number => (side === 0 ? -1 : 1);

/** A column on each side of the aisle. */
export function inColumns(sides: readonly Side[], room: number, scale: number): Arrangement {
  // These are distances from the middle of the aisle, which are the same on both sides.
  const width = Math.min(room, maxColumnsWidth);
  const aisleEdge = width / 14;
  const nameEdge = aisleEdge + 2 * scale * body.side + 2;
  const outerEdge = width / 2 - 3;

  const occupants = occupantsOf(sides, outerEdge - nameEdge - 4);
  const titleWidth = outerEdge - aisleEdge - 8;
  const boxes = boxExtentsOf(occupants).map((box) => ({ ...box, title: typeset(box.title, titleWidth, titleSize) }));

  // Stack the pairs from the top, with a small gap after each box.
  const pairs: Pair[] = [];
  let top = pad;
  for (let place = 0; place < placesIn(sides); place += 1) {
    const beginning = boxes.filter((box) => box.firstPlace === place);
    const names = tallestName(occupants.filter((occupant) => occupant.place === place));
    const height = Math.max(scale * (body.above + body.below) - 1, names + 8);
    const middle = top + titlesHeight(beginning, 5) + height / 2;
    const bottom = middle + height / 2;

    pairs.push({ top, middle, bottom });
    top = bottom + (boxes.some((box) => box.lastPlace === place) ? 4 : 0);
  }

  const seatOf = ({ side, place, name }: Occupant): Seat => {
    const sign = signOf(side);
    const { middle } = pairs[place]!;
    return {
      foot: { x: sign * (aisleEdge + scale * body.side), y: middle + (scale * (body.above - body.below)) / 2 },
      port: { x: sign * aisleEdge, y: middle + 4 },
      facing: { x: -sign, y: 0 },
      name: { ...name, x: sign * (nameEdge + name.width / 2), y: middle },
    };
  };
  const seats = new Map(occupants.map((occupant) => [occupant.index, seatOf(occupant)]));

  // A box on one side reaches a little into the aisle.
  const innerEdge = aisleEdge - 4;
  const areas = boxes.map(({ title, firstPlace, lastPlace, firstSide, lastSide }): Area => {
    const firstPair = pairs[firstPlace]!;
    return {
      left: firstSide === 0 ? -outerEdge : innerEdge,
      right: lastSide === 0 ? -innerEdge : outerEdge,
      top: firstPair.top,
      bottom: pairs[lastPlace]!.bottom,
      title: {
        ...title,
        x: (signOf(firstSide) * (aisleEdge + outerEdge)) / 2,
        y: firstPair.top + 3 + title.height / 2,
      },
    };
  });

  return { seats, areas, width, height: top + pad, swing: 1.7 * aisleEdge, scale };
}
