import type { CapPicture } from '../drawing/layout.ts';
import { causeOf, drawCause } from '../drawing/cause.ts';
import { sidesLayout } from '../drawing/front-layouts.ts';
import { drawHeld } from '../drawing/held.ts';
import { drawStore } from '../drawing/store.ts';

/** Which side of a partition still reaches enough replicas. */
export const quorums: CapPicture = {
  omits: ['triangle', 'c2', 'c4'],
  isCropped: true,
  draw(moment, picture) {
    const layout = { ...sidesLayout(moment), cause: causeOf(moment) };
    drawCause(moment, layout, picture);
    drawStore(moment, layout, picture);
    drawHeld(moment, layout, picture);
    return layout;
  },
};
