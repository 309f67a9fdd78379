/** The keys that the last membership change moved, and when each one travels. */
import { movedKeys, placementBefore } from '../../../models/hash-ring/moves.ts';
import type { HandOver, HashRingState } from '../../../models/hash-ring/state.ts';
import { RunMemo } from './racks.ts';

const made = new RunMemo<readonly HandOver[]>();

/** Whether no server is running. The keys then have no owner, so the last change has not moved them anywhere. */
export const isEmpty = ({ placement }: HashRingState): boolean => placement.members.length === 0;

/** The placement before the last membership change. A change of settings has none. */
export const placementReplaced = ({ lastMove, lastChange }: HashRingState): ReturnType<typeof placementBefore> =>
  lastMove && lastChange?.kind !== 'rebuild' ? placementBefore(lastMove) : undefined;

/** The model times only a sample of a large move. Every other key travels with the sampled one before it. */
export const flightsOf = (state: HashRingState): readonly HandOver[] =>
  made.for(state, [state.handOvers, state.lastMove], () => {
    const { handOvers, placement } = state;
    const before = placementReplaced(state);
    if (!before || handOvers.length === 0) return [];
    let at = 0;
    return movedKeys(before.owners, placement.owners.subarray(0, before.owners.length)).map((key) => {
      if (handOvers[at + 1]?.key === key) at += 1;
      return { ...handOvers[at]!, key, from: before.owners[key]!, to: placement.owners[key]! };
    });
  });

/** How much of the time from `startUs` to `endUs` has passed, 0–1. */
export const shareOf = (nowUs: number, { startUs, endUs }: Pick<HandOver, 'startUs' | 'endUs'>): number =>
  Math.min(1, Math.max(0, (nowUs - startUs) / Math.max(1, endUs - startUs)));
