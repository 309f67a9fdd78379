import { compactLayout } from '../drawing/layouts.ts';
import { roleWord } from '../drawing/machines.ts';
import { briefProgress } from '../drawing/status.ts';
import { drawCompact } from '../drawing/systems.ts';
import { labelDecisions } from '../drawing/things.ts';
import type { CommitPicture } from '../two-phase-commit.types.ts';

/** Each participant's state in the latest transaction, and the decision that the coordinator has logged. */
export const states: CommitPicture = {
  omits: ['rows'],
  isCropped: true,
  draw(moment, picture) {
    const layout = compactLayout(moment);
    labelDecisions(moment, layout, picture);
    return drawCompact(moment, layout, roleWord, briefProgress, picture);
  },
};
