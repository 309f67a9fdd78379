import { bounds } from '../../../src/scene/layout/boxes.ts';
import type { Seen } from './moments.ts';

/** The boxes of a picture's panels on screen. Each is an area with a side under it. */
export const panelsOf = ({ picture, camera }: Pick<Seen, 'picture' | 'camera'>) =>
  picture.paints.flatMap((paint) => {
    if (paint.form !== 'area' || !picture.paints.some(({ id }) => id === `${paint.id}/side`)) return [];
    const corners = paint.points.map((at) => ({ y: 0, ...at }));
    return { id: paint.id, ...bounds(camera, corners) };
  });
