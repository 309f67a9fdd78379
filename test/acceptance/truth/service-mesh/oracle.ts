/** Checks mesh claims against host state, proxy configuration, connection encryption and request outcomes. */
import type { Host, Proxy, ServiceMeshState } from '../../../../src/models/service-mesh/state.ts';
import type { HostView } from '../../../../src/models/service-mesh/cluster.ts';
import type { Policy } from '../../../../src/models/service-mesh/config.ts';
import { splitCaller } from '../../../../src/models/service-mesh/topology.ts';
import type { Claim, Oracle } from '../support/oracle.ts';
import { part } from '../support/oracle.ts';
import { at, setAt } from '../support/scripts.ts';
import { isSampled } from '../support/tally.ts';
import { begin, note, overdue } from './ledger.ts';
import type { Ledger, Sight } from './ledger.ts';
import { checks, outsidersServed, successShare } from './readouts.ts';
import { settingClaims, subjectClaims } from './subjects.ts';
import { idsIn } from '../support/fault-claims.ts';

type Says = Claim<ServiceMeshState, Ledger>;

const proxies = ({ state }: Sight): readonly Proxy[] => [...state.proxies.values()];
const policies = (seen: Sight): readonly Policy[] => proxies(seen).flatMap(({ policy }) => policy ?? []);
const host = ({ state }: Sight, id: unknown): Host => state.hosts.get(String(id))!;
const named = ({ state }: Sight, name: string): readonly Host[] =>
  [...state.hosts.values()].filter(({ service }) => state.services.get(service)!.name === name);
const known = (seen: Sight, id: unknown): readonly HostView[] =>
  proxies(seen).flatMap(({ clusters }) => [...clusters.values()].flatMap(({ views }) => views.get(String(id)) ?? []));
const isOut = (seen: Sight, id: string): boolean => known(seen, id).some(({ ejected }) => ejected !== null);
/** The other hosts of the same service and version that are up and not ejected. */
const helpers = (seen: Sight, id: unknown): readonly Host[] =>
  [...seen.state.hosts.values()].filter(
    (each) =>
      each.id !== id &&
      each.service === host(seen, id).service &&
      each.version === host(seen, id).version &&
      each.up &&
      !isOut(seen, each.id),
  );
const failing = ({ state }: Sight): readonly Host[] =>
  [...state.hosts.values()].filter((each) => each.failing && each.up);
const wires = ({ state }: Sight): readonly { readonly plain: boolean }[] => [...state.connections.values()];
const isSecret = (seen: Sight): boolean => wires(seen).every(({ plain }) => !plain);
const certificate = ({ state }: Sight, id: unknown) => state.identities.get(String(id))?.certificate ?? null;
const isCertified = (seen: Sight, id: unknown): boolean => (certificate(seen, id)?.notAfterUs ?? 0) > seen.nowUs;
const share = ({ split }: Policy, version: unknown): number =>
  (100 * (split.find((each) => each.version === version)?.weight ?? 0)) /
  split.reduce((sum, { weight }) => sum + weight, 0);
const everywhere = (seen: Sight, is: (policy: Policy) => boolean): boolean => policies(seen).every(is);
const circuits = (seen: Sight, from: unknown, to: unknown) =>
  [...(seen.state.proxies.get(String(from))?.clusters ?? [])].flatMap(([key, { circuit }]) => {
    const [service = '', version = ''] = key.split('/');
    return `${seen.state.services.get(service)!.name} ${version}`.trim() === to ? [circuit] : [];
  });
const splits = ({ state }: Sight): string => [...state.services.values()].find(({ hosts }) => hosts.length > 1)!.name;
const isPercent = (said: unknown, real: number): boolean => Math.abs(Number.parseFloat(String(said)) - real) <= 0.51;
const tunnelOf = ({ state }: Sight, id: string): Proxy => state.proxies.get(state.hosts.get(id)!.tunnel)!;
/** A general statement that is true of every mesh. */
const rule: Says = () => true;
const isEvent =
  (holds: (seen: Sight, node: string, data: { readonly [key: string]: unknown }, peer: string) => boolean): Says =>
  (_, seen, event) =>
    holds(seen, event?.node ?? '', event?.data ?? {}, event?.peer ?? '');

const sentences: { readonly [key: string]: Says | typeof part } = {
  percent: part,
  subtitle: part,
  canary: ({ weights }, seen) =>
    policies(seen).length === 0 ||
    policies(seen).some(({ split }) => split.map(({ weight }) => String(weight)).join(' / ') === weights),
  'one-version': ({ version }, seen) =>
    policies(seen).length === 0 || policies(seen).some((policy) => share(policy, version) === 100),
  ambient: (_, { state }) => state.config.mode === 'ambient',
  'plane-down': (_, { state }) => !state.plane.up,
  'plane-down-rest': (_, { state }) => !state.plane.up,
  'tunnel-down': ({ name }, { state }) => !state.proxies.get(String(name))!.up,
  'tunnel-down-rest': (_, { state }) => state.config.mode === 'ambient',
  'waypoint-down': (_, { state }) => !state.proxies.get('w1')!.up,
  'waypoint-down-rest': (_, { state }) => state.config.mode === 'ambient',
  gone: ({ name }, seen) => !host(seen, name).up,
  'gone-rest': ({ name }, seen) => helpers(seen, name).some(({ failing }) => failing === null),
  'gone-failing-rest': ({ name }, seen) =>
    helpers(seen, name).length > 0 && helpers(seen, name).every(({ failing }) => failing !== null),
  'gone-alone-rest': ({ name }, seen) => helpers(seen, name).length === 0,
  'expired-sentence': ({ name }, seen) => certificate(seen, name) !== null && !isCertified(seen, name),
  uncertified: ({ name }, seen) => certificate(seen, name) === null,
  'expired-sentence-rest': ({ name }, seen) =>
    !isCertified(seen, name) && everywhere(seen, ({ mtls }) => mtls !== 'off'),
  'circuit.closed-again': (_, seen) =>
    proxies(seen).some(({ clusters }) => [...clusters.values()].some(({ circuit }) => circuit.state === 'closed')),
  'circuit-open': ({ from, to }, seen) => circuits(seen, from, to).some(({ state }) => state !== 'closed'),
  'circuit-open-rest': (_, seen) => policies(seen).some(({ breaker }) => breaker !== 'envoy'),
  out: ({ name }, seen) => isOut(seen, String(name)),
  'out-rest': ({ name }, seen) => helpers(seen, name).length > 0,
  'out-alone-rest': ({ name }, seen) => helpers(seen, name).length === 0,
  'tried-again': ({ name }, { ledger, nowUs }) =>
    ledger.ejections.some((each) => each.host === name && each.untilUs <= nowUs),
  'tried-again-rest': rule,
  'fails-rest': ({ name, errors }, seen) =>
    helpers(seen, name).length > 0 &&
    policies(seen).some(
      ({ retries, outlierErrors, maxEjection, breaker }) =>
        retries > 0 &&
        breaker === 'envoy' &&
        outlierErrors === errors &&
        1 <= maxEjection * named(seen, seen.state.services.get(host(seen, name).service)!.name).length,
    ),
  'fails-retried-rest': ({ name }, seen) =>
    helpers(seen, name).length > 0 && policies(seen).some(({ retries }) => retries > 0),
  'fails-alone-rest': ({ name }, seen) =>
    helpers(seen, name).length === 0 && policies(seen).some(({ retries }) => retries > 0),
  'fails-passed-rest': (_, seen) => policies(seen).some(({ retries }) => retries === 0),
  storm: (_, seen) => failing(seen).length > 1 && policies(seen).some(({ retries }) => retries > 0),
  'storm-rest': (_, seen) => everywhere(seen, ({ budget }) => budget === null),
  'denied-rest': ({ budget }, seen) => policies(seen).some((each) => isPercent(budget, 100 * (each.budget ?? -1))),
  stale: ({ version }, seen) =>
    seen.state.plane.version === version && proxies(seen).some((each) => (each.version ?? 0) < Number(version)),
  'stale-rest': rule,
  rejected: ({ version }, seen) =>
    !seen.state.plane.valid && proxies(seen).some(({ rejected }) => rejected === version),
  'rejected-rest': rule,
  chaos: ({ name, share: said, status }, seen) =>
    name === splits(seen) &&
    everywhere(seen, ({ faultAbort }) => isPercent(said, 100 * faultAbort!.share) && faultAbort!.status === status),
  'held-up': ({ name, share: said }, seen) =>
    name === splits(seen) && everywhere(seen, ({ faultDelay }) => isPercent(said, 100 * faultDelay!.share)),
  'chaos-rest': rule,
  plain: (_, seen) => wires(seen).every(({ plain }) => plain),
  'plain-new': (_, seen) => everywhere(seen, ({ mtls }) => mtls === 'off'),
  'plain-rest': (_, seen) => everywhere(seen, ({ mtls }) => mtls === 'off'),
  'by-header': ({ header, version }, seen) =>
    everywhere(seen, ({ match }) => `${match!.header}=${match!.value}` === header && match!.version === version),
  'by-header-rest': (_, seen) => everywhere(seen, ({ match }) => match !== null),
  'ambient-steady': (_, { state }) => state.config.mode === 'ambient',
  'ambient-steady-rest': (_, { state }) => state.proxies.get('w1')!.up,
  opening: rule,
  'opening-rest': (_, seen) => policies(seen).some(({ mtls }) => mtls !== 'off'),
  steady: (_, seen) =>
    seen.state.config.mode === 'sidecar' &&
    wires(seen).length + seen.ledger.events.of('mesh.handshake') > 0 &&
    isSecret(seen),
  'steady-rest': ({ name, percent, version }, seen) =>
    name === splits(seen) && everywhere(seen, (policy) => isPercent(percent, share(policy, version))),
};

/** The requests from inside the mesh that began after the latest change. */
const sinceChange = ({ ledger, changedUs = 0 }: Sight) =>
  ledger.inside.ended.filter(({ endUs, latencyUs }) => endUs - latencyUs >= changedUs).slice(-100);

/** The results of a reader's actions. */
const reactions: { readonly [key: string]: Says | typeof part } = {
  split: sentences['steady-rest']!,
  strict: (_, seen) => everywhere(seen, ({ mtls }) => mtls === 'strict'),
  permissive: (_, seen) => everywhere(seen, ({ mtls }) => mtls !== 'strict'),
  pushed: ({ version }, { ledger }) => [...ledger.proxies.values()].every((each) => each.version === version),
  retries: ({ count }, seen) => everywhere(seen, ({ retries }) => retries === count),
  'no-retries': (_, seen) => everywhere(seen, ({ retries }) => retries === 0),
  proxy: ({ count }, { state }) => state.proxies.get('h1')!.policy?.retries === count,
  rotated: ({ name }, seen) => isCertified(seen, name) && certificate(seen, name)!.notBeforeUs >= seen.actedUs!,
  failing: ({ names, count }, seen) =>
    failing(seen).length === count && idsIn(names).every((id) => failing(seen).includes(host(seen, id))),
  expired: ({ names }, seen) => idsIn(names).every((id) => certificate(seen, id) !== null && !isCertified(seen, id)),
  unfinished: (_, seen) => sinceChange(seen).length === 0,
  'held-off': ({ name }, seen) =>
    failing(seen)
      .map(({ id }) => id)
      .join() === name && isOut(seen, String(name)),
  spared({ name, other, limit }, seen) {
    const { service, version } = host(seen, name);
    const peers = [...seen.state.hosts.values()].filter((each) => each.service === service && each.version === version);
    const withOther = (peers.filter(({ id }) => isOut(seen, id)).length + 1) / peers.length;
    const forbids = ({ maxEjection }: Policy) => isPercent(limit, 100 * maxEjection) && withOther > maxEjection;
    return isOut(seen, String(name)) && !isOut(seen, String(other)) && policies(seen).some(forbids);
  },
  budget: (_, { ledger, nowUs }) => nowUs - ledger.deniedUs < 1e6,
  'in-time': ({ timeout }, seen) =>
    timeout === seen.state.config.policy.timeoutUs / 1000 &&
    sinceChange(seen).every(({ ok, latencyUs }) => ok && latencyUs <= 1000 * timeout),
  'in-time-rest': rule,
  served: (_, seen) => sinceChange(seen).every(({ ok }) => ok),
  failed: (_, { ledger }) => ledger.inside.ended.slice(-100).some(({ ok }) => !ok),
};

const isRetried: Says = (_, seen) =>
  failing(seen).some(({ id }) => helpers(seen, id).length > 0) &&
  everywhere(seen, ({ retries, breaker }) => retries > 0 && breaker === 'envoy');
const hasRetried: Says = (_, { ledger }) => ledger.events.of('mesh.retry') > 0;
const isAnyOut: Says = (_, { ledger }) => [...ledger.proxies.values()].some(({ ejected }) => ejected.size > 0);
const isAnyBehind: Says = (_, { ledger }) =>
  [...ledger.proxies.values()].some(({ version }) => version < ledger.configVersion);
const kinds = ['hello', 'welcome', 'attempt', 'answer', 'push', 'ack', 'csr', 'cert'].map((kind) => `kind.${kind}`);

/** The words in the figures' pictures. */
/** Adds up the calls of the split service's caller since the change. Those whose end the log does not show may be left out. */
function isSumSinceChange(
  said: unknown,
  { state, ledger, changedUs = 0 }: Sight,
  worth: (call: Ledger['finished'][number]) => number,
): boolean {
  const caller = splitCaller(state.config);
  const calls = ledger.finished.filter(({ from = caller, startUs }) => from === caller && startUs >= changedUs);
  const sum = (some: typeof calls): number => some.reduce((total, call) => total + worth(call), 0);
  return sum(calls.filter(({ isFailed }) => isFailed !== undefined)) <= Number(said) && Number(said) <= sum(calls);
}

const drawn: { readonly [key: string]: Says | typeof part } = {
  ...Object.fromEntries([...kinds, 'message', 'proxy', 'rules', 'seconds'].map((key) => [key, part])),
  spoken: ({ version }, { ledger }) => [...ledger.proxies.values()].some((each) => String(each.version) === version),
  'spoken-plane': ({ version, done }, { ledger }) =>
    version === ledger.configVersion &&
    Number(done) <= [...ledger.proxies.values()].filter((each) => each.version === version).length,
  'state.ok': (_, seen) =>
    [...seen.state.hosts.values()].some((each) => each.up && !each.failing && !isOut(seen, each.id)),
  'state.failing': (_, seen) => failing(seen).length > 0,
  'state.ejected': isAnyOut,
  'failure-rate': ({ percent }, seen) =>
    [...seen.state.hosts.values()].some(
      (each) => each.failing !== null && isPercent(percent, 100 * each.failing.share),
    ),
  unrouted: (_, seen) =>
    [...seen.state.hosts.values()].some(
      ({ version }) =>
        version !== '' &&
        [...policies(seen), seen.state.plane.policy].some(
          (policy) => share(policy, version) === 0 && policy.match?.version !== version,
        ),
    ),
  'proxy-avoids': isAnyOut,
  'ejection-timer': isAnyOut,
  'last-calls': (_, { state }) => [...state.results.values()].some(({ length }) => length > 0),
  'proxy-retries': hasRetried,
  'harm.failed': ({ count }, seen) => isSumSinceChange(count, seen, ({ isFailed }) => Number(isFailed !== false)),
  'harm.retried': ({ count }, seen) =>
    isSumSinceChange(count, seen, ({ retries }) => retries) &&
    isSumSinceChange(0, seen, ({ isFailed }) => Number(isFailed !== false)),
  retry: hasRetried,
  'first-try': hasRetried,
  'follow.retry': hasRetried,
  'follow.retried': hasRetried,
  'follow.served': (_, seen) => outsidersServed(seen) > 0 && !everywhere(seen, ({ mtls }) => mtls === 'strict'),
  'let-in': (_, seen) => outsidersServed(seen) > 0,
  outside: (_, { ledger }) => ledger.foreign.size > 0,
  handshake: (_, { state }) => [...state.connections.values()].some(({ open }) => !open),
  lost: (_, { state: { network } }) =>
    network.lost.length > 0 || [...network.inFlight.values()].some(({ lostUs }) => lostUs !== null),
  'old-rules': isAnyBehind,
  'rules-old': isAnyBehind,
  'rules-new': (_, { ledger }) => ledger.configVersion > 1,
};

const captions: { readonly [key: string]: Says } = {
  'through-proxies': (_, seen) => seen.state.config.mode === 'sidecar' && isSecret(seen),
  retries: (_, seen) =>
    seen.ledger.failed === 0 &&
    failing(seen).length === 1 &&
    named(seen, 'payment').includes(failing(seen)[0]!) &&
    helpers(seen, failing(seen)[0]!.id).length === 1 &&
    everywhere(seen, ({ retries }) => retries > 0),
  ejected: (_, seen) => {
    const last = seen.ledger.ejections.find(({ host: id }) => isOut(seen, id));
    return last !== undefined && last.untilUs - last.atUs === 3_000_000 && helpers(seen, last.host).length === 1;
  },
  pushed: (_, { state }) => state.plane.version > 1,
  returned: (_, { ledger }) => ledger.ejections.length > 0,
  handshakes: (_, seen) => isSecret(seen),
  intruder: (_, seen) => seen.ledger.intruded.has('payment') && everywhere(seen, ({ mtls }) => mtls === 'strict'),
  permissive: (_, seen) => everywhere(seen, ({ mtls }) => mtls === 'permissive'),
  'strict-again': (_, seen) => everywhere(seen, ({ mtls }) => mtls === 'strict'),
  'rotate-one': (_, seen) => (certificate(seen, named(seen, 'cart')[0]!.id)?.notBeforeUs ?? 0) > 0,
  'rotate-all': (_, { state, ledger }) => state.config.certTtlUs === 4_000_000 && ledger.failed === 0,
  expired: (_, seen) => !isCertified(seen, named(seen, 'stock')[0]!.id),
  renewed: (_, seen) => isCertified(seen, named(seen, 'stock')[0]!.id),
  'out-once': (_, seen) =>
    seen.ledger.ejections.some(({ host: id, atUs, untilUs }) => isOut(seen, id) && untilUs - atUs === 500_000),
  'out-longer': (_, { ledger }) =>
    ledger.ejections.some(({ host: id }, at) => ledger.ejections.findIndex((each) => each.host === id) < at),
  forgiven: (_, seen) => failing(seen).length === 0 && seen.ledger.ejections.length > 0,
  storm: (_, seen) =>
    named(seen, 'payment').every((each) => failing(seen).includes(each)) &&
    everywhere(seen, ({ retries, budget }) => retries === 5 && budget === null),
  budget: (_, seen) => everywhere(seen, ({ budget }) => budget === 0.2),
  calm: (_, seen) => failing(seen).length === 0,
  tenth: (_, seen) => everywhere(seen, (policy) => isPercent(10, share(policy, 'v2'))),
  half: (_, seen) => everywhere(seen, (policy) => isPercent(50, share(policy, 'v2'))),
  faulty: (_, seen) => {
    const second = [...seen.state.hosts.values()].filter(({ version }) => version === 'v2');
    return second.length > 0 && second.every((each) => each.failing?.share === 0.5);
  },
  'taken-back': (_, seen) => everywhere(seen, (policy) => share(policy, 'v2') === 0 && policy.match === null),
  'by-header': (_, seen) => everywhere(seen, ({ match }) => match?.value === 'beta' && match.version === 'v2'),
  'no-header': (_, seen) => everywhere(seen, ({ match }) => match === null),
  faults: (_, seen) => everywhere(seen, (each) => each.faultAbort?.share === 0.25 && each.faultDelay?.share === 0.25),
  delays: (_, seen) => everywhere(seen, (each) => each.faultAbort === null && each.faultDelay !== null),
  withdrawn: (_, seen) => everywhere(seen, (each) => each.faultAbort === null && each.faultDelay === null),
  'cut-off': (_, { state: { network, plane, proxies: all } }) =>
    (network.cutLinks.size > 0 || network.groups !== null) && all.size > 1 && plane.version > 0,
  'caught-up': (_, { state: { network } }) => network.cutLinks.size === 0 && network.groups === null,
  rejected: (_, seen) => proxies(seen).every(({ version }) => (version ?? 0) < seen.state.plane.version),
  repaired: (_, seen) => proxies(seen).every(({ version }) => version === seen.state.plane.version),
  'no-sidecars': (_, { state }) => state.config.mode === 'ambient' && !state.proxies.has('h1'),
  'tunnel-gone': (_, seen) => [...seen.state.hosts.keys()].some((id) => !tunnelOf(seen, id).up),
  'tunnel-back': (_, seen) => [...seen.state.hosts.keys()].every((id) => tunnelOf(seen, id).policy !== null),
  proxied: (_, seen) => policies(seen).length === proxies(seen).length,
  sidecars: (_, { state }) => [...state.hosts.keys()].every((id) => state.proxies.has(id)),
  'host-fails': ({ host: id }, seen) => failing(seen).includes(host(seen, id)),
  'host-retried': ({ host: id }, seen) =>
    failing(seen).includes(host(seen, id)) &&
    helpers(seen, id).length > 0 &&
    everywhere(seen, ({ retries }) => retries > 0),
  'host-ejected': ({ host: id }, { ledger }) => ledger.ejections.some((each) => each.host === id),
  'circuit-opens': (_, seen) =>
    proxies(seen).some(({ clusters }) => [...clusters.values()].some(({ circuit }) => circuit.state !== 'closed')),
  'host-repaired': ({ host: id }, seen) =>
    seen.ledger.events.of('fault.recover') > 0 && host(seen, id).up && host(seen, id).failing === null,
  anyone: (_, seen) => everywhere(seen, ({ mtls }) => mtls === 'off'),
  certificates: (_, seen) => everywhere(seen, ({ mtls }) => mtls === 'strict'),
  'no-entry': (_, seen) => seen.ledger.refused > 0 && everywhere(seen, ({ mtls }) => mtls === 'strict'),
  'let-in': (_, seen) => outsidersServed(seen) > 1 && everywhere(seen, ({ mtls }) => mtls === 'off'),
  'own-proxy': (_, { state }) => [...state.hosts.keys()].every((id) => state.proxies.has(id)),
  encrypted: (_, seen) =>
    seen.state.config.mode === 'sidecar' && isSecret(seen) && seen.ledger.events.of('mesh.handshake') > 0,
  'one-retried': isRetried,
  'counts-errors': isRetried,
  'kept-out': (_, seen) => failing(seen).some(({ id }) => isOut(seen, id) && helpers(seen, id).length === 1),
  'kept-in': (_, seen) =>
    failing(seen).some(({ id }) => !isOut(seen, id)) &&
    everywhere(seen, ({ maxEjection, retries }) => maxEjection === 0 && retries > 0),
  'all-follow': (_, { ledger }) =>
    ledger.configVersion > 1 && [...ledger.proxies.values()].every(({ version }) => version === ledger.configVersion),
  'tries-new': (_, seen) => everywhere(seen, (policy) => isPercent(10, share(policy, 'v2'))),
  'all-to-new': (_, seen) =>
    failing(seen).some(({ version }) => version === 'v2') && everywhere(seen, (policy) => share(policy, 'v2') === 100),
  configures: (_, { state }) => state.plane.up,
  'new-rules': (_, { ledger }) => ledger.configVersion > 1,
  'left-behind': isAnyBehind,
  contained: (_, seen) =>
    failing(seen).some(({ version }) => version === 'v2') &&
    everywhere(seen, (policy) => Math.abs(share(policy, 'v2') - 10) <= 0.1),
};

const events: { readonly [key: string]: Says } = {
  request: ({ latency }, { ledger, nowUs }, event) =>
    Math.abs(Number(latency) - (nowUs - (ledger.requests.startedUs.get(String(event!.data['id'])) ?? nowUs)) / 1000) <
    1,
  handshake: isEvent((seen, node, _, peer) => isCertified(seen, node) && isCertified(seen, peer)),
  'handshake-failed': isEvent(({ state }, node, _, peer) => state.connections.get(`${node}>${peer}`)?.open !== true),
  retry: isEvent(({ state }, node, { id }) =>
    [...state.calls.values()].some(({ proxy, request, retrying }) => proxy === node && request === id && retrying),
  ),
  'retry-denied': isEvent(({ state }, node) => state.proxies.get(node)!.policy!.budget !== null),
  overflow: isEvent(({ state }, node, { limit }) => {
    const policy = state.proxies.get(node)!.policy!;
    return limit === 'circuit' ? policy.breaker === 'classic' : limit === 'hosts' || policy.breaker === 'envoy';
  }),
  eject: isEvent((seen, _, { host: id }) => isOut(seen, String(id))),
  return: isEvent(({ state }, node, { host: id }) =>
    [...state.proxies.get(node)!.clusters.values()].every(
      ({ views }) => (views.get(String(id))?.ejected ?? null) === null,
    ),
  ),
  'circuit-open': isEvent(({ state }, node) =>
    [...state.proxies.get(node)!.clusters.values()].some(({ circuit }) => circuit.state === 'open'),
  ),
  'circuit-half-open': rule,
  'circuit-closed': isEvent(({ state }, node) =>
    [...state.proxies.get(node)!.clusters.values()].some(({ circuit }) => circuit.state === 'closed'),
  ),
  // A short-lived certificate can expire on its way, and is still new.
  cert: isEvent(
    (seen, node) => seen.ledger.renewed === node && certificate(seen, node)?.serial === seen.ledger.serials.get(node),
  ),
  'cert-expired': isEvent((seen, node) => !isCertified(seen, node) && seen.state.identities.get(node)!.stuck),
  'config-ack': isEvent(({ state }, node, { version }) => state.proxies.get(node)!.version === version),
  'config-nack': isEvent(({ state }, node, { version }) => state.proxies.get(node)!.version !== version),
  'fault-delay': isEvent(({ state }, node) => state.proxies.get(node)!.policy!.faultDelay !== null),
  'fault-abort': isEvent(({ state }, node) => state.proxies.get(node)!.policy!.faultAbort !== null),
  fail: isEvent((seen, node, { status }) => host(seen, node).failing?.status === status),
};

const keyed = (prefix: string, claims: { readonly [key: string]: Says | typeof part }) =>
  Object.fromEntries(Object.entries(claims).map(([key, claim]) => [`service-mesh.${prefix}${key}`, claim]));

export const oracle: Oracle<ServiceMeshState, Ledger> = {
  begin,
  note,
  hasReactions: true,
  claims: {
    ...Object.fromEntries(
      ['strict', 'permissive', 'off'].map((mode): [string, Says] => [
        `service-mesh.mtls.${mode}`,
        (_, seen) => policies(seen).length === 0 || policies(seen).some(({ mtls }) => mtls === mode),
      ]),
    ),
    ...keyed('limit.', { requests: part, pending: part, circuit: part, hosts: part }),
    ...keyed('reason.', { expired: part, 'no-certificate': part, plaintext: part, budget: part }),
    ...keyed('', sentences),
    ...keyed('', drawn),
    ...keyed('', {
      overdue: ({ seconds }, seen) =>
        [...overdue(seen), ...seen.ledger.inside.ended.slice(-100).map(({ latencyUs }) => latencyUs)].some(
          (us) => us > Number(seconds) * 1e6,
        ),
      outage: (_, { ledger }) => ledger.inside.ended.at(-1)?.ok === false,
      'outage-rest': ({ seconds }, { ledger, nowUs }) =>
        !ledger.requests.ended.some(({ ok, endUs }) => ok && nowUs - endUs < Number(seconds) * 1e6),
    }),
    ...keyed('note.', { ...captions, ...subjectClaims }),
    ...keyed('set.', settingClaims),
    ...keyed('now.', reactions),
    ...keyed('say.', events),
  },
  ...checks,
  verdicts: { available: ({ ledger, nowUs }) => ledger.failed > 0 || ledger.requests.waits(nowUs, 5e6).length > 0 },
  facts: {
    Success: ({ value }, seen) => {
      const share = successShare(seen, seen.ledger.inside);
      return share === null ? value === '–' : Math.abs(Number.parseFloat(value) - 100 * share) < 0.06;
    },
    Ejected: ({ value, note }, seen) =>
      Number(value) === [...seen.state.hosts.keys()].filter((id) => isOut(seen, id)).length &&
      note === `of ${seen.state.hosts.size} hosts`,
  },
  factsAfterChange: {
    'Success rate'({ value }, seen) {
      const ended = sinceChange(seen);
      const samples = ended.length + overdue(seen, seen.ledger.inside).length;
      return isSampled(value, ended.filter(({ ok }) => ok).length, samples);
    },
    'Latency p99'({ value }, seen) {
      const served = sinceChange(seen).flatMap(({ ok, latencyUs }) => (ok ? latencyUs : []));
      const slowest = [...served, ...overdue(seen, seen.ledger.inside)].sort((a, b) => b - a);
      if (served.length === 0) return value === '–';
      const rank = Math.floor(slowest.length / 100);
      return [slowest[rank]!, Math.max(...served)].some((us) => Math.abs(us / 1000 - Number.parseFloat(value)) <= 0.51);
    },
  },
  scripts: [
    // The retries are turned off while the failing host is ejected.
    {
      settings: { services: 'cart,stock', split: 'v1:100' },
      actions: [at(0, 'fail', 'h2'), setAt(1500, 'retries', 0)],
      untilMs: 2000,
      everyMs: 100,
    },
    // A client without a certificate is served, or refused. Neither says whether the mesh works.
    ...['off', 'strict'].map((mtls) => ({
      settings: { requestRate: '0', mtls },
      actions: [at(0, 'request', 'h3', { plain: true, count: 2 })],
      untilMs: 500,
    })),
    // The client without a certificate never hears that it was refused.
    {
      settings: { requestRate: '0' },
      actions: [at(0, 'request', 'h3', { plain: true }), at(50, 'drop', 'm2')],
      untilMs: 2100,
    },
    // Certificates expire before they arrive.
    { settings: { certTtl: '100', latency: '160', requestRate: '0' }, actions: [], untilMs: 500 },
    // Connections to a crashed host fail, which opens a circuit.
    {
      settings: { breaker: 'classic', outlierErrors: '1', retryBudget: 'none' },
      actions: [at(0, 'crash', 'h3')],
      untilMs: 2000,
      everyMs: 100,
    },
  ],
  settings: {
    services: ['web, cart', 'a, b, c', 'web, cart, payment, stock, mail', 'a > b, c; b > d > e'],
    split: ['v1:1', 'v1:50, v2:50', 'v1:1, v2:1, v3:0'],
    match: ['', 'user=beta:v2'],
    faultDelay: ['', '300ms@20%'],
    faultAbort: ['', '503@20%', '500@0'],
    retryBudget: ['none', '20%', '50%'],
  },
  actions: ({ hosts, services }, random) => {
    const ids = [...hosts.keys()];
    const id = ids[random.integer(0, ids.length - 1)]!;
    const last = [...services.values()].at(-1)!.name;
    return [
      { action: 'request', target: last, args: { count: 20 } },
      { action: 'request', target: id, args: { plain: true } },
      { action: 'fail', target: id, args: { share: 0.5, status: 500 } },
      { action: 'push-config', args: { bad: true } },
      { action: 'crash', target: 'p1' },
    ];
  },
};
