import { adds } from '../../../story/picture/layers.ts';
import type { CapPicture } from '../drawing/layout.ts';
import { causeOf, drawCause } from '../drawing/cause.ts';
import { sidesLayout } from '../drawing/front-layouts.ts';
import { drawHeld, shortAnswer } from '../drawing/held.ts';
import { drawStore } from '../drawing/store.ts';

/** What one client on each side is told while no message gets across. */
export const partition: CapPicture = {
  omits: ['triangle', 'reach', 'c2', 'c4'],
  isCropped: true,
  follows: true,
  draw(moment, picture) {
    const cause = causeOf(moment);
    // There is room for callouts on the clients or on the crack, but not on both.
    const explainsCut = cause && !adds(moment, 'replies');
    const layout = {
      ...sidesLayout(moment),
      ...(cause && { cause }),
      ...(explainsCut && { captionOf: shortAnswer }),
    };

    if (explainsCut) drawCause(moment, layout, picture);
    drawStore(moment, layout, picture);
    drawHeld(moment, layout, picture);
    return layout;
  },
};
