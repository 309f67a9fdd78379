/** What a lost message means for the records in it, depending on whether they are sent again. */
import type { QueueState } from './cluster.ts';
import { loseUnstored } from './ledger.ts';
import type { Message, ProduceReply } from './messages.ts';
import { abandon } from './queue-ledger.ts';
import type { Context } from './transport.ts';

/** A producer that misses an acknowledgement sends the batch again, so a change of leader cannot lose it yet. */
function expectRetry({ producers, ledger }: QueueState, { to, batch, partition }: ProduceReply): void {
  const pending = producers.get(to)?.inFlight.get(batch);
  if (!pending || pending.acknowledged) return;
  for (const each of ledger.uncommitted[partition]!)
    if (pending.records.some(({ id }) => id === each.id)) each.settled = false;
}

/** Counts the records in a lost or ignored message as lost if they will never be resent. */
export function countUnretriedLoss({ state, world }: Context, { message }: { readonly message: Message }): void {
  if (message.kind === 'deliver') abandon(state, message, 'send-and-forget', world);
  else if ((message.kind === 'produce' || message.kind === 'enqueue') && message.acks === '0')
    for (const { id } of message.records) loseUnstored(state.ledger, id, 'send-and-forget', world);
  else if (message.kind === 'produce-reply' && message.error === null) expectRetry(state, message);
}
