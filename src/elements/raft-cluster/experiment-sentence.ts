/** Explains those of a reader's actions whose effect the sentences about leaders and entries do not mention. */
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
  const { state, text, name, readerActions } = moment;
  const { loss, preVote } = state.config;
  const id = readerActions?.at(-1)?.target ?? '';
  const skewUs = state.members.get(id)?.skewUs;
  const factor = state.network.slow.get(id);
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
    case 'skew':
      return skewUs ? explained(moment, 'skewed', { name: name(id), ms: Math.abs(skewUs) / 1000 }) : null;
    case 'slow':
      return factor
        ? {
            strong: text('raft-cluster.say.slow', { node: name(id), factor }),
            rest: leaderOf(state)?.node.id === id ? '' : text('raft-cluster.reaches-rest'),
          }
        : null;
    case 'align-timers':
    case 'spread-timers':
      return timersSentence(moment);
    default:
      return null;
  }
}

/** Why the timers that the reader set had no effect, unless they have led to an election. */
function timersSentence(moment: RaftMoment): Sentence | null {
  const { state, name, last, readerActions } = moment;
  const hasElected = (last?.('raft.leader')?.timeUs ?? 0) > readerActions!.at(-1)!.timeUs;
  return hasElected ? null : explained(moment, 'timers-reset', { name: name(leaderOf(state)!.node.id) });
}
