import { briefProgress, fullProgress } from '../drawing/status.ts';
import { drawSystem } from '../drawing/systems.ts';
import type { CommitPicture } from '../two-phase-commit.types.ts';

/** Every machine, with the transaction that it is in. */
export const whole: CommitPicture = {
  omits: ['rows'],
  draw(moment, picture) {
    const progressOf = moment.tall || moment.state.participants.size > 4 ? briefProgress : fullProgress;
    return drawSystem(moment, picture, { progressOf });
  },
};
