/** Draws a few keys at full size. */
import { turnOf } from '../../../models/hash-ring/state.ts';
import type { PictureBuilder } from '../../../scene/picture.ts';
import { ROLES } from '../../../scene/roles.ts';
import { shows } from '../../../story/picture/layers.ts';
import type { RingMoment } from '../hash-ring.types.ts';
import { flightsOf } from './flights.ts';
import type { OwnersLayout } from './owners-layout.ts';
import { ownerRole } from './racks.ts';
import { at, radii } from './ring.ts';

/**
 * Stands each key outside the ring, tied to its place. After a change, the keys that stay are faded.
 * They keep their old server's colour until they have arrived.
 */
export function drawLargeKeys(moment: RingMoment, { pins }: OwnersLayout, picture: PictureBuilder): void {
  if (!shows(moment, 'keys')) return;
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
    // A phone ends just beyond the ring's sides.
    const gap = moment.tall ? 0.25 + 0.35 * Math.abs(z) : 0.6;
    const place = at(turn, radii.rail + gap + (z > 0 ? 0.25 * z : pins.length > 0 ? 0.55 * z * z : 0));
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
