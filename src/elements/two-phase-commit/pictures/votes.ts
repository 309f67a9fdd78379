import type { CommitPicture } from '../two-phase-commit.types.ts';
import { locks } from './locks.ts';

/** Each yes is on disk before it is sent, and so is the decision. */
export const votes: CommitPicture = { ...locks, omits: ['rows'] };
