/**
 * Seats participants along an aisle, with their names on the far side. Messages stay in the aisle, so they cross no body
 * and no name. Lengths are in px.
 */
import type { Spot } from '../../../scene/marks/point.ts';
import { headSize } from './arrowheads.ts';
import { pad } from './question-panel.ts';
import { typeset } from './typeset.ts';
import type { Lines } from './typeset.ts';

export interface Guest {
  readonly participant: number;
  readonly name: string;
  readonly box: { readonly title: string } | undefined;
}

/** One side of the aisle. A place can be empty. */
type Side = readonly (Guest | undefined)[];

export interface Seat {
  readonly foot: Spot;
  /** Where its messages start and end, and the direction from there into the aisle. */
  readonly port: Spot;
  readonly facing: Spot;
  readonly name: Lines & Spot;
}

/** A `box`. */
export interface Area {
  readonly from: Spot;
  readonly to: Spot;
  readonly title: Lines & Spot;
}

export interface Arrangement {
  /** By participant. */
  readonly seats: ReadonlyMap<number, Seat>;
  readonly areas: readonly Area[];
  readonly width: number;
  readonly height: number;
  /** How far a message between neighbours swings into the aisle. */
  readonly swing: number;
  readonly scale: number;
}

/** A body at scale 1: how far it reaches above and below its foot, and to each side. */
const body = { above: 55, below: 18, side: 27 };
const cell = { least: 104, most: 180 };

const tallest = (all: readonly (Lines | undefined)[]): number => Math.max(0, ...all.map((each) => each?.height ?? 0));

/** All names of a picture have one size and weight. */
function namesOf(sides: readonly Side[], width: number): ReadonlyMap<Guest | undefined, Lines> {
  const guests = sides.flat().filter((guest) => guest !== undefined);
  const usual = guests.map(({ name }) => typeset(name, width, 13, 600));
  const small = (name: string): Lines => {
    const loose = typeset(name, width, 12, 500);
    const tight = typeset(name, width * 1.08, 12, 500);
    // A tight fit reads better than a split word.
    return (loose.isSplit && !tight.isSplit) || (loose.isBroken && !tight.isBroken) ? { ...tight, width } : loose;
  };
  const allFit = usual.every(({ isSplit, lines }) => !isSplit && lines.length <= 2);
  return new Map(guests.map((guest, at) => [guest, allFit ? usual[at]! : small(guest.name)]));
}

/** Each box with its members, and each run of others, in the order of the text. */
function groupsOf(guests: readonly Guest[]): Guest[][] {
  const groups: Guest[][] = [];
  for (const guest of guests) {
    const group = (guest.box ? groups : groups.slice(-1)).find(([first]) => first!.box === guest.box);
    if (group) group.push(guest);
    else groups.push([guest]);
  }
  return groups;
}

/** The shortest two sides that leave each box one rectangle: boxes either keep to one side, or span the aisle. */
function sidesOf(guests: readonly Guest[]): readonly Side[] {
  const groups = groupsOf(guests);
  const divided = groups.slice(1).map((_, at) => [groups.slice(0, at + 1).flat(), groups.slice(at + 1).flat()]);
  // Neighbours in the text talk most, so they face each other.
  const paired = groups.flatMap((group): Side =>
    group.length % 2 && group.some(({ box }) => box || groups.length > 1) ? [...group, undefined] : group,
  );
  const facing = [0, 1].map((side) => paired.filter((_, at) => at % 2 === side));
  return [...divided, facing].reduce((best, each) => (lengthOf(each) < lengthOf(best) ? each : best));
}

const lengthOf = (sides: readonly Side[]): number => Math.max(1, ...sides.map(({ length }) => length));

/** Each box, with its first and last place, and the first and last side that it has members on. */
function boxesOn(sides: readonly Side[]) {
  const seated = sides.flatMap((guests, side) => guests.map((guest, place) => ({ box: guest?.box, side, place })));
  return [...new Set(seated.flatMap(({ box }) => box ?? []))].map((box) => {
    const own = seated.filter((each) => each.box === box);
    const last = Math.max(...own.map(({ place }) => place));
    return { title: box.title, first: own[0]!.place, last, side: own[0]!.side, lastSide: own.at(-1)!.side };
  });
}

/** One row in front of the aisle, or one on each side of it. */
function inRows(rows: readonly Side[], room: number, scale: number): Arrangement {
  const step = Math.min(cell.most, (room - 2 * pad) / lengthOf(rows));
  const above = scale * body.above;
  const below = scale * body.below;
  const aisle = rows.length > 1 ? 58 : 46;
  const xOf = (side: number, place: number): number => (place + 0.5 - rows[side]!.length / 2) * step;
  const names = namesOf(rows, step - 10);
  const boxes = boxesOn(rows).map((box) => ({
    ...box,
    title: typeset(box.title, (box.last - box.first + 1) * step - 12, 12),
  }));
  const seats = new Map<number, Seat>();
  let y = rows.length > 1 ? pad : aisle;
  const bands = rows.map((row, side) => {
    const isBack = side < rows.length - 1;
    const titles = tallest(boxes.map((box) => (box.side === side ? box.title : undefined)));
    const titleHeight = titles && titles + 6;
    const top = y;
    const bottom = y + titleHeight + tallest(row.map((guest) => names.get(guest))) + above + below + 4;
    const foot = isBack ? bottom - below : top + above;
    for (const [place, guest] of row.entries()) {
      if (!guest) continue;
      const x = xOf(side, place);
      const name = names.get(guest)!;
      seats.set(guest.participant, {
        foot: { x, y: foot },
        port: { x, y: isBack ? bottom + 2 : top },
        facing: { x: 0, y: isBack ? 1 : -1 },
        name: { ...name, x, y: isBack ? foot - above - name.height / 2 : foot + below + name.height / 2 },
      });
    }
    y = bottom + (isBack ? aisle : pad);
    return { top, bottom, title: isBack ? top + titleHeight / 2 : bottom - titleHeight / 2 };
  });
  const areas = boxes.map(({ title, first, last, side, lastSide }): Area => {
    const left = xOf(side, first) - step / 2 + 2;
    const right = xOf(side, last) + step / 2 - 2;
    return {
      from: { x: left, y: bands[side]!.top },
      to: { x: right, y: bands[lastSide]!.bottom },
      title: { ...title, x: (left + right) / 2, y: bands[side]!.title },
    };
  });
  return { seats, areas, width: step * lengthOf(rows) + 2 * pad, height: y, swing: 46, scale };
}

/** A column on each side of the aisle. */
function inColumns(columns: readonly Side[], room: number, scale: number): Arrangement {
  const width = Math.min(room, 560);
  const inner = width / 14;
  const outer = width / 2 - 3;
  const nameEdge = inner + 2 * scale * body.side + 2;
  const names = namesOf(columns, outer - nameEdge - 4);
  const boxes = boxesOn(columns).map((box) => ({ ...box, title: typeset(box.title, outer - inner - 8, 12) }));
  const seats = new Map<number, Seat>();
  let y = pad;
  const bands = Array.from({ length: lengthOf(columns) }, (_, place) => {
    const guests = columns.map((column) => column[place]);
    const titles = tallest(boxes.map((box) => (box.first === place ? box.title : undefined)));
    const height = Math.max(
      scale * (body.above + body.below) - 1,
      tallest(guests.map((guest) => names.get(guest))) + 8,
    );
    const top = y;
    const middle = y + (titles && titles + 5) + height / 2;
    for (const [side, guest] of guests.entries()) {
      if (!guest) continue;
      const sign = 2 * side - 1;
      const name = names.get(guest)!;
      seats.set(guest.participant, {
        foot: { x: sign * (inner + scale * body.side), y: middle + (scale * (body.above - body.below)) / 2 },
        port: { x: sign * inner, y: middle + 4 },
        facing: { x: -sign, y: 0 },
        name: { ...name, x: sign * (nameEdge + name.width / 2), y: middle },
      });
    }
    const bottom = middle + height / 2;
    y = bottom + (boxes.some(({ last }) => last === place) ? 4 : 0);
    return { top, bottom };
  });
  const areas = boxes.map(({ title, first, last, side, lastSide }): Area => ({
    from: { x: side === 0 ? -outer : inner - 4, y: bands[first]!.top },
    to: { x: lastSide === 0 ? 4 - inner : outer, y: bands[last]!.bottom },
    title: { ...title, x: ((2 * side - 1) * (inner + outer)) / 2, y: bands[first]!.top + 3 + title.height / 2 },
  }));
  return { seats, areas, width, height: y + pad, swing: 1.7 * inner, scale };
}

/** The ways to seat these guests in a width: the best one, and then lower ones for a stage of fixed height. */
export function arrangementsOf(guests: readonly Guest[], room: number): Arrangement[] {
  const across = Math.floor((room - 2 * pad) / cell.least);
  const sides = sidesOf(guests);
  const rows = [
    ...(guests.length <= Math.max(2, across) ? [[groupsOf(guests).flat()]] : []),
    ...(guests.length > 2 && lengthOf(sides) <= across ? [sides] : []),
  ];
  const isWhole = ({ seats }: Arrangement): boolean => [...seats.values()].every(({ name }) => !name.isBroken);
  const best = rows.find((each) => isWhole(inRows(each, room, 1))) ?? rows.at(-1);
  const all = [
    ...(best ? [1, 0.72].map((scale) => inRows(best, room, scale)) : []),
    ...[0.72, 0.55].map((scale) => inColumns(sides, room, scale)),
  ];
  // Smaller bodies read better than a name that breaks inside a word.
  return all.slice(Math.max(0, all.findIndex(isWhole)));
}

/** The way of a message, as points on a curve. */
export function wayBetween({ seats, swing }: Arrangement, from: number, to: number): Spot[] {
  const start = seats.get(from)!;
  const end = seats.get(to)!;
  const isSameSide = start.facing.x === end.facing.x && start.facing.y === end.facing.y;
  const reach = isSameSide ? swing : 0.8 * swing;
  // A message to itself leaves and returns on either side of the port.
  const spread = from === to ? 10 : 0;
  const beside = ({ port, facing }: Seat, out: number, along: number): Spot => ({
    x: port.x + facing.x * out + Math.abs(facing.y) * along,
    y: port.y + facing.y * out + Math.abs(facing.x) * along,
  });
  const controls = [
    beside(start, 0, -spread),
    beside(start, reach, -2.4 * spread),
    beside(end, reach, 2.4 * spread),
    beside(end, 0, spread),
  ];
  return Array.from({ length: 25 }, (_, at) => {
    const t = at / 24;
    const u = 1 - at / 24;
    const weights = [u * u * u, 3 * u * u * t, 3 * u * t * t, t * t * t];
    const along = (axis: 'x' | 'y'): number => controls.reduce((sum, each, n) => sum + each[axis] * weights[n]!, 0);
    return { x: along('x'), y: along('y') };
  });
}

/** Half the size of an envelope. */
export const envelope = { x: 12, y: 9 };

/** The centre of a message's envelope, `share` of the way through its journey. It keeps off the arrowheads. */
export function envelopeOn(way: readonly Spot[], share: number): Spot {
  const steps = way.slice(1).map(({ x, y }, at) => Math.hypot(x - way[at]!.x, y - way[at]!.y));
  const length = steps.reduce((sum, each) => sum + each);
  const clear = Math.min(length / 2, headSize + envelope.x + 12);
  const dx = Math.abs(way.at(-1)!.x - way[0]!.x);
  const dy = Math.abs(way.at(-1)!.y - way[0]!.y);
  // It would hide most of a short, straight arrow, so it travels beside it.
  const isBeside = length < 70 && Math.min(dx, dy) < 1 && length < dx + dy + 1;
  const [start, end] = isBeside
    ? [envelope.x, length / 2]
    : [Math.min(clear, length / 4), Math.min(0.62 * length, length - clear)];
  let left = start + (end - start) * share;
  let at = 0;
  while (left > steps[at]!) left -= steps[at++]!;
  const along = (axis: 'x' | 'y'): number =>
    way[at]![axis] + ((way[at + 1]![axis] - way[at]![axis]) * left) / steps[at]!;
  return {
    x: along('x') + (isBeside && dy > dx ? envelope.x + 6 : 0),
    y: along('y') - (isBeside && dx > dy ? envelope.y + 6 : 0),
  };
}
