/** Shows which servers hold one key, and the tokens that chose them. */
import { findKey } from '../../../models/hash-ring/lookups.ts';
import { tokenAt } from '../../../models/hash-ring/ring.ts';
import { serverId, turnOf } from '../../../models/hash-ring/state.ts';
import type { Walk } from '../../../models/hash-ring/state.ts';
import type { PictureBuilder } from '../../../scene/picture.ts';
import type { RingMoment } from '../hash-ring.types.ts';
import { circleRack, topOf } from './rack-marks.ts';
import { ownerRole } from './racks.ts';
import type { Racks } from './racks.ts';
import { at, radii } from './ring.ts';
import { keyName } from '../../../story/text/node-names.ts';

/** Tokens that are closer than this, in turns, have no room for an arrow. */
const leastApart = 0.028;

/** Continues a key's walk to the token of its last holder. */
function drawOnward({ state }: RingMoment, walk: Walk, picture: PictureBuilder): void {
  const { owners, token } = findKey(state, walk.key);
  if (token === null) return;

  const { ring } = state.placement;
  const ahead = ring.owners.indexOf(owners.at(-1)!, tokenAt(ring, token));
  const position = ring.positions[ahead < 0 ? ring.owners.indexOf(owners.at(-1)!) : ahead]!;
  const turns = (turnOf(position - token) + 1) % 1;
  if (turns < leastApart) return;

  const points = Array.from({ length: 49 }, (_, n) => at(walk.to + (turns * n) / 48, radii.plate));
  picture.paint({ form: 'line', id: 'replica/walk', tone: 'text', arrow: true, over: true, points });
}

/** Lays the key on the rack of each server that holds it. */
export function drawHolders(moment: RingMoment, walk: Walk, racks: Racks, picture: PictureBuilder): void {
  drawOnward(moment, walk, picture);

  for (const holder of findKey(moment.state, walk.key).owners) {
    const node = serverId(holder);
    const top = topOf(racks, holder);
    circleRack(`${node}/holder`, racks.places.get(holder)!, racks, ownerRole(holder), picture);
    picture.prop({
      id: `${node}/replica`,
      node,
      body: 'key',
      ...top,
      z: top.z + 0.1,
      // There, a name may stand on top of the rack.
      ...(racks.flanks && moment.tall && { y: 0.1, z: top.z + 0.6 }),
      size: 1.4 * racks.scale,
      role: 'key',
      shadow: false,
    });
  }
}

/** Names the key in the middle of a ring whose racks stand outside, and points from it to those that hold it. */
export function drawKeyInMiddle(
  { state, name }: RingMoment,
  walk: Walk,
  { places }: Racks,
  picture: PictureBuilder,
): void {
  const look = { role: 'text', priority: 'cause', side: 'centre', ground: 'plain', strong: true, sure: true } as const;
  picture.label({ id: 'walk/key', at: { x: 0, y: 0, z: 0 }, text: keyName(name, walk.key), ...look });

  for (const holder of walk.arrived ? findKey(state, walk.key).owners : []) {
    const { x, z } = places.get(holder)!;
    const distance = Math.hypot(x, z);
    // A rack in front of the ring hides more of the floor before it.
    const points = [1.2, distance - (z > 4 ? 2 : 0.9)].map((radius) => ({
      x: (x * radius) / distance,
      z: (z * radius) / distance,
    }));
    picture.paint({
      form: 'line',
      id: `${serverId(holder)}/held`,
      tone: 'text',
      width: 0.06,
      arrow: true,
      over: true,
      points,
    });
  }
}
