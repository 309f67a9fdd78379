/** The mesh's main text: its status sentence and readouts. */
import {
  ejectionOf,
  insideTotals,
  isUnrouted,
  overdueAfterUs,
  overdueWaits,
  serviceMeshReadouts,
} from '../../models/service-mesh/readouts.ts';
import { meshRules } from '../../models/service-mesh/rules.ts';
import type { Host, ServiceMeshState } from '../../models/service-mesh/state.ts';
import type { Policy } from '../../models/service-mesh/config.ts';
import { splitService } from '../../models/service-mesh/state.ts';
import { recentTotals } from '../../models/service-mesh/stats.ts';
import { certificateOf } from '../../models/service-mesh/views.ts';
import type { Breach, Sentence } from '../../story/concept.ts';
import { statusOf } from './drawing/hosts.ts';
import type { Key, MeshMoment } from './service-mesh.types.ts';
import type { PhraseValues } from '../../story/text/strings.ts';
import { keyName } from '../../story/text/node-names.ts';
import { latestRequests } from './present-readouts.ts';
import { hasCuts } from '../../models/kernel/network-state.ts';
import { eventsSinceChange } from '../../story/reader-actions.ts';
import { idsOf, namesOf } from '../../story/text/faults-in-force.ts';
import { naming } from '../../story/text/status.ts';
import type { Effect } from '../../story/text/status.ts';

export const percentOf = (share: number | null | undefined, { text }: Pick<MeshMoment, 'text'>, digits = 0): string => {
  if (share === null || share === undefined) return '–';
  const factor = digits === 0 ? 1 : 10;
  return text('service-mesh.percent', { percent: Math.round(share * 100 * factor) / factor });
};

export const decimal = (value: number | null, text: MeshMoment['text']): string =>
  value === null ? '–' : text('{value}', { value: Math.round(value * 100) / 100 });

/** Builds a sentence and its reason. The reason has the sentence's key with `-rest`, unless `rest` names another. */
interface Say {
  (key: Key<''> & Key<'', '-rest'>, values?: PhraseValues, rest?: Key<'', '-rest'>): Sentence;
  (key: Key<''>, values: PhraseValues, rest: Key<'', '-rest'>): Sentence;
}

/** The policies that the proxies are using. */
export const policiesOf = ({ proxies }: ServiceMeshState): readonly Policy[] =>
  [...proxies.values()].flatMap(({ policy }) => policy ?? []);

/** The other hosts of the same version that receive calls. */
export const othersOf = (state: ServiceMeshState, { id, service, version }: Host): readonly Host[] =>
  state.services
    .get(service)!
    .hosts.map((each) => state.hosts.get(each)!)
    .filter((host) => host.id !== id && host.version === version && host.up && ejectionOf(state, host.id) === null);

/** The sentence for a failure in the mesh's own infrastructure. */
function broken(moment: MeshMoment, say: Say): Effect | null {
  const { state, name } = moment;
  if (!state.plane.up) {
    // That the proxies carry on would sound as if no request had failed.
    const { strong, rest } = say('plane-down');
    return naming('crash', ['p1'], { strong, rest: [rest, failures(moment)].filter(Boolean).join(' ') });
  }

  const gone = state.config.mode === 'ambient' && [...state.proxies.values()].find(({ up }) => !up);
  if (!gone) return null;
  return naming(
    'crash',
    [gone.id],
    gone.id === 'w1' ? say('waypoint-down') : say('tunnel-down', { name: name(gone.id) }),
  );
}

/** The sentence for a classic circuit breaker. A trial call is brief, so it is the same whether open or half-open. */
function circuitTrouble({ state, name }: MeshMoment, say: Say): Sentence | null {
  const open = [...state.proxies.values()]
    .flatMap(({ id, clusters }) => [...clusters].map(([key, { circuit }]) => ({ id, key, circuit })))
    .find(({ circuit }) => circuit.state !== 'closed');
  if (open === undefined) return null;
  const [service = '', version = ''] = open.key.split('/');
  return say('circuit-open', {
    from: name(open.id),
    to: `${keyName(name, state.services.get(service)!.name)} ${keyName(name, version)}`.trim(),
  });
}

/** Whether a host has returned from an ejection with its fault, so that it now keeps leaving and returning. */
function keepsFailing(moment: MeshMoment, host: Host): boolean {
  if (statusOf(moment.state, host, moment.nowUs) === 'ok') return false;

  const since = (type: string) => eventsSinceChange(moment, type).some(({ peer }) => peer === host.id);
  return since('mesh.return') && (host.failing !== null || since('mesh.eject'));
}

function ejected(moment: MeshMoment, say: Say): Sentence | null {
  const { state, name } = moment;
  const hosts = [...state.hosts.values()];
  const relapsing = hosts.find((each) => keepsFailing(moment, each) && !isUnrouted(state, each));
  const host = relapsing ?? hosts.find(({ id }) => ejectionOf(state, id) !== null);
  if (host === undefined) return null;

  const values = { name: name(host.id) };
  const { strong, rest } = relapsing
    ? say('tried-again', values)
    : say('out', values, othersOf(state, host).length === 0 ? 'out-alone' : undefined);
  // That other hosts take its share would sound as if no request had failed.
  return { strong: (!relapsing && sparedBeside(moment, host)) || strong, rest: failures(moment) ?? rest };
}

/** Why a host whose calls fail stays in use, although another one is ejected. */
function sparedBeside({ state, name, text }: MeshMoment, host: Host): string | undefined {
  const other = othersOf(state, host).find((each) => each.failing);
  if (!other) return undefined;

  for (const { policy, clusters } of state.proxies.values()) {
    const views = [...(clusters.get(`${host.service}/${host.version}`)?.views.values() ?? [])];
    const out = views.filter((view) => view.ejected).length;
    if (!policy || out === 0 || meshRules.mayEject(out, views.length, policy.maxEjection)) continue;

    const limit = percentOf(policy.maxEjection, { text });
    return text('service-mesh.now.spared', { name: name(host.id), other: name(other.id), limit });
  }
  return undefined;
}

/** Why the calls of the last second have had fewer attempts than the number of retries allows. */
function blockedRetries(moment: MeshMoment): string | undefined {
  const { nowUs, text } = moment;
  const [denial] = eventsSinceChange(moment, 'mesh.retry-denied', 1);
  return denial && nowUs - denial.timeUs < 1_000_000 ? text('service-mesh.now.budget') : undefined;
}

/** Says that requests have failed since the last change, or that the retry budget has let them fail. */
function failures(moment: MeshMoment): string | undefined {
  if (latestRequests(moment).every(({ ok }) => ok)) return undefined;
  return blockedRetries(moment) ?? moment.text('service-mesh.now.failed');
}

/** The sentence for hosts that return errors, and what their callers' proxies do about it. */
function failing(moment: MeshMoment, say: Say): Effect | null {
  const { state, name, text } = moment;
  const erring = [...state.hosts.values()].filter((each) => each.up && each.failing);
  const all = erring.filter((each) => !isUnrouted(state, each));
  const [host] = all;
  if (host === undefined) return null;
  const key = `${host.service}/${host.version}`;
  const { policy, clusters } = [...state.proxies.values()].find((proxy) => proxy.clusters.has(key)) ?? {};
  if (!policy) return null;
  if (all.length > 1)
    return policy.retries > 0 && policiesOf(state).every(({ budget }) => budget === null) ? say('storm') : null;

  const isEjectable = policy.breaker === 'envoy' && 1 / clusters!.get(key)!.views.size <= policy.maxEjection;
  const retried = othersOf(state, host).length === 0 ? 'fails-alone' : isEjectable ? 'fails' : 'fails-retried';
  const how = policy.retries === 0 ? 'fails-passed' : retried;
  const rest = text(`service-mesh.${how}-rest`, { name: name(host.id), errors: policy.outlierErrors });
  return naming('fail', idsOf(erring), {
    strong: text('service-mesh.now.failing', namesOf(moment, idsOf(erring))),
    // An ejection follows too soon for another sentence to be read before it.
    rest: [rest, how !== 'fails' && failures(moment)].filter(Boolean).join(' '),
  });
}

/** The sentence for a fault in a service. */
function serviceFaultSentence(moment: MeshMoment, say: Say): Effect | null {
  const { state, nowUs, name } = moment;
  // Of several hosts with the same fault, it is about the one that the reader has just acted on.
  const own = state.hosts.get(moment.readerActions?.at(-1)?.target ?? '');
  const hosts = [...(own ? [own] : []), ...state.hosts.values()];
  const crashed = hosts.find(({ up }) => !up);
  if (crashed !== undefined) {
    const others = othersOf(state, crashed);
    const isHelped = others.some(({ failing }) => failing === null);
    const why = isHelped ? 'gone' : others.length > 0 ? 'gone-failing' : 'gone-alone';
    const { strong, rest } = say('gone', { name: name(crashed.id) }, why);
    const outcome = isHelped && moment.readerActions ? ` ${served(moment, say).strong}` : '';
    return naming('crash', [crashed.id], { strong, rest: rest + outcome });
  }
  // The certificate is the lasting cause, while ejections come and go.
  const hasExpired = (host: Host): boolean =>
    /expired|ejected/.test(statusOf(state, host, nowUs)) && (certificateOf(state, host.id, nowUs)?.leftUs ?? 0) <= 0;
  const expired = policiesOf(state).every(({ mtls }) => mtls !== 'off') ? hosts.find(hasExpired) : undefined;
  if (expired !== undefined) {
    const has = state.identities.get(expired.id)?.certificate ?? null;
    const said = say(has === null ? 'uncertified' : 'expired-sentence', { name: name(expired.id) }, 'expired-sentence');
    return naming('expire-cert', [expired.id], said);
  }
  return circuitTrouble(moment, say) ?? ejected(moment, say) ?? failing(moment, say) ?? denied(moment);
}

/** The sentence for a retry budget that has been used up lately. */
function denied(moment: MeshMoment): Sentence | null {
  const { state, text } = moment;
  const strong = blockedRetries(moment);
  const budget = policiesOf(state).find((policy) => policy.budget !== null)?.budget;
  return strong && budget !== undefined
    ? { strong, rest: text('service-mesh.denied-rest', { budget: percentOf(budget, { text }) }) }
    : null;
}

/** The sentence for requests that are overdue, or were before they ended. */
function overdue(moment: MeshMoment, followsResult: boolean): Sentence | null {
  const { state, nowUs, text } = moment;
  const limitMs = overdueAfterUs(state) / 1000;
  // A fault also holds up the requests that began before it.
  const waitsMs = followsResult
    ? eventsSinceChange(moment, 'mesh.request', 100).map(({ peer, data }) => (peer ? 0 : Number(data['latency'])))
    : latestRequests(moment).map(({ ms }) => ms);
  return overdueWaits(state, nowUs).length > 0 || waitsMs.some((ms) => ms > limitMs)
    ? { strong: text('service-mesh.overdue', { seconds: limitMs / 1000 }), rest: failures(moment) ?? '' }
    : null;
}

/** The success rate covers the last minute, so it falls only slowly even when every request fails. */
function outage({ state, nowUs }: MeshMoment, say: Say): Sentence | null {
  const seconds = 2;
  const { ok } = recentTotals(state.stats, nowUs, seconds + 1);
  const { failed } = insideTotals(state, nowUs, seconds + 1);
  return ok === 0 && failed > 1 ? say('outage', { seconds }) : null;
}

/** The sentence for proxies with a stale configuration. */
function stale({ state }: MeshMoment, say: Say): Sentence | null {
  const { version } = state.plane;
  const behind = [...state.proxies.values()].filter((proxy) => proxy.version !== null && proxy.version < version);
  const rejecting = behind.find(({ rejected }) => rejected === version);
  if (rejecting) return say('rejected', { version });
  return behind[0] ? say('stale', { version }) : null;
}

/** The sentence for the configured policy, once every proxy uses it. */
function policySentence({ name: nameOf, state, text }: MeshMoment, say: Say): Sentence | null {
  const policies = policiesOf(state);
  const [policy] = policies;
  if (policy === undefined) return null;
  const { faultAbort, faultDelay, match } = policy;
  const name = keyName(nameOf, splitService(state).name);
  if ((faultAbort?.share ?? 0) > 0)
    return say('chaos', { name, share: percentOf(faultAbort!.share, { text }), status: faultAbort!.status });
  if ((faultDelay?.share ?? 0) > 0)
    return say('held-up', { name, share: percentOf(faultDelay!.share, { text }) }, 'chaos');
  if (policies.every(({ mtls }) => mtls === 'off'))
    return say([...state.connections.values()].every(({ plain }) => plain) ? 'plain' : 'plain-new', {}, 'plain');
  if (match !== null)
    return say('by-header', { header: `${match.header}=${match.value}`, version: keyName(nameOf, match.version) });
  return null;
}

/** How the latest requests have ended. The readouts have the numbers. */
function served(moment: MeshMoment, say: Say): Sentence {
  const { state, text } = moment;
  const ended = latestRequests(moment);
  if (ended.some(({ ok }) => !ok))
    return { strong: text('service-mesh.now.failed'), rest: blockedRetries(moment) ?? '' };
  // That none has failed would be a poor account of requests that hang.
  if (ended.length === 0 && (state.frozen.size > 0 || hasCuts(state)))
    return { strong: text('service-mesh.now.unfinished'), rest: '' };

  const timeout = state.plane.policy.timeoutUs / 1000;
  const callsSlowHost = [...state.hosts.values()].some(({ service, slow }) => service !== 's1' && slow > 1);
  const isInTime = ended.every(({ ms }) => ms <= timeout) && overdueWaits(state, moment.nowUs).length === 0;
  return callsSlowHost && isInTime
    ? say('now.in-time', { timeout })
    : { strong: text('service-mesh.now.served'), rest: '' };
}

/**
 * Describes the current state and its cause.
 *
 * @param followsResult - It follows a fault or the result of a reader's action, so it tells the effect on requests.
 */
export function sentence(moment: MeshMoment, followsResult = false): Effect {
  const { state, text } = moment;
  const say: Say = (key: Key<''>, values: PhraseValues = {}, rest: Key<'', '-rest'> = key as Key<'', '-rest'>) => ({
    strong: text(`service-mesh.${key}`, values),
    rest: text(`service-mesh.${rest}-rest`, values),
  });
  const special =
    broken(moment, say) ??
    serviceFaultSentence(moment, say) ??
    overdue(moment, followsResult) ??
    stale(moment, say) ??
    (followsResult ? null : policySentence(moment, say)) ??
    outage(moment, say) ??
    (followsResult ? served(moment, say) : null);
  if (special !== null) return special;
  if (state.config.mode === 'ambient') return say('ambient-steady');
  const connections = [...state.connections.values()];
  // Connections are renewed all the time, so only the first handshakes are worth a sentence.
  const isOpening =
    connections.every(({ open }) => !open) && !moment.last?.('mesh.handshake', ({ data }) => data['ok'] === true);
  if (isOpening || connections.some(({ plain }) => plain)) return say('opening');
  return { strong: text('service-mesh.steady'), rest: splitSentence(moment, 'steady-rest') };
}

/** The share of the calls that goes to the newest version. */
export function splitSentence(moment: MeshMoment, key: 'steady-rest' | 'now.split'): string {
  const { state, text } = moment;
  const { split } = state.plane.policy;
  const whole = split.reduce((sum, { weight }) => sum + weight, 0) || 1;
  const last = split.at(-1)!;
  return text(`service-mesh.${key}`, {
    name: keyName(moment.name, splitService(state).name),
    percent: Math.round((last.weight / whole) * 100),
    version: keyName(moment.name, last.version),
  });
}

export const readouts = ({ state, nowUs }: MeshMoment) => serviceMeshReadouts(state, nowUs);

/** Mesh clients never time out, so a request that hangs this long violates `available`. */
const hungUs = 5_000_000;

/** The violations that an author can name in `expect`. */
export function verdicts({ state, nowUs, text }: MeshMoment): readonly Breach[] {
  const { failed } = state.stats;
  if (failed > 0) return [{ verdict: 'available', message: text('service-mesh.verdict.failed', { count: failed }) }];
  const waitsUs = overdueWaits(state, nowUs);
  return waitsUs.some((us) => us > hungUs)
    ? [{ verdict: 'available', message: text('service-mesh.verdict.overdue', { count: waitsUs.length }) }]
    : [];
}
