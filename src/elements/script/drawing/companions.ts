/**
 * Finds the companions of each message: the others whose arrows can be in the picture with its own, on any branch.
 *
 * Two messages are companions if they travel together in a `par`, or if the earlier one is still there when the later
 * one leaves. A delayed message is there until it arrives. Any other is kept until a caption clears the picture, its
 * track is full, or there are too many newer arrows.
 */
import { excludes, optionsOf } from '../../../models/script/path.ts';
import type { Message, Row } from '../../../models/script/script.ts';

/** A message at its place in the script. */
export interface Sent {
  readonly row: number;
  readonly message: Message;
  readonly track: string;
  /** The row at which it leaves: its own, or the first of its `par`. */
  readonly leaves: number;
  /** A delayed message and the later rows that repeat it have the same number here. Any other message has -1. */
  readonly delay: number;
}

/** The rows of a script, with what is known about the messages that can play. */
interface Traffic {
  readonly rows: readonly Row[];
  readonly sentAt: ReadonlyMap<number, Sent>;
  /** For each message, how many more take its track before the picture is cleared. */
  readonly followers: ReadonlyMap<Sent, number>;
}

/** More arrows than this would hide the newest ones. The messages of a `par` count as one. */
const mostKept = 8;
/** Bounds the work for a long script. An arrow never stays for more rows than this. */
const longestStay = 80;

export const isCaption = (row: Row | undefined): boolean => row?.kind === 'note' && row.text !== '';

/** Whether a row plays whenever both messages do, because each block around it holds one of them or has no choice. */
function surelyPlays(rows: readonly Row[], { within }: Row, one: Sent, other: Sent): boolean {
  return within.every((at) => {
    if (one.message.within.includes(at) || other.message.within.includes(at)) return true;
    const branch = rows[at];
    return branch?.kind === 'branch' && optionsOf(branch.block).length === 0;
  });
}

/**
 * Whether a delayed message may still be waiting when a later one leaves.
 *
 * @param repeats - All rows that send the same message. Each delayed one joins a queue, and each other one delivers the
 * oldest in it. Only `delayed` and those ahead of it are counted, so it has arrived once the count is 0.
 */
function mayStillWait(rows: readonly Row[], delayed: Sent, later: Sent, repeats: readonly Sent[]): boolean {
  let waiting = 0;
  for (const { row, message } of repeats) {
    if (row > later.leaves) break;

    if (message.fate === 'delayed') {
      if (row <= delayed.row) waiting++;
    } else if (waiting > 0 && surelyPlays(rows, message, delayed, later)) waiting--;
  }
  return waiting > 0;
}

/**
 * A track shows its messages in batches of `depth`, and a new batch replaces the old one, so that the labels stay in
 * order. The batches are counted from the last message, which leaves the track full for the next caption.
 *
 *     message     1st  2nd  3rd  4th  5th     With a depth of 2, the 2nd replaces the 1st,
 *     followers    4    3    2    1    0      and the 4th replaces the 2nd and the 3rd.
 *     batch        2    1    1    0    0
 */
function replaces({ followers }: Traffic, later: Sent, earlier: Sent, depth: number): boolean {
  const batchOf = (sent: Sent): number => Math.floor((followers.get(sent) ?? 0) / depth);
  return later.track === earlier.track && batchOf(later) !== batchOf(earlier);
}

/** Whether the arrow of a message may still be kept when a later one leaves. */
function mayBeKept(traffic: Traffic, earlier: Sent, later: Sent, depth: number): boolean {
  const { rows, sentAt } = traffic;
  if (depth === 0 || later.leaves - earlier.row > longestStay) return false;

  const departures = new Set([earlier.leaves, later.leaves]);
  for (let at = earlier.row + 1; at < later.leaves; at++) {
    const row = rows[at]!;
    if (excludes(rows, row, earlier.message) || excludes(rows, row, later.message)) continue;
    if (isCaption(row) && surelyPlays(rows, row, earlier, later)) return false;

    const sent = sentAt.get(at);
    if (!sent) continue;
    departures.add(sent.leaves);
    if (departures.size > mostKept || replaces(traffic, sent, earlier, depth)) return false;
  }
  return !replaces(traffic, later, earlier, depth);
}

function trafficOf(rows: readonly Row[], all: readonly Sent[]): Traffic {
  const followers = new Map<Sent, number>();
  const traffic = { rows, sentAt: new Map(all.map((sent) => [sent.row, sent])), followers };

  // Each count builds on that of the next message. `mayBeKept` can be asked before the counts are complete, because at
  // an infinite depth every message is in batch 0.
  for (const own of [...all].reverse()) {
    const next = all.find(
      ({ row, track, message }) => row > own.row && track === own.track && !excludes(rows, message, own.message),
    );
    if (next && mayBeKept(traffic, own, next, Infinity)) followers.set(own, (followers.get(next) ?? 0) + 1);
  }
  return traffic;
}

/**
 * Returns the messages, each with its companions.
 *
 * @param all - The messages that can play, in written order.
 * @param depth - How many labels stay on one track.
 */
export function withCompanions(
  rows: readonly Row[],
  all: readonly Sent[],
  depth: number,
): { readonly sent: Sent; readonly companions: readonly Sent[] }[] {
  const traffic = trafficOf(rows, all);
  const results = all.map((sent) => ({ sent, companions: [] as Sent[] }));

  for (const [at, { sent: earlier, companions }] of results.entries()) {
    const isOnItsBranch = ({ message }: Sent): boolean => !excludes(rows, earlier.message, message);
    const isDelayed = earlier.message.fate === 'delayed';
    const repeats = isDelayed ? all.filter((other) => other.delay === earlier.delay && isOnItsBranch(other)) : [];

    for (const { sent: later, companions: laterCompanions } of results.slice(at + 1)) {
      // A later message can leave before an earlier row only from the start of a `par` that holds both.
      const areInOnePar = later.leaves < earlier.row;
      const mayMeet =
        areInOnePar || mayBeKept(traffic, earlier, later, depth) || mayStillWait(rows, earlier, later, repeats);
      if (!mayMeet || !isOnItsBranch(later)) continue;

      companions.push(later);
      laterCompanions.push(earlier);
    }
  }
  return results;
}
