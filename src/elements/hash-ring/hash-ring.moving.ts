/** The ring's live marks: moving keys, algorithm-specific details and the comparison row. */
import { ranked } from '../../models/hash-ring/algorithms/rendezvous.ts';
import { findKey } from '../../models/hash-ring/lookups.ts';
import { measures } from '../../models/hash-ring/measures.ts';
import { circle, tokenAt } from '../../models/hash-ring/ring.ts';
import type { HandOver, HashRingState, Walk } from '../../models/hash-ring/state.ts';
import { serverId, turnOf, schemeOf } from '../../models/hash-ring/state.ts';
import { nodeHeight } from '../../scene/node-body.ts';
import type { Floor, PictureBuilder, Point, Role } from '../../scene/picture.ts';
import { ROLES } from '../../scene/roles.ts';
import { formatNumber } from '../../story/text/format.ts';
import { drawRacks, ownerRole, rackPlaces } from './hash-ring.racks.ts';
import type { Racks } from './hash-ring.racks.ts';
import { drawMoved } from './hash-ring.moved.ts';
import { at, drawRing, radii } from './hash-ring.picture.ts';
import { follows, isSparse, shows } from '../../story/picture/layers.ts';
import { drawBins } from './hash-ring.bins.ts';
import {
  drawLargeKeys,
  drawTaken,
  drawWalked,
  mostLargeKeys,
  showsCause,
  slicesIn,
  walkRadius,
} from './hash-ring.causes.ts';
import { shareOf } from './hash-ring.flights.ts';
import { currentLookup } from './hash-ring.following.ts';
import { drawTokens } from './hash-ring.tokens.ts';
import type { RingMoment } from './hash-ring.types.ts';

function drawWalk(moment: RingMoment, walk: Walk, places: Racks, picture: PictureBuilder): void {
  const { state, nowUs, name, text } = moment;
  const share = shareOf(nowUs, walk);
  const arrived = share >= 1;
  const owner = walk.owner === 0 ? text('hash-ring.nobody') : name(serverId(walk.owner));
  const place = places.places.get(walk.owner);
  const hops = !schemeOf(state).tokens;
  const foot = place ? { x: place.x, z: place.z + places.scale } : at(walk.from, radii.rail);
  const isFollowed = showsCause(moment) && follows(moment) && walk.key === (state.walks.at(-1) ?? walk).key;
  picture.packet({
    id: walk.id,
    shape: 'key',
    role: 'key',
    share,
    path: hops
      ? { kind: 'line', from: at(walk.from, radii.rail), to: foot }
      : { kind: 'arc', radius: isFollowed ? walkRadius : radii.rail, from: walk.from, to: walk.to },
    plain: isFollowed,
    label: isFollowed ? '' : arrived ? text('hash-ring.to', { key: walk.key, owner }) : walk.key,
    spoken: text('hash-ring.key-spoken', { key: walk.key, owner }),
  });
  if (isFollowed) {
    drawWalked(moment, walk, share, picture);
    if (arrived && place) {
      const top = { ...topOf(picture, walk.owner), z: place.z + 0.1 };
      picture.prop({ id: 'walk/stored', body: 'key', ...top, size: 1.1, role: 'key', shadow: false });
    }
    return drawPassed(state, walk, picture);
  }
  if (hops) {
    picture.trace({
      id: walk.id,
      radius: radii.rail,
      from: walk.from,
      to: walk.from,
      role: ownerRole(walk.owner),
      rings: 'from',
    });
    return;
  }
  picture.trace({
    id: walk.id,
    radius: radii.rail,
    from: walk.from,
    to: walk.to,
    role: ownerRole(walk.owner),
    rings: 'from',
  });
  drawPassed(state, walk, picture);
  if (arrived && walk.owner !== 0)
    picture.trace({
      id: `${walk.id} token`,
      radius: (radii.inner + radii.outer) / 2,
      from: walk.to,
      to: walk.to,
      role: ownerRole(walk.owner),
      rings: 'to',
    });
}

/** The last lookup as a completed walk. */
function lastWalk({ state }: RingMoment): readonly Walk[] {
  const lookup = currentLookup(state);
  if (!lookup) return [];
  const { key, position: from, token, owners } = lookup;
  const to = token === null ? from : token < from ? token + 1 : token;
  return [
    {
      id: 'last',
      key,
      from,
      to,
      owner: Number(owners[0]!.slice(1)),
      startUs: -1,
      endUs: 0,
      forgetUs: Infinity,
      arrived: true,
    },
  ];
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
        radius: (radii.inner + radii.outer) / 2,
        from: turn,
        to: turn,
        role: 'warn',
        rings: 'to',
      });
  }
}

/** Rendezvous: each server's score for the current key, with the winner in its own colour. */
function drawScores({ state, nowUs, tall, text: { tag } }: RingMoment, places: Racks, picture: PictureBuilder): void {
  const walk = state.walks.filter(({ forgetUs }) => nowUs < forgetUs).at(-1);
  if (!walk || state.config.algorithm !== 'rendezvous' || state.servers.length > 12) return;
  ranked(state.placement.members, walk.key).forEach(({ number, score }, rank) => {
    const place = places.places.get(number)!;
    const role = rank === 0 ? ownerRole(number) : 'muted';
    picture.link({
      id: `score ${number}`,
      from: at(walk.from, radii.rail),
      to: place,
      state: rank === 0 ? 'live' : 'idle',
      role,
      trim: 0.2,
      road: 0,
    });
    // Phones only have room for the highest score.
    if (!tall || rank === 0)
      picture.label({
        id: `score ${number}`,
        at: topOf(picture, number),
        node: serverId(number),
        text: formatNumber(score, tag, 3),
        role,
        priority: rank === 0 ? 28 : 18,
        side: 'above',
        ground: 'pill',
      });
  });
}

function circleRack(id: string, at: Floor, { scale }: Racks, role: Role, picture: PictureBuilder): void {
  picture.paint({ form: 'ring', id, at, tone: ROLES[role].line, radius: 0.85 * scale, width: 0.05 });
}

/** Circles the rack of each server that holds a replica of the last key to arrive. */
function drawReplicas({ state, nowUs }: RingMoment, places: Racks, picture: PictureBuilder): void {
  const arrived = state.walks.filter(({ endUs }) => endUs <= nowUs).at(-1);
  if (!arrived || state.config.replicas < 2 || state.lastLookup?.key !== arrived.key) return;
  for (const id of state.lastLookup.owners) {
    const number = Number(id.slice(1));
    const place = places.places.get(number);
    if (place) circleRack(`replica ${id}`, place, places, ownerRole(number), picture);
  }
}

/** Draws keys moving from their old owner's rack to their new owner's. */
function drawHandOvers(
  moment: RingMoment,
  under: string,
  handOvers: readonly HandOver[],
  { places, scale }: Racks,
  picture: PictureBuilder,
): void {
  const { state, nowUs, text } = moment;
  for (const { key, from, to, startUs, endUs } of handOvers) {
    if (nowUs < startUs || nowUs >= endUs) continue;
    const target = places.get(to);
    if (!target) continue;
    // Offset keys on the same path so that they stay distinguishable.
    const front = scale * (0.7 + 0.1 * (key % 4));
    const source = places.get(from) ?? at(turnOf(state.placement.positions[key]!), radii.rail);
    picture.packet({
      id: `${under}${key}`,
      shape: 'ball',
      body: 'key',
      scale: isSparse(moment) ? 0.9 : 0.55,
      plain: true,
      role: ownerRole(to),
      share: shareOf(nowUs, { startUs, endUs }),
      path: { kind: 'line', from: { x: source.x, z: source.z + front }, to: { x: target.x, z: target.z + front } },
      spoken: text('hash-ring.moves-spoken', { key: state.placement.keys.names[key]! }),
    });
  }
}

/** The top of a server's rack, which has been drawn. */
function topOf(picture: PictureBuilder, number: number): Point {
  const node = picture.picture().nodes.find(({ id }) => id === serverId(number))!;
  return { x: node.x, y: nodeHeight(node), z: node.z };
}

/** Bounded loads: circles and labels the rack of each full server. */
function drawFull({ state, text, tall }: RingMoment, places: Racks, picture: PictureBuilder): void {
  if (state.servers.length > 24) return;
  const { keys } = measures(state);
  state.placement.members.forEach(({ number }, n) => {
    const room = state.placement.room[n];
    if (room === undefined || room === 0 || (keys.get(number) ?? 0) < room) return;
    const place = places.places.get(number)!;
    circleRack(`full ${number}`, place, places, 'warn', picture);
    if (!tall)
      picture.label({
        id: `full ${number}`,
        at: topOf(picture, number),
        node: serverId(number),
        text: text('hash-ring.full'),
        role: 'warn',
        priority: 18,
        side: 'above',
        ground: 'pill',
      });
  });
}

/** Draws the comparison row, and labels both rows with their algorithm and the number of keys it moved. */
function drawCompared(moment: RingMoment, first: Racks, second: Racks, picture: PictureBuilder): void {
  const {
    state: {
      config: { algorithm, compare },
      lastMove,
      lastCompared,
      lastChange,
    },
    text,
  } = moment;
  if (compare === 'none') return;
  drawRacks(moment, second, picture, compare);
  for (const [rows, name, ledger] of [
    [first, algorithm, lastMove],
    [second, compare, lastCompared],
  ] as const) {
    const [left] = rows.places.values();
    if (!left) continue;
    const y = Math.max(...picture.picture().nodes.map((node) => (node.z === left.z ? nodeHeight(node) : 0)));
    const moved =
      ledger && lastChange?.kind !== 'rebuild' ? { badge: text('hash-ring.moved-short', { count: ledger.count }) } : {};
    picture.label({
      id: `row ${rows === first ? 1 : 2}`,
      text: text(`hash-ring.row-${name}`),
      ...moved,
      role: 'text',
      priority: 22,
      at: { x: 0, y, z: left.z },
      side: 'above',
      ground: 'pill',
      small: true,
    });
  }
}

/** Draws the ring's current state. */
export function draw(moment: RingMoment, picture: PictureBuilder): void {
  if (!shows(moment, 'ring')) return drawBins(moment, picture);
  const hasLargeKeys =
    showsCause(moment) && shows(moment, 'keys') && moment.state.placement.owners.length <= mostLargeKeys;
  drawRing(moment, picture, hasLargeKeys, slicesIn(moment));
  if (hasLargeKeys) drawLargeKeys(moment, picture);
  drawTokens(moment, picture);
  const { state, nowUs } = moment;
  const { first, second } = rackPlaces(state);
  drawFull(moment, first, picture);
  if (showsCause(moment)) drawTaken(moment, picture, hasLargeKeys);
  if (second) drawCompared(moment, first, second, picture);
  else {
    // The count gives way to the name of an arc that changed hands.
    const isBackTaken = picture.picture().labels.some(({ id, at: { z } }) => id === 'taken' && z < 0);
    // Large keys can be counted by eye.
    if (!isBackTaken || !hasLargeKeys)
      drawMoved(moment, picture, state.servers.length > 6 ? radii.plate + 0.6 : isBackTaken ? 2.05 : -2.05);
  }
  const walks = state.walks.filter(({ forgetUs }) => nowUs < forgetUs);
  for (const walk of walks.length === 0 && follows(moment) ? lastWalk(moment) : walks)
    drawWalk(moment, walk, first, picture);
  drawScores(moment, first, picture);
  drawReplicas(moment, first, picture);
  if (!shows(moment, 'keys')) return;
  drawHandOvers(moment, 'h', state.handOvers, first, picture);
  if (second) drawHandOvers(moment, 'c', state.comparedHandOvers, second, picture);
}
