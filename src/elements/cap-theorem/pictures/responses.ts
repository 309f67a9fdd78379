import type { CapPicture } from '../drawing/layout.ts';
import { shortAnswer } from '../drawing/held.ts';
import { drawInTriangle } from '../drawing/triangle.ts';
import { availability, quorumLayout } from './availability.ts';
import { tradeOff } from './trade-off.ts';

/** What every client of two replicas was last told, after its name. */
export const responses: CapPicture = {
  ...availability,
  follows: true,
  limit: tradeOff.limit!,
  draw: (moment, picture) => drawInTriangle(moment, { ...quorumLayout(moment), captionOf: shortAnswer }, picture),
};
