/** One-line descriptions of messages. */
import type { Message } from '../../models/network-partition/messages.ts';
import type { PartitionMoment } from './network-partition.types.ts';

type Words = Pick<PartitionMoment, 'text' | 'name'>;

export function kindOf(message: Message, { text }: Words): string {
  return text(`network-partition.message.${message.kind}`);
}

/** The message's kind, sender and recipient, in one line. */
export function messageSentence(message: Message, words: Words): string {
  return words.text('network-partition.message-spoken', {
    kind: kindOf(message, words),
    from: words.name(message.from),
    to: words.name(message.to),
  });
}
