import { drawRefusals } from '../drawing/answers.ts';
import { drawDoubts } from '../drawing/doubts.ts';
import { drawSideNames } from '../drawing/cracks.ts';
import { storyLayout } from '../drawing/layout.ts';
import { drawNetwork } from '../drawing/network.ts';
import { inStory } from '../drawing/wording.ts';
import type { PartitionPicture } from '../drawing/layout.ts';

/** The writes that each side takes, and what its client is told. */
export const splitBrain: PartitionPicture = {
  omits: ['heartbeats', 'epochs', 'clocks', 'stamps', 'majority', 'sides'],
  isCropped: true,
  follows: true,
  draw(moment, picture) {
    const layout = storyLayout(moment);
    drawNetwork(moment, layout, inStory, picture);
    drawDoubts(moment, layout, picture);
    drawRefusals(moment, layout, picture);
    drawSideNames(moment, layout, picture);
    return { ...layout, namesSplitBrain: moment.state.nodes.size > 3 };
  },
};
