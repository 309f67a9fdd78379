/** Draws a ring around the subjects and dims everything else, preserving hues and labels. Pure. */
import { leadingTo, ownedBy } from './ownership.ts';
import type { Owns } from './ownership.ts';
import { extentOf } from './focus.ts';
import type { Extent } from './focus.ts';
import { dimmed } from './palette.ts';
import type { Floor, NodeMark, PaintMark, Picture } from './picture.ts';
import { ROLES } from './roles.ts';
import { whileStanding } from './standing.ts';
import type { Colours, Shot } from './view.ts';

export interface Emphasis {
  readonly meant: Picture;
  readonly rest: Picture;
}

const isWithin = ({ x, z }: Floor, { left, right, back, front }: Extent, room = 0): boolean =>
  x >= left - room && x <= right + room && z >= back - room && z <= front + room;

function split<Mark>(marks: readonly Mark[], isIn: (mark: Mark) => boolean): readonly [Mark[], Mark[]] {
  const parts: [Mark[], Mark[]] = [[], []];
  for (const mark of marks) parts[isIn(mark) ? 0 : 1].push(mark);
  return parts;
}

const ringed = whileStanding((node: NodeMark): NodeMark => ({ ...node, selected: true }));

/**
 * Splits a picture into the subjects and the rest.
 * @param around - The subjects' footprint. Unowned marks inside it count as theirs.
 * @param share - How far the rest has faded, 0–1.
 */
export function emphasised(
  picture: Picture,
  subjects: ReadonlySet<string>,
  around: Extent,
  share = 1,
  owns: Owns = ownedBy(picture, subjects),
): Emphasis {
  const isMeant = ({ id }: { readonly id: string }): boolean => subjects.has(id);
  const isThere = (at: Floor): boolean => isWithin(at, around, 0.2);
  const leads = leadingTo(picture, subjects);
  const rings = picture.rings.map((ring) =>
    ring.arcs.some(({ node }) => subjects.has(node))
      ? { ...ring, arcs: ring.arcs.map((arc) => (subjects.has(arc.node) ? arc : { ...arc, dim: share })) }
      : ring,
  );
  const [nodes, otherNodes] = split(picture.nodes, isMeant);
  // A ring on most nodes would single out none. A crashed subject always gets one, because it is greyer than the dimmed nodes.
  const marked = (node: NodeMark): NodeMark =>
    nodes.length <= otherNodes.length || ROLES[node.role].crossed ? ringed(node) : node;
  const [links, otherLinks] = split(picture.links, (link) => owns(link) || leads(link));
  const [packets, otherPackets] = split(
    picture.packets,
    (packet) => isMeant(packet) || packet.path.kind === 'arc' || leads(packet.path),
  );
  const [solids, otherSolids] = split(picture.solids, (solid) => owns(solid) === true);
  const liesThere = (paint: PaintMark): boolean =>
    paint.form === 'area'
      ? paint.points.every(isThere)
      : paint.form === 'line'
        ? paint.points.some(isThere)
        : isThere(paint.at);
  // An unowned fault, such as a crack in the ground, is relevant to every subject.
  const [paints, otherPaints] = split(
    picture.paints,
    (paint) => owns(paint) ?? (paint.tone === 'fail' || liesThere(paint)),
  );
  return {
    meant: { ...picture, nodes: nodes.map(marked), links, packets, solids, paints, rings },
    rest: {
      plate: picture.plate,
      nodes: otherNodes,
      links: otherLinks,
      packets: otherPackets,
      solids: otherSolids,
      paints: otherPaints,
      rings: [],
      traces: [],
      specks: [],
      islands: [],
      panels: [],
      walls: picture.walls,
      labels: [],
    },
  };
}

/** Draws a ring around exactly these objects and dims the rest. */
export function spotlighted(shot: Shot, ids: readonly string[]): Shot {
  const subjects = new Set(ids);
  const around = extentOf(shot.picture, subjects);
  if (!around) return shot;
  const nodes = shot.picture.nodes.map((node) => ({ ...node, selected: subjects.has(node.id) }));
  const { meant, rest } = emphasised({ ...shot.picture, nodes }, subjects, around);
  return { ...shot, picture: meant, aside: { picture: rest, colours: faded(shot.colours, 1) } };
}

const fadedCache = new WeakMap<Colours, Map<number, Colours>>();

/** Fades colours towards the colour of the ground. Each step redraws the faded marks, so there are only four. */
export function faded(colours: Colours, share: number): Colours {
  const step = Math.round(share * 4) / 4;
  const steps = fadedCache.get(colours) ?? new Map<number, Colours>();
  fadedCache.set(colours, steps);
  let found = steps.get(step);
  if (!found) {
    const ground = colours['plate'] ?? '#000000';
    found = Object.fromEntries(Object.entries(colours).map(([name, value]) => [name, dimmed(value, ground, step)]));
    steps.set(step, found);
  }
  return found;
}
