/** Marks the tokens of a ring that has only a few. */
import { schemeOf } from '../../models/hash-ring/state.ts';
import { defineBody } from '../../scene/bodies/body.ts';
import { at as placed, ball, drum } from '../../scene/bodies/parts.ts';
import type { PictureBuilder } from '../../scene/picture.ts';
import { follows, isSparse } from '../../story/picture/layers.ts';
import { arcs, at, radii } from './hash-ring.picture.ts';
import type { RingMoment } from './hash-ring.types.ts';

const pin = defineBody('pin', () => [drum('dark', 0.05, 0.5), placed(0, 0.66, 0, ball('tone', 0.24))]);

const radius = (radii.inner + radii.outer) / 2;

/** Whether there are only a few servers with one token each or, in a pared-down picture, only a few tokens. */
export function hasPins(moment: RingMoment): boolean {
  const all = arcs(moment);
  if (!schemeOf(moment.state).tokens || all[0]?.node === '') return false;
  if (isSparse(moment) && all.length <= 12) return true;
  return all.length <= 8 && new Set(all.map(({ node }) => node)).size === all.length;
}

/** A grey pin, where a server that has gone had a token. */
export function drawGonePin(turn: number, picture: PictureBuilder): void {
  picture.prop({
    id: `token/gone/${turn}`,
    body: pin,
    ...at(turn, radius),
    y: 0.2,
    size: 1.1,
    role: 'idle',
    shadow: false,
  });
}

/** Stands a pin on each token. The callout names one. */
export function drawTokens(moment: RingMoment, picture: PictureBuilder): void {
  if (!hasPins(moment)) return;
  const all = arcs(moment);
  for (const [n, { node, end, role }] of all.entries()) {
    const place = at(end, radius);
    // A server's first pin keeps its id while it is dragged past others.
    const isFirst = all.findIndex((arc) => arc.node === node) === n;
    picture.prop({
      id: isFirst ? `token/${node}` : `token/${node}/${n}`,
      body: pin,
      ...place,
      y: 0.2,
      size: 1.1,
      role,
      shadow: false,
    });
  }
  // A followed key, or an arc that changed hands, has the callout's room.
  const { lastChange } = moment.state;
  if (!isSparse(moment) || follows(moment) || (lastChange && lastChange.kind !== 'rebuild') || all.length > 4) return;
  const [farthest] = all.map((arc) => ({ ...arc, ...at(arc.end, radius) })).sort((a, b) => a.z - b.z);
  const { node, x, z, letter, role } = farthest!;
  picture.label({
    id: `${node}/token`,
    at: { x, y: 1.1, z },
    text: moment.text('hash-ring.token', { name: letter }),
    role,
    priority: 50,
    side: 'above',
    ground: 'pill',
    strong: true,
  });
}
