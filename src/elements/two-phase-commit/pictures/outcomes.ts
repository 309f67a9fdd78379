import { calloutSky, compactLayout } from '../drawing/layouts.ts';
import { newsOf } from '../drawing/machines.ts';
import { briefProgress } from '../drawing/status.ts';
import { drawCompact } from '../drawing/systems.ts';
import type { CommitPicture } from '../two-phase-commit.types.ts';

/** However many participants there are, the latest transaction ends in the same way for all. */
export const outcomes: CommitPicture = {
  omits: ['rows'],
  isCropped: true,
  follows: true,
  draw: (moment, picture) =>
    drawCompact(moment, compactLayout(moment, calloutSky(moment)), newsOf, briefProgress, picture),
};
