import { drawSystem } from '../drawing/systems.ts';
import type { CommitPicture } from '../two-phase-commit.types.ts';
import { durability } from './durability.ts';

/** Each participant locks what it changes, from its vote until the decision arrives. */
export const locks: CommitPicture = {
  isCropped: true,
  follows: true,
  limit: { ...durability.limit, otherwise: 'outcomes' },
  draw: (moment, picture) => drawSystem(moment, picture, { hasVotes: true, follows: true }),
};
