/** Consumer groups and their members, as the picture and its text see them. */
import type { Member, QueueState } from '../../../models/message-queue/cluster.ts';
import { POISON } from '../../../models/message-queue/queue-rules.ts';
import type { Role } from '../../../scene/picture.ts';

const GROUP_ROLES = ['consumer-a', 'consumer-b', 'consumer-c'] as const;
/** Groups are distinguished by shape, and by the letter in their members' names. */
export const groupRole = (index: number): Role => GROUP_ROLES[index % GROUP_ROLES.length]!;

export const isRebalancing = (state: QueueState, name: string): boolean => {
  const group = state.groups.get(name);
  return group !== undefined && (group.state === 'PreparingRebalance' || group.state === 'CompletingRebalance');
};

/** Whether a member is trying a record again that fails every time. */
export const isStuck = ({ up, working, failures }: Member): boolean =>
  up && failures > 0 && working?.record.value === POISON;

export function membersOf({ members }: QueueState, name: string): string[] {
  const ids: string[] = [];
  for (const { id, group } of members.values()) if (group === name) ids.push(id);
  return ids;
}
