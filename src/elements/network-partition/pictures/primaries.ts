import { drawSideNames } from '../drawing/cracks.ts';
import { framed, sidesLayout } from '../drawing/layout.ts';
import { drawNetwork } from '../drawing/network.ts';
import { inNotes } from '../drawing/wording.ts';
import type { PartitionPicture } from '../drawing/layout.ts';

/** Who wears a crown, and which value each node holds. */
export const primaries: PartitionPicture = {
  omits: ['heartbeats', 'epochs', 'clocks', 'stamps', 'majority', 'sides'],
  isCropped: true,
  draw(moment, picture) {
    // Narrower and deeper than the whole picture, because no roles are written beside the nodes.
    const layout = framed(moment, sidesLayout(moment, [6.8, 2.7, 7]));
    drawNetwork(moment, layout, inNotes, picture);
    drawSideNames(moment, layout, picture);
    return layout;
  },
};
