/** Promotion and step-down: unilaterally, by election or through the lock. */
import { send } from '../kernel/network.ts';
import { clockText, descends } from './clock.ts';
import type { ClientReply, Message, RefusalReason, StateAck, StateMessage, Vote, VoteRequest } from './messages.ts';
import type { Context } from './context.ts';
import { broadcastStore, mergeFrom } from './merge.ts';
import type { PartitionNode, PartitionState, Pending } from './state.ts';
import { countAccepted } from './stats.ts';
import { recordAcceptance, recordPrimary } from './invariants.ts';

export function post({ state, world }: Context, message: Message): void {
  send(state.network, state.config, message, world);
}

/** Makes the node primary in this epoch, and announces it immediately. */
export function promote(context: Context, node: PartitionNode, epoch: number): void {
  const { state, world } = context;
  const { durable, volatile } = node;
  durable.promised = Math.max(durable.promised, epoch);
  Object.assign(volatile, {
    role: 'primary',
    epoch,
    primary: node.id,
    primaryEpoch: epoch,
    heardPrimaryUs: world.nowUs,
    fencing: null,
  });
  volatile.votes.clear();
  state.stats.promotions += 1;
  recordPrimary(state.witness, node.id, epoch, state.nodes.values());
  const token = state.config.policy === 'fencing-token';
  world.emit('partition.promote', { node: node.id, epoch, ...(token && { token }) });
  sendHeartbeats(context, node);
  broadcastStore(context, node);
}

export type StepDownReason = 'newer-epoch' | 'no-quorum' | 'lease-expired';

/** Reverts to replica. Under `quorum`, pending writes fail as `unconfirmed`: they may or may not survive. */
export function stepDown(context: Context, node: PartitionNode, reason: StepDownReason, follow: string | null): void {
  const { volatile } = node;
  const wasPrimary = volatile.role === 'primary';
  volatile.role = 'replica';
  volatile.primary = follow;
  volatile.votes.clear();
  volatile.fencing = null;
  volatile.heardPrimaryUs = context.world.nowUs;
  if (!wasPrimary) return;
  context.world.emit('partition.step-down', { node: node.id, epoch: volatile.epoch, reason });
  if (context.state.config.policy !== 'quorum') return;
  for (const pending of volatile.pending.values()) refuse(context, node, pending, 'unconfirmed');
  volatile.pending.clear();
}

export function sendHeartbeats(context: Context, node: PartitionNode): void {
  const { durable, volatile } = node;
  const leads = volatile.role === 'primary' ? volatile.epoch : 0;
  for (const to of context.state.nodes.keys()) {
    if (to !== node.id)
      post(context, {
        kind: 'heartbeat',
        from: node.id,
        to,
        epoch: durable.promised,
        leads,
        context: durable.store.context,
      });
  }
}

/** Whether promotion needs consent: from a majority, or from every node that is not powered off. */
const isElected = ({ config: { policy } }: PartitionState): boolean => policy === 'quorum' || policy === 'stonith';

/** Adopts a newer epoch. If primaries are elected, this also makes a primary or candidate step down. */
export function adoptEpoch(context: Context, node: PartitionNode, epoch: number): void {
  if (epoch <= node.durable.promised) return;
  node.durable.promised = epoch;
  if (isElected(context.state) && node.volatile.role !== 'replica') stepDown(context, node, 'newer-epoch', null);
}

/** Handles a peer's claim to be primary. The higher epoch wins, and ties go to the lower id. */
export function handlePrimaryClaim(context: Context, node: PartitionNode, from: string, epoch: number): void {
  const { volatile, durable } = node;
  if (epoch === 0 || (isElected(context.state) && epoch < durable.promised)) return;
  const own = volatile.primary !== null && (volatile.role === 'primary' || !volatile.suspects.has(volatile.primary));
  const ownEpoch = volatile.role === 'primary' ? volatile.epoch : volatile.primaryEpoch;
  const yields =
    !own ||
    volatile.primary === from ||
    epoch > ownEpoch ||
    (epoch === ownEpoch && from < (volatile.primary ?? node.id));
  if (!yields) return;
  if (volatile.role !== 'replica') stepDown(context, node, 'newer-epoch', from);
  Object.assign(volatile, { primary: from, primaryEpoch: epoch, heardPrimaryUs: context.world.nowUs });
}

/** Requests votes for the next epoch or, under `stonith`, consent to take over. */
export function campaign(context: Context, node: PartitionNode): void {
  const { state, world } = context;
  const { durable, volatile } = node;
  durable.promised += 1;
  Object.assign(volatile, { role: 'candidate', epoch: durable.promised, primary: null });
  volatile.votes.clear();
  volatile.votes.add(node.id);
  const { detectTimeoutUs, latencyUs } = state.config;
  volatile.standAgainUs =
    world.nowUs +
    Math.max(detectTimeoutUs, 3 * latencyUs) +
    Math.floor(world.random(`stand ${node.id}`).next() * detectTimeoutUs);
  for (const to of state.nodes.keys())
    if (to !== node.id) post(context, { kind: 'vote-request', from: node.id, to, epoch: durable.promised });
  winIfElected(context, node);
}

/**
 * `stonith` needs unanimous consent, so a node may consent to several candidates, and the lower id wins within an
 * epoch. A wiped node can consent too, because it speaks only for itself.
 */
function consentsToTakeover(node: PartitionNode, from: string, epoch: number): boolean {
  const { durable, volatile } = node;
  if (epoch !== durable.promised) return epoch > durable.promised;
  if (volatile.role === 'primary' || (volatile.role === 'candidate' && node.id < from)) return false;
  volatile.role = 'replica';
  return true;
}

export function receiveVoteRequest(context: Context, node: PartitionNode, { from, epoch }: VoteRequest): void {
  const { durable } = node;
  const granted =
    (durable.voter && context.rules.mayVote(epoch, durable.promised)) ||
    (context.state.config.policy === 'stonith' && consentsToTakeover(node, from, epoch));
  adoptEpoch(context, node, epoch);
  if (granted) node.volatile.heardPrimaryUs = context.world.nowUs;
  post(context, { kind: 'vote', from: node.id, to: from, epoch, granted, store: durable.store });
}

export function receiveVote(context: Context, node: PartitionNode, { from, epoch, granted, store }: Vote): void {
  mergeFrom(context, node, store);
  if (node.volatile.role !== 'candidate' || node.volatile.epoch !== epoch || !granted) return;
  node.volatile.votes.add(from);
  winIfElected(context, node);
}

/** `stonith` needs consent from every node not known to be powered off, or each half could elect its own primary. */
export function winIfElected(context: Context, node: PartitionNode): void {
  const { nodes, config } = context.state;
  const { role, votes, off, epoch } = node.volatile;
  const isWon =
    config.policy === 'stonith'
      ? context.rules.mayTakeOver([...nodes.keys()].filter((id) => !votes.has(id) && !off.has(id)).length)
      : context.rules.isMajority(votes.size, nodes.size);
  if (role === 'candidate' && isWon) promote(context, node, epoch);
}

/** Merges a received store. Under `quorum`, acknowledges it unless the node has promised a later epoch. */
export function receiveState(context: Context, node: PartitionNode, { from, epoch, leads, store }: StateMessage): void {
  adoptEpoch(context, node, epoch);
  handlePrimaryClaim(context, node, from, leads);
  mergeFrom(context, node, store);
  if (context.state.config.policy !== 'quorum' || leads === 0 || leads < node.durable.promised || !node.durable.voter)
    return;
  post(context, { kind: 'state-ack', from: node.id, to: from, epoch: leads, context: node.durable.store.context });
}

export function receiveStateAck(
  context: Context,
  node: PartitionNode,
  { from, epoch, context: known }: StateAck,
): void {
  const { volatile } = node;
  if (volatile.role !== 'primary' || volatile.epoch !== epoch) return;
  for (const [counter, pending] of volatile.pending) {
    if (!descends(known, pending.clock)) continue;
    pending.acks.add(from);
    confirm(context, node, counter, pending);
  }
}

/** Accepts a pending write once a majority has stored it. */
export function confirm(context: Context, node: PartitionNode, counter: number, pending: Pending): void {
  if (!context.rules.isMajority(pending.acks.size, context.state.nodes.size)) return;
  node.volatile.pending.delete(counter);
  accept(context, node, pending, pending.clock, counter);
}

/** Confirms a write to its client. */
export function accept(
  context: Context,
  node: PartitionNode,
  pending: Pick<Pending, 'client' | 'request' | 'write'>,
  clock: Pending['clock'],
  counter: number,
): void {
  const { state, world } = context;
  const { key, value } = pending.write;
  const actor =
    state.config.policy === 'fencing-token'
      ? 's1'
      : node.durable.incarnation === 0
        ? node.id
        : `${node.id}.${node.durable.incarnation}`;
  countAccepted(state.stats, actor, counter);
  recordAcceptance(state.witness, node, { key, clock }, state.nodes.values());
  world.emit('partition.write', {
    node: node.id,
    peer: pending.client,
    key,
    value,
    clock: clockText(clock),
    accepted: true,
  });
  reply(context, node, pending, { accepted: true, reason: null, primary: node.id });
}

export function refuse(
  context: Context,
  node: PartitionNode,
  pending: Pick<Pending, 'client' | 'request' | 'write'>,
  reason: RefusalReason,
): void {
  const { key, value } = pending.write;
  const clock = clockText(node.durable.store.keys.get(key)?.clock ?? []);
  context.world.emit('partition.write', {
    node: node.id,
    peer: pending.client,
    key,
    value,
    clock,
    accepted: false,
    reason,
  });
  reply(context, node, pending, { accepted: false, reason, primary: null });
}

export function reply(
  context: Context,
  node: PartitionNode,
  { client, request }: Pick<Pending, 'client' | 'request'>,
  outcome: Pick<ClientReply, 'accepted' | 'reason' | 'primary'>,
): void {
  post(context, { kind: 'client-reply', from: node.id, to: client, request, ...outcome });
}
