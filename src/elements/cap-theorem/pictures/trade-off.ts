import type { CapPicture } from '../drawing/layout.ts';
import { pairLayout } from '../drawing/front-layouts.ts';
import { drawHeld, shortAnswer } from '../drawing/held.ts';
import { drawStore } from '../drawing/store.ts';
import { drawCorners, drawEdges } from '../drawing/triangle.ts';

/** The lamps beside the answers that keep them lit or put them out. */
export const tradeOff: CapPicture = {
  omits: ['reach', 'cause', 'c2', 'c4'],
  isCropped: true,
  follows: true,
  limit: { fits: ({ state }) => state.replicas.size === 2, text: 'cap-theorem.limit.two', otherwise: 'availability' },
  draw(moment, picture) {
    const layout = { ...pairLayout(moment), captionOf: shortAnswer };
    drawEdges(moment, layout, picture);
    drawCorners(moment, layout, 2, picture);
    drawStore(moment, layout, picture);
    drawHeld(moment, layout, picture);
    return layout;
  },
};
