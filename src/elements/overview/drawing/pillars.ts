/** What stands on each island: the landmark of its chapter, and smaller machines along the front edges. */
import { defineBody } from '../../../scene/bodies/body.ts';
import { arc, at, ball, leaning, polygon, tube } from '../../../scene/bodies/parts.ts';
import { block } from '../../../scene/shapes.ts';
import type { NodeMark, PictureBuilder, Role } from '../../../scene/picture.ts';
import { ROLES } from '../../../scene/roles.ts';
import { on, TURN } from './islands.ts';
import type { Place, Slug } from './islands.ts';

/** A machine's place and look while it runs. */
export type Machine = Required<Pick<NodeMark, 'x' | 'z' | 'role' | 'body' | 'scale'>>;

interface Cast {
  /** The role and scale of the first machine, if it is the landmark. */
  readonly main?: readonly [Role, number];
  /** The others take these roles in turn. */
  readonly others: readonly Role[];
}

/** The length of a pillar's side. */
export const SIDE = 2.3;

const casts: { readonly [slug in Slug]: Cast } = {
  'cap-theorem': { others: ['database'] },
  'raft-cluster': { main: ['follower', 0.76], others: ['follower'] },
  replication: { main: ['replica', 0.82], others: ['replica'] },
  'network-partition': { others: ['follower'] },
  observability: { main: ['collector', 0.8], others: ['service'] },
  'service-mesh': { main: ['control-plane', 0.85], others: ['service'] },
  'hash-ring': { others: ['owner-1', 'owner-2', 'owner-3', 'owner-4'] },
  'load-balancer': { main: ['balancer', 0.9], others: ['backend'] },
  'message-queue': { main: ['broker', 0.9], others: ['producer', 'consumer-a'] },
};

const colours = ['tone', 'gold', 'green'] as const;
const corners = polygon(0.68, 3, 90);

const triangle = defineBody('cap-triangle', () =>
  leaning(
    at(0, 0.54, 0, [
      corners.map((corner, i) => tube('grey', 0.07, [corner, corners.at(i - 1)!])),
      corners.map(([x, y], i) => at(x, y, 0.05, ball(colours[i]!, 0.22))),
    ]),
  ),
);

const ring = defineBody('key-ring', () =>
  leaning(
    at(
      0,
      0.7,
      0,
      colours.map((colour, i) => tube(colour, 0.12, arc(0.58, 90 + 120 * i, 210 + 120 * i, 6))),
    ),
  ),
);

/** The role of a machine that leads its island, by slot. */
function leaders(slug: Slug, runs: readonly boolean[]): ReadonlyMap<number, Role> {
  const first = runs.indexOf(true);
  if (slug === 'replication') return new Map([[first, 'primary']]);
  if (slug === 'network-partition') return new Map([0, 1].map((slot) => [slot, 'leader']));
  // No leader is elected without a majority.
  const hasLeader = slug === 'raft-cluster' && runs.filter(Boolean).length * 2 > runs.length;
  return new Map(hasLeader ? [[first, 'leader']] : []);
}

/** @param runs - Whether each of the island's machines is running. */
export function machinesOn(slug: Slug, place: Place, runs: readonly boolean[]): Machine[] {
  const { main, others } = casts[slug];
  const leading = leaders(slug, runs);
  const large = slug === 'network-partition' ? 2 : main ? 1 : 0;
  const small = runs.length - large;
  return runs.map((_, slot) => {
    const isLarge = slot < large;
    const role = leading.get(slot) ?? (isLarge && main ? main[0] : others[(slot + large) % others.length]!);
    // From the left corner at 0, past the front corner at 2, to the right one.
    const along = small > 1 ? ((small > 3 ? 4 : 3.4) * (slot - large)) / (small - 1) : 2;
    const reach = small > 3 ? 0.92 : 0.8;
    const spot = !isLarge
      ? on(place, reach * (Math.min(along, 2) - 1), reach * (3 - Math.max(along, 2)))
      : on(place, main ? -0.15 : slot * 1.15 - 0.68, main ? -0.25 : -0.2 - 0.35 * slot);
    const scale = isLarge ? (main?.[1] ?? 0.58) : small > 3 ? 0.33 : large ? 0.5 : 0.42;
    return { ...spot, role, body: ROLES[role].form, scale: scale * place.scale };
  });
}

/** Draws the pillar, and its landmark unless that is a machine. */
export function drawPillar(
  picture: PictureBuilder,
  slug: Slug,
  place: Place,
  isLow: boolean,
  isSelected: boolean,
): void {
  const { x, z, scale } = place;
  const side = SIDE * scale;
  picture.island({
    id: `${slug}/pillar`,
    outline: block(place, side, side, -TURN),
    ...(isLow ? { drop: 0.22 } : { cliff: 3 }),
    ...(isSelected && { edge: 'accent' }),
  });
  // The hit target for the parts of the island that no machine covers.
  picture.solid({
    id: `${slug}/ground`,
    shape: 'round',
    finish: 'outline',
    x,
    z,
    width: side,
    height: 0.01,
    role: 'link',
    tone: 'plate',
    contour: 0,
    shadow: false,
    entry: slug,
  });
  const landmark = { id: `${slug}/landmark`, ...on(place, -0.25, -0.45), size: scale, entry: slug };
  if (slug === 'cap-theorem') picture.prop({ ...landmark, body: triangle, role: 'client' });
  else if (slug === 'hash-ring') {
    picture.prop({ ...landmark, body: ring, role: 'replica' });
    picture.prop({
      ...landmark,
      id: `${slug}/key`,
      body: 'key',
      role: 'key',
      y: 0.52 * scale,
      size: 0.75 * scale,
      shadow: false,
    });
  } else if (slug === 'network-partition')
    picture.paint({
      form: 'line',
      id: `${slug}/fault`,
      tone: 'fail',
      width: 0.13 * scale,
      points: [-0.1, -0.2, 0.05, -0.2, 0.1, -0.15].map((across, i) => on(place, across, (i / 5 - 0.5) * SIDE)),
    });
}
