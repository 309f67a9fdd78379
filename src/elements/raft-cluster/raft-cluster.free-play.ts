/** What the cluster does and shows once a reader has taken over. */
import type { Action, ActionArguments } from '../../models/kernel/model.ts';
import { leaderOf } from '../../models/raft-cluster/cluster.ts';
import type { ClusterState } from '../../models/raft-cluster/cluster.ts';
import { clusterConfig } from '../../models/raft-cluster/config.ts';
import type { SettingValues } from '../../story/concept.ts';
import { topicsOf } from '../../story/reader-actions.ts';
import { pictures } from './pictures/index.ts';
import type { RaftMoment } from './raft-cluster.types.ts';
import { hasRequests } from './raft-cluster.words.ts';

/** The layer that shows the result of an action. Every picture shows the results of the others. */
const layerFor = new Map([
  ['write', 'client'],
  ['read', 'client'],
  ['clientRate', 'client'],
  ['wipe', 'logs'],
  ['preVote', 'terms'],
]);

const needsClient = (topic: string): boolean => layerFor.get(topic) === 'client';

/** The server that gets a reader's request. The client's own guess may be down, and it would take long to find out. */
export function recipient(state: ClusterState, selected?: string): ActionArguments {
  const node = selected ?? (leaderOf(state) ?? [...state.members.values()].find(({ up }) => up))?.node.id;
  return node ? { node } : {};
}

export function freePlay(moment: RaftMoment): readonly Action[] {
  const { state, mode } = moment;
  const topics = topicsOf(moment);
  // The reply to this first write tells the client who leads.
  if (state.config.clientRate > 0)
    return topics.at(-1) === 'clientRate' ? [{ action: 'write', args: recipient(state) }] : [];

  // Other writes would overwrite the reader's value before they could read it back.
  const isReadersClient = mode === 'figure' ? topics.includes('clientRate') : topics.some(needsClient);
  // A picture of elections has no use for writes, and its story sends none.
  return hasRequests(moment) && !isReadersClient ? [{ action: 'set', args: { name: 'clientRate', value: 5 } }] : [];
}

/** An election starts within about four seconds, and no message takes more than one. */
export function freePace(settings: SettingValues): number {
  const { electionTimeoutUs, latencyUs } = clusterConfig(settings);
  return Math.max(electionTimeoutUs[1] / 6, latencyUs) / 1000;
}

/** A picture stays until it lacks the layer that shows the result of an action. */
export function freePicture(moment: RaftMoment): string | undefined {
  const own = String(moment.settings.picture);
  let picture = (own in pictures ? own : 'whole') as keyof typeof pictures;

  for (const layer of topicsOf(moment).flatMap((topic) => layerFor.get(topic) ?? []))
    if (pictures[picture].omits?.includes(layer)) picture = layer === 'client' ? 'writes' : 'whole';
  return picture === own ? undefined : picture;
}
