/** Merging stores between nodes, and resolving the conflicts that this reveals. */
import { send } from '../kernel/network.ts';
import { clockText, counterOf, descends, withCounter } from './clock.ts';
import type { Request, StateMessage } from './messages.ts';
import type { PartitionNode } from './state.ts';
import { actorOf, localClockUs } from './state.ts';
import { countAccepted, rememberIn, wasAccepted } from './stats.ts';
import type { Conflict, Write } from './store.ts';
import type { StoredKey, Store, Strategy, Version } from './stored.ts';
import { applyWrite, heldIn, mergeByApplication, mergeStores } from './store.ts';
import { reconcile } from './reconcile.ts';
import { strategyOf, storedValues, versionsOf } from './stored.ts';
import { reportViolation, recordStore, recordWrite } from './invariants.ts';
import type { Context } from './context.ts';

/** Applies a local write, which descends from all of the node's versions of that key. */
export function makeWrite(context: Context, node: PartitionNode, request: Request): Write {
  const { state, world, rules } = context;
  const { durable, volatile } = node;
  const strategy = strategyOf(state.config);
  durable.made += 1;
  const actor = actorOf(node);
  const clock = withCounter(heldIn(durable.store, request.key, strategy, state.config.crdt).clock, actor, durable.made);
  const write: Write = {
    ...request,
    actor,
    counter: durable.made,
    timestampUs: localClockUs(node, world.nowUs),
    clock,
    epoch: volatile.epoch,
  };
  const before = durable.store;
  durable.store = applyWrite(before, write, strategy, state.config.crdt, rules);
  recordWrite(state.witness, write);
  recordStore(state.witness, node, before);
  return write;
}

/** With a slow clock, a new write can lose to the existing value, so it is confirmed but immediately lost. */
export function noticeOwnLoss({ state, world }: Context, node: PartitionNode, write: Write): void {
  const kept = versionsOf(node.durable.store.keys.get(write.key));
  const id = `${write.actor}:${write.counter}`;
  if (kept.length === 0 || kept.some((version) => version.id === id) || !rememberIn(state.stats.lost, id)) return;
  state.stats.lostUpdates += 1;
  world.emit('partition.merge', {
    node: node.id,
    key: write.key,
    strategy: strategyOf(state.config),
    result: kept.map(({ value }) => value),
    lost: [write.value],
  });
}

/** Merges another store into the node's. Returns whether anything changed. */
export function mergeFrom(context: Context, node: PartitionNode, theirs: Store): boolean {
  const { state, rules } = context;
  const before = node.durable.store;
  const { store, meetings } = mergeStores(before, theirs, strategyOf(state.config), rules);
  if (store === before) return false;
  node.durable.store = store;
  recordStore(state.witness, node, before);
  for (const meeting of meetings) report(context, node, meeting);
  if (state.config.resolve === 'app' && state.config.policy !== 'quorum') runMergeCode(context, node);
  return true;
}

/** Runs the application's merge function on siblings, but only on a primary that knows of no later epoch. */
function runMergeCode(context: Context, node: PartitionNode): void {
  const { state, world } = context;
  if (node.volatile.role !== 'primary' || node.volatile.epoch < node.durable.promised) return;
  for (const [key, held] of node.durable.store.keys) {
    const versions = versionsOf(held);
    if (versions.length < 2) continue;
    const value = mergeByApplication(versions.map((version) => version.value));
    const write = makeWrite(context, node, { key, value, remove: false, amount: 0 });
    countAccepted(state.stats, write.actor, write.counter);
    world.emit('partition.merge', { node: node.id, key, strategy: 'app', result: [value], lost: [] });
    broadcastStore(context, node);
  }
}

/** Reports a conflict and the values it lost, once. */
function report(context: Context, node: PartitionNode, meeting: Conflict): void {
  const { state, world } = context;
  const { key, before, after } = meeting;
  const strategy = strategyOf(state.config);
  state.stats.lastMerge = { node: node.id, ...meeting };
  if (!rememberIn(state.stats.reported, `merge ${key} ${clockText(after.clock)}`)) return;
  const lost =
    after.item.type === 'versions'
      ? settledVersions(context, node, meeting, strategy)
      : lostInRegister(context, before, after);
  if (strategy !== 'app')
    world.emit('partition.merge', { node: node.id, key, strategy, result: storedValues(after), lost });
}

function settledVersions(
  { state, world }: Context,
  node: PartitionNode,
  { key, before, after }: Conflict,
  strategy: Strategy,
): readonly string[] {
  const { stats } = state;
  const byId = new Map(before.flatMap((held) => versionsOf(held)).map((version) => [version.id, version]));
  const met = reconcile([...byId.values()], 'siblings').filter(
    ({ id }) => state.config.policy !== 'quorum' || wasAccepted(stats, id),
  );
  // Further writes on one side do not make it a new conflict.
  if (met.length > 1 && met.filter(({ id }) => rememberIn(stats.reported, `conflict ${id}`)).length > 1) {
    stats.conflicts += 1;
    world.emit('partition.conflict', { node: node.id, key, versions: met.map(describe) });
  }
  const kept = new Set(versionsOf(after).map(({ id }) => id));
  const lost = met.filter(({ id }) => !kept.has(id));
  for (const { id, value } of lost) {
    if (rememberIn(stats.lost, id)) stats.lostUpdates += 1;
    if (strategy === 'epoch')
      reportViolation(
        state.witness,
        'an accepted write survives the partition',
        `${key}=${value} (${id}) was accepted by a majority and dropped at ${node.id}`,
      );
  }
  return lost.map(({ value }) => value);
}

const describe = ({ id, value, clock, timestampUs, actor }: Version): { readonly [name: string]: string | number } => ({
  id,
  value,
  clock: clockText(clock),
  timestamp: timestampUs / 1000,
  node: actor.replace(/\..*/, ''),
});

/** An LWW register drops concurrent values. The other CRDTs lose no operations. */
function lostInRegister(
  { state }: Context,
  before: readonly [StoredKey, StoredKey],
  after: StoredKey,
): readonly string[] {
  const mine = before[0].item;
  const theirs = before[1].item;
  if (mine.type !== 'lww-register' || theirs.type !== 'lww-register' || after.item.type !== 'lww-register') return [];
  const [loser, winner] = after.item.stamp === mine.stamp ? [theirs, before[0]] : [mine, before[1]];
  const { actor, counter } = loser.stamp;
  if (loser.value === null || counterOf(winner.clock, actor) >= counter) return [];
  if (rememberIn(state.stats.lost, `${actor}:${counter}`)) state.stats.lostUpdates += 1;
  return [loser.value];
}

export function stateMessage(node: PartitionNode, to: string): StateMessage {
  const { durable, volatile } = node;
  return {
    kind: 'state',
    from: node.id,
    to,
    epoch: durable.promised,
    leads: volatile.role === 'primary' ? volatile.epoch : 0,
    store: durable.store,
  };
}

/** Sends the node's whole store to every peer. */
export function broadcastStore({ state, world }: Context, node: PartitionNode): void {
  for (const to of state.nodes.keys())
    if (to !== node.id) send(state.network, state.config, stateMessage(node, to), world);
}

/**
 * Anti-entropy: sends the store to a peer that has been behind for more than a round trip, so that data in flight is
 * not resent. A peer that is new, or back after a silence, gets it immediately.
 */
export function compareWith(
  { state, world }: Context,
  node: PartitionNode,
  peer: string,
  theirs: Store['context'],
): void {
  const { probes } = node.volatile;
  const { latencyUs, jitterUs, detectTimeoutUs } = state.config;
  const probe = probes.get(peer);
  const { context } = node.durable.store;
  if (probe !== undefined && world.nowUs - probe.atUs < 2 * (latencyUs + jitterUs) + Math.floor(detectTimeoutUs / 4))
    return;
  if (!descends(theirs, (probe ?? node.durable.store).context))
    send(state.network, state.config, stateMessage(node, peer), world);
  probes.set(peer, { context, atUs: world.nowUs });
}
