/** Draws logs whose records show their commands. Only pillars have room for that. */
import type { ModelEvent } from '../../../models/kernel/model.ts';
import { leaderOf } from '../../../models/raft-cluster/cluster.ts';
import type { Member } from '../../../models/raft-cluster/cluster.ts';
import { entriesFrom, entryAt } from '../../../models/raft-cluster/log.ts';
import type { LogEntry } from '../../../models/raft-cluster/log.ts';
import { logRail, pitchOf, recordBody, widthFor } from '../../../scene/kits/log-rail.ts';
import type { LogRecord } from '../../../scene/kits/log-rail.ts';
import type { Floor, PictureBuilder } from '../../../scene/picture.ts';
import { latest } from '../../../story/picture/answers.ts';
import { includes, shows } from '../../../story/picture/layers.ts';
import { keyName } from '../../../story/text/node-names.ts';
import type { RaftMoment } from '../raft-cluster.types.ts';
import { lanesOf } from './lanes.ts';
import type { Lane } from './lanes.ts';
import type { ClusterLayout } from './layout.ts';
import { longestOf, recordsOf } from './logs.ts';

const longestCommand = 10;

/** The text and width of a record that shows a command. */
export function commandOn({ name }: RaftMoment, written: string): { readonly text: string; readonly width: number } {
  const command = keyName(name, written);
  const letters = [...command];
  const text = letters.length > longestCommand ? `${letters.slice(0, longestCommand - 1).join('')}…` : command;
  // Letters are wider than digits.
  return { text, width: widthFor(1.2 * [...text].length) };
}

const opensTerm = ({ command, membership }: LogEntry): boolean => !command && !membership;

/** Among commands, the entry that opens a term shows that term. A bare number would read as an index. */
export const termOn = (moment: RaftMoment, entry: LogEntry): string =>
  shows(moment, 'terms') && opensTerm(entry) ? moment.text('raft-cluster.term-short', { term: entry.term }) : '';

/** The latest records that fit on a rail, each as wide as its command. */
function commandsOf(moment: RaftMoment, lane: Lane, { slots, width }: ClusterLayout): LogRecord[] {
  const { member } = lane;
  const leader = leaderOf(moment.state);
  const shown = recordsOf(moment, lane).flatMap((indexed) => {
    // An old leader does not know of the conflict yet, and a cross would cover its command.
    const isUnaware = indexed.look === 'wrong' && member.node.volatile.role === 'leader';
    const record: LogRecord = isUnaware ? { ...indexed, look: 'pale' } : indexed;
    const entry = entryAt(member.node.durable.log, record.position);
    const due =
      entry ?? (leader && record.look === 'missing' ? entryAt(leader.node.durable.log, record.position) : undefined);
    if (due && opensTerm(due) && !includes(moment, 'terms')) return [];
    if (!entry) return record.look === 'missing' ? [{ ...record, width }] : [];
    if (entry.command) return [{ ...record, ...commandOn(moment, entry.command) }];
    const text = termOn(moment, entry);
    return [{ ...record, text, width: Math.max(width, widthFor(text.length)) }];
  });
  // One gap is enough to show that a server is behind, so further ones go before its entries do.
  while (shown.reduce((sum, record) => sum + pitchOf(record), 0) > slots * pitchOf({ width }) + 0.65)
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

/** A snapshot may hold writes that have left the log. */
const hasNoWrites = ({ log }: Member['node']['durable']): boolean =>
  entriesFrom(log, 1, Infinity).filter(({ command }) => !command).length === log.lastIndex;

export function drawCommands(moment: RaftMoment, layout: ClusterLayout, picture: PictureBuilder): void {
  if (!shows(moment, 'logs')) return;
  const { slots, width, size } = layout;
  const logs = new Map(
    lanesOf(moment.state, slots).map((lane) => [lane.member.node, commandsOf(moment, lane, layout)]),
  );
  if ([...logs.values()].every((records) => records.length === 0)) return;
  const length = longestOf([...logs.values()], layout);
  for (const [{ id, durable }, records] of logs) {
    const { x, z } = layout.logs.get(id)!;
    logRail(picture, { id, node: id, x: x - length / 2, z, length, width, size, records });
    drawDiscarded(moment, id, layout.places.get(id)!, size, picture);
    if (records.length === 0 && hasNoWrites(durable))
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
