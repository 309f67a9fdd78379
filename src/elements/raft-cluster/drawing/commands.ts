/** Draws logs whose records show their commands. Only small clusters have room for that. */
import type { ModelEvent } from '../../../models/kernel/model.ts';
import { leaderOf } from '../../../models/raft-cluster/cluster.ts';
import type { Member } from '../../../models/raft-cluster/cluster.ts';
import { entriesFrom, entryAt } from '../../../models/raft-cluster/log.ts';
import type { LogEntry } from '../../../models/raft-cluster/log.ts';
import { fitValue } from '../../../scene/kits/fit-value.ts';
import { logRail, pitchOf, recordBody, widthFor } from '../../../scene/kits/log-rail.ts';
import type { LogRecord } from '../../../scene/kits/log-rail.ts';
import type { Floor, PictureBuilder } from '../../../scene/picture.ts';
import { latest } from '../../../story/picture/answers.ts';
import { includes, shows } from '../../../story/picture/layers.ts';
import { keyName } from '../../../story/text/node-names.ts';
import type { RaftMoment } from '../raft-cluster.types.ts';
import { cellAt } from './lanes.ts';
import { numberOn } from './layout.ts';
import type { ClusterLayout } from './layout.ts';
import { longestOf, recordsOf } from './logs.ts';

const longestCommand = 10;

/** The text and width of a record that shows a command. */
export function commandOn({ name }: RaftMoment, written: string): { readonly text: string; readonly width: number } {
  const text = fitValue(keyName(name, written), { letters: longestCommand });
  // Letters are wider than digits.
  return { text, width: widthFor(1.2 * [...text].length) };
}

const opensTerm = ({ command, membership }: LogEntry): boolean => !command && !membership;

/** Among commands, the entry that opens a term shows that term. */
export const termOn = (moment: RaftMoment, entry: LogEntry): string =>
  shows(moment, 'terms') && opensTerm(entry) ? numberOn(moment, 'terms', entry) : '';

/** Entries that open a term appear only in pictures about terms. */
const isListed = (moment: RaftMoment, entry: LogEntry): boolean => !opensTerm(entry) || includes(moment, 'terms');

/** A server's record at one index, if any. A gap is as wide as the leader's entry, so that logs line up. */
function recordAt(moment: RaftMoment, member: Member, index: number, least: number): LogRecord[] {
  const leader = leaderOf(moment.state);
  const own = entryAt(member.node.durable.log, index);
  const entry = own ?? (leader && entryAt(leader.node.durable.log, index));
  if (!entry || !isListed(moment, entry)) return [];
  const term = termOn(moment, entry);
  const { text, width } = entry.command
    ? commandOn(moment, entry.command)
    : { text: term, width: Math.max(least, widthFor(term.length)) };
  const cells = [cellAt(moment.state, member, leader, index)];
  return recordsOf(moment, { member, first: index, cells }).map((record) => {
    // An old leader does not know of the conflict yet, and a cross would cover its command.
    const isUnaware = record.look === 'wrong' && member.node.volatile.role === 'leader';
    return { ...record, width, text: own ? text : '', look: isUnaware ? 'pale' : record.look };
  });
}

/** One record that stands for a server's entries before `first`, if it has any. It looks as final as the last of them. */
function earlierThan(moment: RaftMoment, member: Member, first: number): LogRecord[] {
  const { log } = member.node.durable;
  const end = Math.min(first - 1, log.lastIndex);
  // A snapshot does not say how many commands it holds, and a larger number would not fit.
  const isCounted = log.snapshotIndex === 0 && end < 100;
  const entries = isCounted ? entriesFrom(log, 1, end).filter((entry) => isListed(moment, entry)) : [];
  if (isCounted && entries.length === 0) return [];
  const position = entries.at(-1)?.index ?? end;
  const look = cellAt(moment.state, member, null, position).state === 'solid' ? 'solid' : 'pale';
  const text = isCounted ? `+${entries.length}` : '···';
  return [{ position, look, text, role: 'leader', tone: 'idle', width: widthFor(first > 10 ? 3.6 : 2.8) }];
}

/** The latest records that fit on the rails. All logs start at the same index, or equal ones would seem to differ. */
function commandsOf(moment: RaftMoment, members: readonly Member[], { slots, width }: ClusterLayout): LogRecord[][] {
  const logs = members.map(({ node }) => node.durable.log);
  const end = Math.max(0, ...logs.map(({ lastIndex }) => lastIndex));
  const compacted = Math.max(0, ...logs.map(({ snapshotIndex }) => snapshotIndex));
  const fits = (records: readonly LogRecord[]): boolean =>
    records.reduce((sum, record) => sum + pitchOf(record), 0) <= slots * pitchOf({ width }) + 0.65;
  let tails = members.map((): LogRecord[] => []);
  let shown = members.map((member) => earlierThan(moment, member, end + 1));
  for (let first = end; first > compacted && tails.every(fits); first -= 1) {
    const isNewest = tails.every((tail) => tail.length === 0);
    tails = tails.map((tail, at) => [...recordAt(moment, members[at]!, first, width), ...tail]);
    const rows = tails.map((tail, at) => [...earlierThan(moment, members[at]!, first), ...tail]);
    if (isNewest || rows.every(fits)) shown = rows;
  }
  return shown;
}

/** A short log that ends in an entry of its own would hide it behind a count, so it does not line up with the rest. */
function railsOf(moment: RaftMoment, members: readonly Member[], layout: ClusterLayout): LogRecord[][] {
  const logs = members.map(({ node }) => node.durable.log);
  const longest = logs.reduce((a, b) => (b.lastIndex > a.lastIndex ? b : a));
  return commandsOf(moment, members, layout).map((records, at) => {
    const last = entryAt(logs[at]!, logs[at]!.lastIndex);
    const isOwn = last?.command && entryAt(longest, last.index)?.term !== last.term;
    const isHidden = isOwn && !records.some(({ text }) => text === commandOn(moment, last.command!).text);
    return isHidden ? commandsOf(moment, [members[at]!], layout)[0]! : records;
  });
}

/** When a server last discarded entries, unless it has voted since. */
export function lastTruncation(moment: RaftMoment, id: string): ModelEvent | undefined {
  const event = latest(moment, ['raft.truncate', 'raft.vote'], ({ node }) => node === id);
  return event?.type === 'raft.truncate' ? event : undefined;
}

/** The last command that a follower has discarded in this reading step, crossed out beside it. */
function drawDiscarded(moment: RaftMoment, id: string, foot: Floor, size: number, picture: PictureBuilder): void {
  const { state, last, stepUs = 0 } = moment;
  const { up, node } = state.members.get(id)!;
  const event = up && node.volatile.role === 'follower' && lastTruncation(moment, id);
  if (!event || event.timeUs < stepUs) return;
  const position = Number(event.data['from']) + Number(event.data['count']) - 1;
  const added = last?.(
    'raft.append',
    (each) => each.node === id && each.seq < event.seq && each.data['index'] === position,
  );
  if (!added?.data['command']) return;
  const { text, width } = commandOn(moment, String(added.data['command']));
  const at = { node: id, x: foot.x + (foot.x < 0 ? -1 : 1) * (1 + (width * size) / 2), z: foot.z + 0.3, size };
  picture.prop({
    ...at,
    id: `${id}/discarded`,
    body: recordBody('wrong', width),
    role: 'fail',
    text,
    y: 0.15,
    roll: 0.2,
  });
  picture.prop({ ...at, id: `${id}/discarded/cross`, body: 'cross', role: 'fail', y: 0.95 * size, z: at.z + 0.1 });
}

export function drawCommands(moment: RaftMoment, layout: ClusterLayout, picture: PictureBuilder): void {
  if (!shows(moment, 'logs')) return;
  const { width, size } = layout;
  const members = [...moment.state.members.values()];
  const logs = railsOf(moment, members, layout);
  const hasWrites = logs.some((records) => records.length > 0);
  const length = longestOf(logs, layout);
  for (const [at, records] of logs.entries()) {
    const { id } = members[at]!.node;
    const { x, z } = layout.logs.get(id)!;
    // An empty rail under its server keeps the name in place, but one at the side would be litter.
    if (!hasWrites && x !== layout.places.get(id)!.x) continue;
    logRail(picture, { id, node: id, x: x - length / 2, z, length, width, size, records });
    drawDiscarded(moment, id, layout.places.get(id)!, 0.85 * size, picture);
    if (records.length === 0 && hasWrites)
      picture.label({
        id: `${id}/empty`,
        at: { x, y: 0.15, z },
        text: moment.text('raft-cluster.follow.no-writes'),
        role: 'fail',
        priority: 'fact',
        side: 'centre',
        ground: 'plain',
        strong: true,
        sure: true,
      });
  }
}
