/** Completes the ground of a picture, so that everything stands on something. */
import { nodeRadius } from '../node-body.ts';
import type { Floor, IslandMark, Picture } from '../picture.ts';
import { block, pillar, terrace } from './outlines.ts';

/** Terraces grow in steps of this size, so that they do not change with every object on them. */
const STEP = 0.5;

/** A pillar under each node, and a terrace under the other objects of each owner. */
function islandsUnder({ nodes, solids, paints, rings }: Picture): IslandMark[] {
  const owned = new Map<string, Floor[]>();
  const add = (id: string, points: readonly Floor[]): void => {
    const owner = id.split('/')[0]!;
    const snapped = points.map(({ x, z }) => ({ x: Math.round(x / STEP) * STEP, z: Math.round(z / STEP) * STEP }));
    if (!owned.get(owner)?.push(...snapped)) owned.set(owner, snapped);
  };
  for (const solid of solids)
    if (!solid.moves && (solid.y ?? 0) < 0.2) add(solid.id, block(solid, solid.width, solid.depth));
  for (const paint of paints) if (paint.form === 'area' && !paint.moves && !paint.over) add(paint.id, paint.points);
  return [
    ...rings.map(({ id, outer }) => ({ id, outline: pillar({ x: 0, z: 0 }, outer + 0.7) })),
    ...nodes.map((node) => ({ id: `${node.id}/pillar`, outline: pillar(node, nodeRadius(node) + 0.6) })),
    ...[...owned].map(([owner, points]) => ({ id: `${owner}/terrace`, outline: terrace(points, 0.45, 8) })),
  ];
}

/** Adds islands to a picture that has none. In a mesh, idle links get no road, because they would cover the ground. */
export function grounded(picture: Picture): Picture {
  const { plate, islands, links, nodes } = picture;
  const isChart = plate.scale !== undefined;
  const isMesh = links.length > 1.5 * nodes.length;
  return {
    ...picture,
    islands: islands.length > 0 || isChart ? islands : islandsUnder(picture),
    links: links.map((link) => (isChart || (isMesh && link.state !== 'live') ? { road: 0, ...link } : link)),
  };
}
