/**
 * The controller tracks broker heartbeats, fences silent brokers, elects leaders from the in-sync sets and publishes
 * the metadata. It models a KRaft quorum that never fails.
 *
 * @see KIP-500, KIP-631 (registration, fencing), KIP-497 (in-sync set changes) and KIP-966 (eligible leader replicas),
 * as implemented in Apache Kafka 4.2's PartitionChangeBuilder.
 */
import type { QueueState } from './cluster.ts';
import { controllerId, isInput } from './cluster.ts';
import { moveCoordinators } from './group-coordinator.ts';
import { recordUnclean } from './ledger.ts';
import type { AlterIsr, BrokerHeartbeat, PartitionState } from './messages.ts';
import type { Context } from './transport.ts';
import { post } from './transport.ts';

export const isLive = (state: QueueState, broker: string): boolean => !state.controller.fenced.has(broker);

/**
 * Computes the eligible leader replicas. Commits stop once the in-sync set is below its minimum, so a replica that
 * leaves after that has every committed record. A restarted broker is excluded, because it may have lost unflushed
 * data.
 */
function eligibleLeaders(
  { state }: Context,
  part: PartitionState,
  isr: readonly string[],
  restarted: string | null,
): Pick<PartitionState, 'eligible' | 'lastLeader'> {
  if (isr.length >= state.config.minInsyncReplicas) return { eligible: undefined, lastLeader: undefined };
  const eligible = [...new Set([...part.isr, ...(part.eligible ?? [])])].filter(
    (id) => !isr.includes(id) && id !== restarted,
  );
  return {
    eligible: eligible.length > 0 ? eligible : undefined,
    lastLeader: isr.length > 0 ? undefined : (part.lastLeader ?? part.leader ?? undefined),
  };
}

function change(context: Context, part: PartitionState, by: Partial<PartitionState>): void {
  const { state, world } = context;
  const { controller } = state;
  controller.version += 1;
  const next = { ...part, ...by, version: controller.version };
  controller.parts[part.partition] = next;
  if (!isInput(state.config, part.partition)) return;
  if (by.isr && by.isr.join() !== part.isr.join())
    world.emit('mq.isr', { partition: part.partition, members: next.isr });
  if (next.epoch !== part.epoch && next.leader !== null)
    world.emit('mq.leader', { node: next.leader, partition: part.partition, broker: next.leader, epoch: next.epoch });
}

/** Elects a leader for a partition that has no live one. */
function elect(context: Context, part: PartitionState, unclean: boolean): boolean {
  const { state, rules } = context;
  const live = (id: string): boolean => isLive(state, id);
  const complete = part.isr.length > 0 ? part.isr : (part.eligible ?? []);
  // If no replica is in sync or eligible, fall back to the last known leader.
  const last = complete.length === 0 && part.lastLeader && live(part.lastLeader) ? part.lastLeader : null;
  const leader = rules.electLeader(part.replicas, complete, live) ?? last;
  if (leader !== null) {
    const isr = part.isr.length > 0 ? part.isr.filter(live) : [leader];
    change(context, part, { leader, epoch: part.epoch + 1, isr, ...eligibleLeaders(context, part, isr, null) });
    return true;
  }
  const other = unclean ? part.replicas.find(live) : undefined;
  if (other === undefined) {
    if (part.leader !== null) change(context, part, { leader: null, epoch: part.epoch + 1 });
    return false;
  }
  recordUnclean(state.ledger, part.partition);
  change(context, part, {
    leader: other,
    epoch: part.epoch + 1,
    isr: [other],
    eligible: undefined,
    lastLeader: undefined,
  });
  return true;
}

function electAll(context: Context): void {
  const { state } = context;
  for (const part of state.controller.parts) {
    if (part.leader !== null && isLive(state, part.leader)) continue;
    const isHopeless = part.isr.length === 0 && part.eligible === undefined && part.lastLeader === undefined;
    elect(context, part, state.config.uncleanElection || isHopeless);
  }
}

/** Removes a broker from every in-sync set after it timed out or restarted, possibly with an empty disk. */
function fence(context: Context, broker: string, why: 'silent' | 'restarted' | 'lost-disk'): void {
  const { state } = context;
  const { controller } = state;
  controller.fenced.add(broker);
  for (const part of controller.parts) {
    const counts =
      part.isr.includes(broker) ||
      (why !== 'silent' && part.eligible?.includes(broker)) ||
      (why === 'lost-disk' && part.lastLeader === broker);
    if (!counts) continue;
    const isr = part.isr.filter((id) => id !== broker);
    const next = eligibleLeaders(context, part, isr, why === 'silent' ? null : broker);
    // A broker that lost its disk cannot be the fallback leader.
    const lastLeader = why === 'lost-disk' && next.lastLeader === broker ? undefined : next.lastLeader;
    change(context, part, { isr, ...next, lastLeader });
  }
  electAll(context);
  moveCoordinators(context);
}

export function onBrokerHeartbeat(context: Context, message: BrokerHeartbeat): void {
  const { state, world } = context;
  const { controller } = state;
  const { from, seen, incarnation } = message;
  const known = controller.incarnations.get(from) ?? 0;
  if (incarnation < known) return;
  controller.heardUs.set(from, world.nowUs);
  const before = controller.version;
  if (incarnation > known) {
    controller.incarnations.set(from, incarnation);
    fence(context, from, message.newDisk ? 'lost-disk' : 'restarted');
  }
  if (controller.fenced.delete(from)) electAll(context);
  moveCoordinators(context);
  publish(context, before, from);
  const parts = controller.parts.filter((part) => part.version > seen);
  post(context, controllerId, {
    kind: 'metadata',
    to: from,
    since: seen,
    version: controller.version,
    incarnation,
    parts,
  });
}

/** Pushes changes since `version` to every broker. A lost update is resent in reply to the next heartbeat. */
function publish(context: Context, version: number, except = ''): void {
  const { controller, brokers } = context.state;
  const parts = controller.parts.filter((part) => part.version > version);
  if (parts.length === 0) return;
  for (const id of brokers.keys()) {
    const incarnation = controller.incarnations.get(id);
    if (id !== except && incarnation !== undefined)
      post(context, controllerId, {
        kind: 'metadata',
        to: id,
        since: version,
        version: controller.version,
        incarnation,
        parts,
      });
  }
}

/** Fences brokers whose session has expired. */
export function onControllerTick(context: Context): void {
  const { state, world } = context;
  const before = state.controller.version;
  for (const [id, heardUs] of state.controller.heardUs) {
    if (!state.controller.fenced.has(id) && world.nowUs - heardUs > state.config.brokerSessionUs)
      fence(context, id, 'silent');
  }
  publish(context, before);
}

/** Handles a leader's proposal for a new in-sync set. A stale proposal just gets the current state back. */
export function onAlterIsr(context: Context, { from, partition, epoch, version, isr }: AlterIsr): void {
  const { state } = context;
  const { controller } = state;
  const part = controller.parts[partition]!;
  const before = controller.version;
  const kept = isr.filter((id) => id === from || isLive(state, id));
  if (part.leader === from && part.epoch === epoch && part.version === version && kept.includes(from))
    change(context, part, { isr: kept, ...eligibleLeaders(context, part, kept, null) });
  const now = controller.parts[partition]!;
  publish(context, before, from);
  post(context, controllerId, {
    kind: 'metadata',
    to: from,
    since: -1,
    version: 0,
    incarnation: controller.incarnations.get(from) ?? 0,
    parts: [now],
  });
}

/** After the minimum in-sync count is lowered, partitions that now meet it commit without their eligible replicas. */
export function reviewEligible(context: Context): void {
  const { controller, config } = context.state;
  const before = controller.version;
  for (const part of controller.parts)
    if (part.eligible !== undefined && part.isr.length >= config.minInsyncReplicas)
      change(context, part, eligibleLeaders(context, part, part.isr, null));
  publish(context, before);
}

/** An operator elects any live replica as leader, accepting possible data loss. */
export function electUnclean(context: Context, partition: number): boolean {
  const part = context.state.controller.parts[partition];
  if (!part || (part.leader !== null && isLive(context.state, part.leader))) return false;
  const before = context.state.controller.version;
  const elected = elect(context, part, true);
  publish(context, before);
  return elected;
}
