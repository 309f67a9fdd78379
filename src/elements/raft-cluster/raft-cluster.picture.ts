/** Draws the static parts of a cluster: servers with their timers and logs, and the links between them. */
import { isCut, sidesAmong } from '../../models/kernel/network-state.ts';
import type { ClusterState, Member } from '../../models/raft-cluster/cluster.ts';
import { clientId, leaderOf } from '../../models/raft-cluster/cluster.ts';
import { mayCampaign } from '../../models/raft-cluster/node.ts';
import type { Floor, LinkMark, NodeMark, PictureBuilder, Timer } from '../../scene/picture.ts';
import { isQuick } from '../../story/picture/packets.ts';
import { drawArc } from './arc.ts';
import type { ClusterLayout } from './pillars.ts';
import { nameOnPillar, pillarsOf, wayOf } from './pillars.ts';
import { drawGround, layoutOf, nameOf } from '../../scene/kits/server-ring.ts';
import { drawLogs, withLegibleRecords } from './logs.picture.ts';
import { drawVoters, drawVotes } from './votes.picture.ts';
import { follows, isSparse, shows, showsNode } from '../../story/picture/layers.ts';
import type { RaftMoment } from './raft-cluster.types.ts';

function isLearner({ id, membership: { voters, outgoing }, durable, volatile }: Member['node']): boolean {
  const hasVote = durable.voter && (voters.includes(id) || outgoing.includes(id));
  return !hasVote && volatile.role === 'follower';
}

export function roleOf({
  node,
  up,
  frozen,
}: Member): 'crashed' | 'frozen' | 'learner' | 'follower' | 'candidate' | 'leader' {
  if (!up) return 'crashed';
  if (frozen) return 'frozen';
  if (isLearner(node)) return 'learner';
  // A server in the pre-vote phase is not a candidate yet.
  return node.volatile.role === 'pre-candidate' ? 'follower' : node.volatile.role;
}

/** Whether a leader has been replaced but does not know it yet. */
export function isDeposed(state: ClusterState, member: Member): boolean {
  return member.up && member.node.volatile.role === 'leader' && leaderOf(state) !== member;
}

/** Draws the ground, links, logs and servers. `flow` is true if messages are too quick to draw individually. */
export function drawSystem(
  moment: RaftMoment,
  picture: PictureBuilder,
): { readonly layout: ClusterLayout; readonly flow: boolean } {
  const { state, tall } = moment;
  const last = Math.max(...[...state.members.values()].map(({ node }) => node.durable.log.lastIndex));
  const hasLogs = shows(moment, 'logs');
  const ids = [...state.members.keys()];
  const hasClient = showsClient(moment);
  const layout: ClusterLayout = (ids.length > 0 && ids.length <= 3 ? pillarsOf : layoutOf)(ids, {
    tall,
    sides: sidesAmong(state.network, ids),
    client: hasClient ? clientId : undefined,
    ...(hasClient && { contact: contactOf(moment) }),
    digits: String(last).length,
    hasLogs,
    hasAnswers: follows(moment),
    isClose: isSparse(moment),
    hasTimers: shows(moment, 'timers'),
    hasTerms: shows(moment, 'terms'),
  });
  drawGround(picture, layout);
  const flow = isQuick(state.config.latencyUs, moment);
  drawLinks(moment, layout, flow, picture);
  if (hasLogs) drawLogs(moment, withLegibleRecords(moment, layout), picture);
  drawVotes(moment, layout, picture);
  if (hasClient) drawVoters(moment, layout, picture);
  if (hasClient) drawClient(moment, layout, picture);
  else if (layout.pillars && isSparse(moment)) drawCause(moment, layout, picture);
  for (const member of state.members.values()) picture.node(nodeMark(moment, member, layout));
  return { layout, flow };
}

export const showsClient = (moment: RaftMoment): boolean =>
  follows(moment) && shows(moment, 'client') && showsNode(moment, clientId);

/** The server that has the client's latest request, or that will get its next. */
function contactOf({ state: { client, network }, last }: RaftMoment): string {
  for (const { message } of network.inFlight.values())
    if (message.from === clientId || message.to === clientId)
      return message.to === clientId ? message.from : message.to;
  const waiting = [...client.outstanding.values()].at(-1);
  const taken = waiting && last?.('raft.append', ({ peer, data }) => !peer && data['command'] === waiting.command);
  return taken?.node ?? client.leader;
}

/** Points at the countdown of the leftmost server that follows the leader. */
function drawCause(moment: RaftMoment, layout: ClusterLayout, picture: PictureBuilder): void {
  const { state, nowUs, text } = moment;
  const leader = leaderOf(state);
  if (!leader?.up || leader.frozen || !shows(moment, 'cause') || !shows(moment, 'timers')) return;
  const [id] = [...state.members.values()]
    .filter(
      (member) =>
        timerOf(member, nowUs) &&
        member.node.durable.currentTerm === leader.node.durable.currentTerm &&
        member.node.volatile.role === 'follower',
    )
    .map(({ node }) => node.id)
    .filter((each) => showsNode(moment, each) && !isCut(state.network, leader.node.id, each))
    .sort((a, b) => placeOf(layout, a).x - placeOf(layout, b).x);
  if (id === undefined) return;
  picture.label({
    id: `${id}/cause`,
    node: id,
    at: { ...placeOf(layout, id), y: 0 },
    text: text('raft-cluster.cause'),
    role: 'text',
    priority: 50,
    side: 'above',
    ground: 'pill',
    strong: true,
  });
}

function drawClient(moment: RaftMoment, layout: ClusterLayout, picture: PictureBuilder): void {
  const { name, selected } = moment;
  const leader = contactOf(moment);
  const to = layout.places.get(leader);
  const from = placeOf(layout, clientId);
  // A line that passed behind another pillar's server would seem to end there.
  const isHidden =
    layout.pillars && to && [...layout.places.values()].some(({ x, z }) => x > from.x && x < to.x && z < from.z + 2);
  if (to && !isHidden)
    picture.link({
      id: `${clientId}-${leader}`,
      ...wayOf(layout, clientId, leader),
      state: 'idle',
      role: 'link',
      road: 0,
      ...(layout.pillars && { trim: 0.5 }),
    });
  const answer = moment.state.client.outstanding.size === 0 ? moment.last?.('raft.client')?.data : undefined;
  if (answer?.['ok'] && answer['op'] === 'write')
    picture.prop({
      id: `${clientId}/confirmed`,
      body: 'tick',
      role: 'ok',
      x: from.x + 0.65,
      y: 0.35,
      z: from.z + 0.2,
      size: 1.7,
      shadow: false,
    });
  picture.node({
    id: clientId,
    role: 'client',
    ...from,
    inlay: name(clientId),
    caption: '',
    spoken: '',
    scale: 1.15,
    nameOffset: { z: 0.95 },
    ...(selected === clientId && { selected: true }),
  });
}

function placeOf(layout: ClusterLayout, id: string): Floor {
  return layout.places.get(id) ?? { x: 0, z: 0 };
}

function timerOf({ node, up, frozen, electionDeadlineUs, electionWaitUs }: Member, nowUs: number): Timer | undefined {
  if (!up || frozen || node.volatile.role === 'leader' || electionDeadlineUs < 0 || electionWaitUs <= 0)
    return undefined;
  const share = Math.max(0, Math.min(1, (electionDeadlineUs - nowUs) / electionWaitUs));
  return { share, urgent: share < 0.25 };
}

/** The next server to start an election unless it hears from a leader. It may not know yet that it has been removed. */
export const nextToTimeOut = ({ members }: ClusterState): Member | undefined =>
  [...members.values()]
    .filter(({ node, up, frozen, electionDeadlineUs }) => up && !frozen && electionDeadlineUs >= 0 && mayCampaign(node))
    .sort((a, b) => a.electionDeadlineUs - b.electionDeadlineUs)[0];

function nodeMark(moment: RaftMoment, member: Member, layout: ClusterLayout): NodeMark {
  const { state, nowUs, name, text, selected } = moment;
  const { node } = member;
  const term = node.durable.currentTerm;
  const role = roleOf(member);
  const deposed = isDeposed(state, member);
  const hasTimer = shows(moment, 'timers');
  const timer = hasTimer && timerOf(member, nowUs);
  // With no leader or candidate, highlight the server that the status sentence names.
  const isNext =
    hasTimer &&
    node.durable.currentTerm > 0 &&
    leadersAndCandidates(state).length === 0 &&
    member === nextToTimeOut(state);
  const isCrowded = moment.tall && state.members.size > 5;
  // In a crowd, the leader's badge stands for the followers in its term.
  const isInStep = role === 'follower' && term === leaderOf(state)?.node.durable.currentTerm;
  const hasBadge = shows(moment, 'terms') && !(isCrowded && isInStep);
  const talking = leadersAndCandidates(state);
  const isPassed = talking.length > 0 && !talking.includes(member);
  const word = text(deposed ? 'raft-cluster.deposed' : isNext ? 'raft-cluster.times-out-first' : `role.${role}`);
  return {
    id: node.id,
    role,
    ...placeOf(layout, node.id),
    ...(isLearner(node) && { body: 'short-rack' }),
    inlay: name(node.id),
    caption: isCrowded && role === 'follower' && !isNext ? '' : word,
    ...(layout.pillars ? nameOnPillar(layout, node.id, moment.tall, isPassed) : nameOf(layout, node.id)),
    ...(hasBadge && { badge: follows(moment) ? text('raft-cluster.term-badge', { term }) : `T${term}` }),
    spoken: text('raft-cluster.spoken', {
      term,
      entries: node.durable.log.lastIndex,
      committed: node.volatile.commitIndex,
    }),
    ...(timer ? { timer: layout.pillars ? { ...timer, size: 1.25 } : timer } : {}),
    ...((role === 'leader' && !deposed) || isNext ? { pool: true } : {}),
    ...(selected === node.id ? { selected: true } : {}),
    scale: layout.scale,
  };
}

/** The servers that initiate messages: running leaders, candidates and pre-candidates. */
function leadersAndCandidates(state: ClusterState): readonly Member[] {
  return [...state.members.values()].filter(
    ({ node, up, frozen }) => up && !frozen && node.volatile.role !== 'follower',
  );
}

/** Draws spokes from leaders and candidates, and idle links between neighbours. Each pair is drawn once. */
function drawLinks(moment: RaftMoment, layout: ClusterLayout, flow: boolean, picture: PictureBuilder): void {
  const { state } = moment;
  const ids = [...state.members.keys()];
  const drawn = new Set<string>();
  const pair = (a: string, b: string): string => (ids.indexOf(a) < ids.indexOf(b) ? `${a}-${b}` : `${b}-${a}`);
  const draw = (from: string, to: string, speaker: Member | null): void => {
    const id = pair(from, to);
    if (from === to || drawn.has(id)) return;
    drawn.add(id);
    const mark = linkMark(moment, layout, id, from, to, speaker);
    // In a close view a chasm or a wreck says enough, and rivals' arrows would each tell only half of their exchange.
    const isDown = [from, to].some((end) => !state.members.get(end)!.up);
    const areRivals = [from, to].every((end) => state.members.get(end)!.node.volatile.role === 'candidate');
    if (
      layout.pillars &&
      isSparse(moment) &&
      (layout.cracks.length > 0 || isDown || (areRivals && mark.state === 'live'))
    )
      return picture.link({ ...mark, weight: 0 });
    const rate = flow && mark.state === 'live' ? flowOf(moment, from, to) : 0;
    if (layout.pillars && mark.state === 'live' && !flow) drawArc(mark, picture);
    else picture.link(rate > 0 ? { ...mark, flow: rate } : mark);
  };
  const talking = [...leadersAndCandidates(state)].sort(
    (a, b) => b.node.durable.currentTerm - a.node.durable.currentTerm,
  );
  for (const speaker of talking) for (const id of ids) draw(speaker.node.id, id, speaker);
  // In a close view, the spokes are enough.
  const isQuiet = isSparse(moment) && talking.length > 0;
  if (!isQuiet && ids.length > 2) ids.forEach((id, at) => draw(id, ids[(at + 1) % ids.length] ?? id, null));
  else if (ids.length === 2) draw(ids[0]!, ids[1]!, null);
  // No wall can show individually cut links, so draw each one as blocked.
  for (const direction of state.network.cutLinks) {
    const [from = '', to = ''] = direction.split('>');
    if (state.members.has(from) && state.members.has(to)) draw(from, to, null);
  }
}

function linkMark(
  { state }: RaftMoment,
  layout: ClusterLayout,
  id: string,
  from: string,
  to: string,
  speaker: Member | null,
): LinkMark {
  const { network, members } = state;
  const down = [from, to].some((end) => members.get(end)?.up !== true);
  const blocked = down || isCut(network, from, to) || isCut(network, to, from);
  const mark = { id, ...wayOf(layout, from, to), road: 0 };
  if (blocked && (speaker !== null || !down)) return { ...mark, state: 'blocked', role: 'link' };
  if (speaker === null || blocked) return { ...mark, state: 'idle', role: 'link', trim: 0.5, weight: 1.3 };
  const { role } = speaker.node.volatile;
  const arrow = layout.pillars ? 0.55 : reachOf(mark, layout.scale);
  return {
    ...mark,
    state: 'live',
    role: role === 'pre-candidate' ? 'follower' : role,
    trim: 0.5,
    arrow,
  };
}

/** How far before its end a link disappears behind the server or its stopwatch. */
function reachOf({ from, to }: Pick<LinkMark, 'from' | 'to'>, scale: number): number {
  const [x, z] = [Math.abs(to.x - from.x), to.z - from.z];
  const hidden = z < 0 ? 1 : z > 6 * x ? 3.3 : 2.2;
  return Math.hypot(x, z) * scale * Math.min(0.76 / x, hidden / Math.abs(z));
}

/** Messages between two servers per second of playback, estimated from those in flight. */
function flowOf({ state, usPerViewingMs }: RaftMoment, a: string, b: string): number {
  let count = 0;
  for (const { message } of state.network.inFlight.values()) {
    if ((message.from === a && message.to === b) || (message.from === b && message.to === a)) count += 1;
  }
  const hopSeconds = Math.max(1, state.config.latencyUs + state.config.jitterUs / 2) / usPerViewingMs / 1000;
  return Math.round(count / hopSeconds);
}
