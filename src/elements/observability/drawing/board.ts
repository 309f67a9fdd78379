/** A lane that is one large board, on which `drawLiveFindings` writes. */
import { outlineOf } from './columns.ts';
import type { Lane, LaneView } from './layout.ts';

export const board = (lane: Lane, rows: number, live: 'verdicts' | 'warning'): LaneView => ({
  lane,
  live,
  room: ({ line }) => ({ above: 0.35, below: (rows + 0.3) * line }),
  drawFinding: (_moment, { boardOf }, _followed, picture) =>
    picture.island({ id: `${lane}/board`, outline: outlineOf(boardOf(lane, rows), 0.3) }),
});
