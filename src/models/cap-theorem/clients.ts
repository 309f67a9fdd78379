/**
 * Two clients on each side of the planned partition send requests to nearby nodes. The load is open-loop: requests
 * arrive at a steady rate, whether or not earlier ones have completed. A write that times out may still take effect, so
 * its outcome is unknown.
 */
import type { Operation } from '../kernel/operation.ts';
import { beginWrite, endRead, endWrite, giveUp, INITIAL, neverHappened, NO_WRITE } from '../kernel/history-live.ts';
import { isCut, send } from '../kernel/network.ts';
import { countLatency } from '../kernel/quantile.ts';
import { noteEnd } from './journal.ts';
import type { Call, ClientReply } from './messages.ts';
import type { CapState, Client, Outstanding } from './state.ts';
import { scheduleTick } from './start.ts';
import { keys } from './state.ts';
import { countAcknowledged, countEnd, countUnanswered } from './stats.ts';
import type { Version } from './version.ts';
import type { World } from './world.ts';
import { isRunning } from './service.ts';

/** Maximum number of outstanding requests. */
const OUTSTANDING = 64;

export function onTick(
  state: CapState,
  data: { readonly op: 'read' | 'write'; readonly tick: number },
  world: World,
): void {
  if (state.ticks[data.op] !== data.tick) return;
  if (data.op === 'read' && state.repeatedKey !== undefined) readInTurn(state, state.repeatedKey, world);
  else requestAtRandom(state, data.op, world);
  scheduleTick(state, data.op, world);
}

function readInTurn(state: CapState, key: string, world: World): void {
  const clients = firstClients(state);
  const client = clients[state.ticks.read % clients.length]!;
  request(state, client, nodeFor(state, client), 'read', key, null, world);
}

function requestAtRandom(state: CapState, op: 'read' | 'write', world: World): void {
  const random = world.random(`${op} requests`);
  const client = state.clients[random.integer(0, state.clients.length - 1)];
  const key = keys[random.chance(0.75) ? 0 : 1];
  if (client === undefined) return;
  const near = reachable(state, client);
  request(state, client, near[random.integer(0, near.length - 1)] ?? client.anchor, op, key, null, world);
}

/** The client's nearby nodes that are on its side of the partition. */
export function reachable(state: CapState, client: Client): readonly string[] {
  const near = client.near.filter((id) => !isCut(state.network, client.anchor, id));
  return near.length > 0 ? near : [client.anchor];
}

/** Picks the client that sends a reader's request to this node. */
export function clientFor(state: CapState, node: string, preferred = state.clients): Client | undefined {
  return (
    preferred.find((client) => client.anchor === node) ??
    preferred.find((client) => reachable(state, client).includes(node)) ??
    state.clients.find((client) => !isCut(state.network, client.id, node))
  );
}

/** The first of the two clients on each side. */
export const firstClients = ({ clients }: CapState): readonly Client[] => clients.filter((_, at) => at % 2 === 0);

/** The closest running node that a client can reach, or else its own. */
export const nodeFor = ({ replicas, network }: CapState, { id, anchor, near }: Client): string =>
  [anchor, ...near, ...replicas.keys()].find((node) => isRunning(replicas.get(node)!) && !isCut(network, id, node)) ??
  anchor;

/** Sends a request, or returns false if too many are outstanding. A write's value defaults to the next number. */
export function request(
  state: CapState,
  client: Client,
  node: string,
  op: 'read' | 'write',
  key: string,
  value: string | null,
  world: World,
  only?: readonly string[],
): boolean {
  if (state.outstanding.size >= OUTSTANDING) return false;
  const number = (state.nextValue.get(key) ?? 0) + 1;
  if (op === 'write') state.nextValue.set(key, number);
  const call: Call = {
    request: state.nextRequest,
    client: client.id,
    op,
    key,
    value: op === 'read' ? null : (value ?? String(number)),
    ...(only && { only }),
  };
  if (only && op === 'write') state.isPartial = true;
  state.nextRequest += 1;
  const outstanding: Outstanding = { call, node, sentUs: world.nowUs };
  state.outstanding.set(call.request, outstanding);
  state.journal.open.set(call.request, { call, node, sentUs: world.nowUs, members: [], needed: state[`${op}Quorum`] });
  if (op === 'write') beginWrite(state.history, operationOf(outstanding, call.value, null));
  send(state.network, state.config, { kind: 'client-request', from: client.id, to: node, call }, world);
  world.schedule(state.config.timeoutUs, 'client-timeout', call.request);
  world.emit('cap.request', {
    node,
    client: client.id,
    op,
    key,
    request: call.request,
    ...(call.value === null ? {} : { value: call.value }),
  });
  return true;
}

function operationOf({ call, sentUs }: Outstanding, value: string | null, answeredUs: number | null): Operation {
  return { id: call.request, client: call.client, key: call.key, kind: call.op, value, invokedUs: sentUs, answeredUs };
}

/** The result of a read as the client sees it: null, one value or several. */
const valueOf = (versions: readonly Version[]): string | null =>
  versions.length === 0 ? null : versions.map(({ value }) => value).join(' | ');

/** The id of the write that a read observed. Merged values and siblings have no single source. */
function sourceOf(versions: readonly Version[]): number {
  if (versions.length === 0) return INITIAL;
  const [write, second] = versions.length === 1 ? (versions[0]?.writes ?? []) : [];
  return write === undefined || second !== undefined ? NO_WRITE : write;
}

export function onReply(state: CapState, reply: ClientReply, world: World): void {
  const outstanding = state.outstanding.get(reply.call.request);
  if (outstanding === undefined) return;
  if (!reply.ok) {
    if (reply.call.op === 'write' && reply.reason !== 'no-write-quorum')
      neverHappened(state.history, operationOf(outstanding, reply.call.value, null));
    state.stats.refused += 1;
    unanswered(state, outstanding, reply.reason ?? 'down', world);
    return;
  }
  const { call, node, sentUs } = outstanding;
  const latencyUs = world.nowUs - sentUs;
  const value = call.op === 'write' ? call.value : valueOf(reply.versions);
  const operation = operationOf(outstanding, value, world.nowUs);
  const { stale, violation } =
    call.op === 'read'
      ? endRead(state.history, operation, sourceOf(reply.versions))
      : { stale: false, violation: endWrite(state.history, operation, state.outstanding.values()) };
  if (violation !== null || (stale && state.history.first !== null)) state.counters.violations += 1;
  if (call.op === 'write') countAcknowledged(state.stats, call.request);
  state.stats.answered += 1;
  countLatency(state.stats, latencyUs);
  noteEnd(state.journal, call, { timeUs: world.nowUs, versions: reply.versions, isStale: stale });
  end(state, outstanding, true);
  world.emit('cap.response', {
    node,
    client: call.client,
    op: call.op,
    key: call.key,
    request: call.request,
    value,
    stale,
    latency: latencyUs / 1000,
  });
}

export function onTimeout(state: CapState, id: number, world: World): void {
  const outstanding = state.outstanding.get(id);
  if (outstanding === undefined) return;
  state.stats.timedOut += 1;
  unanswered(state, outstanding, 'timed-out', world);
}

function unanswered(state: CapState, outstanding: Outstanding, reason: string, world: World): void {
  const { call, node } = outstanding;
  giveUp(state.history, operationOf(outstanding, call.value, null));
  if (isJudged(state, outstanding))
    countUnanswered(state.stats, {
      request: call.request,
      client: call.client,
      node,
      op: call.op,
      key: call.key,
      value: call.value,
      reason,
    });
  noteEnd(state.journal, call, { timeUs: world.nowUs, versions: null, isStale: false });
  end(state, outstanding, false);
  world.emit('cap.refused', {
    node,
    client: call.client,
    op: call.op,
    key: call.key,
    value: call.value,
    request: call.request,
    reason,
  });
}

/** Whether a request counts for availability: its node has been running ever since it was sent. */
function isJudged(state: CapState, { node, sentUs }: Outstanding): boolean {
  // Repeated reads are always in flight, and a rejection by the previous corner must not count against the new one.
  if (state.repeatedKey !== undefined && sentUs < (state.history.sinceUs ?? 0)) return false;
  const replica = state.replicas.get(node);
  return replica !== undefined && replica.up && !replica.frozen && replica.aliveSinceUs <= sentUs;
}

function end(state: CapState, outstanding: Outstanding, answered: boolean): void {
  state.outstanding.delete(outstanding.call.request);
  if (isJudged(state, outstanding)) countEnd(state.stats, outstanding.node, answered);
}
