/** A queue-mode consumer requests messages, processes them one at a time and settles each. */
import type { Member } from './cluster.ts';
import { effectiveAcks } from './cluster.ts';
import type { Deliver } from './messages.ts';
import { queueHost } from './queue.ts';
import { sawProcessed } from './queue-ledger.ts';
import { POISON } from './queue-rules.ts';
import type { Context } from './transport.ts';
import { post } from './transport.ts';

/** How many more messages the member can take. With polling, it asks only when it holds none. */
function credit({ state }: Context, member: Member): number {
  const { receive, prefetch } = state.config;
  if (receive === 'poll') return member.hand.length === 0 ? prefetch : 0;
  return Math.max(0, prefetch - member.hand.length);
}

/** Sends the member's credit to the broker, which doubles as a heartbeat. */
export function tickQueueConsumer(context: Context, member: Member): void {
  const { state, world } = context;
  member.phase = 'stable';
  const everyUs = state.config.receive === 'poll' ? 1_000_000 : Math.max(1_000_000, state.config.sessionTimeoutUs / 3);
  if (world.nowUs - member.askedUs < everyUs && member.askedUs > 0) return;
  member.askedUs = world.nowUs;
  post(context, member.id, { kind: 'receive', to: queueHost(state), credit: credit(context, member) });
}

export function onDeliver(context: Context, member: Member, { message, attempt, payload }: Deliver): void {
  member.hand.push({ message, attempt, payload });
  context.world.emit('mq.delivered', {
    node: member.id,
    group: member.group,
    member: member.id,
    partition: 0,
    offset: -1,
    attempt,
    id: payload.id,
  });
  workOnQueue(context, member);
}

export function workOnQueue(context: Context, member: Member): void {
  const { state, world } = context;
  const [next] = member.hand;
  if (!member.up || member.frozen || member.working !== null || next === undefined) return;
  const { payload, attempt } = next;
  const token = member.nextToken;
  member.nextToken += 1;
  member.working = {
    partition: -1,
    token,
    record: {
      offset: -attempt,
      epoch: 0,
      timeUs: world.nowUs,
      createdUs: payload.createdUs,
      key: payload.key,
      value: payload.value,
      id: payload.id,
      control: null,
      producerId: -1,
      producerEpoch: -1,
      sequence: -1,
      transactional: false,
      batch: { offset: -attempt, first: -1, last: -1 },
    },
  };
  world.schedule(state.config.processTimeUs, 'work', `${member.id} ${token}`);
}

/** Finishes processing the oldest held message. */
export function onQueueWork(context: Context, member: Member): void {
  const { state, world } = context;
  const done = member.hand.shift();
  member.working = null;
  if (done) {
    const ok = done.payload.value !== POISON;
    if (ok) sawProcessed(state, member, done, world);
    member.askedUs = world.nowUs;
    // A message that was delivered before acknowledgements were turned off still needs one.
    const settles = effectiveAcks(state.config) !== '0' || state.queue.messages.get(done.message)?.member === member.id;
    if (settles)
      post(context, member.id, {
        kind: 'settle',
        to: queueHost(state),
        message: done.message,
        attempt: done.attempt,
        ok,
        credit: credit(context, member),
      });
    else post(context, member.id, { kind: 'receive', to: queueHost(state), credit: credit(context, member) });
  }
  workOnQueue(context, member);
}
