/** One-line descriptions of messages. */
import type { Message } from '../../models/replication/messages.ts';
import type { ReplicationMoment } from './replication.types.ts';

/** The message's contents, sender and recipient. */
export function messageSentence(message: Message, { text, name }: Pick<ReplicationMoment, 'text' | 'name'>): string {
  return text('replication.message-spoken', {
    what: carried(message, text),
    from: name(message.from),
    to: name(message.to),
  });
}

/** `records 51–52`, `acknowledgement: flushed up to 50`. */
export function carried(message: Message, text: ReplicationMoment['text']): string {
  switch (message.kind) {
    case 'ship':
      return text(message.records.length === 1 ? 'replication.message.ship-one' : 'replication.message.ship', {
        from: message.after + 1,
        to: message.after + message.records.length,
      });
    case 'status':
      return text('replication.message.status', { ...message.positions });
    case 'base-backup':
      return text('replication.message.base-backup', { lsn: message.lsn });
    default:
      return text(`replication.message.${message.kind}`);
  }
}
