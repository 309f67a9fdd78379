/** Why a key belongs where it does, in a close view of the ring: its walk, and the arcs that changed hands. */
import type { Ring } from '../../models/hash-ring/ring.ts';
import { circle, tokenAt } from '../../models/hash-ring/ring.ts';
import { schemeOf, serverId, turnOf } from '../../models/hash-ring/state.ts';
import type { HashRingState, Walk } from '../../models/hash-ring/state.ts';
import type { PictureBuilder } from '../../scene/picture.ts';
import { signOf } from '../../scene/layout/names.ts';
import { ROLES } from '../../scene/roles.ts';
import { isSparse, shows } from '../../story/picture/layers.ts';
import { flightsOf, placementReplaced } from './hash-ring.flights.ts';
import { at, radii } from './hash-ring.picture.ts';
import { ownerRole, RunMemo } from './hash-ring.racks.ts';
import { drawGonePin, hasPins } from './hash-ring.tokens.ts';
import type { RingMoment } from './hash-ring.types.ts';

/** With more tokens, the arcs that changed hands are too thin to see. */
const mostTokens = 256;

/** Outside the rail, so that a key at the end of its walk does not cover the token. */
export const walkRadius = radii.plate;

/** With more keys, they are dots. */
export const mostLargeKeys = 16;

export const showsCause = (moment: RingMoment): boolean =>
  isSparse(moment) && shows(moment, 'cause') && schemeOf(moment.state).tokens;

/** Names the place where a key's walk began, and draws an arrow along the part that it has walked. */
export function drawWalked({ text }: RingMoment, walk: Walk, share: number, picture: PictureBuilder): void {
  const start = at(walk.from, walkRadius);
  picture.solid({ id: 'walk/start', shape: 'round', ...start, width: 0.36, height: 0.08, role: 'text' });
  picture.label({
    id: 'walk/start',
    // Outwards, where no pin stands.
    at: { x: 1.22 * start.x, y: 0.1, z: 1.05 * start.z },
    text: text('hash-ring.hash-of', { key: walk.key }),
    role: 'text',
    priority: 40,
    side: start.z < 0 ? 'above' : 'below',
    ground: 'plain',
    strong: true,
  });
  // The arrow stops short of the key.
  const turns = (walk.to - walk.from) * share - 0.045;
  if (turns < 0.02) return;
  const points = Array.from({ length: 33 }, (_, n) => at(walk.from + (turns * n) / 32, walkRadius));
  picture.paint({ form: 'line', id: 'walk', tone: 'text', width: 0.1, arrow: true, over: true, moves: true, points });
}

/**
 * Stands each key outside the ring, tied to its place. After a change, the keys that stay are faded.
 * They keep their old server's colour until they have arrived.
 */
export function drawLargeKeys(moment: RingMoment, picture: PictureBuilder): void {
  const { state, nowUs } = moment;
  const { positions, owners } = state.placement;
  const origins = new Map(flightsOf(state).flatMap(({ key, from, endUs }) => (nowUs < endUs ? [[key, from]] : [])));
  const moved = new Set(state.handOvers.map(({ key }) => key));
  const keys = [...positions.keys()].sort((a, b) => positions[a]! - positions[b]!);
  const turns = keys.map((key) => turnOf(positions[key]!));
  const size = keys.length > 8 ? 0.75 : 0.95;
  fannedOut(turns, keyGap * size).forEach((turn, n) => {
    const key = keys[n]!;
    const role = ownerRole(origins.get(key) || owners[key]!);
    // A key needs more room in front of the ring, and behind the pins on its tokens.
    const { z } = at(turn, 1);
    const place = at(turn, radii.rail + 0.6 + (z > 0 ? 0.25 * z : hasPins(moment) ? 0.55 * z * z : 0));
    const opacity = moved.size > 0 && !moved.has(key) ? 0.7 : 1;
    const points = [at(turns[n]!, radii.outer), place];
    picture.paint({ form: 'line', id: `key/${key}/stem`, tone: ROLES[role].line, width: 0.05, opacity, points });
    picture.prop({ id: `key/${key}`, body: 'key', ...place, size, role, opacity, shadow: false });
  });
}

/** The least distance between keys of size 1, in turns. */
const keyGap = 0.05;

/** Pushes sorted turns apart, so that neighbouring keys do not cover each other. */
function fannedOut(sorted: readonly number[], gap: number): number[] {
  const turns = [...sorted];
  for (let round = 0; round < 40; round += 1)
    turns.forEach((turn, n) => {
      const next = (n + 1) % turns.length;
      const push = Math.max(0, gap - (turns[next]! + (next === 0 ? 1 : 0) - turn)) / 2;
      turns[n]! -= push;
      turns[next]! += push;
    });
  return turns;
}

interface Taken {
  readonly from: number;
  to: number;
  readonly server: number;
  readonly heir: number;
}

/** The arcs, in turns, whose owner differs between two rings, each with its earlier owner. */
function takenArcs(before: Ring, after: Ring): Taken[] {
  const ends = [...new Set([...before.positions, ...after.positions])].sort((a, b) => a - b);
  const taken: Taken[] = [];
  ends.forEach((end, n) => {
    const [server, heir = 0] = [before, after].map((ring) => ring.owners[tokenAt(ring, end)]);
    if (server === undefined || server === heir) return;
    const [from, last] = [n === 0 ? turnOf(ends.at(-1)!) - 1 : turnOf(ends[n - 1]!), taken.at(-1)];
    if (last?.server === server && last.heir === heir && last.to === from) last.to = turnOf(end);
    else taken.push({ from, to: turnOf(end), server, heir });
  });
  return taken;
}

const takenMade = new RunMemo<readonly Taken[]>();

function takenIn(state: HashRingState): readonly Taken[] {
  const { placement, config } = state;
  const before = config.algorithm === 'ring' && placementReplaced(state);
  if (!before || before.ring.owners.length > mostTokens) return [];
  return takenMade.for(state, [before, placement], () => takenArcs(before.ring, placement.ring));
}

/** The arcs that get their heir's name, because several would melt into the rest of the ring. */
export const slicesIn = (moment: RingMoment): readonly Taken[] =>
  showsCause(moment) && hasPins(moment) && takenIn(moment.state).length > 1 ? takenIn(moment.state) : [];

/** With more, the names of arcs would crowd the ring. */
const mostNamed = 3;

/** Lines each arc that changed hands with its earlier owner's colour, and names the longest. */
export function drawTaken(moment: RingMoment, picture: PictureBuilder, hasLargeKeys: boolean): void {
  const { state, name, text } = moment;
  const { lastChange } = state;
  const taken = takenIn(state);
  // Pale enough for the keys on it to show.
  // Large keys need the outside.
  const [radius, opacity] = [
    hasLargeKeys ? radii.inner - 0.2 : radii.rail,
    shows(moment, 'keys') && !hasLargeKeys ? 0.45 : 1,
  ];
  for (const { from, to, server } of taken) {
    const tone = ROLES[ownerRole(server)].body;
    picture.paint({ form: 'ring', id: `taken/${to}`, at: { x: 0, z: 0 }, radius, width: 0.4, from, to, tone, opacity });
  }
  for (const { from, to, server, heir } of slicesIn(moment)) {
    const middle = { ...at((from + to) / 2, (radii.inner + radii.outer) / 2), y: 0.21 };
    picture.label({
      id: `taken/${to}/heir`,
      at: middle,
      text: signOf(name(serverId(heir))),
      role: ownerRole(heir),
      priority: 30,
      side: 'centre',
      ground: 'disc',
      strong: true,
      small: true,
      sure: true,
    });
    const { ring } = state.placement;
    if (ring.owners.includes(server)) continue;
    drawGonePin(to, picture);
    const turns = (turnOf(ring.positions[tokenAt(ring, to * circle)]!) - to + 1) % 1;
    const points = Array.from({ length: 17 }, (_, n) => at(to + (turns * n) / 16, radii.rail));
    picture.paint({ form: 'line', id: `taken/${to}/next`, tone: 'text', width: 0.08, arrow: true, over: true, points });
  }
  const nameOf = (server: number): string =>
    (server === lastChange?.server && lastChange.name) || name(serverId(server));
  const longest = [...taken].sort((a, b) => b.to - b.from - (a.to - a.from)).slice(0, mostNamed);
  longest.forEach(({ from, to, server, heir }, n) => {
    const turn = (from + to) / 2;
    // Inside the ring there is room only at the front and the back, and only one arc can be meant.
    const isInside = taken.length === 1 && Math.abs(at(turn, 1).z) > 0.55;
    const { x, z } = at(turn, radii.plate + (taken.length === 1 ? 0.7 : 0.3));
    const place = isInside
      ? {
          x: (hasLargeKeys ? 0.2 : 0.3) * x,
          z: Math.sign(z) * (radii.inner - (hasLargeKeys ? 0.95 : 0.55) - 0.1 * Math.abs(x)),
        }
      : { x, z };
    picture.label({
      id: n === 0 ? 'taken' : `taken/name-${n}`,
      at: { ...place, y: 0 },
      text:
        taken.length === 1 || slicesIn(moment).length > 0
          ? text('hash-ring.was', { name: nameOf(server) })
          : text('hash-ring.to', { key: nameOf(server), owner: nameOf(heir) }),
      role: ownerRole(server),
      priority: 40 - n,
      side: isInside ? 'centre' : z > 0 && taken.length > 1 ? 'below' : 'above',
      ground: 'plain',
      strong: true,
    });
  });
}
