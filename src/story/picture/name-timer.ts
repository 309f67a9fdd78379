/** Explains the stopwatches that nodes wear. */
import type { PictureBuilder } from '../../scene/picture.ts';

/** The height of a stopwatch on a node of scale 1, and the distance from its centre to its edge. */
const WATCH = { y: 1.75, radius: 0.4 };

/** Says what the stopwatches count, beside the leftmost one, which has the most room. */
export function nameTimer(picture: PictureBuilder, text: string): void {
  const timed = picture.picture().nodes.filter(({ timer }) => timer);
  const [node] = timed.sort((a, b) => a.x - b.x);
  if (!node) return;

  const { id, x, z, scale = 1 } = node;
  picture.label({
    id: `${id}/timer-name`,
    node: id,
    at: { x: x - WATCH.radius * scale, y: WATCH.y * scale, z },
    text,
    role: 'muted',
    priority: 'hint',
    side: 'left',
    ground: 'rim',
    small: true,
  });
}
