/** The cluster's operator, who requests membership changes, starts new servers and shuts down removed ones. */
import type { ActionResult, World } from '../kernel/model.ts';
import { forget } from '../kernel/network.ts';
import { done } from '../kernel/refusal.ts';
import type { ClusterState, Member } from './cluster.ts';
import { addMember, leaderOf, membershipNow } from './cluster.ts';
import { membersIn } from './membership-state.ts';
import { phaseOf } from './membership.ts';
import { majority } from './quorum.ts';
import { refused } from './reasons.ts';
import type { Rules } from './rules.ts';
import { Server } from './server.ts';
import { resetElectionTimer } from './timers.ts';
import { settings } from './settings.ts';

export const MOST_VOTERS = settings.nodes.max;

/** The voters once all requested changes are done. Omits servers that are gone but still listed in an old log. */
export function votersToBe(state: ClusterState): readonly string[] {
  const { voters, next } = membershipNow(state);
  return (state.wanted ?? (next.length > 0 ? next : voters)).filter((id) => state.members.has(id));
}

/** Requests a new voter set. The change starts immediately if there is a running leader, or else once there is one. */
export function changeVoters(
  state: ClusterState,
  voters: readonly string[],
  joint: boolean,
  world: World,
  rules: Rules,
): void {
  state.wanted = voters;
  const leader = leaderOf(state);
  if (leader !== null && !leader.frozen) new Server(state, leader, world, rules).change(joint);
}

export function addServer(state: ClusterState, joint: boolean, world: World, rules: Rules): ActionResult {
  const voters = votersToBe(state);
  if (voters.length >= MOST_VOTERS) return refused('raft-cluster.error.too-many-voters', { most: MOST_VOTERS });
  changeVoters(state, [...voters, startServer(state, world)], joint, world, rules);
  return done;
}

function startServer(state: ClusterState, world: World): string {
  const member = addMember(state);
  resetElectionTimer(state.config, member, world);
  return member.node.id;
}

export function removeServer(
  state: ClusterState,
  { node: { id } }: Member,
  joint: boolean,
  world: World,
  rules: Rules,
): ActionResult {
  const refusal = removalRefusal(state, id);
  if (refusal) return refusal;

  const left = votersToBe(state).filter((voter) => voter !== id);
  changeVoters(state, left, joint, world, rules);
  return done;
}

/** Why a server cannot be removed now, or null if it can. */
export function removalRefusal(state: ClusterState, id: string): ActionResult | null {
  const voters = votersToBe(state);
  const left = voters.filter((voter) => voter !== id);
  if (left.length === voters.length) return refused('raft-cluster.error.already-non-voter', { id });
  if (left.length === 0) return refused('raft-cluster.error.last-server');
  return hasMajority(state, left, null) ? null : refused('raft-cluster.error.too-few-disks');
}

/** Whether a majority of these voters would still have their disks if `lost` were wiped. */
function hasMajority(state: ClusterState, voters: readonly string[], lost: string | null): boolean {
  const whole = voters.filter((id) => id !== lost && state.members.get(id)?.node.durable.voter === true);
  return voters.length === 0 || whole.length >= majority(voters.length);
}

/** Whether every configuration that could still take effect keeps a majority if this server loses its disk. */
export function toleratesDiskLoss(state: ClusterState, id: string): boolean {
  const sets = [...state.members.values()].flatMap(
    ({
      node: {
        membership: { voters, outgoing, next },
      },
    }) => [voters, outgoing, next],
  );
  return [...sets, state.wanted ?? []].every((set) => hasMajority(state, set, id));
}

/** Resizes the voter set. Removes wiped servers first, then the newest ones, but not a healthy leader. */
export function resize(state: ClusterState, count: number, world: World, rules: Rules): void {
  let voters = votersToBe(state);
  const leader = leaderOf(state)?.node.id;
  while (voters.length < count) voters = [...voters, startServer(state, world)];
  while (voters.length > count) {
    const goes =
      voters.find((id) => state.members.get(id)?.node.durable.voter === false) ??
      voters.filter((id) => id !== leader).at(-1);
    voters = voters.filter((id) => id !== goes);
  }
  changeVoters(state, voters, true, world, rules);
}

/** Shuts down removed servers once the requested configuration is committed. */
export function shutDownRemoved(state: ClusterState, leader: Member, world: World): void {
  const {
    membership,
    configIndex,
    volatile: { commitIndex },
  } = leader.node;
  if (state.wanted === null || phaseOf(membership) !== 'final' || configIndex > commitIndex) return;
  // A deposed leader may mistake an older configuration for the latest.
  if (!sameSet(membership.voters, state.wanted) || commitIndex < state.witness.committed.lastIndex) return;
  state.wanted = null;
  const stay = new Set(membersIn(membership));
  for (const id of [...state.members.keys()]) if (!stay.has(id)) shutDown(state, id, world);
}

function shutDown(state: ClusterState, id: string, world: World): void {
  forget(state.network, id, world);
  state.members.delete(id);
  if (state.client.leader === id) state.client.leader = state.members.keys().next().value ?? id;
}

const sameSet = (a: readonly string[], b: readonly string[]): boolean =>
  a.length === b.length && a.every((id) => b.includes(id));
