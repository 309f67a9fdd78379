/** The mesh's main text: its status sentence and readouts. */
import {
  ejectionOf,
  failingAt,
  insideTotals,
  isUnrouted,
  overdueWaits,
  serviceMeshReadouts,
} from '../../models/service-mesh/readouts.ts';
import { meshRules } from '../../models/service-mesh/rules.ts';
import type { Host, ServiceMeshState } from '../../models/service-mesh/state.ts';
import type { Policy } from '../../models/service-mesh/config.ts';
import { splitService } from '../../models/service-mesh/state.ts';
import { recentTotals } from '../../models/service-mesh/stats.ts';
import type { Breach, Sentence } from '../../story/concept.ts';
import { statusOf } from './drawing/hosts.ts';
import type { Key, MeshMoment } from './service-mesh.types.ts';
import type { PhraseValues } from '../../story/text/strings.ts';
import { keyName } from '../../story/text/node-names.ts';
import { latestRequests, presentReadouts } from './present-readouts.ts';
import { naming } from '../../story/text/status.ts';
import type { Effect } from '../../story/text/status.ts';

export const percentOf = (share: number | null | undefined, { text }: Pick<MeshMoment, 'text'>, digits = 0): string => {
  if (share === null || share === undefined) return '–';
  const factor = digits === 0 ? 1 : 10;
  return text('service-mesh.percent', { percent: Math.round(share * 100 * factor) / factor });
};

export const decimal = (value: number | null, text: MeshMoment['text']): string =>
  value === null ? '–' : text('{value}', { value: Math.round(value * 100) / 100 });

/** Seconds remaining, rounded up to a tenth and never negative. */
export const secondsLeft = (untilUs: number, nowUs: number): number =>
  Math.max(0, Math.ceil((untilUs - nowUs) / 100_000) / 10);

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
function broken({ state, name }: MeshMoment, say: Say): Effect | null {
  if (!state.plane.up) return naming('crash', ['p1'], say('plane-down'));

  const gone = state.config.mode === 'ambient' && [...state.proxies.values()].find(({ up }) => !up);
  if (!gone) return null;
  return naming(
    'crash',
    [gone.id],
    gone.id === 'w1' ? say('waypoint-down') : say('tunnel-down', { name: name(gone.id) }),
  );
}

/** The sentence for a classic circuit breaker that is open or half-open. */
function circuitTrouble({ state, nowUs, name }: MeshMoment, say: Say): Sentence | null {
  const open = [...state.proxies.values()]
    .flatMap(({ id, clusters }) => [...clusters].map(([key, { circuit }]) => ({ id, key, circuit })))
    .filter(({ circuit }) => circuit.state !== 'closed')
    .sort((a, b) => Number(b.circuit.state === 'open') - Number(a.circuit.state === 'open'))[0];
  if (open === undefined) return null;
  const [service = '', version = ''] = open.key.split('/');
  const { circuit } = open;
  const seconds = secondsLeft(circuit.untilUs, nowUs);
  const values = {
    from: name(open.id),
    to: `${keyName(name, state.services.get(service)!.name)} ${keyName(name, version)}`.trim(),
    seconds,
  };
  const isTrialNext = circuit.state === 'open' ? seconds === 0 : circuit.trial === null;
  return say(
    circuit.state === 'open' ? 'circuit-open' : 'circuit-half-open',
    values,
    isTrialNext ? 'circuit-due' : undefined,
  );
}

function ejected(moment: MeshMoment, say: Say): Sentence | null {
  const { state, nowUs, name, text, readerActions } = moment;
  const host = [...state.hosts.values()].find(({ id }) => ejectionOf(state, id) !== null);
  if (host === undefined) return null;
  const seconds = secondsLeft(ejectionOf(state, host.id)!.untilUs, nowUs);
  const said = say(
    'out',
    { name: name(host.id), seconds },
    seconds === 0 ? 'out-due' : othersOf(state, host).length === 0 ? 'out-alone' : undefined,
  );
  if (!readerActions) return said;

  // Without its cause, an ejection would seem to follow from whatever the reader did last.
  const strong = sparedBeside(moment, host) ?? text('service-mesh.now.out', { name: name(host.id) });
  // That other hosts take its share would sound as if no request had failed.
  const hasFailures = latestRequests(moment).some(({ ok }) => !ok);
  return { strong, rest: hasFailures ? (blockedRetries(moment) ?? served(moment, say).strong) : said.rest };
}

/** Why a host whose calls fail stays in use, although another one is ejected. */
function sparedBeside({ state, name, text }: MeshMoment, host: Host): string | undefined {
  const other = othersOf(state, host).find(({ id }) => state.results.get(id)?.at(-1)?.ok === false);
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
function blockedRetries({ last, nowUs, text }: MeshMoment): string | undefined {
  const denial = last?.('mesh.retry-denied');
  return denial && nowUs - denial.timeUs < 1_000_000 ? text('service-mesh.now.budget') : undefined;
}

/** The sentence for a host whose last response was an error, and its consequences. */
function failing(moment: MeshMoment, say: Say): Sentence | null {
  const { state, name, readerActions } = moment;
  const all = [...state.hosts.values()].filter(({ id }) => failingAt(state, id));
  const [host] = all;
  if (host === undefined || all.length > 1) return null;
  // The last call to a withdrawn version stays its last for ever.
  if (isUnrouted(state, host)) return null;
  const { policy, clusters } = [...state.proxies.values()].find((proxy) =>
    [...proxy.clusters.values()].some(({ views }) => (views.get(host.id)?.errors ?? 0) > 0),
  )!;
  const { views } = [...clusters.values()].find((cluster) => cluster.views.has(host.id))!;
  if (policy === null) return null;
  const isEjectable = policy.breaker === 'envoy' && 1 / views.size <= policy.maxEjection;
  const said = say(
    'fails',
    { name: name(host.id), errors: policy.outlierErrors },
    policy.retries === 0
      ? 'fails-passed'
      : othersOf(state, host).length === 0
        ? 'fails-alone'
        : isEjectable
          ? undefined
          : 'fails-retried',
  );
  // One call says little about what the users get.
  return readerActions && latestRequests(moment).length > 0 ? { ...said, strong: served(moment, say).strong } : said;
}

/** The sentence for a fault in a service. */
function serviceFaultSentence(moment: MeshMoment, say: Say): Effect | null {
  const { state, nowUs, name } = moment;
  // Of several hosts with the same fault, it is about the one that the reader has just acted on.
  const own = state.hosts.get(moment.readerActions?.at(-1)?.target ?? '');
  const first = (wanted: string): Host | undefined =>
    [...(own ? [own] : []), ...state.hosts.values()].find((host) => statusOf(state, host, nowUs) === wanted);
  const crashed = first('crashed');
  if (crashed !== undefined) {
    const others = othersOf(state, crashed);
    const isHelped = others.some(({ failing }) => failing === null);
    const why = isHelped ? 'gone' : others.length > 0 ? 'gone-failing' : 'gone-alone';
    const { strong, rest } = say('gone', { name: name(crashed.id) }, why);
    const outcome = isHelped && moment.readerActions ? ` ${served(moment, say).strong}` : '';
    return naming('crash', [crashed.id], { strong, rest: rest + outcome });
  }
  const expired = policiesOf(state).every(({ mtls }) => mtls !== 'off') ? first('expired') : undefined;
  if (expired !== undefined) {
    const has = state.identities.get(expired.id)?.certificate ?? null;
    const said = say(has === null ? 'uncertified' : 'expired-sentence', { name: name(expired.id) }, 'expired-sentence');
    return naming('expire-cert', [expired.id], said);
  }
  return (
    circuitTrouble(moment, say) ??
    ejected(moment, say) ??
    storm(moment, say) ??
    failing(moment, say) ??
    denied(moment, say)
  );
}

function storm(moment: MeshMoment, say: Say): Sentence | null {
  const { state, text } = moment;
  const { attemptsPerRequest } = presentReadouts(moment);
  const busy = [...state.calls.values()].filter(({ retrying }) => retrying).length;
  return policiesOf(state).every(({ budget }) => budget === null) &&
    attemptsPerRequest !== null &&
    attemptsPerRequest > 1.3 &&
    busy > 2
    ? say('storm', { attempts: decimal(attemptsPerRequest, text) })
    : null;
}

/** The sentence for a proxy that has exhausted its retry budget. */
function denied({ state, text }: MeshMoment, say: Say): Sentence | null {
  const full = [...state.proxies.values()].find(
    ({ policy, clusters }) =>
      policy !== null &&
      policy.budget !== null &&
      [...clusters.values()].some(
        ({ retries, active, pending }) => retries >= meshRules.allowedRetries(policy.budget, active + pending),
      ),
  );
  return full ? say('denied', { budget: percentOf(full.policy!.budget, { text }) }) : null;
}

function overdue({ state, nowUs }: MeshMoment, say: Say): Sentence | null {
  const waitsUs = overdueWaits(state, nowUs);
  const [longestUs] = waitsUs;
  return longestUs === undefined
    ? null
    : say('overdue', { count: waitsUs.length, seconds: Math.floor(longestUs / 100_000) / 10 });
}

/** The success rate covers the last minute, so it falls only slowly even when every request fails. */
function outage({ state, nowUs }: MeshMoment, say: Say): Sentence | null {
  const seconds = 2;
  const { ok } = recentTotals(state.stats, nowUs, seconds + 1);
  const { failed } = insideTotals(state, nowUs, seconds + 1);
  return ok === 0 && failed > 1 ? say('outage', { seconds }) : null;
}

/** The sentence for proxies with a stale configuration. */
function stale({ state, name }: MeshMoment, say: Say): Sentence | null {
  const { version } = state.plane;
  const behind = [...state.proxies.values()].filter((proxy) => proxy.version !== null && proxy.version < version);
  const rejecting = behind.find(({ rejected }) => rejected === version);
  if (rejecting) return say('rejected', { version });
  return behind[0] ? say('stale', { name: name(behind[0].id), old: behind[0].version!, version }) : null;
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

/** How the latest requests have ended. */
function served(moment: MeshMoment, say: Say): Sentence {
  const ended = latestRequests(moment);
  if (ended.length === 0) return { strong: moment.text('service-mesh.now.unfinished'), rest: '' };
  const ms = Math.round(Math.max(...ended.map((each) => each.ms)));
  const ok = ended.filter((each) => each.ok).length;

  const { state } = moment;
  const timeout = state.plane.policy.timeoutUs / 1000;
  const callsSlowHost = [...state.hosts.values()].some(({ service, slow }) => service !== 's1' && slow > 1);
  if (callsSlowHost && ok === ended.length && ms < timeout) return say('now.in-time', { ms, timeout });

  const { strong, rest } = say('now.served', { ok, count: ended.length, ms });
  return { strong, rest: (ok < ended.length && blockedRetries(moment)) || rest };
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
    overdue(moment, say) ??
    stale(moment, say) ??
    (followsResult ? null : policySentence(moment, say)) ??
    outage(moment, say) ??
    (followsResult ? served(moment, say) : null);
  if (special !== null) return special;
  if (state.config.mode === 'ambient') return say('ambient-steady');
  const connections = [...state.connections.values()];
  // Connections are renewed all the time, and a reader would take each handshake for a result of their action.
  const isOpening = connections.some(({ open, plain }) => plain || (!open && !moment.readerActions));
  if (connections.length === 0 || isOpening) return say('opening');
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
    ? [{ verdict: 'available', message: text('service-mesh.overdue', { count: waitsUs.length }) }]
    : [];
}
