/** The cluster's main text: facts, status sentence and readouts. */
import { isCut } from '../../models/kernel/network-state.ts';
import { quantileOf } from '../../models/kernel/quantile.ts';
import type { ClusterState, Member } from '../../models/raft-cluster/cluster.ts';
import { leaderOf, membershipNow, quorumNow } from '../../models/raft-cluster/cluster.ts';
import { termAt } from '../../models/raft-cluster/log.ts';
import { mayCampaign } from '../../models/raft-cluster/node.ts';
import { jointVote } from '../../models/raft-cluster/quorum.ts';
import type { Breach, Fact, Moment, Sentence } from '../../story/concept.ts';
import { latest } from '../../story/picture/answers.ts';
import { choosePicture } from '../../story/picture/choose-picture.ts';
import { includes } from '../../story/picture/layers.ts';
import { storyFacts } from '../../story/story-facts.ts';
import { isDeposed } from './drawing/roles.ts';
import { experimentSentence, explained, networkSentence, successionSentence } from './experiment-sentence.ts';
import { firstPicture } from './raft-cluster.first-picture.ts';
import type { RaftMoment } from './raft-cluster.types.ts';
import { latestChange } from '../../story/reader-actions.ts';
import { naming } from '../../story/text/status.ts';
import type { PhraseValues } from '../../story/text/strings.ts';
import type { Effect } from '../../story/text/status.ts';

export const members = (state: ClusterState): readonly Member[] => [...state.members.values()];
export const inMs = (us: number): number => Math.max(0, Math.round(us / 1000));

/** The leader's term, commit index and last index or, without a leader, the highest on any server. */
function progress(state: ClusterState): {
  readonly term: number;
  readonly commit: number;
  readonly last: number;
} {
  const leader = leaderOf(state);
  if (leader !== null) {
    const { durable, volatile } = leader.node;
    return { term: durable.currentTerm, commit: volatile.commitIndex, last: durable.log.lastIndex };
  }
  const nodes = members(state).map(({ node }) => node);
  return {
    term: Math.max(0, ...nodes.map(({ durable }) => durable.currentTerm)),
    commit: Math.max(0, ...nodes.map(({ volatile }) => volatile.commitIndex)),
    last: Math.max(0, ...nodes.map(({ durable }) => durable.log.lastIndex)),
  };
}

/** How many entries are committed, and of how many. Unlike a server's commit index, a crash does not lower it. */
export function committedOf(state: ClusterState): { readonly commit: number; readonly last: number } {
  const commit = state.witness.committed.lastIndex;
  return { commit, last: Math.max(commit, progress(state).last) };
}

/** Whether the client has sent any request. */
export const hasRequests = ({ state, last }: RaftMoment): boolean =>
  state.client.outstanding.size > 0 || Boolean(last?.('raft.client'));

export const hasRandomTimeouts = ({ config }: ClusterState): boolean => new Set(config.electionTimeoutUs).size > 1;

function leaderFact({ state, text, name }: RaftMoment): Fact {
  const leader = leaderOf(state);
  return {
    label: text('raft-cluster.leader'),
    value: leader ? name(leader.node.id) : text('raft-cluster.nobody'),
    role: leader ? 'leader' : 'muted',
  };
}

const termFact = ({ state, text }: RaftMoment): Fact => ({
  label: text('raft-cluster.term'),
  value: text('{term}', { term: progress(state).term }),
});

const commitFact = ({ state, text }: RaftMoment): Fact => ({
  label: text('raft-cluster.commit'),
  value: text('raft-cluster.commit-value', committedOf(state)),
});

export const readoutFacts = { leader: leaderFact, term: termFact };

export function facts(moment: RaftMoment): readonly Fact[] {
  const told = storyFacts(firstPicture.scenarios, moment, readoutFacts);
  if (told && !moment.readerActions) return told;

  // A count of entries means nothing beside a picture without logs.
  const hasLogs = includes(choosePicture(firstPicture, moment as Moment<ClusterState>).moment, 'logs');
  return [...(told ?? [leaderFact(moment), termFact(moment)]), ...(hasLogs ? [commitFact(moment)] : [])];
}

/** Whether these servers form a quorum in the member's own configuration. */
const areEnough = ({ node: { membership } }: Member, ids: readonly string[]): boolean =>
  jointVote(membership.voters, membership.outgoing, (id) => ids.includes(id)) === 'won';

/** One sentence lasts for the whole election, because its steps pass too fast to read. The picture shows them. */
function electionSentence(moment: RaftMoment): Effect {
  const { state, text } = moment;
  const { voters, quorum } = quorumNow(state);
  const up = members(state).filter((member) => member.up && voters.includes(member.node.id));
  if (up.length === 0) return naming('crash', voters, explained(moment, 'all-down', {}));
  const running = members(state).filter((member) => member.up);
  const ids = running.map(({ node }) => node.id);
  if (up.length < quorum && !running.some((member) => mayCampaign(member.node) && areEnough(member, ids))) {
    return {
      strong: text('raft-cluster.no-majority', { up: up.length, servers: voters.length }),
      rest: text('raft-cluster.no-majority-rest', { quorum }),
    };
  }

  if (!running.some((member) => canCommit(state, member)))
    return { strong: text('raft-cluster.no-reach'), rest: text('raft-cluster.no-majority-rest', { quorum }) };

  // The election that a transfer starts is still part of it, and did not begin with a timeout.
  const transfer = latest(moment, ['raft.transfer', 'raft.leader', 'raft.timeout']);
  const heir = transfer?.type === 'raft.transfer' && state.members.get(transfer.peer!);
  if (heir && heir.up && heir.node.volatile.role === 'candidate')
    return explained(moment, 'hands-over', { name: moment.name(transfer.node!), heir: moment.name(heir.node.id) });

  const how = !hasRandomTimeouts(state) ? '-equal' : state.config.preVote ? '-pre-vote' : '';
  return (
    networkSentence(moment) ?? {
      strong: text(state.witness.terms.size > 0 ? 'raft-cluster.no-leader-now' : 'raft-cluster.no-leader'),
      rest: text(`raft-cluster.electing${how}`, { quorum }),
    }
  );
}

/** The running voters that a leader can reach in both directions, including itself. */
export function reachedBy(state: ClusterState, { node: { id } }: Member): readonly string[] {
  const { voters } = quorumNow(state);
  const hears = ({ node, up, frozen }: Member): boolean =>
    up && !frozen && !isCut(state.network, id, node.id) && !isCut(state.network, node.id, id);
  return members(state)
    .filter((member) => voters.includes(member.node.id) && (member.node.id === id || hears(member)))
    .map(({ node }) => node.id);
}

/** Whether a leader is running and can reach enough servers to commit. */
export const canCommit = (state: ClusterState, leader: Member): boolean =>
  !leader.frozen && areEnough(leader, reachedBy(state, leader));

/** The result of `add` or `remove`, until the next change. */
function membersSentence(moment: RaftMoment): Sentence | null {
  const change = latestChange(moment);
  const done = moment.last?.('raft.config');
  if (!/^(?:add|remove)$/.test(change?.action ?? '') || done?.data['phase'] !== 'final' || done.timeUs < change!.timeUs)
    return null;

  const { voters, quorum } = quorumNow(moment.state);
  return { strong: moment.text('raft-cluster.members-now', { servers: voters.length, quorum }), rest: '' };
}

/** The sentence for a leadership transfer, or for all phases of a membership change. */
function changeSentence(moment: RaftMoment, { node: { id, volatile } }: Member): Sentence | null {
  const { state, name } = moment;
  if (volatile.transfer !== null)
    return explained(moment, 'hands-over', { name: name(id), heir: name(volatile.transfer.to) });

  const { outgoing, next, voters } = membershipNow(state);
  const isChanging = outgoing.length > 0 || [id, ...next].some((each) => !voters.includes(each));
  return isChanging ? explained(moment, 'changing', {}) : null;
}

/** What the faults mean for writes, while the leader reaches a majority. */
function faultEffect(moment: RaftMoment, leader: Member, faults: readonly string[]): Sentence {
  const { state, text, name } = moment;
  const { voters, quorum } = quorumNow(state);
  const counted = reachedBy(state, leader).filter((id) => state.members.get(id)!.node.durable.voter);
  const values = { name: name(leader.node.id), reach: counted.length, servers: voters.length, quorum };
  if (!areEnough(leader, counted)) return explained(moment, 'too-few-votes', values);

  const isFast = (id: string): boolean => (state.network.slow.get(id) ?? 1) <= 1;
  const isDelayed = !isFast(leader.node.id) || !areEnough(leader, counted.filter(isFast));
  if (voters.length > 1 && isDelayed) return { strong: text('raft-cluster.slow-commits'), rest: '' };

  const hasLostLeader = faults[0] === 'crash' && state.config.clientRate > 0 && state.witness.terms.size > 1;
  const reason =
    faults[0] === 'slow' ? 'reaches-rest' : faults[0] === 'skew' ? 'skewed-rest' : hasLostLeader && 'misdirected';
  return { strong: text('raft-cluster.carries-on', values), rest: reason ? text(`raft-cluster.${reason}`) : '' };
}

/** An entry commits too fast for a sentence of its own, so a cluster that gets requests states the rule. */
function steadySentence(moment: RaftMoment, leader: Member, values: PhraseValues): Sentence {
  const { state, text } = moment;
  const { durable, volatile } = leader.node;
  const isAlone = values['servers'] === 1;
  const isPending = volatile.commitIndex < durable.log.lastIndex;
  if (isPending && durable.log.lastTerm < durable.currentTerm)
    return { strong: text('raft-cluster.leads', values), rest: text('raft-cluster.older-term', values) };
  if (isPending || (!isAlone && (state.config.clientRate > 0 || hasRequests(moment))))
    return explained(moment, 'leads', values);
  return {
    // Authors' translations may have the count.
    strong: text('raft-cluster.quiet', { count: volatile.commitIndex }),
    rest: text(isAlone ? 'raft-cluster.alone' : 'raft-cluster.quiet-rest', values),
  };
}

/** Describes the current state and its cause. */
export function effect(moment: RaftMoment, faults: readonly string[]): Effect {
  const { state, text, name } = moment;
  const leader = leaderOf(state);
  if (leader === null) return electionSentence(moment);
  const { durable } = leader.node;
  const { voters, quorum } = quorumNow(state);
  const servers = voters.length;
  const reach = reachedBy(state, leader).length;
  const values = {
    name: name(leader.node.id),
    leader: name(leader.node.id),
    term: durable.currentTerm,
    quorum,
    servers,
    reach,
    ms: inMs(state.config.heartbeatUs),
  };
  if (leader.frozen) return naming('freeze', [leader.node.id], explained(moment, 'leader-frozen', values));
  const works = canCommit(state, leader);
  const old = works ? members(state).find((member) => !member.frozen && isDeposed(state, member)) : undefined;
  if (!works && reach < quorum)
    return { strong: text('raft-cluster.isolated', values), rest: text('raft-cluster.isolated-rest', values) };
  if (old !== undefined)
    return {
      strong: text('raft-cluster.deposed-strong', { old: name(old.node.id) }),
      rest: text('raft-cluster.deposed-rest', { ...values, old: name(old.node.id) }),
    };
  const change =
    changeSentence(moment, leader) ?? membersSentence(moment) ?? (works ? experimentSentence(moment) : null);
  if (change !== null) return change;
  if (works && faults.length > 0) return faultEffect(moment, leader, faults);

  // The first election is not the result of the requests that a story with `fault` opens with.
  const elected = Boolean(moment.readerActions?.at(-1)?.timeUs) && works && successionSentence(moment);
  return elected || steadySentence(moment, leader, values);
}

export function readouts({ state }: RaftMoment) {
  const { stats } = state;
  const leader = leaderOf(state);
  const { term, commit } = progress(state);
  const committed = state.witness.committed.lastIndex;
  const latency = (quantile: number): number | null => {
    const us = quantileOf(stats.latenciesUs, quantile);
    return us === null ? null : us / 1000;
  };
  return {
    term,
    leader: leader?.node.id ?? null,
    commitIndex: commit,
    newestAcks: leader && newestAcks(state, leader),
    quorum: quorumNow(state).quorum,
    elections: stats.elections,
    commitLatencyP50: latency(0.5),
    commitLatencyP99: latency(0.99),
    writesAcknowledged: stats.writesAcknowledged,
    writesFailed: stats.writesFailed,
    writesUnknown: stats.writesUnknown,
    readsStale: stats.reads === 0 ? null : stats.readsStale,
    messagesPerEntry: committed === 0 ? null : stats.messages / committed,
    ...state.counters,
  };
}

/**
 * The violations that an author can name in `expect`. A deposed leader that has not stepped down counts as a second
 * leader.
 */
export function verdicts({ state, text }: RaftMoment): readonly Breach[] {
  const leaders = members(state)
    .filter(({ up, node }) => up && node.volatile.role === 'leader')
    .map(({ node }) => ({ id: node.id, term: node.durable.currentTerm }));
  const { readsStale } = state.stats;
  const found: Breach[] = [];
  if (leaders.length > 1) {
    const message = text('raft-cluster.verdict.leaders', { count: leaders.length });
    found.push({ verdict: 'one-leader', message, witness: leaders });
  }
  if (readsStale > 0)
    found.push({ verdict: 'no-stale-read', message: text('raft-cluster.verdict.stale', { count: readsStale }) });
  return found;
}

function newestAcks(state: ClusterState, leader: Member): number {
  const { lastIndex, lastTerm } = leader.node.durable.log;
  const { voters } = quorumNow(state);
  // A snapshot includes the entry only if it is the one that was committed, which a deposed leader's may not be.
  const isInSnapshots =
    leader.node.volatile.commitIndex === lastIndex || termAt(state.witness.committed, lastIndex) === lastTerm;
  return members(state).filter(({ node }) => {
    const { voter, log } = node.durable;
    const hasEntry = log.snapshotIndex > lastIndex ? isInSnapshots : termAt(log, lastIndex) === lastTerm;
    return voter && voters.includes(node.id) && hasEntry;
  }).length;
}
