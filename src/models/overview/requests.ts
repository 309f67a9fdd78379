/**
 * A client sends each request to a running node, which tries the key's owners in turn until one responds. As a
 * simplification, finding a running node takes no time, and all nodes share their suspicions instantly.
 */
import { send } from '../kernel/network.ts';
import { fail } from './failures.ts';
import type { Message, OverviewState, Request, Context } from './state.ts';
import { reportViolation, count, isRunning } from './state.ts';
import { scheduleRequest } from './timers.ts';
import { drawRequest, idOf, numberOf, ownersOf } from './topology.ts';

/** The maximum number of requests in flight. Further requests fail immediately. */
const MAX_REQUESTS_IN_FLIGHT = 512;
const SHOWN = 16;

export function onClientTick(context: Context): void {
  if (context.state.requestUs !== context.world.nowUs) return;
  ask(context);
  scheduleRequest(context);
}

/** Requests a random key through a random running node. */
export function ask(context: Context): void {
  const { state, world, rules } = context;
  const { nodes, regions, replicas } = state.config;
  const { slot, start } = drawRequest(world.random('requests'), nodes);
  const entry = runningFrom(state, start);
  const id = `q${state.nextRequest}`;
  state.nextRequest += 1;
  const owners = rules.order(ownersOf(slot, nodes, regions, replicas), (node) => state.suspectedBy[node]! > 0);
  const request: Request = { id, sentUs: world.nowUs, owners, path: entry < 0 ? [] : [entry], attempt: 0 };
  state.requests.set(id, request);
  if (entry < 0 || state.requests.size > MAX_REQUESTS_IN_FLIGHT) finish(context, request, false, 'nobody to ask');
  else if (owners.includes(entry)) {
    // If the entry node owns the key, no hop is needed.
    if (serve(context, entry)) finish(context, request, true, null);
  } else hop(context, request);
}

/** The first running node from `start`, wrapping around, or -1 if there is none. */
function runningFrom(state: OverviewState, start: number): number {
  const { nodes } = state.config;
  for (let step = 0; step < nodes; step += 1)
    if (isRunning(state, (start + step) % nodes)) return (start + step) % nodes;
  return -1;
}

/** Forwards the request to the next owner, or fails it. */
function hop(context: Context, request: Request): void {
  const { state, rules } = context;
  const entry = request.path[0]!;
  if (state.up[entry] === 0) finish(context, request, false, 'gone');
  else if (rules.givesUp(request.attempt, request.owners.length)) finish(context, request, false, 'no owner');
  else {
    const owner = request.owners[request.attempt]!;
    const next: Request = { ...request, attempt: request.attempt + 1, path: [...request.path, owner] };
    state.requests.set(next.id, next);
    post(context, { kind: 'request', from: idOf(entry), to: idOf(owner), request: next.id, attempt: next.attempt });
    context.world.schedule(patienceUs(state), 'timeout', { id: next.id, attempt: next.attempt });
  }
}

/** The request timeout: two and a half round trips, plus 50 ms. */
const patienceUs = ({ config }: OverviewState): number => 5 * (config.latencyUs + config.jitterUs) + 50_000;

/** All links share one random stream, because hundreds of nodes have too many links for one each. */
function post({ state, world }: Context, message: Message): void {
  send(state.network, state.config, message, world, 'hops');
}

/** Serves a request if the node is running. The node crashes if this exceeds its capacity. */
function serve(context: Context, node: number): boolean {
  const { state, rules } = context;
  const isUp = state.up[node] === 1;
  const taken = rules.serves(isUp, state.frozen[node] === 1);
  if (taken !== isRunning(state, node))
    reportViolation(
      state,
      'a reachable, running owner serves the request',
      `${idOf(node)} is ${isUp ? 'up' : 'down'} and ${taken ? 'serves' : 'does not serve'}`,
    );
  if (!taken) return false;
  state.served[node] = Math.min(65_535, state.served[node]! + 1);
  if (state.capacity > 0 && state.served[node]! > state.capacity && isUp) fail(context, node);
  return true;
}

export function receive(context: Context, message: Message): void {
  const { state } = context;
  const request = state.requests.get(message.request);
  if (message.kind === 'refused') {
    if (request !== undefined && request.attempt === message.attempt) hop(context, request);
    return;
  }
  const owner = numberOf(message.to);
  if (serve(context, owner)) {
    if (request !== undefined) finish(context, request, true, null);
  } else post(context, { ...message, kind: 'refused', from: message.to, to: message.from });
}

/** Tries the next owner after a timeout. If the entry node is frozen, restarts the timer instead. */
export function onTimeout(context: Context, { id, attempt }: { readonly id: string; readonly attempt: number }): void {
  const { state, world } = context;
  const request = state.requests.get(id);
  if (request === undefined || request.attempt !== attempt) return;
  if (state.frozen[request.path[0]!] === 1) world.schedule(patienceUs(state), 'timeout', { id, attempt });
  else hop(context, request);
}

function finish(
  { state, world }: Context,
  request: Request,
  ok: boolean,
  why: 'gone' | 'no owner' | 'nobody to ask' | null,
): void {
  const { id, path, owners } = request;
  state.requests.delete(id);
  count(state, ok ? 'served' : 'failed');
  if (why === 'no owner' && !owners.every((owner) => path.includes(owner)))
    reportViolation(
      state,
      'a request fails only when every owner was tried',
      `${id} tried ${path.length - 1} of ${owners.length}`,
    );
  if (new Set(path).size !== path.length)
    reportViolation(state, 'no owner is tried twice', `${id} went ${path.map(idOf).join()}`);
  state.answers = [...state.answers, { id, path, ok, atUs: world.nowUs }].slice(-SHOWN);
  world.emit('overview.request', { id, path: path.map(idOf), ok });
}
