/**
 * A backend has a fixed number of slots and a bounded FIFO queue. Service times are exponentially distributed. A probe
 * is queued like any request and is rejected if the queue is full, so an overloaded backend fails its health checks. At
 * layer 4, a probe only opens a connection, which the kernel accepts without involving the process.
 */
import { buffer } from '../kernel/dispatch.ts';
import type { Envelope } from '../kernel/network-state.ts';
import { loseOnArrival, send } from '../kernel/network.ts';
import { end, longFactor } from './clients.ts';
import type { Context } from './context.ts';
import { capacityOf, itemFor } from './state.ts';
import type { Backend, Message, Ticket } from './state.ts';
import { reportViolation } from './invariants.ts';

/** How many times slower a freshly started process is. */
const coldFactor = 4;

/** Service time multiplier, combining the `slow` fault and warm-up. */
export function slowness({ state, world }: Pick<Context, 'state' | 'world'>, { slow, startedUs }: Backend): number {
  const { warmUpUs } = state;
  const warm = startedUs === null || warmUpUs === 0 ? 1 : Math.min(1, (world.nowUs - startedUs) / warmUpUs);
  return slow * (coldFactor - (coldFactor - 1) * warm);
}

function answer(
  { state, world }: Context,
  from: string,
  { from: to, id }: Pick<Ticket, 'from' | 'id'>,
  status: number,
): void {
  send<Message>(state.network, state.config, { kind: 'answer', from, to, id, status }, world);
}

function refuse({ state, world }: Context, from: string, { from: to, id }: Pick<Ticket, 'from' | 'id'>): void {
  send<Message>(state.network, state.config, { kind: 'answer', from, to, id, status: 0, isRefused: true }, world);
}

function answerProbe(
  { state, world }: Context,
  backend: Backend,
  { from: to, id }: Pick<Ticket, 'from' | 'id'>,
  ok: boolean,
): void {
  send<Message>(state.network, state.config, { kind: 'probe-answer', from: backend.id, to, id, ok }, world);
}

export function onBackendMessage(context: Context, envelope: Envelope<Message>): void {
  const { state, world } = context;
  const { message } = envelope;
  const backend = state.backends.get(message.to);
  if (backend === undefined) {
    loseOnArrival(state.network, envelope, world);
    return;
  }
  if (message.kind === 'forward') {
    // The process is down but its host is up, so the connection is refused immediately.
    if (!backend.up) refuse(context, backend.id, message);
    else if (backend.frozenSinceUs !== null) buffer(context, envelope);
    else
      admit(context, backend, {
        id: message.id,
        from: message.from,
        path: message.path,
        long: message.long,
        probe: false,
      });
  } else if (message.kind === 'probe') {
    if (!backend.up) answerProbe(context, backend, message, false);
    else if (state.config.layer === 4) answerProbe(context, backend, message, true);
    else if (backend.frozenSinceUs !== null) buffer(context, envelope);
    else admit(context, backend, { id: message.id, from: message.from, path: message.path, long: false, probe: true });
  }
}

function admit(context: Context, backend: Backend, ticket: Ticket): void {
  const { state, world, rules } = context;
  if (rules.hasSlot(backend.serving.length, capacityOf(state, backend))) serve(context, backend, ticket);
  else if (rules.hasRoom(backend.queue.length, state.config.queue)) {
    backend.queue.push(ticket);
    if (backend.queue.length > state.config.queue)
      reportViolation(state, 'the queue stays within its limit', `${backend.queue.length} wait at ${backend.id}`);
  } else if (ticket.probe) answerProbe(context, backend, ticket, false);
  else {
    world.emit('lb.queue-full', { node: backend.id, peer: ticket.from, backend: backend.id, id: ticket.id });
    end(context, ticket.id, { as: 'drop', reason: 'queue-full' }, backend.id);
    answer(context, backend.id, ticket, 503);
  }
}

/** Starts serving a ticket. Probes complete instantly. */
function serve(context: Context, backend: Backend, ticket: Ticket): void {
  const { state, world } = context;
  if (ticket.probe) {
    const ok = backend.failingProbes === 0;
    if (backend.failingProbes > 0) backend.failingProbes -= 1;
    answerProbe(context, backend, ticket, ok);
    return;
  }
  if (backend.serving.length >= capacityOf(state, backend))
    reportViolation(state, 'active requests stay within capacity', `${backend.serving.length + 1} at ${backend.id}`);
  const meanUs =
    itemFor(state.config.serviceTimeUs, backend.number, 200_000) *
    (ticket.long ? longFactor : 1) *
    slowness(context, backend);
  const workUs = Math.max(1, Math.round(world.random(`service ${backend.id}`).exponential(meanUs)));
  // V8 takes its slow path for a spread here, which makes a run 38% slower.
  const { id, from, path, long, probe } = ticket;
  backend.serving.push({ id, from, path, long, probe, startUs: world.nowUs, endUs: world.nowUs + workUs });
  world.schedule(workUs, 'done', [backend.id, ticket.id]);
}

/** Serves queued tickets while slots are free. */
export function serveQueue(context: Context, backend: Backend): void {
  while (
    backend.up &&
    backend.frozenSinceUs === null &&
    backend.queue.length > 0 &&
    context.rules.hasSlot(backend.serving.length, capacityOf(context.state, backend))
  ) {
    serve(context, backend, backend.queue.shift()!);
  }
}

/** Completes a job, unless the process has crashed or frozen since it was scheduled. */
export function onDone(context: Context, [backendId, id]: readonly [string, string]): void {
  const backend = context.state.backends.get(backendId);
  const at = backend?.serving.findIndex((job) => job.id === id) ?? -1;
  if (!backend || at < 0 || backend.frozenSinceUs !== null || backend.serving[at]!.endUs > context.world.nowUs) return;
  const [job] = backend.serving.splice(at, 1);
  answer(context, backend.id, job!, 200);
  serveQueue(context, backend);
}

/** Kills the process, resetting every open connection. */
export function stop(context: Context, backend: Backend): void {
  const lost = [...backend.serving, ...backend.queue];
  backend.frozenSinceUs = null;
  backend.serving = [];
  backend.queue = [];
  for (const ticket of lost) {
    if (ticket.probe) answerProbe(context, backend, ticket, false);
    else answer(context, backend.id, ticket, 0);
  }
}

/** Resumes all jobs after a freeze, with their remaining time intact. */
export function resume(context: Context, backend: Backend): void {
  const { world } = context;
  const stoodUs = world.nowUs - (backend.frozenSinceUs ?? world.nowUs);
  backend.frozenSinceUs = null;
  backend.serving = backend.serving.map((job) => ({ ...job, endUs: job.endUs + stoodUs }));
  for (const job of backend.serving) world.schedule(job.endUs - world.nowUs, 'done', [backend.id, job.id]);
  serveQueue(context, backend);
}
