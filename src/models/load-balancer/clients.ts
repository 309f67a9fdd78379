/** Clients generate requests and record their outcomes. */
import { send } from '../kernel/network.ts';
import { durationUs } from './config.ts';
import type { Context } from './context.ts';
import { nextArrivalUs } from './start.ts';
import type { Client, Message } from './state.ts';
import { countAnswer, countRequest } from './stats.ts';
import { reportViolation } from './invariants.ts';

export { startArrivals } from './start.ts';

/** How many times longer a long-lived request stays open. Its timeouts are longer by the same factor. */
export const longFactor = 20;

/** The paths that clients request: the root and each route's prefix. */
const pathsOf = ({ state: { config } }: Context): readonly string[] => [
  ...new Set(['/', ...(config.layer === 7 ? config.routes.map(({ prefix }) => prefix) : [])]),
];

export function onArrival(context: Context, timer: number): void {
  const { state, world } = context;
  if (timer !== state.arrivals) return;
  world.schedule(nextArrivalUs(context), 'arrival', timer);
  const client = state.clients.get(`c${world.random('client').integer(1, state.clients.size)}`);
  if (client !== undefined) issue(context, client, null);
}

/** Each client sticks to one balancer, as if it had cached a DNS lookup. */
export function balancerOf({ state }: Pick<Context, 'state'>, { id }: Client): string {
  const ids = [...state.balancers.keys()];
  return ids[(Number(id.slice(1)) - 1) % ids.length] ?? 'm1';
}

/** Sends a request and returns its id. A null `path` picks a random one. */
export function issue(context: Context, client: Client, path: string | null): string {
  const { state, world } = context;
  const id = `q${state.nextRequest}`;
  state.nextRequest += 1;
  const long = world.random(`long ${client.id}`).chance(state.config.longLived);
  const paths = pathsOf(context);
  const drawn = paths[world.random(`path ${client.id}`).integer(0, paths.length - 1)] ?? '/';
  const to = balancerOf(context, client);
  const asked = path ?? drawn;
  state.pending.set(id, { client: client.id, path: asked, balancer: to, long, startUs: world.nowUs });
  countRequest(state.stats, world.nowUs);
  world.emit('lb.request', { node: client.id, peer: to, id, client: client.id, path: asked });
  send<Message>(
    state.network,
    state.config,
    { kind: 'request', from: client.id, to, id, path: asked, long, address: client.address, cookie: client.cookie },
    world,
  );
  world.schedule(durationUs(state.config, 'clientTimeout') * (long ? longFactor : 1), 'client-timeout', id);
  return id;
}

export type Ending =
  | { readonly as: 'response'; readonly status: number }
  | { readonly as: 'drop'; readonly reason: 'queue-full' | 'timeout' | 'refused' }
  | { readonly as: 'no-backend' };

/** Records a request's outcome exactly once. Responses after the client's timeout are ignored. */
export function end({ state, world, rules }: Context, id: string, ending: Ending, backend: string | null): void {
  if (!rules.isPending(state.pending, id)) return;
  const pending = state.pending.get(id);
  if (pending === undefined) {
    reportViolation(state, 'a request ends once', `${id} ended again, as ${ending.as}`);
    return;
  }
  state.pending.delete(id);
  const latencyUs = world.nowUs - pending.startUs;
  if (ending.as === 'response') {
    state.stats.responses += 1;
    if (ending.status >= 500) state.stats.errors += 1;
    else if (backend !== null) countAnswer(state.stats, { latencyUs, backend, atUs: world.nowUs });
    world.emit('lb.response', {
      node: pending.client,
      peer: pending.balancer,
      id,
      status: ending.status,
      latency: latencyUs / 1000,
    });
  } else if (ending.as === 'no-backend') {
    state.stats.noBackend += 1;
    world.emit('lb.no-backend', { node: pending.balancer, peer: pending.client, id });
  } else {
    state.stats.dropped += 1;
    if (ending.reason !== 'queue-full')
      world.emit('lb.drop', { node: pending.client, peer: pending.balancer, id, reason: ending.reason });
  }
}

/** Handles a reply. A `final` reply is only for display, because its outcome was recorded when it was rejected. */
export function onReply(context: Context, message: Message & { readonly kind: 'reply' }): void {
  const { state } = context;
  const client = state.clients.get(message.to);
  if (client !== undefined && message.cookie !== null) client.cookie = message.cookie;
  if (message.final) return;
  end(
    context,
    message.id,
    message.status === 0 ? { as: 'drop', reason: 'refused' } : { as: 'response', status: message.status },
    message.backend,
  );
}
