/** Draws the things that a node's label names: its items and its clock. */
import type { Member } from '../../../models/protocol/state.ts';
import { bodyOf, defineBody, hasBody } from '../../../scene/bodies/body.ts';
import type { BodyName } from '../../../scene/bodies/body.ts';
import { card } from '../../../scene/bodies/cargo.ts';
import { at as moved } from '../../../scene/bodies/parts.ts';
import { dial, timeOfDay, turnFor } from '../../../scene/kits/dial.ts';
import { fitted, textWidth } from '../../../scene/layout/widths.ts';
import type { Floor, NodeMark, PictureBuilder } from '../../../scene/picture.ts';
import { withNames } from '../../../story/text/node-names.ts';
import { colorRoles } from '../appearance.ts';
import type { ProtocolMoment } from '../appearance.ts';
import { fontOf, pxOf, unit } from './layout.ts';
import type { Layout } from './layout.ts';
import { writeOn } from './write-on.ts';

/** Between two items, in px. */
const gap = 8;

/** On a large stage, a caption must not outgrow the name under it. */
const forCaptions = (layout: Layout): Layout => ({
  ...layout,
  zoom: Math.min(layout.zoom, Math.max(1.3, (8.7 * layout.zoom) / fontOf(layout))),
});

/** The last items that fit, in a row whose captions end at `front`. Returns the width of the row, in px. */
export function drawItems(
  { name }: ProtocolMoment,
  layout: Layout,
  { id, up, label: { items = [] } }: Member,
  front: Floor,
  picture: PictureBuilder,
): number {
  const { scale, width } = layout;
  const font = fontOf(layout);
  // Items shrink before any is left out.
  const fitting =
    ((width - gap * items.length) * unit.x) / items.reduce((sum, { body }) => sum + bodyOf(body).width, 0);
  // A card is there to be read, so it grows if it has the row to itself.
  const largest = items.length === 1 && items[0]!.body === 'card' ? 1.25 : 0.85;
  // They stay under the sign of a crash.
  const size = Math.max(0.8, Math.min((up ? largest : 0.6) * scale, fitting - 0.01));
  const slotsWith = (margin: number) =>
    items.map((item) => {
      const caption = fitted(withNames(item.caption, name), font, 600, width - gap);
      const ownPx = (bodyOf(item.body).width * size) / unit.x;
      return { ...item, caption, px: Math.max(ownPx, textWidth(caption, font, 600) + margin) + gap };
    });
  // Captions move closer together before any item is left out.
  const fits = (margin: number): boolean => slotsWith(margin).reduce((sum, { px }) => sum + px, 0) <= width;
  const slots = slotsWith([10, 4].find(fits) ?? 0);
  const widthFrom = (first: number): number => slots.slice(first).reduce((sum, { px }) => sum + px, 0);
  let first = 0;
  while (first < slots.length - 1 && widthFrom(first) > width) first++;
  const row = widthFrom(first);
  const z = front.z - (pxOf.caption + 2) * unit.z;
  const xOf = (px: number): number => front.x + (px - row / 2) * unit.x;
  if (first > 0) writeOn(picture, layout, `${id}/earlier-items`, { x: xOf(-5), z: z - 0.5 }, '…', 'muted', 600);
  slots.forEach(({ body, text, caption, color, px }, at) => {
    if (at < first) return;
    const x = xOf(row - widthFrom(at) + px / 2);
    // What a crashed node still has is on its disk, so a colour that the author chose stays.
    const role = up || color ? colorRoles[color ?? 'blue'] : 'idle';
    // A box is so tall that it would cover its node, and a deep item would cover its caption.
    const own = body === 'outbox' ? 0.52 * size : size;
    const foot = { x, z: z - (body === 'outbox' || body === 'mug' ? 0.4 * own * bodyOf(body).depth : 0) };
    picture.prop({ id: `${id}/item-${at}`, node: id, body, size: own, ...foot, role, text: withNames(text, name) });
    const ink = color && color !== 'gray' ? role : up && !color ? 'text' : 'muted';
    const under = { x, z: front.z - (pxOf.caption / 2 - 2) * unit.z };
    writeOn(picture, forCaptions(layout), `${id}/item-${at}/caption`, under, caption, ink, 600);
  });
  return row;
}

/** A dial with a card for its reading beside it. */
function withCard(face: BodyName): BodyName {
  const name = `${face}-read`;
  if (hasBody(name)) return name;
  return defineBody(name, () => [moved(0.45, 0.14, -0.05, card(1.55)), moved(-0.73, 0, 0.05, bodyOf(face).parts)]);
}

/** A dial that shows how far a node's clock is from the true time, with its reading if there is room. */
export function clockOf(
  { state, nowUs }: ProtocolMoment,
  { width }: Layout,
  { skewUs = 0, label }: Member,
): NodeMark['carries'] {
  const worstUs = Math.max(...[...state.members.values()].map((each) => Math.abs(each.skewUs ?? 0)));
  const shownMs = (nowUs + skewUs) / 1000;
  const face = dial(shownMs, nowUs / 1000, turnFor(worstUs / 1000));
  // Items may carry times of their own, which a running reading would be confused with.
  if (width < 140 || label.items) return { body: face, size: width < 140 ? 0.85 : 1.05 };
  return { body: withCard(face), size: 0.85, role: skewUs === 0 ? 'idle' : 'fail', text: timeOfDay(shownMs) };
}
