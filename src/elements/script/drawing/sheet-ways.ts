/** The lines that messages take across the sequence diagram, including those that are lost or wait on the way. */
import { delaysAt } from '../../../models/script/holdings.ts';
import type { Delays } from '../../../models/script/holdings.ts';
import { optionsOf, skip, takenIn } from '../../../models/script/path.ts';
import type { Picks } from '../../../models/script/path.ts';
import type { Message, Row, Script } from '../../../models/script/script.ts';
import type { Spot } from '../../../scene/marks/point.ts';
import type { Lanes } from './sheet-chips.ts';

/** The row that a reader comes from. That is the one above, except at the edges of a choice's branches. */
function rowBefore(row: Row, at: number, picks: Picks): number {
  if ((row.kind !== 'branch' && row.kind !== 'end') || optionsOf(row.block).length === 0) return at - 1;
  const { kind, branches, end } = row.block;
  const taken = row.kind === 'branch' || kind === 'break' ? skip : takenIn(row.block, picks);
  return (taken === skip ? branches[0]! : (branches[branches.indexOf(taken) + 1] ?? end)) - 1;
}

/** The delayed messages at each row, also on the branches that do not play. After a choice, the picked branch counts. */
export function delaysByRow(script: Script, picks: Picks): Delays[] {
  const left: (readonly number[])[] = [];
  return script.rows.map((row, at) => {
    const before = left[rowBefore(row, at, picks)] ?? [];
    const delays = delaysAt(script, [...before, at], before.length + 1);
    left[at] = row.kind === 'message' && row.fate === 'delayed' ? [...delays.waiting, at] : delays.waiting;
    return delays;
  });
}

/** To the right or the left. A message to oneself turns away from the sheet's edge. */
const signOf = ({ lanes, width }: Lanes, { from, to }: Message): number =>
  from === to ? (lanes[from]! + 34 > width ? -1 : 1) : Math.sign(to - from);
const reachOf = ({ gap }: Lanes): number => Math.max(14, Math.min(24, gap - 8));

/** The x at which the delayed message of a row waits. Those that are sent one after another keep apart. */
export function waitingX({ rows }: Script, frame: Lanes, at: number): number {
  const message = rows[at] as Message;
  const turn = rows.slice(0, at).filter((row) => row.kind === 'message' && row.fate === 'delayed').length % 3;
  const back = message.from === message.to ? -reachOf(frame) * (1 + turn / 5) : frame.gap * (0.5 + turn / 8);
  return frame.lanes[message.to]! - signOf(frame, message) * back;
}

/**
 * The points of the arrow in a row, which ends at `y`.
 *
 * @param resumed - The row of the delayed message that it sends on.
 */
export function wayOf(script: Script, frame: Lanes, at: number, resumed: number | undefined, y: number): Spot[] {
  const message = script.rows[at] as Message;
  const from = frame.lanes[message.from]!;
  const to = frame.lanes[message.to]!;
  const sign = signOf(frame, message);
  const isLoop = from === to;
  const start = isLoop ? { x: from + 3 * sign, y: y - 12 } : { x: from + 2 * sign, y };
  if (message.fate === 'delayed') return [start, { x: waitingX(script, frame, at), y: start.y }];
  const turnX = from + sign * reachOf(frame);
  const turns = isLoop ? [start.y, y].map((each) => ({ x: turnX, y: each })) : [];
  const short = message.fate !== 'lost' ? 3 : isLoop ? 10 : frame.gap * 0.3;
  const end = { x: to + (isLoop ? sign : -sign) * short, y };
  return resumed === undefined ? [start, ...turns, end] : [{ x: waitingX(script, frame, resumed), y }, end];
}
