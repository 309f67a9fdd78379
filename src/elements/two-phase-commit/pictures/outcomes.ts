import { drawSystem } from '../drawing/systems.ts';
import type { CommitPicture } from '../two-phase-commit.types.ts';

/** However many participants there are, the latest transaction ends in the same way for all. */
export const outcomes: CommitPicture = {
  omits: ['rows'],
  isCropped: true,
  follows: true,
  draw: (moment, picture) => drawSystem(moment, picture, { follows: true }),
};
