import { drawSystem } from '../drawing/systems.ts';
import type { CommitPicture } from '../two-phase-commit.types.ts';

/** What each machine has on disk, which outlasts a crash. */
export const durability = {
  isCropped: true,
  limit: {
    fits: ({ state }) => state.participants.size <= 3,
    text: 'two-phase-commit.limit.three',
    otherwise: 'states',
  },
  draw: (moment, picture) => drawSystem(moment, picture, { hasVotes: true }),
} satisfies CommitPicture;
