import { compactLayout } from '../drawing/layouts.ts';
import { roleWord } from '../drawing/machines.ts';
import { briefProgress, fullProgress } from '../drawing/status.ts';
import { drawCompact } from '../drawing/systems.ts';
import { labelDecisions } from '../drawing/things.ts';
import type { CommitPicture } from '../two-phase-commit.types.ts';

/** Every machine, with the transaction that it is in. */
export const whole: CommitPicture = {
  omits: ['rows'],
  draw(moment, picture) {
    const layout = compactLayout(moment);
    const progressOf = moment.tall || moment.state.participants.size > 4 ? briefProgress : fullProgress;
    labelDecisions(moment, layout, picture);
    return drawCompact(moment, layout, roleWord, progressOf, picture);
  },
};
