/** Draws nodes. */
import { nodePaints, nodeSolids } from '../node-body.ts';
import { drawBody, drawBodyShadow } from './bodies.ts';
import { floorLayer, type FlatMarks } from './marks.ts';
import { drawPaint } from './paint.ts';

export const nodeMarks: FlatMarks = {
  kinds: ['nodes'],
  floor: [
    {
      // Above links and other marks on the floor.
      layer: floorLayer.solids,
      draw(pen, { nodes }) {
        for (const node of nodes) {
          // Finding a node's solids builds its bodies.
          if (pen.isOutOfTime) return;
          for (const paint of nodePaints(node)) drawPaint(pen, paint);
          const [body] = nodeSolids(node);
          if (body) drawBodyShadow(pen, `node/${node.id}/shadow`, body);
        }
      },
    },
  ],
  standing: (pen, { nodes }) =>
    nodes.map((node) => ({
      z: node.z,
      draw: () => nodeSolids(node).forEach((solid) => drawBody(pen, `node/${solid.id}`, solid)),
    })),
};
