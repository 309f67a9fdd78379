/** Losses of records that were sent without waiting for an acknowledgement. */
import { loseUnstored } from './ledger.ts';
import type { Message } from './messages.ts';
import { abandon } from './queue-ledger.ts';
import type { Context } from './transport.ts';

/** Counts the records in a lost or ignored message as lost if they will never be resent. */
export function countUnretriedLoss({ state, world }: Context, { message }: { readonly message: Message }): void {
  if (message.kind === 'deliver') abandon(state, message, 'send-and-forget', world);
  else if ((message.kind === 'produce' || message.kind === 'enqueue') && message.acks === '0')
    for (const { id } of message.records) loseUnstored(state.ledger, id, 'send-and-forget', world);
}
