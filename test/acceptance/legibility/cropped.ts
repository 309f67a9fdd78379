import type { Camera } from '../../../src/scene/camera.ts';
import { nodeBox, solidBox } from '../../../src/scene/layout/boxes.ts';
import type { Picture } from '../../../src/scene/picture.ts';

/** The ids of the nodes and solids that extend past the edge, or under the header or cards. */
export function cropped({ nodes, solids }: Picture, camera: Camera): readonly string[] {
  const { width, height, inset } = camera.frame;
  return [
    ...nodes.map((node) => ({ id: node.id, ...nodeBox(camera, node) })),
    ...solids.map((solid) => ({ id: solid.id, ...solidBox(camera, solid) })),
  ]
    .filter(
      ({ left, right, top, bottom }) =>
        left < inset.left || right > width - inset.right || top < inset.top || bottom > height - inset.bottom,
    )
    .map(({ id }) => id);
}
