import { drawCrackName, drawSideNames } from '../drawing/cracks.ts';
import { sidesLayout } from '../drawing/layout.ts';
import { drawNetwork } from '../drawing/network.ts';
import { inBrief, inFull } from '../drawing/wording.ts';
import type { PartitionPicture } from '../drawing/layout.ts';

/** Every node with its role, epoch and clock, and all the messages between them. */
export const whole: PartitionPicture = {
  omits: ['stamps', 'majority'],
  draw(moment, picture) {
    const layout = sidesLayout(moment);
    drawNetwork(moment, layout, moment.tall ? inBrief : inFull, picture);
    if (!moment.tall) drawCrackName(moment, layout, picture);
    if (!moment.tall || (layout.isFacing && moment.state.nodes.size <= 4)) drawSideNames(moment, layout, picture);
    return layout;
  },
};
