import type { PictureBuilder } from '../../scene/picture.ts';
import type { Layout } from './layout.ts';
import { stripOf } from './tiles.ts';
import { withNames } from '../../story/text/node-names.ts';
import type { PartitionMoment } from './network-partition.types.ts';

/** The vector clocks of concurrent versions, side by side at the front of the plate so that they can be compared. */
export function drawSiblingClocks(
  { state, tall, name }: PartitionMoment,
  { plate }: Layout,
  key: string,
  picture: PictureBuilder,
): void {
  const strip = [...state.nodes.values()]
    .filter(({ up }) => up)
    .map((node) => stripOf(state, node, key, false))
    .find(({ siblings }) => siblings);
  strip?.versions.forEach(({ id, text, clock, by }, index, { length }) => {
    picture.label({
      id: `clock/${id}`,
      at: { x: Math.min(7.4, plate.width - 0.6) * ((index + 0.5) / length - 0.5), y: 0, z: plate.depth / 2 - 0.35 },
      text,
      badge: `[${withNames(clock, name)}]`,
      role: by === 'b' ? 'version-b' : 'version-a',
      priority: 35,
      side: 'centre',
      ground: 'pill',
      small: tall,
      group: 'clocks',
    });
  });
}
