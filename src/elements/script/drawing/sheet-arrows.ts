/**
 * The polylines of the arrows in a sequence diagram. In px.
 *
 *     │───────────────▶│   A message
 *     │──────────✕     │   It is lost.
 *     │───────○        │   It is delayed, and waits at `waitingX`.
 *     │       ○───────▶│   It is resumed from there.
 *     │──┐             │   A message to oneself is a loop.
 *     │◀─┘             │
 */
import { delaysAt } from '../../../models/script/holdings.ts';
import type { Delays } from '../../../models/script/holdings.ts';
import { optionsOf, skip, takenIn } from '../../../models/script/path.ts';
import type { Picks } from '../../../models/script/path.ts';
import type { Message, Row, Script } from '../../../models/script/script.ts';
import type { Spot } from '../../../scene/marks/point.ts';
import type { Lanes } from './sheet-header.ts';

/** An arrow before a delay cuts it in two. */
interface WholeArrow {
  readonly start: Spot;
  readonly turns: readonly Spot[];
  readonly end: Spot;
}

/** The space that an arrow leaves at the lifeline of its sender and of its receiver. */
const clearance = { start: 2, end: 3 };
/** A lost message ends before its receiver by this share of the distance between lifelines. */
const lostShare = 0.3;
/** A loop needs `room` on its right, or it turns to the left. A lost one ends `lostClearance` before its lifeline. */
const loop = { height: 12, narrowest: 14, widest: 24, room: 34, lostClearance: 10 };
/** Delayed messages take turns among this many places, so that those that wait together keep apart. */
const waitingPlaces = 3;

const isDelayed = (row: Row): boolean => row.kind === 'message' && row.fate === 'delayed';

/** The row that a reader comes from. That is the one above, except at the edges of a choice's branches. */
function rowBefore(row: Row, at: number, picks: Picks): number {
  if (row.kind === 'message' || row.kind === 'note' || optionsOf(row.block).length === 0) return at - 1;

  // Each branch starts from the row above the block. So does what follows a `break`, which never returns.
  const { kind, branches, end } = row.block;
  const taken = takenIn(row.block, picks);
  if (row.kind === 'branch' || kind === 'break' || taken === skip) return branches[0]! - 1;

  const afterTaken = branches[branches.indexOf(taken) + 1] ?? end;
  return afterTaken - 1;
}

/** The delayed messages at each row, also on the branches that do not play. After a choice, the picked branch counts. */
export function delaysByRow(script: Script, picks: Picks): Delays[] {
  const all: Delays[] = [];
  const waitingAfter: (readonly number[])[] = [];
  for (const [at, row] of script.rows.entries()) {
    // Only the waiting messages matter to this row, so they can stand for the whole path to it.
    const path = [...(waitingAfter[rowBefore(row, at, picks)] ?? []), at];
    const delays = delaysAt(script, path, path.length);
    all.push(delays);
    waitingAfter.push(isDelayed(row) ? [...delays.waiting, at] : delays.waiting);
  }
  return all;
}

/** A message's two lifelines, and its direction: 1 to the right, and -1 to the left. */
function courseOf({ from, to }: Message, { lanes, width }: Lanes) {
  const fromX = lanes[from]!;
  const toX = lanes[to]!;
  const loopDirection = fromX + loop.room > width ? -1 : 1;
  return { fromX, toX, direction: from === to ? loopDirection : Math.sign(to - from) };
}

/** A loop stays clear of the next lifeline if it can. */
const loopWidth = ({ gap }: Lanes): number => Math.max(loop.narrowest, Math.min(loop.widest, gap - 8));

/** The x at which the delayed message of a row waits: about halfway through its last gap, or where its loop turns. */
export function waitingX({ rows }: Script, sheet: Lanes, at: number): number {
  const message = rows[at] as Message;
  const { toX, direction } = courseOf(message, sheet);
  const place = rows.slice(0, at).filter(isDelayed).length % waitingPlaces;

  if (message.from === message.to) return toX + direction * (loopWidth(sheet) * (1 + place / 5));
  return toX - direction * (sheet.gap * (0.5 + place / 8));
}

function straightArrow(message: Message, sheet: Lanes, y: number): WholeArrow {
  const { fromX, toX, direction } = courseOf(message, sheet);
  const shortBy = message.fate === 'lost' ? sheet.gap * lostShare : clearance.end;
  return { start: { x: fromX + direction * clearance.start, y }, turns: [], end: { x: toX - direction * shortBy, y } };
}

function loopArrow(message: Message, sheet: Lanes, y: number): WholeArrow {
  const { fromX, direction } = courseOf(message, sheet);
  const at = (out: number, up: number): Spot => ({ x: fromX + direction * out, y: y - up });
  return {
    start: at(clearance.end, loop.height),
    turns: [at(loopWidth(sheet), loop.height), at(loopWidth(sheet), 0)],
    end: at(message.fate === 'lost' ? loop.lostClearance : clearance.end, 0),
  };
}

/**
 * The points of the arrow in the row `at`, which ends at `y`.
 *
 * @param resumed - The row of the delayed message that it sends on.
 */
export function arrowPoints(script: Script, sheet: Lanes, at: number, resumed: number | undefined, y: number): Spot[] {
  const message = script.rows[at] as Message;
  const { start, turns, end } = (message.from === message.to ? loopArrow : straightArrow)(message, sheet, y);

  if (message.fate === 'delayed') return [start, { x: waitingX(script, sheet, at), y: start.y }];
  if (resumed !== undefined) return [{ x: waitingX(script, sheet, resumed), y }, end];
  return [start, ...turns, end];
}
