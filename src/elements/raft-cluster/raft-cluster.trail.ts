/** The trail of an election: the old leader's heartbeats stopped, so a follower timed out and won the votes. */
import type { ClusterState, Message } from '../../models/raft-cluster/cluster.ts';
import { arrivedStep, counted, crashOf, crashStep, detail, eventStep } from '../../story/trail/steps.ts';
import { isOutdated, lastOf, lostStep } from '../../story/trail/steps.ts';
import type { TrailRule } from '../../story/trail/steps.ts';
import { isHeartbeat } from './drawing/messages.ts';

export const rule: TrailRule<ClusterState, Message> = (log, moment) => {
  const { state, text, name } = moment;
  const [won, before] = log.events.filter(({ type }) => type === 'raft.leader').reverse();
  if (!won || !before || won.node === before.node || isOutdated(log, won)) return undefined;
  const winner = won.node!;
  const old = before.node!;
  if (state.members.get(winner)?.node.volatile.role !== 'leader') return undefined;

  const votes = log.messages.filter(
    ({ message, arrived }) =>
      message.kind === 'vote-reply' &&
      message.granted &&
      message.to === winner &&
      message.term === won.data['term'] &&
      (arrived?.turn ?? Infinity) <= won.turn,
  );
  const requests = votes.flatMap(({ cause }) => cause ?? []);
  const own = log.events.filter(({ node, turn }) => node === winner && turn > before.turn && turn < won.turn);
  const timeout = lastOf(own, ({ type }) => type === 'raft.timeout');
  const isTransfer = requests.some(({ message }) => message.kind === 'request-vote' && message.transfer);
  if (!timeout || timeout.isActed || requests.length === 0 || isTransfer) return undefined;

  const appends = log.messages.filter(
    ({ message, sent }) =>
      message.kind === 'append-entries' && message.from === old && message.to === winner && sent.turn < timeout.turn,
  );
  const heardTurn = lastOf(appends, ({ arrived }) => arrived)?.sent.turn ?? before.turn;
  // A heartbeat that was only late, or that the winner was in no state to receive, is another story.
  if (appends.some(({ arrived }) => arrived && arrived.turn > timeout.turn)) return undefined;
  if (own.some(({ type, turn }) => turn > heardTurn && /^fault\.(?:crash|recover|freeze|thaw|skew)/.test(type)))
    return undefined;
  const missed = appends.filter(
    ({ message, sent, lost }) => isHeartbeat(message) && sent.turn > heardTurn && lost && lost.turn < timeout.turn,
  );
  const words = text('trail.heartbeat');
  const lost = lostStep(missed, words, moment);
  const crash = crashOf(log, old, heardTurn, timeout.turn);
  if (!lost && !crash) return undefined;
  return {
    steps: [
      detail(crashStep(crash, moment)),
      lost,
      eventStep(timeout, text('trail.times-out', { name: name(winner) })),
      arrivedStep(requests, text('trail.vote-for-me')),
      detail(arrivedStep(votes, counted(text('trail.yes'), votes.length))),
    ],
    unsent: lost ? undefined : crash && { crash, to: [winner], matches: isHeartbeat, beforeUs: timeout.timeUs, words },
    result: { node: winner, text: text('trail.new-leader') },
  };
};
