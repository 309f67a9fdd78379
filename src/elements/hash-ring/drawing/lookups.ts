/** Draws keys on their way from their hash to their owner. */
import { findKey } from '../../../models/hash-ring/lookups.ts';
import { circle, tokenAt } from '../../../models/hash-ring/ring.ts';
import type { HashRingState, Walk } from '../../../models/hash-ring/state.ts';
import { serverId, turnOf, schemeOf } from '../../../models/hash-ring/state.ts';
import type { PictureBuilder, Point } from '../../../scene/picture.ts';
import { adds, shows } from '../../../story/picture/layers.ts';
import { currentLookup } from '../hash-ring.following.ts';
import { readersWalk, restingWalk } from '../hash-ring.free-play.ts';
import type { RingMoment } from '../hash-ring.types.ts';
import { shareOf } from './flights.ts';
import type { OwnersLayout } from './owners-layout.ts';
import { topOf } from './rack-marks.ts';
import { ownerRole } from './racks.ts';
import type { RackRows } from './racks.ts';
import { at, radii } from './ring.ts';
import { tokenRadius } from './tokens.ts';
import { keyName } from '../../../story/text/node-names.ts';
import { isRenamed } from '../renamed-key.ts';

/** Outside the rail, so that a key at the end of its walk does not cover the token. */
const walkRadius = radii.plate;

/** The last lookup as a completed walk. */
export function lastWalk(moment: RingMoment): readonly Walk[] {
  const { state } = moment;
  // A replicated key stays in view when it loses its owner, to show who still holds it.
  const lookup = state.config.replicas > 1 ? state.lastLookup : currentLookup(state);
  return lookup ? [restingWalk(moment, lookup.key)] : [];
}

/** Names all the servers that hold the reader's key. Unlike a packet's label, it does not give way to others. */
export function drawAnswer(
  { state, name, text }: RingMoment,
  { key, owner }: Walk,
  place: Point,
  picture: PictureBuilder,
): void {
  const names = findKey(state, key).owners.map((number) => name(serverId(number)));
  picture.label({
    id: 'lookup/answer',
    at: place,
    text: text('hash-ring.to', { key: keyName(name, key), owner: names.join(text.comma) || text('hash-ring.nobody') }),
    role: owner ? 'ok' : 'fail',
    priority: 'answer',
    side: 'above',
    ground: 'pill',
    strong: true,
  });
}

function keyOf({ nowUs, name, text }: RingMoment, walk: Walk) {
  const id = walk.id;
  const key = keyName(name, walk.key);
  const share = shareOf(nowUs, walk);
  const owner = walk.owner === 0 ? text('hash-ring.nobody') : name(serverId(walk.owner));
  const label = share >= 1 ? text('hash-ring.to', { key, owner }) : key;
  return { id, shape: 'key', role: 'key', share, label, spoken: text('hash-ring.key-spoken', { key, owner }) } as const;
}

/** A key walks along the rail to its token or, without tokens, goes straight to its rack. */
export function drawWalk(moment: RingMoment, walk: Walk, { first }: RackRows, picture: PictureBuilder): void {
  const { places, scale } = first;
  const { id, from, to, owner } = walk;
  const own = readersWalk(moment);
  const isAnswer = walk.arrived && own?.key === walk.key;
  const key = { ...keyOf(moment, walk), ...(isAnswer && { label: '' }) };
  if (isAnswer) drawAnswer(moment, walk, { ...at(to, radii.rail), y: 0.5 }, picture);

  const role = ownerRole(owner);
  const radius = radii.rail;
  if (!schemeOf(moment.state).tokens) {
    const start = at(from, radius);
    const place = places.get(owner);
    picture.packet({
      ...key,
      path: { kind: 'line', from: start, to: place ? { ...place, z: place.z + scale } : start },
    });
    return picture.trace({ id, radius, from, to: from, role, rings: 'from' });
  }
  picture.packet({ ...key, path: { kind: 'arc', radius, from, to } });
  picture.trace({ id, radius, from, to, role, rings: 'from' });
  drawPassed(moment.state, walk, picture);
  if (key.share >= 1 && owner !== 0)
    picture.trace({ id: `${id} token`, radius: tokenRadius, from: to, to, role, rings: 'to' });
}

/** A walk with its start and its way marked, which leaves the key on its owner's rack. */
export function explainWalk(moment: RingMoment, walk: Walk, layout: OwnersLayout, picture: PictureBuilder): void {
  const racks = layout.first;
  const key = keyOf(moment, walk);
  // A phone ends at the ring's sides.
  const radius = moment.tall && adds(moment, 'full-names') ? radii.rail : walkRadius;
  const path = { kind: 'arc', radius, from: walk.from, to: walk.to } as const;
  picture.packet({ ...key, path, plain: true, label: '' });
  drawPassed(moment.state, walk, picture);
  if (!shows(moment, 'cause')) return;
  nameStart(moment, walk, layout, picture);
  drawWalked(walk, key.share, picture);
  // In several rows, the key would cover the name behind it.
  if (key.share < 1 || racks.rows > 1 || moment.state.config.replicas > 1 || !racks.places.has(walk.owner)) return;
  const top = topOf(racks, walk.owner);
  picture.prop({ id: 'walk/stored', body: 'key', ...top, z: top.z + 0.1, size: 1.1, role: 'key', shadow: false });
}

/** Marks the place where a key's walk began. */
function nameStart(
  { text, tall, name }: RingMoment,
  walk: Walk,
  { hasLargeKeys, first }: OwnersLayout,
  picture: PictureBuilder,
): void {
  const start = at(walk.from, walkRadius);
  // Outwards, where no pin stands, unless large keys take that room. A phone ends at the ring's sides.
  const [across, deep] = hasLargeKeys
    ? [0.8, 0.8]
    : [Math.min(1.22, tall ? walkRadius / Math.abs(start.x) : Infinity), 1.05];
  // At the sides it stands behind the start, away from the key.
  const isAbove = Math.abs(start.z) < 1.5 ? start.x > 0 : start.z < 0;
  picture.solid({ id: 'walk/start', shape: 'round', ...start, width: 0.36, height: 0.08, role: 'text' });
  // Racks outside the ring take that room, and the middle names the key instead.
  if (first.flanks) return;

  picture.label({
    id: 'walk/start',
    at: { x: across * start.x, y: 0.1, z: deep * start.z },
    text: text(isRenamed(name, walk.key) ? 'hash-ring.example-hash' : 'hash-ring.hash-of', {
      key: keyName(name, walk.key),
    }),
    brief: keyName(name, walk.key),
    role: 'text',
    priority: 'cause',
    side: isAbove ? 'above' : 'below',
    ground: 'plain',
    strong: true,
  });
}

/** An arrow along the part of its way that a key has walked. */
function drawWalked(walk: Walk, share: number, picture: PictureBuilder): void {
  // The arrow stops short of the key.
  const turns = (walk.to - walk.from) * share - 0.045;
  if (turns < 0.02) return;
  const points = Array.from({ length: 33 }, (_, n) => at(walk.from + (turns * n) / 32, walkRadius));
  picture.paint({ form: 'line', id: 'walk', tone: 'text', arrow: true, over: true, moves: true, points });
}

/** Hollow rings at the tokens of full servers that a key passes. */
function drawPassed(state: HashRingState, walk: Walk, picture: PictureBuilder): void {
  if (state.config.algorithm !== 'bounded') return;
  const { ring } = state.placement;
  const full = new Set(findKey(state, walk.key).full);
  const from = tokenAt(ring, walk.from * circle);
  for (let at = from; full.size > 0; at = (at + 1) % ring.owners.length) {
    const turn = turnOf(ring.positions[at]!);
    if (full.delete(ring.owners[at]!))
      picture.trace({
        id: `${walk.id} passes ${at}`,
        radius: tokenRadius,
        from: turn,
        to: turn,
        role: 'warn',
        rings: 'to',
      });
  }
}
