/** Hand-made pictures of the marks that kits are built from, for tests and visual inspection. */
import { PictureBuilder } from '../picture.ts';
import type { Picture } from '../picture.ts';

/** Plain solids in a row, a node with a ring and a glow, and an arrow between them. */
function shapesPicture(): Picture {
  const picture = new PictureBuilder();
  for (const [i, shape] of (['round', 'tile', 'slab', 'block', 'capsule', 'orb'] as const).entries())
    picture.solid({ id: shape, shape, x: 1.6 * i - 4, z: 2, width: 1, depth: 0.6, height: 0.4, role: 'span' });
  const at = { x: 0, z: -1.5 };
  picture.node({ id: 'db', role: 'service', ...at, inlay: 'db', caption: 'slow', badge: '284 ms', spoken: '' });
  picture.paint({ form: 'glow', id: 'glow', tone: 'owner-4', at, radius: 1.3 });
  picture.paint({ form: 'ring', id: 'ring', tone: 'owner-4', at, radius: 0.72, width: 0.05 });
  const points = [at, { x: 2, z: 0 }, { x: 2.4, z: 1.4 }];
  picture.paint({ form: 'line', id: 'arrow', tone: 'client', width: 0.045, smooth: true, arrow: true, points });
  return picture.picture();
}

/** Every picture by name. */
export const kitPictures: { readonly [name: string]: () => Picture } = { shapes: shapesPicture };
