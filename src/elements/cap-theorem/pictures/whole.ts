import type { CapPicture } from '../drawing/layout.ts';
import { triangleLayout } from '../drawing/layout.ts';
import { inBrief, inFull } from '../drawing/stock.ts';
import { drawInTriangle } from '../drawing/triangle.ts';

/** The store and all its clients, inside the triangle. */
export const whole: CapPicture = {
  omits: ['cause', 'answers'],
  draw: (moment, picture) =>
    drawInTriangle(moment, { ...triangleLayout(moment), wording: moment.tall ? inBrief : inFull }, picture),
};
