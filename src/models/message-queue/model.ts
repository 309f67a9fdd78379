/**
 * The model of `<ds-message-queue>`: replicated topic partitions, idempotent and transactional producers, consumer
 * groups, and queues with visibility timeouts and dead letters.
 *
 * Sources: Apache Kafka (KIP-98, 101, 207, 279, 429, 447, 497, 595, 890, 1228), and RabbitMQ and SQS for queues.
 * Simplifications are listed in docs/models.md.
 *
 * Checked after every event: committed records are never rewritten; every in-sync replica has reached the high watermark;
 * an in-sync leader has all committed records; no log is truncated below its high watermark, and consumers never read
 * above it; a partition has one owner per generation; commits from older generations are rejected; idempotent sequences
 * have no gaps or duplicates; read_committed exposes only decided transactions; at-most-once and exactly-once create no
 * duplicates; retention keeps uncommitted records; compaction keeps each key's latest record. Tests check liveness: once
 * faults end, records are produced and processed.
 */
import { withCounters } from '../kernel/counters.ts';
import { buffer, dispatcher, networkHandlers } from '../kernel/dispatch.ts';
import type { Model } from '../kernel/model.ts';
import type { Envelope } from '../kernel/network-state.ts';
import { loseOnArrival } from '../kernel/network.ts';
import { actionTable } from './action-table.ts';
import { act, configure } from './actions.ts';
import { checkEverything } from './invariants.ts';
import type { QueueConfig, QueueState } from './cluster.ts';
import { controllerId } from './cluster.ts';
import { onControllerTick } from './controller.ts';
import { copyState } from './copy.ts';
import { dispatchMessage } from './dispatch.ts';
import { settleOwed } from './effects.ts';
import { hashedLedger, throwViolation } from './ledger.ts';
import type { Message } from './messages.ts';
import { onProduceTimer } from './producer.ts';
import type { Rules } from './rules.ts';
import { queueRules } from './rules.ts';
import { startQueue, TICK_US } from './start.ts';
import { tickBroker, tickClient } from './ticks.ts';
import { onWork } from './replies.ts';
import type { Context } from './transport.ts';
import { countUnretriedLoss } from './unretried.ts';
import type { Timers } from './world.ts';

export { queueConfig } from './config.ts';

/** Creates the model. Tests pass faulty rules to verify the invariants. */
export function messageQueue(rules: Rules = queueRules): Model<QueueConfig, QueueState> {
  return withCounters({
    slug: 'message-queue',
    actionTable,
    revision: 6,
    create: startQueue,
    handle: (state, event, world) => handle({ state, world, rules }, event),
    act: (state, action, world) => act({ state, world, rules }, action),
    configure: (state, config, changed, world) => configure({ state, world, rules }, config, changed),
    copy: copyState,
    hashed: (state) => ({
      ...state,
      queue: { ...state.queue, unprocessed: undefined, requeues: undefined },
      ledger: hashedLedger(state.ledger),
    }),
    check(state, scope) {
      throwViolation(state.ledger);
      if (scope === 'full') checkEverything(state);
    },
  });
}

const handle = dispatcher<Context, Timers>({
  ...networkHandlers(deliver, countUnretriedLoss),
  broker: tickBroker,
  client: tickClient,
  controller(context) {
    onControllerTick(context);
    // An owed record can also go with a lost response or an aborted transaction.
    for (const name of context.state.groups.keys()) settleOwed(context.state, name, context.world);
    context.world.schedule(TICK_US, 'controller', controllerId);
  },
  produce(context, id) {
    const producer = context.state.producers.get(id);
    if (producer && producer.tickUs === context.world.nowUs) onProduceTimer(context, producer);
  },
  work(context, data) {
    const [id = '', token] = data.split(' ');
    const member = context.state.members.get(id);
    if (member) onWork(context, member, Number(token));
  },
});

function deliver(context: Context, envelope: Envelope<Message>): void {
  const { state, world } = context;
  const { to } = envelope.message;
  const node = state.brokers.get(to) ?? state.members.get(to) ?? state.producers.get(to);
  if (to !== controllerId && node?.up !== true) {
    loseOnArrival(state.network, envelope, world);
    countUnretriedLoss(context, envelope);
  } else if (node?.frozen !== true) dispatchMessage(context, envelope.message);
  else if (!buffer(context, envelope)) countUnretriedLoss(context, envelope);
}
