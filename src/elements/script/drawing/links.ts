/**
 * Decides which arrows are in the picture. The layout cannot know which branches a reader will pick, so `linksOf`
 * lists every link that may show, with the others that it may meet. `arrowsAt` then picks from those for one step of
 * the branches that really play.
 *
 * A link is a message or a cut network. A track is the line that messages share if they have the same sender, receiver,
 * look and outcome, such as a request and its retries. Each of them has a label of its own on that line.
 */
import { delaysAt, isSameMessage } from '../../../models/script/holdings.ts';
import type { ScriptState } from '../../../models/script/model.ts';
import { departuresOf, parStartedBy } from '../../../models/script/parallel.ts';
import { excludes } from '../../../models/script/path.ts';
import type { Message, Note, Row, Script } from '../../../models/script/script.ts';
import type { Translate } from '../../../story/text/strings.ts';
import { rowAt } from '../script.stops.ts';
import { numbered, withFate } from '../script.words.ts';
import { isCaption, withCompanions } from './companions.ts';
import type { Sent } from './companions.ts';

export { isCaption };

/** Something between two participants that needs a line and a label: a message, or a network that will be cut. */
export interface Link {
  readonly row: number;
  readonly from: number;
  readonly to: number;
  /** Undefined for a cut. */
  readonly message: Message | undefined;
  readonly words: string;
  /** Links with the same track may share one line. */
  readonly track: string;
  /** The rows of the messages that can be in the picture with it. */
  readonly companions: ReadonlySet<number>;
  /** The width for its number, in px. It is 0 if it never needs one. */
  readonly badge: number;
}

/** The arrow of a message at one step. */
export interface ShownArrow {
  readonly link: Link;
  readonly message: Message;
  /** The steps in which it leaves and arrives. They differ only in a `par`. */
  readonly departure: number;
  readonly step: number;
  /** It belongs to this step, or it is delayed, or it is kept from an earlier step. */
  readonly phase: 'current' | 'waiting' | 'kept';
  /** Its place in the story since the previous caption. Undefined if no arrow in the picture left at another time. */
  readonly number: number | undefined;
}

type UnnumberedArrow = Omit<ShownArrow, 'number'>;
type Ends = Pick<Link, 'from' | 'to'>;

const badgePadding = 6;
const digitWidth = 8;

/** Whether two links can be in the picture together. A cut can be there with any link. */
export const areTogether = (one: Link, other: Link): boolean =>
  !one.message || !other.message || one.companions.has(other.row);

/** Whether two links join the same participants, in either direction. */
export const haveSameEnds = (one: Ends, other: Ends): boolean =>
  (one.from === other.from && one.to === other.to) || (one.from === other.to && one.to === other.from);

const isNetworkNote = (row: Row): row is Note => row.kind === 'note' && row.from !== row.to && !!row.values;

/**
 * One line can stand only for messages that look alike and end alike, so a track is named after all of that.
 *
 * @param delay - As in `Sent`. A delayed message shares its track only with the rows that repeat it.
 */
function trackOf(message: Message, delay: number, earlierNetworkNotes: readonly Note[]): string {
  const { from, to, fate, head, isDashed, isTwoWay } = message;
  // Where a cross ends depends on the network, so each note about that starts a new track.
  const networkChanges = head === 'cross' && earlierNetworkNotes.filter((note) => haveSameEnds(note, message)).length;
  return [from, to, head, isDashed, isTwoWay, fate === 'lost', delay, networkChanges].join();
}

function sentIn(script: Script, plays: (row: Row) => boolean): Sent[] {
  const all: Sent[] = [];
  const delayed: Message[] = [];
  const networkNotes: Note[] = [];

  for (const [at, row] of script.rows.entries()) {
    if (isNetworkNote(row)) networkNotes.push(row);
    if (row.kind !== 'message' || !plays(row)) continue;

    if (row.fate === 'delayed') delayed.push(row);
    // The first delayed message that equals this one gives its index to all of its repeats.
    const delay = delayed.findIndex((each) => isSameMessage(each, row));
    const leaves = parStartedBy(script, at) ?? at;
    all.push({ row: at, message: row, track: trackOf(row, delay, networkNotes), leaves, delay });
  }
  return all;
}

/** An arrow needs a number if a companion leaves at another time, unless the script numbers its messages itself. */
function badgeOf({ rows }: Script, own: Sent, companions: readonly Sent[], all: readonly Sent[]): number {
  if (own.message.number !== undefined || companions.every(({ leaves }) => leaves === own.leaves)) return 0;

  const earlier = all.filter(({ row, message }) => row < own.row && !excludes(rows, message, own.message));
  const highestNumber = earlier.length + 1;
  return badgePadding + digitWidth * String(highestNumber).length;
}

/** One link for each pair whose network is ever cut. */
function cutsIn({ rows }: Script, plays: (row: Row) => boolean, text: Translate): Link[] {
  const cuts = new Map<string, Link>();
  for (const [row, note] of rows.entries()) {
    if (!isNetworkNote(note) || !plays(note) || !note.values?.some((value) => value.text === 'cut')) continue;

    const { from, to } = note;
    const track = `${from} ${to}`;
    const words = text('script.word.cut');
    cuts.set(track, { row, from, to, track, words, message: undefined, companions: new Set(), badge: 0 });
  }
  return [...cuts.values()];
}

/**
 * @param plays - Whether a row can play at all.
 * @param depth - How many labels stay on one track. With 0, only the latest messages and the delayed ones show.
 */
export function linksOf(script: Script, plays: (row: Row) => boolean, text: Translate, depth: number): Link[] {
  const all = sentIn(script, plays);
  const messages = withCompanions(script.rows, all, depth).map(({ sent, companions }): Link => {
    const { row, message, track } = sent;
    return {
      row,
      from: message.from,
      to: message.to,
      message,
      track,
      companions: new Set(companions.map((companion) => companion.row)),
      badge: badgeOf(script, sent, companions, all),
      words: withFate(numbered(message), message.fate, false, text),
    };
  });
  return [...messages, ...cutsIn(script, plays, text)];
}

/** The step after the previous caption. The captions that end a branch all keep its last arrows. */
function firstKeptStep(state: ScriptState): number {
  const lastMessageStep = state.path.map((row) => state.script.rows[row]?.kind).lastIndexOf('message') + 1;
  let first = Math.min(state.step, lastMessageStep);
  while (first > 1 && !isCaption(rowAt(state, first - 1))) first--;
  return first;
}

/** The rows of the delayed messages that are waiting. In a `par`, one goes on before the step in which it arrives. */
function waitingRows({ script, path, step: now }: ScriptState): number[] {
  const resumedEarly = departuresOf(script, path).flatMap((departure, step) =>
    departure <= now && now < step ? delaysAt(script, path, step).resumed : [],
  );
  return delaysAt(script, path, now).waiting.filter((row) => !resumedEarly.includes(row));
}

/** The messages that have left since step `first`, and those that are still waiting from before it. */
function recentArrows(state: ScriptState, links: readonly Link[], first: number): UnnumberedArrow[] {
  const { script, path, step: now } = state;
  const departures = departuresOf(script, path);
  const waiting = waitingRows(state);
  const linkByRow = new Map(links.map((link) => [link.row, link]));

  return path.flatMap((row, at): UnnumberedArrow | [] => {
    const link = linkByRow.get(row);
    const step = at + 1;
    const departure = departures[step]!;
    if (!link?.message || departure > now) return [];

    const arrow = { link, message: link.message, step, departure };
    if (waiting.includes(row)) return { ...arrow, phase: 'waiting' };
    if (step < first) return [];
    return { ...arrow, phase: step >= now || departure === departures[now] ? 'current' : 'kept' };
  });
}

/** Current and waiting arrows always show. Kept ones join them, newest first, if the plan has room. */
function thoseWithRoom(arrows: readonly UnnumberedArrow[]): UnnumberedArrow[] {
  const shown = arrows.filter(({ phase }) => phase !== 'kept');
  const kept = arrows.filter(({ phase }) => phase === 'kept');
  for (const arrow of kept.reverse()) if (shown.every(({ link }) => areTogether(link, arrow.link))) shown.push(arrow);
  return shown.sort((a, b) => a.step - b.step);
}

/**
 * The arrows of a step, in the order of the story. Of the recent ones, those with room are shown. Each is numbered by
 * its departure among the counted ones, so the messages of a `par` have the same number.
 */
export function arrowsAt(state: ScriptState, links: readonly Link[]): ShownArrow[] {
  const first = firstKeptStep(state);
  const recent = recentArrows(state, links, first);
  const shown = thoseWithRoom(recent);

  // During play, an arrow keeps its number when older ones go. A closing caption is seen alone, so it leaves no gaps.
  const isClosingCaption = state.step === state.path.length && isCaption(rowAt(state, state.step));
  // A message that has waited since before the caption gets no number until it arrives, or it would seem to win a race.
  const counted = (isClosingCaption ? shown : recent).filter(({ step }) => step >= first);
  const departures = [...new Set(counted.map(({ departure }) => departure))].sort((a, b) => a - b);

  const needNumbers = new Set(shown.map(({ departure }) => departure)).size > 1;
  return shown.map((arrow) => {
    const hasNumber = needNumbers && arrow.link.badge > 0 && counted.includes(arrow);
    return { ...arrow, number: hasNumber ? departures.indexOf(arrow.departure) + 1 : undefined };
  });
}
