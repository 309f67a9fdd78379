/**
 * A node sends heartbeats, suspects silent peers and decides whether to become primary. It relies only on the messages
 * it receives, so it cannot tell whether a silent peer is dead, slow or partitioned.
 */
import { byKind } from '../kernel/dispatch.ts';
import type { ClientRequest, Heartbeat, Message } from './messages.ts';
import type { Context } from './context.ts';
import { broadcastStore, compareWith, makeWrite, noticeOwnLoss } from './merge.ts';
import {
  accept,
  adoptEpoch,
  campaign,
  confirm,
  handlePrimaryClaim,
  post,
  promote,
  receiveState,
  receiveStateAck,
  receiveVote,
  receiveVoteRequest,
  refuse,
  reply,
  sendHeartbeats,
  stepDown,
} from './primary.ts';
import { askForLock, fence, receiveFenceReply, receiveLockReply, receiveStorageReply } from './services.ts';
import { armTick, heartbeatUs } from './start.ts';
import type { PartitionNode, PartitionState, Pending } from './state.ts';
import { localClockUs } from './state.ts';
import { maxKeys } from './store.ts';
import { strategyOf, storedValues } from './stored.ts';

export function onTick(context: Context, node: PartitionNode): void {
  const { state, world } = context;
  if (node.tickUs !== world.nowUs || !node.up) return;
  if (node.frozen) {
    node.tickUs = -1;
    return;
  }
  armTick(node, heartbeatUs(state), world);
  suspectSilentPeers(context, node);
  if (node.volatile.role === 'primary') maintainPrimary(context, node);
  else tryTakeOver(context, node);
  sendHeartbeats(context, node);
}

function suspectSilentPeers({ state, world }: Context, { id, volatile }: PartitionNode): void {
  for (const [peer, heardUs] of volatile.heardUs) {
    if (volatile.suspects.has(peer) || world.nowUs - heardUs <= state.config.detectTimeoutUs) continue;
    volatile.suspects.add(peer);
    world.emit('partition.suspect', { node: peer, peer: id, by: id });
  }
}

const maxPending = 64;

/** Number of nodes that this node can reach, including itself. */
export const reachableCount = ({ volatile }: PartitionNode): number =>
  1 + volatile.heardUs.size - volatile.suspects.size;

/** A primary's per-heartbeat duties: check the quorum, fence peers or renew the lease. */
function maintainPrimary(context: Context, node: PartitionNode): void {
  const { state, world, rules } = context;
  const { config } = state;
  const { volatile } = node;
  if (config.policy === 'quorum' && !rules.isMajority(reachableCount(node), state.nodes.size))
    stepDown(context, node, 'no-quorum', null);
  if (config.policy === 'stonith') fenceUnreachable(context, node);
  if (config.policy !== 'fencing-token') return;
  if (localClockUs(node, world.nowUs) >= volatile.leaseEndsLocalUs) stepDown(context, node, 'lease-expired', null);
  else if (world.nowUs - volatile.lockAskedUs >= Math.floor(config.leaseUs / 3)) askForLock(context, node);
}

/** Fences unreachable peers, if allowed. Returns true if none is left to fence. */
export function fenceUnreachable(context: Context, node: PartitionNode): boolean {
  const { suspects, off } = node.volatile;
  const targets = [...suspects].filter((peer) => !off.has(peer)).sort();
  if (targets.length === 0) return true;
  if (context.rules.mayFence(reachableCount(node), context.state.nodes.size)) fence(context, node, targets);
  return false;
}

/**
 * After a detection timeout without a primary, tries to take over. Attempts are staggered so that the lowest reachable
 * id goes first.
 */
function tryTakeOver(context: Context, node: PartitionNode): void {
  const { state, world, rules } = context;
  const { volatile, durable } = node;
  if (volatile.primary !== null && volatile.suspects.has(volatile.primary)) volatile.primary = null;
  const rank = [...volatile.heardUs.keys()].filter((peer) => peer < node.id && !volatile.suspects.has(peer)).length;
  const patienceUs = state.config.detectTimeoutUs + 2 * rank * heartbeatUs(state);
  if (volatile.primary !== null || world.nowUs - volatile.heardPrimaryUs <= patienceUs) return;
  switch (state.config.policy) {
    case 'dual-primary':
      promote(context, node, durable.promised + 1);
      break;
    case 'quorum':
      if (
        durable.voter &&
        world.nowUs >= volatile.standAgainUs &&
        rules.isMajority(reachableCount(node), state.nodes.size)
      )
        campaign(context, node);
      break;
    case 'stonith':
      if (fenceUnreachable(context, node) && world.nowUs >= volatile.standAgainUs) campaign(context, node);
      break;
    case 'fencing-token':
      if (world.nowUs - volatile.lockAskedUs >= 2 * heartbeatUs(state)) askForLock(context, node);
      break;
  }
}

export function receive(context: Context, node: PartitionNode, message: Message): void {
  if (context.state.nodes.has(message.from)) markAlive(context, node, message.from);
  dispatchMessage(context, node, message);
}

const dispatchMessage = byKind<[Context, PartitionNode], Message>({
  heartbeat: receiveHeartbeat,
  state: receiveState,
  'state-ack': receiveStateAck,
  'vote-request': receiveVoteRequest,
  vote: receiveVote,
  'fence-reply': receiveFenceReply,
  'lock-reply': receiveLockReply,
  'storage-reply': receiveStorageReply,
  'client-request': receiveRequest,
});

/** Marks a peer as alive, and stops trying to fence it. */
function markAlive({ world }: Context, { volatile }: PartitionNode, from: string): void {
  volatile.heardUs.set(from, world.nowUs);
  if (volatile.suspects.delete(from)) volatile.probes.delete(from);
  volatile.off.delete(from);
  volatile.fencing?.waiting.delete(from);
  if (volatile.fencing?.waiting.size === 0) volatile.fencing = null;
}

function receiveHeartbeat(
  context: Context,
  node: PartitionNode,
  { from, epoch, leads, context: known }: Heartbeat,
): void {
  adoptEpoch(context, node, epoch);
  handlePrimaryClaim(context, node, from, leads);
  const { volatile } = node;
  if (volatile.primary === from && leads === 0) volatile.primary = null;
  compareWith(context, node, from, known);
}

function receiveRequest(context: Context, node: PartitionNode, { from: client, request, write }: ClientRequest): void {
  const { state } = context;
  const { volatile } = node;
  const pending = { client, request, write };
  if (volatile.role !== 'primary') {
    if (volatile.primary === null)
      refuse(
        context,
        node,
        pending,
        volatile.role === 'replica' && state.config.policy === 'quorum' ? 'no-quorum' : 'no-primary',
      );
    else reply(context, node, pending, { accepted: false, reason: null, primary: volatile.primary });
    return;
  }
  const reason = validateWrite(state, node, write);
  if (reason !== null) refuse(context, node, pending, reason);
  else if (state.config.policy === 'fencing-token') storeWithToken(context, node, pending);
  else take(context, node, pending);
}

/** Validates a write. Returns the reason for rejecting it, or null. */
function validateWrite(
  { config }: PartitionState,
  { durable: { store } }: PartitionNode,
  write: Pending['write'],
): 'too-many-keys' | 'only-grows' | 'not-there' | null {
  const held = store.keys.get(write.key);
  if (held === undefined && store.keys.size >= maxKeys) return 'too-many-keys';
  if (strategyOf(config) !== 'crdt') return null;
  if (config.crdt === 'g-counter' && write.amount < 0) return 'only-grows';
  return config.crdt === 'or-set' && write.remove && (held === undefined || !storedValues(held).includes(write.value))
    ? 'not-there'
    : null;
}

/** Applies a write on the primary. Confirms it immediately or, under `quorum`, once a majority has stored it. */
function take(context: Context, node: PartitionNode, pending: Pick<Pending, 'client' | 'request' | 'write'>): void {
  const write = makeWrite(context, node, pending.write);
  if (context.state.config.policy === 'quorum') {
    const waiting: Pending = { ...pending, clock: write.clock, acks: new Set(node.durable.voter ? [node.id] : []) };
    trackPending(node, write.counter, waiting);
    confirm(context, node, write.counter, waiting);
  } else {
    accept(context, node, pending, write.clock, write.counter);
    noticeOwnLoss(context, node, write);
  }
  broadcastStore(context, node);
}

/** Tracks a pending write, evicting the oldest if there are too many. */
function trackPending({ volatile }: PartitionNode, id: number, pending: Pending): void {
  volatile.pending.set(id, pending);
  if (volatile.pending.size > maxPending) volatile.pending.delete(volatile.pending.keys().next().value!);
}

/**
 * Sends the write to storage with the node's token, which may be stale because the lease is checked only on heartbeats.
 */
function storeWithToken(
  context: Context,
  node: PartitionNode,
  pending: Pick<Pending, 'client' | 'request' | 'write'>,
): void {
  const { durable, volatile } = node;
  durable.made += 1;
  trackPending(node, durable.made, { ...pending, clock: [], acks: new Set() });
  post(context, {
    kind: 'storage-write',
    from: node.id,
    to: 's1',
    token: volatile.epoch,
    write: pending.write,
    pending: durable.made,
    timestampUs: localClockUs(node, context.world.nowUs),
  });
}
