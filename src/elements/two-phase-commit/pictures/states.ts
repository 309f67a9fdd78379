import { drawSystem } from '../drawing/systems.ts';
import type { CommitPicture } from '../two-phase-commit.types.ts';

/** Each participant's state in the latest transaction, and the decision that the coordinator has logged. */
export const states: CommitPicture = {
  omits: ['rows'],
  isCropped: true,
  draw: (moment, picture) => drawSystem(moment, picture),
};
