/** Explains those of a reader's actions whose effect the sentences about leaders and entries do not mention. */
import type { ModelEvent } from '../../models/kernel/model.ts';
import { leaderOf } from '../../models/raft-cluster/cluster.ts';
import type { Sentence } from '../../story/concept.ts';
import { topicsOf } from '../../story/reader-actions.ts';
import type { PhraseValues } from '../../story/text/strings.ts';
import type { Key, RaftMoment } from './raft-cluster.types.ts';

export const explained = ({ text }: RaftMoment, key: Key<''> & Key<'', '-rest'>, values: PhraseValues): Sentence => ({
  strong: text(`raft-cluster.${key}`, values),
  rest: text(`raft-cluster.${key}-rest`, values),
});

const roundTrip = ({ state: { config } }: RaftMoment) => ({ ms: (2 * config.latencyUs + config.jitterUs) / 1000 });

/** Why there is no leader, if the network is too poor for an election. */
export function networkSentence(moment: RaftMoment): Sentence | null {
  const { state, text, readerActions } = moment;
  const { loss, latencyUs, electionTimeoutUs } = state.config;
  if (!readerActions || state.members.size < 2) return null;

  if (2 * latencyUs >= electionTimeoutUs[1])
    return { strong: text('raft-cluster.distant', roundTrip(moment)), rest: text('raft-cluster.too-distant') };
  return loss >= 0.5
    ? { strong: text('raft-cluster.lossy', { percent: 100 * loss }), rest: text('raft-cluster.too-lossy') }
    : null;
}

/** The sentence for the reader's latest action, while a leader can commit. */
export function experimentSentence(moment: RaftMoment): Sentence | null {
  const { state, text } = moment;
  const { loss, preVote } = state.config;
  if (state.members.size < 2) return null;

  switch (topicsOf(moment).at(-1)) {
    case 'loss':
      return loss > 0 ? explained(moment, 'lossy', { percent: 100 * loss }) : null;
    case 'latency':
      return explained(moment, 'distant', roundTrip(moment));
    case 'preVote':
      return {
        strong: text(`raft-cluster.pre-vote-${preVote ? 'on' : 'off'}`),
        rest: text('raft-cluster.pre-vote-rest'),
      };
    case 'align-timers':
    case 'spread-timers':
      return timersSentence(moment, 'timers-reset');
    case 'timeout':
      return preVote ? timersSentence(moment, 'stays') : successionSentence(moment);
    default:
      return null;
  }
}

/** The election that the reader's timers caused, or else why there was none. */
const timersSentence = (moment: RaftMoment, reason: 'timers-reset' | 'stays'): Sentence =>
  successionSentence(moment) ?? explained(moment, reason, { name: moment.name(leaderOf(moment.state)!.node.id) });

/** The latest event of a type, if it came after the reader's latest action. */
function sinceAction({ last, readerActions }: RaftMoment, type: string, matches?: (event: ModelEvent) => boolean) {
  const event = last?.(type, matches);
  return event && event.timeUs >= readerActions!.at(-1)!.timeUs ? event : undefined;
}

/** Who leads and why, if the reader's latest action has caused an election or ended a leadership. */
export function successionSentence(moment: RaftMoment): Sentence | null {
  const { state, text, name } = moment;
  const { id, durable } = leaderOf(state)!.node;
  const old = sinceAction(moment, 'raft.step-down', ({ data }) => data['was'] === 'leader');
  if (!old && !sinceAction(moment, 'raft.leader')) return null;

  return {
    strong: text('raft-cluster.elected', { name: name(id), term: durable.currentTerm }),
    rest:
      old?.data['reason'] === 'newer-term'
        ? text('raft-cluster.unseated', { old: name(old.node!) })
        : text('raft-cluster.elected-rest'),
  };
}
