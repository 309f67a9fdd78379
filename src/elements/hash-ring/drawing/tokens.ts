/** Marks the tokens of a ring that has only a few. */
import { schemeOf } from '../../../models/hash-ring/state.ts';
import { defineBody } from '../../../scene/bodies/body.ts';
import { at as placed, ball, drum } from '../../../scene/bodies/parts.ts';
import { causeLook } from '../../../scene/marks/label.ts';
import type { ArcMark, PictureBuilder, Role } from '../../../scene/picture.ts';
import { shows } from '../../../story/picture/layers.ts';
import type { RingMoment } from '../hash-ring.types.ts';
import { at, radii } from './ring.ts';

export const pin = defineBody('pin', () => [drum('dark', 0.05, 0.5), placed(0, 0.66, 0, ball('tone', 0.24))]);

/** The middle of the band, where the tokens are. */
export const tokenRadius = (radii.inner + radii.outer) / 2;

/** The arcs if they end in tokens, and there are no more than `most`. */
export const pinned = ({ state }: RingMoment, arcs: readonly ArcMark[], most: number): readonly ArcMark[] =>
  schemeOf(state).tokens && arcs[0]?.node !== '' && arcs.length <= most ? arcs : [];

/** The arcs if each of a few servers has one token. Every picture of the ring has pins for these. */
export function singlePins(moment: RingMoment, arcs: readonly ArcMark[]): readonly ArcMark[] {
  const pins = pinned(moment, arcs, 8);
  return new Set(pins.map(({ node }) => node)).size === pins.length ? pins : [];
}

/** @param node - The server that clicking it selects. */
export function drawPin(id: string, turn: number, role: Role, picture: PictureBuilder, node?: string): void {
  const place = { ...at(turn, tokenRadius), y: 0.2 };
  picture.prop({
    id: `token/${id}`,
    body: pin,
    ...place,
    size: 0.9,
    role,
    shadow: false,
    ...(node && { tap: { node } }),
  });
}

/** Stands a pin on the token of each arc. A server's first pin keeps its id while it is dragged past others. */
export function drawPins(moment: RingMoment, pins: readonly ArcMark[], picture: PictureBuilder): void {
  if (!shows(moment, 'ring')) return;
  for (const [n, { node, end, role }] of pins.entries())
    drawPin(pins.findIndex((arc) => arc.node === node) === n ? node : `${node}/${n}`, end, role, picture, node);
}

/** The callout names one of a few pins, until an arc that changed hands needs its room. */
export function namePin(moment: RingMoment, pins: readonly ArcMark[], picture: PictureBuilder): void {
  const { lastChange } = moment.state;
  const [farthest] = pins.map((arc) => ({ ...arc, ...at(arc.end, tokenRadius) })).sort((a, b) => a.z - b.z);
  if (!farthest || pins.length > 4 || (lastChange && lastChange.kind !== 'rebuild') || !shows(moment, 'ring')) return;
  const { node, x, z, role } = farthest;
  picture.label({
    id: `${node}/token`,
    at: { x, y: 0.95, z },
    text: moment.text('hash-ring.token-of', { name: moment.name(node) }),
    role,
    ...causeLook,
  });
}
