/** Resolves action targets. */
import type { ActionCall } from '../kernel/context.ts';
import type { ActionResult } from '../kernel/model.ts';
import { randomTarget } from '../kernel/targets.ts';
import { refused } from './reasons.ts';
import type { Context } from './context.ts';
import type { Host, Proxy, Service, ServiceMeshState } from './state.ts';
import { splitService } from './state.ts';

/** An action with its target and arguments. */
export type Call = ActionCall<Context>;

export type Verb = (call: Call) => ActionResult;

/** Finds a service by id or name. */
export const serviceOf = ({ services }: ServiceMeshState, name: string | undefined): Service | undefined =>
  services.get(name ?? '') ?? [...services.values()].find((each) => each.name === name);

/** Whether any proxy has ejected the host. */
export const isEjected = ({ proxies }: ServiceMeshState, host: string): boolean =>
  [...proxies.values()].some(({ clusters }) =>
    [...clusters.values()].some(({ views }) => (views.get(host)?.ejected ?? null) !== null),
  );

/** The hosts of a service or a version. */
export const hostsNamed = (state: ServiceMeshState, target: string | undefined): Host[] =>
  serviceOf(state, target)?.hosts.map((id) => state.hosts.get(id)!) ??
  [...state.hosts.values()].filter(({ version }) => version !== '' && version === target);

/**
 * Resolves a host id, a role (`crashed`, `failing`, `ejected`, `random`), or a service or version to its first healthy
 * host.
 */
export function hostFor({ state, world, target }: Call): Host | undefined {
  const all = [...state.hosts.values()];
  const known = state.hosts.get(target ?? '');
  if (known !== undefined) return known;
  const some = hostsNamed(state, target);
  if (some.length > 0) return some.find(({ up, failing }) => up && failing === null) ?? some[0];
  switch (target) {
    case 'crashed':
      return all.find(({ up }) => !up);
    case 'failing':
      return all.find(({ failing }) => failing !== null);
    case 'ejected':
      return all.find(({ id }) => isEjected(state, id));
    case 'random': {
      const split = splitService(state)
        .hosts.map((id) => state.hosts.get(id)!)
        .filter(({ up, failing }) => up && failing === null);
      return randomTarget(world, split);
    }
    default:
      return undefined;
  }
}

export const absent = ({ target }: Call): ActionResult =>
  target === undefined ? refused('service-mesh.error.service-required') : refused('refusal.no-such-target', { target });

export function onHost(verb: (host: Host, call: Call) => ActionResult): Verb {
  return (call) => {
    const host = hostFor(call);
    return host === undefined ? absent(call) : verb(host, call);
  };
}

export const isPlane = (target: string | undefined): boolean => target === 'p1' || target === 'control-plane';

/** Resolves a ztunnel or the waypoint. Sidecars are addressed through their hosts. */
export const ambientProxy = ({ state, target }: Call): Proxy | undefined =>
  state.config.mode === 'ambient' ? state.proxies.get(target ?? '') : undefined;
