/** Draws a few keys at full size. */
import { turnOf } from '../../../models/hash-ring/state.ts';
import type { PictureBuilder } from '../../../scene/picture.ts';
import { ROLES } from '../../../scene/roles.ts';
import { includes, shows } from '../../../story/picture/layers.ts';
import type { RingMoment } from '../hash-ring.types.ts';
import { flightsOf } from './flights.ts';
import type { OwnersLayout } from './owners-layout.ts';
import { ownerRole } from './racks.ts';
import { at, elevationOf, radii } from './ring.ts';
import { boxAround } from '../../../scene/layout/boxes.ts';
import { mostNamed, namedKeys, showsNamedKeys } from '../named-keys.ts';
import { drawKeyTags, foreshortening } from './key-tags.ts';
import type { Standing, TagRoom } from './key-tags.ts';
import { lookupOf } from './key-tap.ts';
import { countZ } from './moved.ts';
import { tokenRadius } from './tokens.ts';

interface KeyLayout extends Pick<OwnersLayout, 'pins' | 'hasLargeKeys'> {
  /** A key that the picture names in another way. */
  readonly explained?: number;
  /** The height of a line of text above the far edge. */
  readonly headline?: number;
}

function placesOf({ state, tall }: RingMoment, shown: readonly number[], { pins, hasLargeKeys }: KeyLayout) {
  const { positions } = state.placement;
  const keys = [...shown].sort((a, b) => positions[a]! - positions[b]!);
  const turns = keys.map((key) => turnOf(positions[key]!));
  const size = keys.length > 8 || !hasLargeKeys ? 0.75 : 0.95;
  return new Map(
    fannedOut(turns, keyGap * size).map((turn, n): [number, Standing] => {
      // A key needs more room in front of the ring, and behind the pins on its tokens.
      const { z } = at(turn, 1);
      // A phone ends just beyond the ring's sides.
      const gap = tall ? 0.25 + 0.35 * Math.abs(z) : 0.6;
      const place = at(turn, radii.rail + gap + (z > 0 ? 0.25 * z : pins.length > 0 ? 0.55 * z * z : 0));
      return [keys[n]!, { ...place, size }];
    }),
  );
}

/** The space around the ring, without its pins and its other text. */
function roomOf(moment: RingMoment, layout: KeyLayout, keys: TagRoom['keys']): TagRoom {
  const depth = foreshortening(elevationOf(moment));
  const taken = [
    ...layout.pins.map(({ end }) => at(end, tokenRadius)).map(({ x, z }) => boxAround(x, z * depth - 0.5, 0.55, 0.9)),
    boxAround(0, countZ(moment) * depth, 4, 0.5),
    // The position 0.
    ...(includes(moment, 'direction') ? [boxAround(0, -(radii.plate + 0.2) * depth, 0.4, 0.5)] : []),
    ...(layout.headline ? [boxAround(0, -radii.plate * depth - 0.7 * layout.headline, 12, 0.8)] : []),
  ];
  return { radius: radii.outer + 0.1, aside: 0, taken, keys };
}

/** A low stage leaves room beside the ring anyway. In a tall one, the ring would fill the width and crop its keys. */
function widenForKeys({ room }: RingMoment, picture: PictureBuilder): void {
  if (!room || room.height === Infinity || room.height < 0.95 * room.width) return;

  const { plate } = picture.picture();
  const spread = 1.1;
  picture.plate({ ...plate, width: plate.width * spread, depth: plate.depth * spread, radius: plate.radius * spread });
}

/**
 * Stands keys outside the ring, each tied to its place: all of a few, or else those that have names. After a change, the
 * keys that stay are faded. The others keep their old server's colour until they have arrived.
 */
export function drawLargeKeys(moment: RingMoment, layout: KeyLayout, picture: PictureBuilder): void {
  const { state, nowUs } = moment;
  const { positions, owners } = state.placement;
  const named = namedKeys(moment).filter(({ key }) => key !== layout.explained);
  if (!(layout.hasLargeKeys ? shows(moment, 'keys') : named.length > 0 && showsNamedKeys(moment))) return;
  const shown = layout.hasLargeKeys ? [...positions.keys()] : named.slice(0, mostNamed).map(({ key }) => key);
  const places = placesOf(moment, shown, layout);
  widenForKeys(moment, picture);
  const flights = flightsOf(state);
  for (const [key, { size, ...place }] of places) {
    const flight = flights.find((each) => each.key === key);
    const role = ownerRole((flight && nowUs < flight.endUs && flight.from) || owners[key]!);
    const stays = !flight && state.handOvers.length > 0 && state.handOvers.every((each) => each.key !== key);
    const opacity = stays ? 0.7 : 1;
    const points = [at(turnOf(positions[key]!), radii.outer), place];
    picture.paint({ form: 'line', id: `key/${key}/stem`, tone: ROLES[role].line, opacity, points });
    const tap = lookupOf(state, key);
    picture.prop({ id: `key/${key}`, body: 'key', ...place, size, role, opacity, shadow: false, tap });
  }
  drawKeyTags(moment, named, roomOf(moment, layout, places), picture);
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
