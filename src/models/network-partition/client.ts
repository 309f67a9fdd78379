/**
 * Each side has a client, which sends writes to the node it believes is primary, follows redirects and eventually times
 * out. A write that times out is unanswered: it may or may not have been accepted.
 */
import { send } from '../kernel/network.ts';
import type { ClientReply, Request } from './messages.ts';
import { scheduleWrite } from './start.ts';
import type { Client, PartitionState } from './state.ts';
import type { World } from './world.ts';
import { isSevered } from '../kernel/network-state.ts';

/** Maximum outstanding writes per client. */
const maxOutstanding = 64;
const maxHops = 3;

export const backgroundKeys = ['x', 'y', 'z'];

/** Client timeout, in µs. */
export function clientTimeoutUs({ config }: PartitionState): number {
  return Math.max(config.detectTimeoutUs, 6 * (config.latencyUs + config.jitterUs));
}

export function onClientTick(state: PartitionState, id: string, world: World): void {
  const client = state.clients.get(id);
  if (client === undefined || client.tickUs !== world.nowUs) return;
  if (state.repeatedKey !== undefined) retarget(state, client);
  write(state, client, drawRequest(state, client, world), world);
  scheduleWrite(state, client, world);
}

/** Turns to a running node that the client can reach, and to a primary if there is one, without waiting for a timeout. */
export function retarget(state: PartitionState, client: Client): void {
  const reached = [client.target, client.home, ...state.nodes.keys()]
    .map((id) => state.nodes.get(id)!)
    .filter(({ id, up, frozen }) => up && !frozen && !isSevered(state, client.id, id));
  client.target = (reached.find(({ volatile }) => volatile.role === 'primary') ?? reached[0])?.id ?? client.target;
}

/** Generates a random write to one of three keys, suited to the value type. */
function drawRequest(state: PartitionState, { id }: Client, world: World): Request {
  const random = world.random(`values ${id}`);
  const key = state.repeatedKey ?? backgroundKeys[random.integer(0, 2)]!;
  const letter = 'abcdef'[random.integer(0, 5)]!;
  // Most removals from a small set would be rejected, and leave nothing to merge.
  const remove = random.chance(0.3) && (state.repeatedKey === undefined || state.config.crdt !== 'or-set');
  const amount = random.integer(1, 3);
  const { resolve, crdt } = state.config;
  if (resolve === 'crdt' && crdt === 'or-set') return { key, value: letter, remove, amount: 1 };
  if (resolve === 'crdt' && crdt === 'g-counter') return { key, value: `+${amount}`, remove: false, amount };
  if (resolve === 'crdt' && crdt === 'pn-counter')
    return { key, value: `${remove ? '-' : '+'}${amount}`, remove: false, amount: remove ? -amount : amount };
  return { key, value: nextValue(state), remove: false, amount: 1 };
}

/** Returns the next value from a counter shared by all clients. */
export function nextValue(state: PartitionState): string {
  state.nextValue += 1;
  return String(state.nextValue - 1);
}

export function write(state: PartitionState, client: Client, request: Request, world: World): void {
  const number = client.next;
  client.next += 1;
  if (client.outstanding.size >= maxOutstanding) {
    count(state, client, 'unanswered');
    return;
  }
  client.outstanding.set(number, { write: request, hops: 0 });
  world.schedule(clientTimeoutUs(state), 'client-timeout', [client.id, number]);
  ask(state, client, number, world);
}

function ask(state: PartitionState, { id, target, outstanding }: Client, request: number, world: World): void {
  const waiting = outstanding.get(request);
  if (waiting === undefined) return;
  waiting.hops += 1;
  send(
    state.network,
    state.config,
    { kind: 'client-request', from: id, to: target, request, write: waiting.write },
    world,
  );
}

export function onClientReply(
  state: PartitionState,
  { from, to, request, accepted, reason, primary }: ClientReply,
  world: World,
): void {
  const client = state.clients.get(to);
  const waiting = client?.outstanding.get(request);
  if (client === undefined || waiting === undefined) return;
  if (!accepted && reason === null && primary !== null && primary !== from && waiting.hops < maxHops) {
    client.target = primary;
    ask(state, client, request, world);
    return;
  }
  client.outstanding.delete(request);
  if (accepted) client.target = from;
  count(state, client, accepted ? 'accepted' : 'refused');
}

/**
 * After a timeout, the target may be dead, slow or cut off, so the client switches to another node, preferring nearby
 * ones.
 */
export function onClientTimeout(state: PartitionState, id: string, request: number): void {
  const client = state.clients.get(id);
  if (client === undefined || !client.outstanding.delete(request)) return;
  count(state, client, 'unanswered');
  const near =
    state.config.partition.find((side) => side.includes(client.home))?.filter((node) => state.nodes.has(node)) ?? [];
  const order = [...near, ...[...state.nodes.keys()].filter((node) => !near.includes(node))];
  client.target = near.includes(client.target)
    ? order[(order.indexOf(client.target) + 1) % order.length]!
    : (near[0] ?? order[0]!);
}

function count(state: PartitionState, { id }: Client, outcome: 'accepted' | 'refused' | 'unanswered'): void {
  const side = state.stats.sides.get(id);
  if (side !== undefined) side[outcome] += 1;
}
