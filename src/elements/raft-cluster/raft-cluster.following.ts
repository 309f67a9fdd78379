/** Labels for `follow`: the cluster's messages, votes and the client's last request. */
import type { ModelEvent } from '../../models/kernel/model.ts';
import { clientId, quorumNow } from '../../models/raft-cluster/cluster.ts';
import type { Member, Message } from '../../models/raft-cluster/cluster.ts';
import type { Answer, Following } from '../../story/concept.ts';
import { adds, includes } from '../../story/picture/layers.ts';
import { shownRequest } from './drawing/client.ts';
import { lastTruncation } from './drawing/commands.ts';
import type { ClusterLayout } from './drawing/layout.ts';
import { keepsToSides } from './drawing/messages.ts';
import { isCrowded } from './drawing/servers.ts';
import { hasTicks, votesOf } from './drawing/votes.ts';
import { isEarlier } from '../../story/reader-actions.ts';
import { keyName } from '../../story/text/node-names.ts';
import type { Key, RaftMoment } from './raft-cluster.types.ts';
import { hasRejoined } from './rejoining.ts';

const reasons: readonly unknown[] = ['older-term', 'already-voted', 'log-behind'];

const refusal = ({ text }: RaftMoment, reason: unknown): string =>
  reasons.includes(reason)
    ? text('follow.refused', { reason: text(`raft-cluster.follow.${reason as Key<'follow.'>}`) })
    : text('follow.refused-short');

function label(message: Message, moment: RaftMoment, { records, isQuiet }: ClusterLayout): string | undefined {
  const { text } = moment;
  if (isQuiet?.(message)) return undefined;
  switch (message.kind) {
    case 'request-vote':
      return text('raft-cluster.follow.request-vote');
    case 'vote-reply':
    case 'pre-vote-reply':
      return message.granted ? text('raft-cluster.follow.yes') : refusal(moment, message.reason);
    case 'append-entries': {
      const commands = message.entries.flatMap(({ command }) => command || []);
      if (commands.length === 0) return text('raft-cluster.message.heartbeat');
      // The record that travels has its command on it.
      if (commands.length === 1 && records === 'commands' && includes(moment, 'logs')) return undefined;
      return text('raft-cluster.follow.append', {
        command: keyName(moment.name, commands[0]!) + (commands.length > 1 ? ' …' : ''),
      });
    }
    case 'append-reply':
      return message.success ? text('follow.ok') : refusal(moment, message.reason);
    case 'client-request':
      return keyName(moment.name, message.command) + (message.op === 'read' ? '?' : '');
    case 'client-reply':
      if (message.reason === 'sold-out') return text('raft-cluster.follow.sold-out-short');
      return text(message.ok ? 'follow.ok' : 'follow.refused-short');
    default:
      return undefined;
  }
}

function clientAnswer(moment: RaftMoment): Omit<Answer, 'node'> | undefined {
  const { text, name } = moment;
  const { waiting, answer: data } = shownRequest(moment);
  if (waiting)
    return {
      text: text('raft-cluster.follow.waiting', { command: keyName(name, waiting.command) }),
      brief: text('raft-cluster.follow.waiting-short'),
      outcome: 'warn',
    };
  if (!data) return undefined;
  const value = String(data['value'] ?? '–');
  if (data['failure'] === 'sold-out')
    return {
      text: text('raft-cluster.follow.sold-out', { command: keyName(name, value) }),
      brief: text('raft-cluster.follow.sold-out-short'),
      outcome: 'fail',
    };
  if (!data['ok'])
    return { text: text(data['outcome'] === 'unknown' ? 'follow.no-answer' : 'follow.refused-short'), outcome: 'fail' };
  if (data['op'] === 'write')
    return {
      text: text('raft-cluster.follow.confirmed', { command: keyName(name, value) }),
      brief: text('follow.ok'),
      outcome: 'ok',
    };
  const entry = `${keyName(name, String(data['key']))}=${value}`;
  return data['stale']
    ? { text: text('raft-cluster.follow.stale', { entry }), outcome: 'fail' }
    : { text: entry, outcome: 'ok' };
}

function serverAnswer(moment: RaftMoment, layout: ClusterLayout, member: Member): Omit<Answer, 'node'> | undefined {
  const { state, text, last } = moment;
  const { id, volatile, durable } = member.node;
  const votes = votesOf(moment, member);
  const { voters, quorum } = quorumNow(state);
  const servers = voters.length;
  if (volatile.role === 'candidate') {
    const refusalThat = (matches: (event: ModelEvent) => boolean) =>
      last?.('raft.vote', (event) => {
        const { term, granted, pre } = event.data;
        return event.peer === id && term === durable.currentTerm && !granted && !pre && matches(event);
      });
    // Several labels would cover the ticks that show the same, so the first that was refused speaks for all.
    const rivals = hasTicks(layout) ? [...state.members.values()].filter((each) => votesOf(moment, each)) : [];
    const speaker = rivals.find(
      ({ node }) => [...node.volatile.votes.values()].includes(false) && node.volatile.role === 'candidate',
    );
    if (rivals.includes(member) && member !== (speaker ?? rivals[0])) return undefined;
    const refused = refusalThat(({ node: voter = '' }) => volatile.votes.get(voter) === false);
    if (refused) {
      const { reason } = refused.data;
      // A voter can refuse twice in one term, and the candidate does not record which of the replies has arrived.
      const other = refusalThat(({ node: voter, data }) => voter === refused.node && data['reason'] !== reason);
      return { text: refusal(moment, other || isCrowded(moment) ? null : reason), outcome: 'fail' };
    }
    if (votes === undefined || rivals.length > 1) return undefined;
    if (votes < quorum) return { text: text('raft-cluster.follow.votes-needed', { votes, quorum }), outcome: 'text' };
    return { text: text('raft-cluster.follow.votes', { votes, servers }), outcome: 'text' };
  }
  if (volatile.role === 'leader') {
    const elected = last?.('raft.leader', (event) => event.node === id);
    if (votes === undefined || !elected || isEarlier(moment, elected)) return undefined;
    return { text: text('raft-cluster.follow.votes', { votes, servers }), outcome: 'ok' };
  }
  return followerAnswer(moment, id);
}

function followerAnswer(moment: RaftMoment, id: string): Omit<Answer, 'node'> | undefined {
  const { text } = moment;
  // Nothing else in the picture tells this server from the other followers.
  if (adds(moment, 'rejoined') && hasRejoined(moment, id))
    return { text: text('raft-cluster.follow.rejoined'), outcome: 'ok' };

  const event = lastTruncation(moment, id);
  if (!event || isEarlier(moment, event)) return undefined;
  return { text: text('raft-cluster.follow.discarded', { count: Number(event.data['count']) }), outcome: 'fail' };
}

function answers(moment: RaftMoment, layout: ClusterLayout): readonly Answer[] {
  const client = clientAnswer(moment);
  const servers = [...moment.state.members.values()].flatMap((member) => {
    const answer = member.up && serverAnswer(moment, layout, member);
    return answer ? [{ ...answer, node: member.node.id, side: 'above' as const }] : [];
  });
  if (!client) return servers;

  // On a phone, the whole answer would reach the name of the server beside the client.
  const isTight = moment.tall && layout.form !== 'trio' && keepsToSides(moment);
  return [{ ...client, text: (isTight && client.brief) || client.text, node: clientId, side: 'above' }, ...servers];
}

export const following: Following<RaftMoment, Message, ClusterLayout> = { label, answers };
