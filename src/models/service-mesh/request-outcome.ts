/** The end of a request from outside: what came of it is counted and told. */
import type { Context } from './context.ts';
import { count, countLatency } from './stats.ts';

/** @param client - Who asked, if it was the caller from outside the mesh. */
export function endRequest({ state, world, rules }: Context, id: string, status: number, client?: string): void {
  const request = state.requests.get(id);
  if (!rules.isPending(state.requests, id)) return;
  state.requests.delete(id);
  state.witness.ended += 1;
  const latencyUs = world.nowUs - (request?.startUs ?? world.nowUs);
  const ok = status < 500 && status !== 0;
  state.stats[ok ? 'ok' : 'failed'] += 1;
  count(state.stats, ok ? 'ok' : 'failed', world.nowUs);
  if (client) {
    state.outside.open.delete(id);
    count(state.outside, ok ? 'ok' : 'failed', world.nowUs);
    if (ok) state.counters.outsidersServed += 1;
  }
  if (ok) countLatency(state.stats, latencyUs);
  world.emit('mesh.request', {
    node: state.services.get('s1')!.hosts[0]!,
    ...(client && { peer: client }),
    id,
    path: request?.path ?? '',
    version: request?.version ?? '',
    status: status === 0 ? 503 : status,
    latency: latencyUs / 1000,
  });
}
