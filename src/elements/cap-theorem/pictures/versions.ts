import { keyShown } from '../../../models/cap-theorem/service.ts';
import { keepsSiblings } from '../../../models/cap-theorem/state.ts';
import type { Version } from '../../../models/cap-theorem/version.ts';
import { compareClocks } from '../../../models/kernel/vector-clock.ts';
import { defineBody } from '../../../scene/bodies/body.ts';
import type { BodyName } from '../../../scene/bodies/body.ts';
import { at, layers, leaning, rect, text as textOn } from '../../../scene/bodies/parts.ts';
import type { Floor, PictureBuilder } from '../../../scene/picture.ts';
import type { CapMoment } from '../cap-theorem.types.ts';
import { placeOf } from '../drawing/layout.ts';
import type { CapPicture } from '../drawing/layout.ts';
import { BACK, cardWidth, drawRow, FRONT, onTable, rowLayout, rowOmits, shortened, widthOf } from '../drawing/row.ts';
import type { RowLayout } from '../drawing/row.ts';
import { valueName } from '../../../story/text/node-names.ts';

/** The generations that fit on the table. */
const ROWS = 4;
/** The height of a line on a card. */
const LINE = 0.43;

/** The depth of floor that a card hides, for each unit of its height. */
const HIDDEN = 1.85;

/** A mark has one text, which is `y` above the middle. So a card with two lines is two marks in one place. */
function cardOf(...sizes: [width: number, height: number, room: number, y: number]): BodyName {
  const [width, height, room, y] = sizes.map((size) => Math.round(50 * size) / 50) as typeof sizes;
  return defineBody(`version-${width}-${height}-${room}-${y}`, () => {
    const face = layers(rect('paper', width - 0.1, height - 0.1), at(0, y, 0, textOn(room)));
    return leaning(at(0, height / 2, 0, [rect('tone', width, height, 0.06), at(0, 0, 0.03, face)]));
  });
}

const isBefore = (one: Version, other: Version): boolean => compareClocks(one.clock, other.clock) === 'before';

/** The row of each version that fits: below those that it has seen, and below the earlier ones in its column. */
function rowsOf(all: readonly Version[]): ReadonlyMap<Version, number> {
  const rows = new Map<Version, number>();
  for (const version of all) {
    const above = [...rows].filter(([other]) => other.node === version.node || isBefore(other, version));
    rows.set(version, Math.max(0, ...above.map(([, row]) => row + 1)));
  }
  const first = Math.max(ROWS - 1, ...rows.values()) - (ROWS - 1);
  // A version that nothing has replaced stays, however far another branch has grown.
  const stays = (version: Version): boolean =>
    !all.slice(all.indexOf(version) + 1).some((later) => later.node === version.node || isBefore(version, later));
  return new Map(
    [...rows].flatMap(([version, row]) =>
      row >= first || stays(version) ? [[version, Math.max(0, row - first)]] : [],
    ),
  );
}

const vectorOf = ({ state }: CapMoment, { clock }: Version): string =>
  `[${[...state.replicas.keys()].map((id) => clock.get(id) ?? 0).join(',')}]`;

/**
 * An arrow between the middles of two cards, around the others. Branches part beside their parent, and join beside
 * their child. `half` is half of the floor that a card covers.
 */
function arrowOf(from: Floor, to: Floor, cards: readonly Floor[], half: Floor, isJoin: boolean): Floor[] {
  const foot = { ...from, z: from.z + half.z };
  const top = { ...to, z: to.z - half.z };
  const side = Math.sign(to.x - from.x) * (half.x + 0.05);
  if (side === 0) return [foot, top];
  const parting = [{ ...from, x: from.x + side }, { x: to.x, z: from.z }, top];
  const joining = [foot, { x: from.x, z: to.z }, { ...to, x: to.x - side }];
  const meetsCard = (a: Floor, b: Floor): boolean =>
    cards.some(({ x, z }) => (x - a.x) * (x - b.x) <= 0 && (z - a.z) * (z - b.z) <= 0);
  const ways = isJoin ? [joining, parting] : [parting, joining];
  return ways.find(([a, b, c]) => !meetsCard(a!, b!) && !meetsCard(b!, c!)) ?? [foot, top];
}

function drawHistory(
  moment: CapMoment,
  layout: RowLayout,
  rows: ReadonlyMap<Version, number>,
  picture: PictureBuilder,
): void {
  const all = [...rows.keys()];
  const inLine = (version: Version): string => `${valueName(moment.name, version.value)} ${vectorOf(moment, version)}`;
  const { pitch } = layout;
  const isStacked = all.map(inLine).some((line) => shortened(line, pitch) !== line);
  const linesOf = (version: Version): string[] =>
    isStacked
      ? [vectorOf(moment, version), shortened(valueName(moment.name, version.value), pitch)]
      : [inLine(version)];
  const width = cardWidth(pitch, all.flatMap(linesOf));
  const height = isStacked ? 2 * LINE + 0.06 : 0.64;
  const first = BACK + HIDDEN * height + 0.2;
  const last = FRONT - 0.2;
  const footOf = (version: Version) => ({
    x: placeOf(layout, version.node).x,
    z: first + ((last - first) * rows.get(version)!) / Math.max(2.5, ...rows.values()),
  });
  const half = { x: width / 2, z: (HIDDEN * height) / 2 };
  const middleOf = (version: Version): Floor => ({ ...footOf(version), z: footOf(version).z - half.z });
  for (const version of all) {
    const id = `version-${version.writes[0]}-${version.node}`;
    const foot = footOf(version);
    const role = all.some((other) => isBefore(version, other)) ? 'idle' : 'replica';
    for (const [line, text] of linesOf(version).entries()) {
      // Text grows to fill its room, and two large lines would collide.
      const room = Math.min(width, isStacked ? 1.12 * widthOf(text) + 0.03 : width);
      const body = cardOf(width, height, room, isStacked ? (line - 0.5) * LINE : 0);
      picture.prop({ id: `${id}/line-${line}`, body, ...foot, role, text, shadow: false });
    }
    const seen = all.filter((other) => isBefore(other, version));
    const parents = seen.filter((one) => !seen.some((other) => isBefore(one, other)));
    for (const parent of parents) {
      const points = arrowOf(middleOf(parent), middleOf(version), all.map(middleOf), half, parents.length > 1);
      const look = { tone: 'text', arrow: true } as const;
      picture.paint({ form: 'line', id: `${id}/from-${parent.writes[0]}-${parent.node}`, points, ...look });
    }
  }
}

/** Each version with its vector clock, under the replica that made it. Arrows lead to the versions that replace it. */
export const versions: CapPicture = {
  omits: rowOmits,
  isCropped: true,
  limit: {
    fits: ({ state }) => keepsSiblings(state) && state.replicas.size <= 4,
    text: 'cap-theorem.limit.versions',
    otherwise: 'partition',
  },
  draw(moment, picture) {
    const { state, text, name } = moment;
    const layout = rowLayout(moment);
    const rows = rowsOf(state.journal.versions.get(keyShown(state)) ?? []);
    const columnOf = (id: string) =>
      [...rows.keys()]
        .filter(({ node }) => node === id)
        .map((version) =>
          text('cap-theorem.vector.made', {
            value: valueName(moment.name, version.value),
            vector: vectorOf(moment, version),
          }),
        );
    drawRow(moment, layout, columnOf, picture);
    drawHistory(moment, layout, rows, picture);
    const brief = `[${[...state.replicas.keys()].map((id) => name(id)).join(', ')}]`;
    const words = { text: text('cap-theorem.vector.order', { names: brief }), brief };
    picture.label({ ...onTable, id: 'order', at: { x: 0, y: -0.55, z: FRONT }, ...words, sure: false });
    return layout;
  },
};
