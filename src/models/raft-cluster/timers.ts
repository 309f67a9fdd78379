/** Schedules the timers of the servers and the client. */
import type { ClusterConfig, ClusterState, Member } from './cluster.ts';
import type { World } from './world.ts';

/** Restarts the election timer with a new random timeout. */
export function resetElectionTimer(
  { electionTimeoutUs: [low, high] }: ClusterConfig,
  member: Member,
  world: World,
): void {
  member.electionWaitUs = world.random(`election ${member.node.id}`).integer(low, high);
  member.electionDeadlineUs = world.nowUs + member.electionWaitUs;
  armElectionTimer(member, world);
}

/** Avoids queuing a new event if the deadline moves later. The pending event checks it and rearms. */
export function armElectionTimer(member: Member, world: World): void {
  const { electionDeadlineUs, timerUs } = member;
  if (electionDeadlineUs < 0 || (timerUs >= 0 && timerUs <= electionDeadlineUs)) return;
  member.timerUs = Math.max(electionDeadlineUs, world.nowUs);
  world.schedule(member.timerUs - world.nowUs, 'election', member.node.id);
}

export function armHeartbeat(state: ClusterState, member: Member, world: World): void {
  member.heartbeatUs = world.nowUs + state.config.heartbeatUs;
  world.schedule(state.config.heartbeatUs, 'heartbeat', member.node.id);
}

/** Schedules the next background write after 1/rate seconds, with ±50% jitter. */
export function scheduleWrite(state: ClusterState, world: World): void {
  const { clientRate } = state.config;
  if (clientRate <= 0) {
    state.client.tickUs = -1;
    return;
  }
  const everyUs = 1_000_000 / clientRate;
  const delayUs = Math.max(1, Math.round(everyUs * (0.5 + world.random('client').next())));
  state.client.tickUs = world.nowUs + delayUs;
  world.schedule(delayUs, 'client', null);
}
