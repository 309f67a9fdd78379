/** Labels for `follow`: protocol messages, the last decision, and the participants that hold locks. */
import { leaderOf } from '../../models/two-phase-commit/state.ts';
import type { Message } from '../../models/two-phase-commit/state.ts';
import type { Answer, Following } from '../../story/concept.ts';
import { latest } from '../../story/picture/answers.ts';
import { besideOf, layoutAt } from './layout.ts';
import { decisionAt, howItKnows } from './status.ts';
import { kindOf } from './two-phase-commit.picture.ts';
import type { CommitMoment, Key } from './two-phase-commit.types.ts';

function label(message: Message, moment: CommitMoment): string {
  const say = (key: Key<'follow.'>): string => moment.text(`two-phase-commit.follow.${key}`);
  if (message.kind === 'vote') return say(message.yes ? 'yes' : 'no');
  if (message.kind === 'decision') return say(message.decision);
  if (message.kind === 'ack') return moment.text('follow.ok');
  return message.kind === 'prepare' || message.kind === 'inquiry' ? say(message.kind) : kindOf(message, moment);
}

function answers(moment: CommitMoment): readonly Answer[] {
  const { state, text } = moment;
  const layout = layoutAt(moment);
  const isClose = layout.spread > 0;
  const onTopOf = (id: string, thing: 'lock' | 'decision') => {
    const { x, z, size } = besideOf(layout, id, thing);
    return { x, y: 0.75 * size, z };
  };
  const leader = leaderOf(state);
  const inherited = leader && howItKnows(moment, leader);
  if (inherited) {
    const words = text(`two-phase-commit.follow.${inherited}`);
    return [{ node: leader.id, text: words, outcome: 'ok', at: onTopOf(leader.id, 'decision') }];
  }
  const event = latest(moment, ['tpc.begin', 'tpc.decide']);
  const decision = event?.data['decision'];
  const decider = state.coordinators.get(event?.node ?? '');
  const onDisk = decider && decisionAt(state, decider);
  const decided: Answer[] =
    event?.node && typeof decision === 'string'
      ? [
          {
            node: event.node,
            text: text(`two-phase-commit.follow.decided-${decision as Key<'follow.decided-'>}`),
            outcome: decision === 'commit' ? 'ok' : 'fail',
            at:
              onDisk && onDisk.transaction === event.data['transaction'] ? onTopOf(event.node, 'decision') : undefined,
          },
        ]
      : [];
  const participants = [...state.participants.values()].flatMap(({ id: node, locks }): Answer[] => {
    // In the close form, the padlock is large enough to say it.
    if (locks.size > 0)
      return isClose
        ? []
        : [{ node, text: text('two-phase-commit.follow.locked'), outcome: 'warn', at: onTopOf(node, 'lock') }];
    const vote = moment.last?.('tpc.vote', (each) => each.node === node)?.data;
    const saidNo = vote?.['vote'] === 'no' && vote['transaction'] === event?.data['transaction'];
    return saidNo ? [{ node, text: text('two-phase-commit.follow.voted-no'), outcome: 'fail' }] : [];
  });
  // Only a single answer becomes the callout, so the cause goes first: a no vote, then the decision, then the locks.
  const refusals = participants.filter(({ outcome }) => outcome === 'fail');
  return [refusals, decided].find(({ length }) => length > 0) ?? participants;
}

export const following: Following<CommitMoment, Message> = { label, answers };
