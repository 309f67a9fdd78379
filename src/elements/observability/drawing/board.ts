/** A lane that is one large board, on which `drawLiveFindings` writes. */
import { heights } from './layout.ts';
import type { Lane, LaneView } from './layout.ts';

export const board = (lane: Lane, rows: number, live: 'verdicts' | 'warning'): LaneView => ({
  lane,
  live,
  room: ({ line }) => ({ above: heights.traces, below: (rows + 0.3) * line }),
});
