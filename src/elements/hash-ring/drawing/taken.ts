/** Finds the arcs that changed hands in the latest change of the ring. */
import type { Ring } from '../../../models/hash-ring/ring.ts';
import { tokenAt } from '../../../models/hash-ring/ring.ts';
import { turnOf } from '../../../models/hash-ring/state.ts';
import type { HashRingState } from '../../../models/hash-ring/state.ts';
import { placementReplaced } from './flights.ts';
import { RunMemo } from './racks.ts';

/** With more tokens, the arcs that changed hands are too thin to see. */
const mostTokens = 256;

export interface Taken {
  readonly from: number;
  to: number;
  readonly server: number;
  readonly heir: number;
}

/** The arcs, in turns, whose owner differs between two rings, each with its earlier owner. */
function takenArcs(before: Ring, after: Ring): Taken[] {
  const ends = [...new Set([...before.positions, ...after.positions])].sort((a, b) => a - b);
  const taken: Taken[] = [];
  ends.forEach((end, n) => {
    const [server, heir = 0] = [before, after].map((ring) => ring.owners[tokenAt(ring, end)]);
    if (server === undefined || server === heir) return;
    const from = n === 0 ? turnOf(ends.at(-1)!) - 1 : turnOf(ends[n - 1]!);
    const last = taken.at(-1);
    if (last?.server === server && last.heir === heir && last.to === from) last.to = turnOf(end);
    else taken.push({ from, to: turnOf(end), server, heir });
  });
  return taken;
}

const takenMade = new RunMemo<readonly Taken[]>();

export function takenIn(state: HashRingState): readonly Taken[] {
  const { placement, config } = state;
  const before = config.algorithm === 'ring' && placementReplaced(state);
  if (!before || before.ring.owners.length > mostTokens) return [];
  return takenMade.for(state, [before, placement], () => takenArcs(before.ring, placement.ring));
}
