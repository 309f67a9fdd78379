/** Draws each server's log. A record shows its index, and its colour shows its term. */
import { leaderOf } from '../../models/raft-cluster/cluster.ts';
import { entryAt } from '../../models/raft-cluster/log.ts';
import { logRail, pitchOf, widthFor } from '../../scene/kits/log-rail.ts';
import type { LogRecord } from '../../scene/kits/log-rail.ts';
import type { PictureBuilder } from '../../scene/picture.ts';
import { follows, shows } from '../../story/picture/layers.ts';
import { lanesOf } from './lanes.ts';
import type { Lane } from './lanes.ts';
import type { Layout } from '../../scene/kits/server-ring.ts';
import type { RaftMoment } from './raft-cluster.types.ts';

const LOOKS = { solid: 'solid', hollow: 'pale', dot: 'pale', conflict: 'wrong' } as const;
/** The empty entry that starts a term is a thin divider, so that it is not mistaken for a write. */
const DIVIDER = 0.12;
const longestCommand = 10;

/** Whether records show their commands instead of their indexes. Only a small cluster has room for that. */
export const showsCommands = (moment: RaftMoment): boolean => follows(moment) && moment.state.members.size <= 3;

export const toneOfTint = (moment: RaftMoment, tint: number): string =>
  tint === 0 ? 'idle' : `term-${shows(moment, 'terms') ? tint : 1}`;

/** The entries in a lane, then the gaps that the leader has yet to fill. */
function recordsOf(moment: RaftMoment, { cells, first }: Lane): LogRecord[] {
  const end = leaderOf(moment.state)?.node.durable.log.lastIndex ?? 0;
  return cells.flatMap(({ state, tint }, at): LogRecord[] => {
    const position = first + at;
    if (state === 'free') return position > end ? [] : [{ position, look: 'missing', text: '', role: 'muted' }];
    return [{ position, look: LOOKS[state], text: String(position), role: 'leader', tone: toneOfTint(moment, tint) }];
  });
}

/** The latest records that fit on a rail, each as wide as its command. Letters are wider than digits. */
function withCommands(records: readonly LogRecord[], { member }: Lane, length: number): LogRecord[] {
  const shown = records.flatMap((record) => {
    const entry = entryAt(member.node.durable.log, record.position);
    if (!entry) return [];
    const letters = [...entry.command];
    const text = letters.length > longestCommand ? `${letters.slice(0, longestCommand - 1).join('')}…` : entry.command;
    return [{ ...record, text, width: text ? widthFor(1.2 * [...text].length) : DIVIDER }];
  });
  while (shown.reduce((sum, record) => sum + pitchOf(record), 0) > length + 0.1) shown.shift();
  return shown;
}

export function drawLogs(moment: RaftMoment, { logs, slots, width }: Layout, picture: PictureBuilder): void {
  const length = slots * pitchOf({ width });
  for (const lane of lanesOf(moment.state, slots)) {
    const { id } = lane.member.node;
    const { x, z } = logs.get(id)!;
    const records = recordsOf(moment, lane);
    logRail(picture, {
      id,
      x: x - length / 2,
      z,
      length,
      width,
      records: showsCommands(moment) ? withCommands(records, lane, length) : records,
    });
  }
}
