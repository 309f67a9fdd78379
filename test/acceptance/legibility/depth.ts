/** Checks that a 2D picture is painted back to front. */
import type { FlatMarks } from '../../../src/scene/flat/marks.ts';
import { primitives } from '../../../src/scene/testing/primitives.ts';
import { nodeBox, overlaps, solidBox } from '../../../src/scene/layout/boxes.ts';
import type { Box } from '../../../src/scene/layout/boxes.ts';
import { formOf, nodeHalfDepth } from '../../../src/scene/node-body.ts';
import { defaults } from '../../../src/scene/palette.ts';
import { solidDepth, solidTop } from '../../../src/scene/solid-shapes.ts';
import type { Seen } from './moments.ts';

interface Body {
  readonly key: string;
  readonly box: Box;
  /** Extent along z (`back`, `front`) and y (`low`, `high`). */
  readonly back: number;
  readonly front: number;
  readonly low: number;
  readonly high: number;
}

function bodiesOf({ picture: { nodes, solids }, camera }: Seen): readonly Body[] {
  return [
    ...nodes
      .filter((node) => formOf(node) !== 'none')
      .map((node): Body => {
        const half = nodeHalfDepth(node);
        const box = nodeBox(camera, node);
        return { key: `node/${node.id}/wall`, box, back: node.z - half, front: node.z + half, low: 0, high: 1 };
      }),
    ...solids.map((solid): Body => {
      const half = solidDepth(solid) / 2;
      const lies = solid.finish === 'outline';
      return {
        key: `solid/${solid.id}${lies ? '' : '/wall'}`,
        box: solidBox(camera, solid),
        back: solid.z - half,
        front: solid.z + half,
        low: solid.y ?? 0,
        high: solidTop(solid),
      };
    }),
  ];
}

/** Lists overlapping bodies in the wrong paint order, where the one below or fully behind is painted last. */
export function outOfOrder(seen: Seen, marks: readonly FlatMarks[]): readonly string[] {
  const { picture, camera } = seen;
  const shot = { picture, frame: camera.frame, colours: defaults('dark'), scheme: 'dark' as const };
  const painted = new Map(primitives(shot, marks).map(({ key }, at) => [key, at]));
  const bodies = bodiesOf(seen).filter(({ key }) => painted.has(key));
  return bodies.flatMap((first) =>
    bodies
      .filter((then) => {
        const under = first.high <= then.low + 0.01;
        const behind = first.front <= then.back && then.high > first.low;
        const wrong = painted.get(first.key)! > painted.get(then.key)!;
        return first !== then && wrong && (under || behind) && overlaps(first.box, then.box, -2);
      })
      .map((then) => `${seen.where}: ${then.key} is painted before ${first.key}`),
  );
}
