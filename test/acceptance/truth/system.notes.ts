/** Checks the captions of system scenarios against the actual state. */
import type { LinkConfig } from '../../../src/models/system/config.ts';
import {
  answered,
  configAt,
  failing,
  heldAt,
  isOpen,
  jobsAt,
  nodeAt,
  replicasAt,
  waitingAt,
  evidenceOf,
} from './system.ledger.ts';
import type { Says, Sight } from './system.ledger.ts';
import { sentenceClaims, stopsClients } from './system.claims.ts';
import { isInRotation } from './system.evidence.ts';

const linkAt = ({ state }: Sight, id: string): LinkConfig => state.config.links.find((each) => each.id === id)!;
/** The clients' current request rate, per second. */
const rateOf = (seen: Sight, name: string): number => configAt(seen, name)!.rate * nodeAt(seen, name)!.surge;
/** The worker utilization that `rate` requests per second would cause at a part. */
const needed = (seen: Sight, name: string, rate: number): number => {
  const { timeUs, workers, replicas } = configAt(seen, name)!;
  return (rate * timeUs) / 1_000_000 / workers / replicas;
};
const isAbout = (value: number, wanted: number): boolean => Math.abs(value - wanted) < 0.02;
const isSlower = (seen: Sight, name: string, factor: number): boolean =>
  replicasAt(seen, name).every(({ slow }) => slow === factor);
const hits = (seen: Sight, least: number): boolean | string =>
  (answered(seen, 'redis', 2, ({ hit }) => hit) ?? 1) >= least;
/** Fewer than 2% of recent requests failed. */
const isFine = (seen: Sight): boolean => (failing(seen, 2) ?? 0) < 0.02;
/** The probability that at least one of `calls` calls is slow, if each is slow with probability `share`. */
const slowShare = (calls: number, share: number): number => {
  let fast = 1;
  for (let call = 0; call < calls; call += 1) fast *= 1 - share;
  return 1 - fast;
};

const isHerd: Says = (_, seen) =>
  linkAt(seen, 'customers>db').backoffJitter === 'none' &&
  (answered(seen, 'db', 10, ({ status }) => status === 503) ?? 0) > 0.5;

export const notes: { readonly [key: string]: Says } = {
  'all-up': (_, seen) =>
    seen.state.config.nodes.every(({ id }) => replicasAt(seen, id).every(({ up }) => up)) && isFine(seen),
  'crash-all': (values, seen) => stopsClients(values, evidenceOf(seen)),
  'crash-some': (values, seen) => sentenceClaims['effect-some']!(values, evidenceOf(seen)),
  'crash-none': (values, seen) => sentenceClaims['down']!(values, evidenceOf(seen)),
  back: ({ name }, seen) => replicasAt(seen, String(name)).every(isInRotation),
  'piled-up': (_, seen) => waitingAt(seen, 'db') > 0 && jobsAt(seen, 'db').some(({ id }) => !seen.state.calls.has(id)),
  shedding: (_, seen) => configAt(seen, 'db')!.shed === 'codel',
  shed: (_, seen) => waitingAt(seen, 'db') < 30 && (failing(seen, 2) ?? 0) < 0.15,
  crowd: (_, { ledger: { log } }) =>
    log.requests.size === 100 && new Set([...log.requests.values()].map(({ asked }) => asked.atUs)).size === 1,
  'same-wait': isHerd,
  wave: isHerd,
  morning: (_, seen) => hits(seen, 0.5) === true && configAt(seen, 'visits')!.kind === 'queue',
  lunch: (_, seen) => nodeAt(seen, 'shoppers')!.surge === 3,
  afternoon: (_, seen) => nodeAt(seen, 'shoppers')!.surge === 1 && (heldAt(seen, 'shop') ?? 0) < 0.75,
  warm: (_, seen) => hits(seen, 0.9) === true && configAt(seen, 'postgres')!.workers === 3 && isFine(seen),
  flushed: (_, seen) => nodeAt(seen, 'redis')!.cache!.size < configAt(seen, 'redis')!.keys,
  // Requests pile up at the database for more than three distinct keys.
  herd: (_, seen) =>
    !configAt(seen, 'redis')!.coalesce &&
    waitingAt(seen, 'postgres') > 0 &&
    new Set(jobsAt(seen, 'postgres').map(({ rank }) => rank)).size > 3,
  coalesce: (_, seen) => configAt(seen, 'redis')!.coalesce,
  'one-fetch': (_, seen) => configAt(seen, 'redis')!.coalesce,
  calm: (_, seen) => rateOf(seen, 'clients') === 140 && isAbout(needed(seen, 'postgres', 140), 0.7),
  slowed: (_, seen) => isSlower(seen, 'postgres', 4),
  trigger: (_, seen) =>
    isSlower(seen, 'postgres', 4) && [...seen.ledger.log.calls.values()].some(({ attempt }) => attempt > 1),
  storm: (_, seen) =>
    isSlower(seen, 'postgres', 1) &&
    waitingAt(seen, 'postgres') > 0 &&
    // The API is still working on calls that their clients have abandoned.
    jobsAt(seen, 'api').some(({ id }) => !seen.state.calls.has(id)),
  'no-retries': (_, seen) => linkAt(seen, 'clients>api').retries === 0 && needed(seen, 'postgres', 140) < 1,
  'one-in-ten': (_, { state }) =>
    state.config.nodes.some(({ steps }) =>
      steps.some(({ choices }) => choices.some((options) => options.some(({ share }) => isAbout(share, 0.1)))),
    ),
  'all-workers': (_, seen) => !isSlower(seen, 'reviews', 1) && waitingAt(seen, 'web') > 0,
  bulkhead: (_, seen) => linkAt(seen, 'web>reviews').inFlight === 4,
  'one-call': (_, seen) => {
    const { slowShare: share, slowTimeUs } = configAt(seen, 'index')!;
    return share === 0.01 && slowTimeUs === 1_000_000 && linkAt(seen, 'search>index').fanOut === 1;
  },
  'hundred-calls': (_, seen) => {
    const { fanOut } = linkAt(seen, 'search>index');
    return fanOut === 100 && Math.round(slowShare(fanOut, configAt(seen, 'index')!.slowShare) * 100) === 63;
  },
  'two-ways': (_, seen) => needed(seen, 'packing', 1) === needed(seen, 'packing later', 1),
  burst: (_, seen) =>
    nodeAt(seen, 'direct')!.surge === 10 && (answered(seen, 'packing', 1, ({ status }) => status === 503) ?? 0) > 0.5,
  later: (_, seen) =>
    jobsAt(seen, 'orders').length > 0 && (answered(seen, 'orders', 30, ({ status }) => status !== 200) ?? 0) === 0,
  'below-limit': (_, seen) => rateOf(seen, 'shoppers') === 20 && configAt(seen, 'stripe')!.limit === 30,
  'above-limit': (_, seen) =>
    rateOf(seen, 'shoppers') === 50 && (answered(seen, 'stripe', 3, ({ status }) => status === 429) ?? 0) > 0,
  'no-retries-429': (_, seen) =>
    linkAt(seen, 'checkout>stripe').retries === 0 &&
    [2, 10].some((seconds) => Math.abs((failing(seen, seconds) ?? 0) - 0.4) < 0.2),
  'below-again': (_, seen) => rateOf(seen, 'shoppers') < configAt(seen, 'stripe')!.limit,
  advice: (_, { state }) =>
    state.config.nodes.some(({ steps }) =>
      steps.some(({ choices }) => choices.some((options) => options.some(({ share }) => isAbout(share, 0.2)))),
    ),
  waiting: (_, seen) =>
    replicasAt(seen, 'advice').every(({ frozenSinceUs }) => frozenSinceUs !== null) &&
    linkAt(seen, 'web>advice').timeoutUs === 2_000_000,
  open: (_, seen) => isOpen('web', 'advice', seen) && linkAt(seen, 'web>advice').breaker === 5,
  closed: (_, seen) => !isOpen('web', 'advice', seen),
  'two-zones': (_, seen) =>
    isAbout(needed(seen, 'api', rateOf(seen, 'users')), 0.6) &&
    new Set(replicasAt(seen, 'api').map(({ zone }) => zone)).size === 2,
  'one-zone': (_, seen) =>
    replicasAt(seen, 'api').every(({ up, zone }) => up === (zone !== 'a')) && waitingAt(seen, 'api') > 0,
  'two-again': (_, seen) => replicasAt(seen, 'api').every(({ up }) => up),
};
