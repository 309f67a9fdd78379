/** One-line descriptions of messages. */
import type { Message } from '../../models/message-queue/messages.ts';
import { laneName, laneValues } from './lane-names.ts';
import type { QueueMoment } from './message-queue.types.ts';

type Words = Pick<QueueMoment, 'text' | 'name'>;

/** The message's contents, sender and recipient. */
export function messageSentence(message: Message, { text, name }: Words): string {
  return text('message-queue.message', {
    what: carried(message, { text, name }),
    from: name(message.from),
    to: name(message.to),
  });
}

/** Describes a message's contents, such as `2 records for P0`. */
export function carried(message: Message, { text, name }: Words): string {
  switch (message.kind) {
    case 'produce':
    case 'consume-reply':
      return text(message.records.length === 1 ? 'message-queue.carries.record' : 'message-queue.carries.records', {
        count: message.records.length,
        ...laneValues(name, message.partition),
      });
    case 'fetch-reply':
      return text('message-queue.carries.copies', {
        count: message.parts.reduce((sum, { records }) => sum + records.length, 0),
      });
    case 'enqueue':
    case 'deliver':
      return text('message-queue.carries.message');
    case 'produce-reply':
      return text(message.error === null ? 'message-queue.carries.ack' : 'message-queue.carries.refusal');
    case 'settle':
      return text(message.ok ? 'message-queue.carries.settle' : 'message-queue.carries.reject');
    case 'commit':
      return text('message-queue.carries.commit');
    case 'join-group':
      return text('message-queue.carries.join');
    case 'close':
    case 'leave-group':
      return text('message-queue.carries.leave');
    case 'sync-reply':
      return text('message-queue.carries.assignment', {
        partitions: message.partitions.map(([partition]) => laneName(name, partition)).join(text.comma) || '–',
      });
    case 'end-transaction':
    case 'write-marker':
      return text(message.commit ? 'message-queue.carries.end-commit' : 'message-queue.carries.end-abort');
    default:
      return text('message-queue.carries.request');
  }
}
