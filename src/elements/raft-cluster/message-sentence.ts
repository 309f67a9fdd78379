/** One-line descriptions of messages. */
import type { Message } from '../../models/raft-cluster/cluster.ts';
import type { Key, RaftMoment } from './raft-cluster.types.ts';

/** Distinguishes heartbeats from messages that carry entries. */
export function kindOf(message: Message): Key<'message.'> {
  return message.kind === 'append-entries' && message.entries.length === 0 ? 'heartbeat' : message.kind;
}

/** The message's kind, term, sender and recipient, in one line. */
export function messageSentence(message: Message, { text, name }: Pick<RaftMoment, 'text' | 'name'>): string {
  return text('raft-cluster.message-spoken', {
    kind: text(`raft-cluster.message.${kindOf(message)}`),
    term: 'term' in message ? message.term : 0,
    from: name(message.from),
    to: name(message.to),
  });
}
