/**
 * Hedging: a slow call is sent again, to another replica if one can serve it. The first success cancels the other.
 *
 * @see gRPC proposal A6, "Hedging Policy", with `maxAttempts` 2. As in gRPC, hedges and retries share a budget.
 */
import { allowedRetries } from '../../kernel/choosing.ts';
import { isCut } from '../../kernel/network-state.ts';
import type { Context } from '../context.ts';
import { callerOf, replicaId } from '../context.ts';
import { dropped } from '../limits.ts';
import { chooseReplica } from '../requests/replicas.ts';
import { closeCall } from '../requests/open-calls.ts';
import { gaveUp } from '../requests/requests.ts';
import type { Call, Status, SystemState } from '../state.ts';
import { settled } from '../measures/traces.ts';

/** The copy to send, if the call is still open and the link has room. */
export function hedgeOf(context: Context, id: number): Call | undefined {
  const { state, world } = context;
  const call = state.calls.get(id);
  if (call === undefined || !state.jobs.has(call.by)) return undefined;
  const { link, from, rank, writes } = call;
  const { open, circuit, retrying } = state.links[link]!;
  const { inFlight, budget } = state.config.links[link]!;
  if (retrying >= allowedRetries(budget === 1 ? null : budget, open)) return undefined;
  const isFrozen = (callerOf(context, link, from)?.frozenSinceUs ?? null) !== null;
  if (isFrozen || circuit.openUntilUs !== null || open >= (inFlight || Infinity)) return undefined;
  const replica = chooseReplica(context, link, from, rank, writes, call.replica);
  if (replica < 0) return undefined;
  const copy = { ...call, id: state.nextId++, replica, sentUs: world.nowUs };
  state.traffic!.twins.set(id, copy.id).set(copy.id, id);
  state.links[link]!.retrying += 1;
  state.monitor.links[link]!.hedged += 1;
  return copy;
}

/** Unpairs a call that has ended, and returns its open twin, which becomes an ordinary call. */
export function unpair({ traffic, calls, links }: SystemState, { id, link }: Call): Call | undefined {
  const twin = calls.get(traffic?.twins.get(id) ?? 0);
  if (twin === undefined) return undefined;
  traffic!.twins.delete(id);
  traffic!.twins.delete(twin.id);
  links[link]!.retrying -= 1;
  return twin;
}

/** Returns whether a finished call decides the attempt. After an error, its twin may still succeed. */
export function settleTwin({ state, world }: Context, call: Call, status: Status): boolean {
  const twin = unpair(state, call);
  if (twin === undefined) return true;
  if (status !== 200 && status !== gaveUp) return false;
  closeCall(state, twin);
  if (twin.traced > 0) settled(state.traces, twin, dropped, world.nowUs);
  const { from, to, latencyUs, jitterUs } = state.config.links[call.link]!;
  if (status === 200 && !isCut(state.network, replicaId(state, from, twin.from), replicaId(state, to, twin.replica)))
    world.schedule(latencyUs + jitterUs, 'cancel', twin.id);
  return true;
}
