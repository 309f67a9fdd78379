/** Labels for `follow`: protocol messages, no votes and the last decision. */
import { leaderOf } from '../../models/two-phase-commit/state.ts';
import type { Message } from '../../models/two-phase-commit/state.ts';
import { along } from '../../scene/kits/polyline.ts';
import type { Answer, Following } from '../../story/concept.ts';
import { latest } from '../../story/picture/answers.ts';
import { decisionOf } from './drawing/layouts.ts';
import type { Layout } from './drawing/layouts.ts';
import { lostDecision } from './drawing/lost-decision.ts';
import { decisionAt, howItKnows } from './drawing/status.ts';
import { kindOf } from './drawing/messages.ts';
import { lockOf } from './drawing/things.ts';
import type { CommitMoment, Key } from './two-phase-commit.types.ts';

function label(message: Message, moment: CommitMoment): string {
  const say = (key: Key<'follow.'>): string => moment.text(`two-phase-commit.follow.${key}`);
  if (message.kind === 'vote') return say(message.yes ? 'yes' : 'no');
  if (message.kind === 'decision') return say(message.decision);
  if (message.kind === 'ack') return moment.text('follow.ok');
  return message.kind === 'prepare' || message.kind === 'inquiry' ? say(message.kind) : kindOf(message, moment);
}

/** Only a single answer becomes the callout, so anything unusual goes before the decision. */
function answers(moment: CommitMoment, layout: Layout): readonly Answer[] {
  const { state, text } = moment;
  const manual = latest(moment, ['tpc.begin', 'tpc.heuristic']);
  if (manual?.data['decision'] === 'abort')
    return [{ node: manual.node!, text: text('two-phase-commit.follow.manual-abort'), outcome: 'fail' }];
  const onDiskOf = (id: string) => {
    const { x, z, size } = decisionOf(moment, layout, id);
    // A line to the middle of the disk would strike out the name above.
    return { x: x - 0.35 * size, y: 0.8 * size, z };
  };
  const leader = leaderOf(state);
  const how = leader && howItKnows(moment, leader);
  if (how) {
    // Many participants leave a phone no room for the sentence.
    const isCrowded = how === 'took-over' && state.participants.size > 4;
    const brief = isCrowded ? text('two-phase-commit.follow.took-over-short') : '';
    return [
      { node: leader.id, text: text(`two-phase-commit.follow.${how}`), brief, outcome: 'ok', at: onDiskOf(leader.id) },
    ];
  }
  const event = latest(moment, ['tpc.begin', 'tpc.decide']);
  const { transaction, decision, reason } = event?.data ?? {};
  const refusals = [...state.participants.values()].flatMap(({ id: node, locks }): Answer[] => {
    const vote = moment.last?.('tpc.vote', (each) => each.node === node)?.data;
    const saidNo = locks.size === 0 && vote?.['vote'] === 'no' && vote['transaction'] === transaction;
    const isLost = state.network.lost.some(
      ({ message }) => message.kind === 'vote' && message.from === node && message.transaction === transaction,
    );
    const key = isLost && reason === 'timeout' ? 'no-lost' : 'voted-no';
    return saidNo ? [{ node, text: text(`two-phase-commit.follow.${key}`), outcome: 'fail' }] : [];
  });
  const decider = state.coordinators.get(event?.node ?? '');
  if (refusals.length > 0 || !decider || (decision !== 'commit' && decision !== 'abort')) return refusals;
  const lost = lostDecision(moment);
  if (lost) {
    const { from, to } = lost.envelope.message;
    const at = { ...along([layout.places.get(from)!, layout.places.get(to)!], 0.6), y: 0.3 };
    return [
      { node: to, text: text(`two-phase-commit.follow.${lost.isResent ? 'resent' : 'lost'}`), outcome: 'warn', at },
    ];
  }
  const at = decisionAt(state, decider)?.transaction === transaction ? onDiskOf(decider.id) : undefined;
  const outcome = decision === 'commit' ? 'ok' : 'fail';
  return [{ node: decider.id, text: text(`two-phase-commit.follow.decided-${decision}`), outcome, at }];
}

/** Without a decision to point at, the cause of a wait is the missing coordinator. */
function blockage(moment: CommitMoment, layout: Layout): readonly Answer[] {
  const { state, text } = moment;
  const stuck = [...state.participants.values()].find(({ up, inDoubt }) => up && inDoubt.size > 0);
  if (!stuck || leaderOf(state)) return [];
  const { x, z, size } = lockOf(moment, layout, stuck.id);
  return [
    { node: stuck.id, text: text('two-phase-commit.follow.blocked'), outcome: 'warn', at: { x, y: 0.5 * size, z } },
  ];
}

export const following: Following<CommitMoment, Message, Layout> = {
  label,
  answers(moment, layout) {
    const found = answers(moment, layout);
    return found.length > 0 ? found : blockage(moment, layout);
  },
};
