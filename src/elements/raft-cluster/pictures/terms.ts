import { entryAt } from '../../../models/raft-cluster/log.ts';
import { isTrio } from '../drawing/trio-layout.ts';
import type { RaftMoment, RaftPicture } from '../raft-cluster.types.ts';
import { drawNumbered } from './logs.ts';
import { writes } from './writes.ts';

/** Logs from `arrange` have only made-up commands, and no entry that opens a term. The witness outlasts snapshots. */
const isArranged = ({ state }: RaftMoment): boolean =>
  [state.witness.committed, ...[...state.members.values()].map(({ node }) => node.durable.log)].some(
    (log) => entryAt(log, 1)?.command,
  );

/** Each leader opens its term with an entry. Where commands say nothing or do not fit, every entry shows its term. */
export const terms: RaftPicture = {
  ...writes,
  omits: ['heartbeats', 'client', 'cause', 'votes', 'voters'],
  draw: (moment, picture) =>
    isTrio(moment) && !isArranged(moment) ? writes.draw(moment, picture) : drawNumbered(moment, picture, 'terms'),
};
