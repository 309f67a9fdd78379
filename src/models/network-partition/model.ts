/**
 * The model of `<ds-network-partition>`: how each policy handles a partition, and which data survives when it heals.
 *
 * Failure detection follows Chandra and Toueg, Unreliable failure detectors (1996). With `quorum`, a majority stores each
 * write before it is accepted, and an election collects a majority's stores (Liskov and Cowling, Viewstamped Replication
 * Revisited, 2012, §4.2; promises as in Lamport's Paxos). `stonith` follows Pacemaker and Corosync with `two_node`: a
 * takeover needs the consent of every node not known to be powered off. `fencing-token` is Chubby's sequencer (Burrows,
 * 2006, §2.4). Versioning follows DeCandia et al., Dynamo (2007), §4.4. Simplifications are listed in docs/models.md.
 *
 * `invariants.ts` checks safety after every event. Tests check liveness: once faults end, writes are accepted and nodes
 * converge.
 */
import { withCounters } from '../kernel/counters.ts';
import { admit, byKind, dispatcher, networkHandlers } from '../kernel/dispatch.ts';
import type { Model } from '../kernel/model.ts';
import type { Envelope } from '../kernel/network-state.ts';
import { loseOnArrival } from '../kernel/network.ts';
import { actionTable } from './action-table.ts';
import { act, configure } from './actions.ts';
import { onClientReply, onClientTick, onClientTimeout } from './client.ts';
import type { PartitionConfig } from './config.ts';
import { onFlap, onPlannedCut, onPlannedHeal } from './cuts.ts';
import type { Message } from './messages.ts';
import type { Context } from './context.ts';
import { onTick, receive } from './node.ts';
import { countService, updateAvailability } from './readouts.ts';
import type { Rules } from './rules.ts';
import { partitionRules } from './rules.ts';
import { receiveFenceRequest, receiveLockRequest, receivePowerOff, receiveStorageWrite } from './services.ts';
import { startPartition } from './start.ts';
import type { PartitionState } from './state.ts';
import { copyState } from './state.ts';
import { compareStores, recordArrival, throwBreach } from './invariants.ts';
import type { Timers } from './world.ts';

export { partitionConfig } from './config.ts';

/** Creates the model. Tests pass faulty rules to verify the invariants. */
export function networkPartition(rules: Rules = partitionRules): Model<PartitionConfig, PartitionState> {
  return withCounters({
    slug: 'network-partition',
    actionTable,
    revision: 4,
    create: startPartition,
    handle(state, event, world) {
      countService(state, world.nowUs);
      handle({ state, world, rules }, event);
      updateAvailability(state);
    },
    act(state, action, world) {
      countService(state, world.nowUs);
      const result = act({ state, world, rules }, action);
      updateAvailability(state);
      return result;
    },
    configure(state, config, changed, world) {
      const before = state.config;
      // These settings determine the shape of the stored data, so they are fixed for the whole run.
      const { nodes, policy, resolve, crdt } = before;
      state.config = { ...config, nodes, policy, resolve, crdt };
      configure({ state, world, rules }, changed, before);
    },
    hashed: (state) => ({ ...state, stats: { ...state.stats, everAccepted: undefined, lastMerge: undefined } }),
    copy: copyState,
    check(state, scope) {
      throwBreach(state.witness);
      if (scope === 'full') compareStores(state.witness, state.nodes.values());
    },
  });
}

const handle = dispatcher<Context, Timers>({
  ...networkHandlers(deliver, vanish),
  tick(context, id) {
    const node = context.state.nodes.get(id);
    if (node !== undefined) onTick(context, node);
  },
  client: ({ state, world }, id) => onClientTick(state, id, world),
  'client-timeout': ({ state }, [client, request]) => onClientTimeout(state, client, request),
  cut: onPlannedCut,
  heal: onPlannedHeal,
  flap: onFlap,
});

function vanish({ state, world }: Context, { id, reason, message: { from, to, kind } }: Envelope<Message>): void {
  if (reason !== 'cut') return;
  state.stats.vanished += 1;
  world.emit('partition.vanished', { node: from, peer: to, from, to, message: id, kind });
}

function deliver(context: Context, envelope: Envelope<Message>): void {
  const { state } = context;
  const { message } = envelope;
  recordArrival(state.witness, message.from, message.to, envelope.sentUs);
  const node = state.nodes.get(message.to);
  if (node === undefined) deliverOutside(context, envelope);
  else if (admit(context, envelope, node)) receive(context, node, message);
}

/** Delivers a message to a client or a service. */
function deliverOutside(context: Context, envelope: Envelope<Message>): void {
  const { state, world } = context;
  const { message } = envelope;
  const service =
    message.to === 'f1' ? state.fencer : message.to === 'l1' ? state.lock : message.to === 's1' ? state.storage : null;
  if (service?.up === false) loseOnArrival(state.network, envelope, world);
  else receiveOutside(context, message);
}

const receiveOutside = byKind<[Context], Message>({
  'client-reply': ({ state, world }, reply) => onClientReply(state, reply, world),
  'fence-request': receiveFenceRequest,
  'power-off': receivePowerOff,
  'lock-request': receiveLockRequest,
  'storage-write': receiveStorageWrite,
});
