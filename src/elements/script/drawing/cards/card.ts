/** Measures a participant's card once, for everything that it will show: its body, name, values and own work. In px. */
import { memoized } from '../../../../models/kernel/memoized.ts';
import type { Size } from '../../../../scene/chart-view.ts';
import { clamp } from '../../../../scene/clamp.ts';
import type { Spot } from '../../../../scene/marks/point.ts';
import { areTogether } from '../links.ts';
import type { Link } from '../links.ts';
import { flow, maxBy, plus, roomFor, stack, tallest, widest } from '../packing.ts';
import type { Flow } from '../packing.ts';
import { pillOf } from '../pill.ts';
import type { Pill } from '../pill.ts';
import { sharedBy } from '../shared-by.ts';
import { typeset } from '../typeset.ts';
import type { Lines } from '../typeset.ts';
import { belowFoot } from './body.ts';
import type { Cell, Content } from './contents.ts';
import { listCell } from './list.ts';
import type { Profile, Slot } from './profile.ts';
import { rulerOf } from './ruler.ts';
import type { Ruler } from './ruler.ts';
import { nameOf } from './tile.ts';
import { valueCell } from './value.ts';

/** The scale of the bodies, the font sizes, and the margin inside a card. */
export interface Sizes {
  readonly body: number;
  readonly value: number;
  readonly name: number;
  readonly message: number;
  readonly margin: number;
}

export interface Member extends Profile {
  readonly participant: number;
  /** Its messages to itself. */
  readonly work: readonly Link[];
}

/** Where the body stands: at the left of the name and the values, at the left of only the name, or above both. */
export type Form = 'side' | 'corner' | 'top';

/** Its places are measured from its top left corner. */
export interface Card extends Size {
  readonly member: Member;
  readonly form: Form;
  readonly sizes: Sizes;
  readonly foot: Spot;
  readonly scale: number;
  /** How far the body rises above the plate's back edge. The height includes it. */
  readonly rise: number;
  readonly name: Lines;
  /** The name, the role and the status, and the width at which they wrap. */
  readonly head: Flow & Spot & { readonly room: number };
  /** One for each slot. `next` is the x of whatever follows it in its line. */
  readonly cells: readonly (Cell & Spot & { readonly next: number | undefined })[];
  readonly work: readonly (Pill & Spot)[];
  readonly ruler: (Ruler & Spot) | undefined;
  readonly isSplit: boolean;
}

const longestRuler = 440;
export const signGap = 5;

function headOf({ name: words, signs }: Member, room: number, size: number) {
  const usual = typeset(words, room, size, 600);
  const name = usual.isSplit || usual.lines.length > 2 ? typeset(words, room + 4, 12, 600) : usual;
  const pills = signs.map((all) => all.map((word) => pillOf(word, room)));
  const isSplit = name.isSplit || pills.flat().some(({ text }) => text.isSplit);
  return { name, isSplit, ...flow([name, ...pills.map(roomFor)], room, signGap) };
}

// A plan measures each card in several forms and sizes, which often leave its values the same room.
const rulerFor = memoized((contents: readonly Content[]) => sharedBy((width: number) => rulerOf(contents, width), 4));
const cellFor = memoized((slot: Slot) => {
  const measure = slot.own.some(({ items }) => items) ? listCell : valueCell;
  return sharedBy((measures: [room: number, size: number, column: number]) => measure(slot, ...measures), 16);
});

const shareName = (one: Slot, other: Slot): boolean => one.names.some((name) => other.names.includes(name));

/** The values and the work of each peer: like words beside the body, or one under the other. */
function cellsOf(peers: readonly Member[], form: Form, room: number, sizes: Sizes) {
  const columnOf = ({ slots }: Member): number => maxBy(slots, ({ own }) => nameOf(own[0]!.name, room).width);
  const layoutWith = (member: Member, isColumn: boolean) => {
    const { slots, work } = member;
    const column = isColumn ? columnOf(member) : 0;
    const pills = work.map(({ words, badge, message }) =>
      pillOf(`${message!.head === 'cross' ? '✕' : '↻'}\u00a0${words}`, room, 12, badge),
    );
    const rows = stack(
      [...work.keys()],
      (at) => pills[at]!.height + 2,
      (a, b) => areTogether(work[a]!, work[b]!),
    );
    const workSize = { width: widest(pills), height: rows.extent };
    const measure = (slot: Slot): Cell => cellFor(slot)([room, sizes.value, column]);
    const cells = slots.map(measure);
    const rooms = slots.map((slot) => {
      const alike = peers.flatMap((peer) =>
        peer.slots
          .filter((other) => shareName(slot, other))
          .map((other) => cellFor(other)([room, sizes.value, isColumn ? columnOf(peer) : 0])),
      );
      const tileTop = maxBy(alike, (cell) => cell.tileTop);
      return {
        width: column ? measure(slot).width : widest(alike),
        height: tileTop + maxBy(alike, (cell) => cell.height - cell.tileTop),
        drop: tileTop - measure(slot).tileTop,
      };
    });
    const flowed = flow([...rooms, workSize], column ? 0 : room, 10, sizes.margin / 2 + 1);
    const places = flowed.places.map((place, at) => ({ ...place, y: place.y + (rooms[at]?.drop ?? 0) }));
    return { cells, pills, rows, ...flowed, places };
  };
  const inLines = form === 'top' ? [] : peers.map((member) => layoutWith(member, false));
  const sharesLines = inLines.some(({ cells, places }) => places.some(({ x }, at) => x > 0 && at < cells.length));
  const hasSingles = form !== 'top' && peers.every(({ slots }) => slots.length < 2);
  // Several lists are compared item by item, so they share either one line or their left edge.
  const splitsLists = inLines.some(
    ({ cells, places }) => new Set(cells.flatMap(({ tiles }, at) => (tiles ? places[at]!.line : []))).size > 1,
  );
  if ((sharesLines || hasSingles) && !splitsLists) return inLines;
  return peers.map((member) => layoutWith(member, true));
}

/** Cards that hold a name in common are measured as one group, with their most common names first. Any other is alone. */
function peerGroupsOf(members: readonly Member[]): Member[][] {
  const allSlots = members.flatMap(({ slots }) => slots);
  const holdersOf = (slot: Slot): number => allSlots.filter((other) => shareName(slot, other)).length;
  const firstUseOf = (slot: Slot): number => allSlots.findIndex((other) => shareName(slot, other));
  const commonFirst = (a: Slot, b: Slot): number => holdersOf(b) - holdersOf(a) || firstUseOf(a) - firstUseOf(b);
  const isPeer = ({ slots }: Member): boolean => slots.some((slot) => holdersOf(slot) > 1);

  const peers = members.filter(isPeer).map((member) => ({ ...member, slots: [...member.slots].sort(commonFirst) }));
  const others = members.filter((member) => !isPeer(member)).map((member) => [member]);
  return peers.length > 0 ? [peers, ...others] : others;
}

/** The heights that the cards of a row share, so that their names and values line up. */
interface SharedHeights {
  readonly body: number;
  readonly head: number;
}

/** The y of the plate's back edge, of the name and of the values. */
function levelsOf(form: Form, body: number, head: number, held: number, margin: number, sizes: Sizes) {
  const overhang = Math.max(0, body - 44 * sizes.body);
  const gap = held && margin / 3;
  if (form === 'top') return { rise: overhang, nameY: body + 3, heldY: body + 3 + head + gap };
  const beside = form === 'side' ? head + gap + held : head;
  // The body rises only as far as it is taller than the text beside it, which then costs no height.
  const rise = clamp(body - beside - 0.7 * margin, 0, overhang);
  const nameY = rise + Math.max(0.7 * margin, (body + margin - rise - beside) / 2);
  return { rise, nameY, heldY: Math.max(nameY + head, form === 'side' ? 0 : body) + gap };
}

/** Measures the parts of the cards in one group of peers. Their bodies and names decide the room for their values. */
function partsOf(peers: readonly Member[], form: Form, limit: number, sizes: Sizes) {
  const margin = limit < 130 ? 4 : Math.min(sizes.margin, limit / 22);
  const inner = limit - 2 * margin;
  const scales = peers.map(({ body }) => Math.min(sizes.body, (form === 'top' ? inner : 0.4 * inner) / body.width));
  const bodies = peers.map(({ body }, at) => ({ width: body.width * scales[at]!, height: body.height * scales[at]! }));
  const sideIndent = widest(bodies) + margin;
  const helds = cellsOf(peers, form, form === 'side' ? inner - sideIndent : inner, sizes);
  const parts = peers.map((member, at) => {
    const body = bodies[at]!;
    const indent = { side: sideIndent, corner: body.width + margin, top: 0 }[form];
    const head = headOf(member, inner - indent, sizes.name);
    return { member, margin, inner, scale: scales[at]!, body, indent, head, held: helds[at]! };
  });
  const ofPeers = { body: tallest(bodies), head: maxBy(parts, ({ head }) => head.height), held: tallest(helds) };
  return parts.map((each) => ({ ...each, ofPeers }));
}

function cardOf(parts: ReturnType<typeof partsOf>[number], form: Form, row: SharedHeights, sizes: Sizes): Card {
  const { member, margin, inner, scale, body, indent, head, held, ofPeers } = parts;
  const heldIndent = form === 'side' ? indent : 0;
  const ruler = rulerFor(member.contents)(Math.min(inner, longestRuler));
  const width = 2 * margin + Math.max(indent + head.width, heldIndent + held.width, body.width, ruler?.width ?? 0);
  const bodyHeight = form === 'side' ? ofPeers.body : row.body;
  const headHeight = form === 'side' || held.height === 0 ? ofPeers.head : Math.max(head.height, row.head);
  const { rise, nameY, heldY } = levelsOf(form, bodyHeight, headHeight, ofPeers.held, margin, sizes);
  const startOf = (size: Size, left: number): number => (form === 'top' ? (width - size.width) / 2 : margin + left);
  const places = held.places.map((place) => plus(place, { x: startOf(held, heldIndent), y: heldY }));
  const workAt = places.at(-1)!;
  const bottom = Math.max(heldY + held.height, bodyHeight);
  const isFollowed = (at: number) => held.places[at + 1]!.x > 0 && (held.cells[at + 1] ?? held.pills[0]);
  return {
    member,
    form,
    sizes,
    scale,
    rise,
    width,
    height: bottom + (ruler ? ruler.height + 4 : 0) + 0.8 * margin,
    foot: { x: startOf(body, -1) + body.width / 2, y: bodyHeight - belowFoot * scale },
    name: head.name,
    head: { ...head, room: inner - indent, x: startOf(head, indent), y: nameY },
    cells: held.cells.map((cell, at) => ({
      ...cell,
      ...places[at]!,
      next: isFollowed(at) ? places[at + 1]!.x : undefined,
    })),
    work: held.pills.map((pill, at) => ({
      ...pill,
      x: startOf(pill, workAt.x - margin),
      y: workAt.y + 2 + held.rows.offsets[at]!,
    })),
    ruler: ruler && { ...ruler, x: (width - ruler.width) / 2, y: bottom + 4 },
    isSplit: [head, ...held.cells, ...held.pills.map(({ text }) => text)].some(({ isSplit }) => isSplit),
  };
}

/** Measures the cards of one row in the first of these forms in which nothing wraps, or else in the one that wraps least. */
export function cardsOf(members: readonly Member[], forms: readonly Form[], limit: number, sizes: Sizes): Card[] {
  const tried: Card[][] = [];
  const areSplit = (cards: readonly Card[]): boolean => cards.some(({ isSplit }) => isSplit);
  const wrapsIn = (cards: readonly Card[]): number => maxBy(cards, ({ cells }) => maxBy(cells, ({ wraps }) => wraps));
  const groups = peerGroupsOf(members);
  const placeOf = ({ member }: Card): number => members.findIndex((each) => each.participant === member.participant);
  for (const form of forms) {
    const fronts = groups.flatMap((peers) => partsOf(peers, form, limit, sizes));
    const row = {
      body: maxBy(fronts, ({ body }) => body.height),
      head: maxBy(fronts, ({ member, head }) => (member.slots.length > 0 ? head.height : 0)),
    };
    const cards = fronts.map((front) => cardOf(front, form, row, sizes)).sort((a, b) => placeOf(a) - placeOf(b));
    if (!areSplit(cards) && wrapsIn(cards) === 0) return cards;
    tried.push(cards);
  }
  return tried.sort(
    (a, b) => Number(areSplit(a)) - Number(areSplit(b)) || wrapsIn(a) - wrapsIn(b) || tallest(a) - tallest(b),
  )[0]!;
}
