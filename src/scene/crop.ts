/** Crops the plate to its contents. The camera fits the plate, so a scene with few objects is drawn larger. */
import { nodeRadius } from './node-body.ts';
import type { Floor, PaintMark, Picture, Plate } from './picture.ts';

/** Padding for labels around a node, and around other marks, in world units. */
const AROUND_NODE = { side: 0.8, back: 1.15, front: 0.95 } as const;
const AROUND_MARK = { side: 0.45, back: 0.45, front: 0.55 } as const;
/** The smallest plate. A single object would otherwise fill the screen. */
const LEAST = { width: 5.5, depth: 4.5 } as const;
/** Edges are rounded outwards to this grid, so that the plate does not resize with every record. */
const GRID = 0.25;

/** Translates every mark. Rings are not moved, because only round plates have them. */
export function shifted(picture: Picture, dx: number, dz: number): Picture {
  return dx === 0 && dz === 0 ? picture : moved(picture, (at) => ({ ...at, x: at.x + dx, z: at.z + dz }));
}

/** Applies `move` to every place in a picture. */
export function moved(picture: Picture, move: <At extends Floor>(at: At) => At): Picture {
  const movePaint = (paint: PaintMark): PaintMark =>
    'at' in paint ? { ...paint, at: move(paint.at) } : { ...paint, points: paint.points.map(move) };
  return {
    ...picture,
    islands: picture.islands.map((island) => ({ ...island, outline: island.outline.map(move) })),
    panels: picture.panels.map((panel) => (panel.around ? { ...panel, around: panel.around.map(move) } : panel)),
    links: picture.links.map((link) => ({ ...link, from: move(link.from), to: move(link.to) })),
    nodes: picture.nodes.map(move),
    packets: picture.packets.map(({ path, ...packet }) => ({
      ...packet,
      path: path.kind === 'line' ? { ...path, from: move(path.from), to: move(path.to) } : path,
    })),
    walls: picture.walls.map((wall) => ({ ...wall, points: wall.points.map(move) })),
    labels: picture.labels.map((each) => ({
      ...each,
      at: move(each.at),
      pointsAt: each.pointsAt && move(each.pointsAt),
    })),
    solids: picture.solids.map(move),
    paints: picture.paints.map(movePaint),
  };
}

/** The corners of all stationary marks. Messages and labels are transient, and must not move the plate. */
function cornersOf({ panels, nodes, solids, paints }: Picture): readonly Floor[] {
  const around = ({ x, z }: Floor, across: number, deep: number, room: typeof AROUND_NODE | typeof AROUND_MARK) => [
    { x: x - across - room.side, z: z - deep - room.back },
    { x: x + across + room.side, z: z + deep + room.front },
  ];
  return [
    ...panels.flatMap((panel) => panel.around ?? []),
    ...nodes.flatMap((node) => around(node, nodeRadius(node), 0.5 * (node.scale ?? 1), AROUND_NODE)),
    ...solids.flatMap((solid) =>
      solid.moves ? [] : around(solid, solid.width / 2, (solid.depth ?? solid.width) / 2, AROUND_MARK),
    ),
    ...paints.flatMap((paint) =>
      paint.form === 'area' && !paint.moves && !paint.over
        ? paint.points.flatMap((at) => around(at, 0, 0, AROUND_MARK))
        : [],
    ),
  ];
}

/** The centre and length of the smallest interval that contains all values, within a plate of size `whole`. */
function stretchOf(values: readonly number[], least: number, whole: number): readonly [number, number] {
  const low = Math.max(-whole / 2, Math.floor(Math.min(...values) / GRID) * GRID);
  const high = Math.min(whole / 2, Math.ceil(Math.max(...values) / GRID) * GRID);
  return [(low + high) / 2, Math.max(Math.min(least, whole), high - low)];
}

/** Clamps walls and labels to a plate that has shrunk. */
function within(picture: Picture, plate: Plate): Picture {
  const inside = <At extends Floor>(at: At, rim = 0): At => ({
    ...at,
    x: Math.max(rim - plate.width / 2, Math.min(plate.width / 2 - rim, at.x)),
    z: Math.max(rim - plate.depth / 2, Math.min(plate.depth / 2 - rim, at.z)),
  });
  const isInside = (at: Floor | undefined): boolean =>
    at !== undefined && Math.abs(at.x) < plate.width / 2 && Math.abs(at.z) < plate.depth / 2;
  const walls = picture.walls.map(({ points, ...wall }) => ({
    ...wall,
    points: points.flatMap((point, at) => {
      if (isInside(point)) return [point];
      // A wall leaves the plate in the direction that it had.
      const near = [points[at - 1], points[at + 1]].find(isInside);
      if (!near) return [];
      const edge = inside(point);
      const share = edge.z === point.z ? 1 : (edge.z - near.z) / (point.z - near.z);
      return [inside({ x: near.x + (point.x - near.x) * share, z: edge.z })];
    }),
  }));
  return {
    ...picture,
    plate,
    walls: walls.filter(({ points }) => points.length > 1),
    labels: picture.labels.map((label) => ({ ...label, at: inside(label.at, 0.3) })),
  };
}

/** Round plates, plates laid out in px, and plates that an element has already cropped keep their size. */
export function cropped(picture: Picture): Picture {
  const { plate } = picture;
  if (plate.scale !== undefined || plate.crop) return picture;
  const corners = plate.shape === 'round' ? [] : cornersOf(picture);
  if (corners.length === 0) return { ...picture, plate: { ...plate, crop: { x: 0, z: 0 } } };
  const [x, width] = stretchOf(
    corners.map((at) => at.x),
    LEAST.width,
    plate.width,
  );
  const [z, depth] = stretchOf(
    corners.map((at) => at.z),
    LEAST.depth,
    plate.depth,
  );
  return within(shifted(picture, -x, -z), { ...plate, width, depth, radius: 0.9, crop: { x, z } });
}
