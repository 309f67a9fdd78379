/** Draws each server's log. A record shows its index or its term, and its colour shows its term. */
import { leaderOf } from '../../../models/raft-cluster/cluster.ts';
import { logRail, pitchOf } from '../../../scene/kits/log-rail.ts';
import type { LogRecord } from '../../../scene/kits/log-rail.ts';
import type { PictureBuilder } from '../../../scene/picture.ts';
import { shows } from '../../../story/picture/layers.ts';
import type { RaftMoment } from '../raft-cluster.types.ts';
import { lanesOf } from './lanes.ts';
import type { Lane } from './lanes.ts';
import { numberOn } from './layout.ts';
import type { ClusterLayout } from './layout.ts';

const LOOKS = { solid: 'solid', hollow: 'pale', dot: 'pale', conflict: 'wrong' } as const;

export const toneOfTint = (moment: RaftMoment, tint: number): string =>
  tint === 0 ? 'idle' : `term-${shows(moment, 'terms') ? tint : 1}`;

/** The entries in a lane, then the gaps that the leader has yet to fill. */
export function recordsOf(moment: RaftMoment, { cells, first }: Lane, records?: ClusterLayout['records']): LogRecord[] {
  const end = leaderOf(moment.state)?.node.durable.log.lastIndex ?? 0;
  const kind = records === 'terms' && !shows(moment, 'terms') ? 'indexes' : records;
  return cells.flatMap(({ state, tint, text: term }, at): LogRecord[] => {
    const position = first + at;
    if (state === 'free') return position > end ? [] : [{ position, look: 'missing', text: '', role: 'muted' }];
    // A snapshot keeps no terms.
    const text = term || kind !== 'terms' ? numberOn(moment, kind, { index: position, term: Number(term) }) : '';
    return [{ position, look: LOOKS[state], text, role: 'leader', tone: toneOfTint(moment, tint) }];
  });
}

/** Under its server, a rail is only as long as the longest log. */
export const longestOf = (logs: readonly (readonly LogRecord[])[], { width, size }: ClusterLayout): number =>
  Math.max(
    pitchOf({ width, size }),
    ...logs.map((records) => records.reduce((sum, each) => sum + pitchOf({ width, ...each, size }), 0)),
  );

export function drawLogs(moment: RaftMoment, layout: ClusterLayout, picture: PictureBuilder): void {
  if (!shows(moment, 'logs')) return;
  const { slots, width, size } = layout;
  const logs = new Map(
    lanesOf(moment.state, slots).map((lane) => [lane.member.node.id, recordsOf(moment, lane, layout.records)]),
  );
  const length = layout.form === 'trio' ? longestOf([...logs.values()], layout) : slots * pitchOf({ width, size });
  for (const [id, records] of logs) {
    const { x, z } = layout.logs.get(id)!;
    logRail(picture, { id, x: x - length / 2, z, length, width, size, records });
  }
}
