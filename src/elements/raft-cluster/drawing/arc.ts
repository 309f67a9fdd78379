/** A link between two pillars, as dots along the arc in which its messages fly. */
import { hopPoint } from '../../../scene/packet-path.ts';
import type { Floor, LinkMark, PictureBuilder } from '../../../scene/picture.ts';

/** How much of a depth the camera shows. */
const DEPTH = 0.53;
/** How much of a height the camera shows. */
const HEIGHT = 0.85;
/** The length of the arrowhead, as it appears. */
const HEAD = 0.32;
/** Half the width of the arrowhead, as it appears. */
const BARB = 0.16;

export function drawArc(link: LinkMark, picture: PictureBuilder): void {
  // It has no line, and is there to be selected.
  picture.link({ ...link, weight: 0 });
  // The dots lie on the floor where the arc appears, so that messages pass in front of them.
  const points = [0.12, 0.3, 0.47, 0.64, 0.81].map((share): Floor => {
    const { x, y, z } = hopPoint(link.from, link.to, share);
    return { x, z: z - (y * HEIGHT) / DEPTH };
  });
  const [before, end] = points.slice(-2) as [Floor, Floor];
  const angle = Math.atan2((end.z - before.z) * DEPTH, end.x - before.x);
  const corner = (along: number, across: number): Floor => ({
    x: end.x + along * Math.cos(angle) - across * Math.sin(angle),
    z: end.z + (along * Math.sin(angle) + across * Math.cos(angle)) / DEPTH,
  });
  const head = [corner(0, -BARB), corner(HEAD, 0), corner(0, BARB)];
  picture.paint({ form: 'line', id: `${link.id}/arc`, tone: 'muted', width: 0.1, dash: 'dots', smooth: true, points });
  picture.paint({ form: 'area', id: `${link.id}/head`, tone: 'muted', points: head });
}
