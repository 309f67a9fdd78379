import type { PictureBuilder } from '../../../scene/picture.ts';
import { cargoOf } from '../../../story/picture/bodies.ts';
import type { ObservingMoment } from '../observability.types.ts';
import type { Chart } from './layout.ts';

/**
 * A histogram of the author's cargo, with one item for each request. Returns the height of each pile, or null if there is
 * no cargo or the items would be too small to recognise.
 */
export function drawPiles(
  moment: ObservingMoment,
  { x, z, width, height }: Chart,
  counts: readonly number[],
  picture: PictureBuilder,
): readonly number[] | null {
  const body = cargoOf(moment, 'item');
  const pitch = width / counts.length;
  const across = [2, 3].find((each) => (Math.ceil(Math.max(...counts) / each) * pitch) / each <= 1.1 * height);
  if (!body || !across) return null;
  const step = pitch / across;
  return counts.map((count, pile) => {
    for (let at = 0; at < count; at += 1) {
      const place = { x: x + pile * pitch + (0.6 + 0.8 * (at % across)) * step, y: step * Math.floor(at / across), z };
      picture.prop({
        id: `metrics/pile-${pile}-${at}`,
        body,
        ...place,
        size: 1.25 * step,
        role: 'metric',
        shadow: false,
      });
    }
    return step * Math.ceil(count / across);
  });
}
