import type { CapPicture } from '../drawing/layout.ts';
import { triangleLayout } from '../drawing/layout.ts';
import { inBrief, inFull } from '../drawing/stock.ts';
import { drawInTriangle } from '../drawing/triangle.ts';

/** The store and all its clients, inside the triangle. */
export const whole: CapPicture = {
  omits: ['answers'],
  draw(moment, picture) {
    // Below a client, its name would lie on its link, and run into the name of a replica.
    const client = { scale: 1, nameSide: 'above' } as const;
    const wording = moment.tall ? inBrief : inFull;
    return drawInTriangle(moment, { ...triangleLayout(moment), client, wording, namesHarm: true }, picture);
  },
};
