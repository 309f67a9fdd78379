/** Draws the servers, with their roles, terms and timers. */
import { isCut } from '../../../models/kernel/network-state.ts';
import type { Member } from '../../../models/raft-cluster/cluster.ts';
import { clientId, leaderOf } from '../../../models/raft-cluster/cluster.ts';
import { mayCampaign } from '../../../models/raft-cluster/node.ts';
import { causeLook } from '../../../scene/marks/label.ts';
import type { PictureBuilder, Timer } from '../../../scene/picture.ts';
import { includesNode, shows } from '../../../story/picture/layers.ts';
import type { RaftMoment } from '../raft-cluster.types.ts';
import { placeOf } from './layout.ts';
import type { ClusterLayout } from './layout.ts';
import { isDeposed, isLearner, leadersAndCandidates, nextToTimeOut, roleOf } from './roles.ts';

function timerOf({ node, up, frozen, electionDeadlineUs, electionWaitUs }: Member, nowUs: number): Timer | undefined {
  if (!up || frozen || node.volatile.role === 'leader' || electionDeadlineUs < 0 || electionWaitUs <= 0)
    return undefined;
  // A learner's timer runs too, but starts no election.
  if (!mayCampaign(node)) return undefined;

  const share = Math.max(0, Math.min(1, (electionDeadlineUs - nowUs) / electionWaitUs));
  return { share, urgent: share < 0.25 };
}

/** With no leader or candidate, the server whose election timeout ends first is highlighted. */
const timesOutFirst = (moment: RaftMoment, member: Member): boolean =>
  shows(moment, 'timers') &&
  member.node.durable.currentTerm > 0 &&
  leadersAndCandidates(moment.state).length === 0 &&
  member === nextToTimeOut(moment.state);

/** A large ring on a phone has room for few words. */
export const isCrowded = ({ state, tall }: RaftMoment): boolean => tall && state.members.size > 5;

const isInCrowd = (moment: RaftMoment, member: Member): boolean => isCrowded(moment) && roleOf(member) === 'follower';

type BadgeOf = (member: Member) => string | undefined;

export const termInWords = ({ text }: RaftMoment, term: number): string => text('raft-cluster.term-badge', { term });

/** Every server's term. In a crowd, the leader's badge stands for the followers in its term. */
export const termBadges =
  (moment: RaftMoment, write = (_: RaftMoment, term: number): string => `T${term}`): BadgeOf =>
  (member) => {
    const term = member.node.durable.currentTerm;
    const isInStep = isInCrowd(moment, member) && term === leaderOf(moment.state)?.node.durable.currentTerm;
    return shows(moment, 'terms') && !isInStep ? write(moment, term) : undefined;
  };

const showsFaults = (moment: RaftMoment, { up }: Member): boolean => up && shows(moment, 'faults');

function textOf(moment: RaftMoment, member: Member, termBadge: string | undefined) {
  const { state, text } = moment;
  const skew =
    showsFaults(moment, member) && member.skewUs && text('raft-cluster.value.ms', { ms: member.skewUs / 1000 });
  const badge = [termBadge, skew].filter(Boolean).join(' · ');
  const { durable, volatile } = member.node;
  const term = durable.currentTerm;
  const role = roleOf(member);
  const word = isInCrowd(moment, member)
    ? ''
    : text(isDeposed(state, member) ? 'raft-cluster.deposed' : `role.${role}`);
  return {
    caption: timesOutFirst(moment, member) ? text('raft-cluster.times-out-first') : word,
    ...(badge && { badge }),
    spoken: text('raft-cluster.spoken', { term, entries: durable.log.lastIndex, committed: volatile.commitIndex }),
  };
}

export function drawServers(
  moment: RaftMoment,
  layout: ClusterLayout,
  picture: PictureBuilder,
  badgeOf = termBadges(moment),
): void {
  const { state, nowUs, name, selected } = moment;
  for (const [id, member] of state.members) {
    const role = roleOf(member);
    const timer = shows(moment, 'timers') && timerOf(member, nowUs);
    const isLit = (role === 'leader' && !isDeposed(state, member)) || timesOutFirst(moment, member);
    picture.node({
      id,
      role,
      ...placeOf(layout, id),
      scale: layout.scale,
      inlay: name(id),
      ...textOf(moment, member, badgeOf(member)),
      ...(layout.hubs?.includes(id) && { nameSide: 'above' }),
      ...(isLearner(member.node) && { body: 'short-rack' }),
      ...(timer && { timer: { ...timer, ...(layout.timerSize && { size: layout.timerSize }) } }),
      ...(showsFaults(moment, member) && (state.network.slow.get(id) ?? 1) > 1 && { strain: 'slow' }),
      ...(isLit && { pool: true }),
      ...(selected === id && { selected: true }),
    });
  }
}

/** Points at the countdown of the leftmost server that follows the leader. */
export function drawCause(moment: RaftMoment, layout: ClusterLayout, picture: PictureBuilder): void {
  const { state, nowUs, text } = moment;
  const leader = leaderOf(state);
  // Only a trio leaves room for the callout, and then only in the client's corner.
  if (layout.form !== 'trio' || layout.places.has(clientId)) return;
  if (!leader?.up || leader.frozen || !shows(moment, 'cause') || !shows(moment, 'timers')) return;
  const [id] = [...state.members.values()]
    .filter(
      (member) =>
        timerOf(member, nowUs) &&
        member.node.durable.currentTerm === leader.node.durable.currentTerm &&
        member.node.volatile.role === 'follower',
    )
    .map(({ node }) => node.id)
    .filter((each) => includesNode(moment, each) && !isCut(state.network, leader.node.id, each))
    .sort((a, b) => placeOf(layout, a).x - placeOf(layout, b).x);
  if (id === undefined) return;
  picture.label({
    id: `${id}/cause`,
    node: id,
    at: { ...placeOf(layout, id), y: 0 },
    text: text('raft-cluster.cause'),
    role: 'text',
    ...causeLook,
  });
}
