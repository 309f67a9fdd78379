/** Derives what the diagram shows of a site: backends in rotation, queues and messages. */
import { isHealthy, strikes } from './counter.ts';
import type { Backend, Balancer, LoadBalancerConfig, LoadBalancerState, Message, Route, View } from './state.ts';

/** Scales weights up so that slow start can ramp in small integer steps. */
const fullRamp = 256;

/** A backend's slow-start factor, which grows linearly from 1 to 256. */
export function rampOf(upSinceUs: number | null, slowStartUs: number, nowUs: number): number {
  if (upSinceUs === null || nowUs - upSinceUs >= slowStartUs) return fullRamp;
  return Math.max(1, Math.floor((fullRamp * (nowUs - upSinceUs)) / slowStartUs));
}

/** The route with the longest matching prefix. Null at layer 4, which cannot see paths. */
export function routeFor({ layer, routes }: LoadBalancerConfig, path: string): Route | null {
  if (layer === 4) return null;
  return routes.reduce<Route | null>(
    (best, route) =>
      path.startsWith(route.prefix) && (best === null || route.prefix.length > best.prefix.length) ? route : best,
    null,
  );
}

/** The balancer whose view the diagram shows: the first that is up, or else the first. */
export function shownBalancer({ balancers }: LoadBalancerState): Balancer | undefined {
  const all = [...balancers.values()];
  return all.find(({ up }) => up) ?? all[0];
}

export const viewOf = (state: LoadBalancerState, backend: Backend): View | undefined =>
  shownBalancer(state)?.views.get(backend.id);

export const isInRotation = (state: LoadBalancerState, backend: Backend): boolean => {
  const view = viewOf(state, backend);
  return view !== undefined && isHealthy(view.health, state.config) && backend.draining === null;
};

/** Number of queued requests at a backend, excluding probes. */
export const waitingAt = ({ queue }: Backend): number => queue.reduce((sum, { probe }) => sum + (probe ? 0 : 1), 0);

/** The status ring drawn around a backend. `done` out of `of` segments are filled. */
export interface FloorRing {
  readonly kind: 'up' | 'failing' | 'down' | 'rising' | 'draining' | 'starting';
  readonly done: number;
  readonly of: number;
}

/** The drain time left (full if unlimited), the slow-start progress, or the probe streak. */
export function floorRing(state: LoadBalancerState, backend: Backend, nowUs: number): FloorRing {
  const view = viewOf(state, backend);
  if (backend.draining !== null) {
    const { sinceUs, untilUs } = backend.draining;
    return {
      kind: 'draining',
      done: untilUs === null ? 1 : Math.max(0, (untilUs - nowUs) / (untilUs - sinceUs)),
      of: 1,
    };
  }
  if (view === undefined) return { kind: 'up', done: 0, of: 1 };
  const { up, count, of } = strikes(view.health, state.config);
  if (!up) return { kind: count > 0 ? 'rising' : 'down', done: count, of };
  if (count > 0) return { kind: 'failing', done: count, of };
  const ramp = rampOf(view.upSinceUs, state.config.slowStartUs, nowUs);
  return ramp < 256 ? { kind: 'starting', done: ramp / 256, of: 1 } : { kind: 'up', done: 0, of };
}

/** The HTTP status of a response, or null for a request. 0 means refused or reset, and a probe gets 200 or 500. */
export function httpStatusOf(message: Message): number | null {
  if (message.kind === 'probe-answer') return message.ok ? 200 : 500;
  return message.kind === 'answer' || message.kind === 'reply' ? message.status : null;
}
