/** Draws each server's log. A record shows its index, and its colour shows its term. */
import type { ModelEvent } from '../../models/kernel/model.ts';
import { leaderOf } from '../../models/raft-cluster/cluster.ts';
import type { Member } from '../../models/raft-cluster/cluster.ts';
import { entriesFrom, entryAt } from '../../models/raft-cluster/log.ts';
import type { LogEntry } from '../../models/raft-cluster/log.ts';
import { FORESHORTENING } from '../../scene/chart-view.ts';
import { logRail, pitchOf, recordBody, widthFor } from '../../scene/kits/log-rail.ts';
import type { LogRecord } from '../../scene/kits/log-rail.ts';
import type { Floor, PictureBuilder } from '../../scene/picture.ts';
import { latest } from '../../story/picture/answers.ts';
import { follows, shows } from '../../story/picture/layers.ts';
import { keyName } from '../../story/text/node-names.ts';
import { lanesOf } from './lanes.ts';
import type { Lane } from './lanes.ts';
import type { ClusterLayout } from './pillars.ts';
import type { RaftMoment } from './raft-cluster.types.ts';

const LOOKS = { solid: 'solid', hollow: 'pale', dot: 'pale', conflict: 'wrong' } as const;
const longestCommand = 10;
/** The px for each world unit from which a number fits on a record of size 1. */
const legibleScale = 33;

/** Whether records show their commands instead of their indexes. Only a small cluster has room for that. */
export const showsCommands = (moment: RaftMoment): boolean => follows(moment) && moment.state.members.size <= 3;

export const toneOfTint = (moment: RaftMoment, tint: number): string =>
  tint === 0 ? 'idle' : `term-${shows(moment, 'terms') ? tint : 1}`;

/** The entries in a lane, then the gaps that the leader has yet to fill. */
function recordsOf(moment: RaftMoment, { cells, first, member }: Lane): LogRecord[] {
  const end = leaderOf(moment.state)?.node.durable.log.lastIndex ?? 0;
  return cells.flatMap(({ state, tint }, at): LogRecord[] => {
    const position = first + at;
    if (state === 'free') return position > end ? [] : [{ position, look: 'missing', text: '', role: 'muted' }];
    // An old leader does not know of the conflict yet, and a cross would cover its command.
    const isUnaware = state === 'conflict' && showsCommands(moment) && member.node.volatile.role === 'leader';
    return [
      {
        position,
        look: isUnaware ? 'pale' : LOOKS[state],
        text: String(position),
        role: 'leader',
        tone: toneOfTint(moment, tint),
      },
    ];
  });
}

/** The text and width of a record that shows a command. */
export function commandOn({ name }: RaftMoment, written: string): { readonly text: string; readonly width: number } {
  const command = keyName(name, written);
  const letters = [...command];
  const text = letters.length > longestCommand ? `${letters.slice(0, longestCommand - 1).join('')}…` : command;
  // Letters are wider than digits.
  return { text, width: widthFor(1.2 * [...text].length) };
}

const opensTerm = ({ command, membership }: LogEntry): boolean => !command && !membership;

/** Among commands, the entry that opens a term shows that term. */
export const termOn = (moment: RaftMoment, entry: LogEntry): string =>
  shows(moment, 'terms') && opensTerm(entry) ? String(entry.term) : '';

/** The latest records that fit on a rail, each as wide as its command. */
function withCommands(
  moment: RaftMoment,
  records: readonly LogRecord[],
  { member }: Lane,
  length: number,
  width: number,
): LogRecord[] {
  const leader = leaderOf(moment.state);
  const shown = records.flatMap((record) => {
    const entry = entryAt(member.node.durable.log, record.position);
    const due =
      entry ?? (leader && record.look === 'missing' ? entryAt(leader.node.durable.log, record.position) : undefined);
    if (due && opensTerm(due) && !shows(moment, 'terms')) return [];
    if (!entry) return record.look === 'missing' ? [{ ...record, width }] : [];
    if (!entry.command) return [{ ...record, text: termOn(moment, entry), width }];
    return [{ ...record, ...commandOn(moment, entry.command) }];
  });
  // One gap is enough to show that a server is behind, so further ones go before its entries do.
  while (shown.reduce((sum, record) => sum + pitchOf(record), 0) > length + 0.65)
    shown.splice(shown.at(-2)?.look === 'missing' ? -1 : 0, 1);
  return shown;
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
  picture.prop({ ...at, id: `${id}/discarded/cross`, body: 'cross', role: 'fail', y: 0.85 * size, z: at.z + 0.1 });
}

/** On a small stage that is not a phone's, a ring shows fewer and larger records, so that their numbers fit. */
export function withLegibleRecords({ room, tall }: RaftMoment, layout: ClusterLayout): ClusterLayout {
  if (!room || tall || layout.pillars) return layout;
  const { plate, length, width } = layout;
  const scale = Math.min(
    room.width / (plate.width + 1),
    room.height / (FORESHORTENING * plate.depth + (plate.headroom ?? 0) + 1),
  );
  // In steps, so that records do not change with every px of a resize.
  const size = Math.min(2, Math.ceil((4 * legibleScale) / scale) / 4);
  return size > 1 ? { ...layout, size, slots: Math.max(2, Math.floor(length / pitchOf({ width, size }))) } : layout;
}

/** A snapshot may hold writes that have left the log. */
function hasNoWrites({
  node: {
    durable: { log },
  },
}: Member): boolean {
  return entriesFrom(log, 1, Infinity).filter(({ command }) => !command).length === log.lastIndex;
}

export function drawLogs(
  moment: RaftMoment,
  { places, logs, slots, width, pillars, size: inRing = 1 }: ClusterLayout,
  picture: PictureBuilder,
): void {
  const size = pillars?.size ?? inRing;
  const room = slots * pitchOf({ width, size });
  const all = lanesOf(moment.state, slots).map((lane) => {
    const records = recordsOf(moment, lane);
    return {
      id: lane.member.node.id,
      records: showsCommands(moment) ? withCommands(moment, records, lane, room / size, width) : records,
    };
  });
  // On a pillar, a rail is only as long as the longest log.
  const lengths = all.map(({ records }) => records.reduce((sum, each) => sum + pitchOf({ width, ...each, size }), 0));
  if (showsCommands(moment) && lengths.every((each) => each === 0)) return;
  const length = pillars ? Math.max(pitchOf({ width, size }), ...lengths) : room;
  for (const { id, records } of all) {
    const { x, z } = logs.get(id)!;
    logRail(picture, {
      id,
      x: x - length / 2,
      z,
      length,
      width,
      size,
      ...(pillars && { node: id, isTray: !showsCommands(moment) }),
      records,
    });
    if (!showsCommands(moment)) continue;
    drawDiscarded(moment, id, places.get(id)!, size, picture);
    if (pillars && records.length === 0 && hasNoWrites(moment.state.members.get(id)!))
      picture.label({
        id: `${id}/empty`,
        at: { x, y: 0.15, z },
        text: moment.text('raft-cluster.follow.no-writes'),
        role: 'fail',
        priority: 40,
        side: 'centre',
        ground: 'plain',
        strong: true,
        sure: true,
      });
  }
}
