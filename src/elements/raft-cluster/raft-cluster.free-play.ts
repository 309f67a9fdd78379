/** What the cluster does and shows once a reader has taken over. */
import type { Action, ActionArguments } from '../../models/kernel/model.ts';
import { leaderOf } from '../../models/raft-cluster/cluster.ts';
import type { ClusterState } from '../../models/raft-cluster/cluster.ts';
import { clusterConfig } from '../../models/raft-cluster/config.ts';
import type { SettingValues } from '../../story/concept.ts';
import { topicsOf } from '../../story/reader-actions.ts';
import type { RaftMoment } from './raft-cluster.types.ts';

const needsClient = (topic = ''): boolean => ['write', 'read', 'clientRate'].includes(topic);
const needsLogsOrTerms = (topic: string): boolean =>
  needsClient(topic) || ['wipe', 'add', 'remove', 'preVote'].includes(topic);

/** The server that gets a reader's request. The client's own guess may be down, and it would take long to find out. */
export function recipient(state: ClusterState, selected?: string): ActionArguments {
  const node = selected ?? (leaderOf(state) ?? [...state.members.values()].find(({ up }) => up))?.node.id;
  return node ? { node } : {};
}

export function freePlay(moment: RaftMoment): readonly Action[] {
  const { state, last, mode } = moment;
  const topics = topicsOf(moment);
  // The reply to this first write tells the client who leads.
  if (state.config.clientRate > 0)
    return topics.at(-1) === 'clientRate' ? [{ action: 'write', args: recipient(state) }] : [];

  // Other writes would overwrite the reader's value before they could read it back.
  const isReadersClient = mode === 'figure' ? topics.includes('clientRate') : topics.some(needsClient);
  // A picture of elections has no use for writes, and its story sends none.
  const hasWrites = state.client.outstanding.size > 0 || last?.('raft.client');
  return hasWrites && !isReadersClient ? [{ action: 'set', args: { name: 'clientRate', value: 5 } }] : [];
}

/** An election starts within about four seconds, and no message takes more than one. */
export function freePace(settings: SettingValues): number {
  const { electionTimeoutUs, latencyUs } = clusterConfig(settings);
  return Math.max(electionTimeoutUs[1] / 6, latencyUs) / 1000;
}

export function freePicture(moment: RaftMoment): string | undefined {
  // A message must stay where it is when the reader acts on it.
  const topics = topicsOf(moment).filter((topic) => topic !== 'drop' && topic !== 'delay');
  if (needsClient(topics.at(-1))) return 'writes';
  return topics.some(needsLogsOrTerms) ? 'whole' : undefined;
}
