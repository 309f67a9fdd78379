import type { Exception } from '../../exceptions.ts';

/** The stories that still break a rule of composition, by element. */
export const knownFaults: Record<string, readonly Exception[]> = {};
