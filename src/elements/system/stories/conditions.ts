/** The condition under which each scenario caption is true, by key. The reader may have changed the planned run. */
import type { LinkConfig, NodeConfig } from '../../../models/system/config.ts';
import { capacityOf } from '../../../models/system/measures/capacity.ts';
import { diagnose } from '../../../models/system/diagnosis/diagnosis.ts';
import { cutShare, replicasOf, isReady } from '../../../models/system/requests/reach.ts';
import { linkReadouts, partFor, partReadouts, systemReadouts } from '../../../models/system/measures/readouts.ts';
import type { PartReadouts } from '../../../models/system/measures/readouts.ts';
import type { SystemState } from '../../../models/system/state.ts';
import { TimeWindow } from '../../../models/system/measures/window.ts';
import type { Effect } from '../../../models/system/verdicts/index.ts';
import { allOf } from '../../../story/text/choose-caption.ts';
import type { Key, SystemMoment } from '../system.types.ts';
import { isOwnSystem, systemOf } from '../description.ts';
import { partToCrash } from './intro.ts';
import { analysisAt, crashedParts } from '../outage.ts';
import { plannedFaults } from '../planned-faults.ts';
import { requestNotes } from './request-conditions.ts';

type Holds = (moment: SystemMoment) => boolean;

interface Part {
  readonly config: NodeConfig;
  readonly node: SystemState['nodes'][number];
  readonly read: PartReadouts;
}

/** Holds if the part exists and satisfies `is`. */
const part =
  (name: string, is: (part: Part) => boolean): Holds =>
  ({ state, nowUs }) => {
    const at = partFor(state, name);
    return (
      at >= 0 && is({ config: state.config.nodes[at]!, node: state.nodes[at]!, read: partReadouts(state, at, nowUs) })
    );
  };
const link =
  (id: string, is: (link: LinkConfig, seen: ReturnType<typeof linkReadouts>) => boolean): Holds =>
  ({ state, nowUs }) => {
    const at = state.config.links.findIndex((each) => each.id === id);
    return at >= 0 && is(state.config.links[at]!, linkReadouts(state, at, nowUs));
  };

const slowest = ({ node }: Part): number =>
  Math.max(1, ...node.replicas.filter(({ up }) => up).map(({ slow }) => slow));
/** A replica that is added later runs at full speed. */
const isSlowedFourfold = ({ node }: Part): boolean => node.replicas.every(({ slow }) => slow === 4);
const isWhole = ({ node }: Part): boolean =>
  node.replicas.every(({ up, frozenSinceUs }) => up && frozenSinceUs === null);
/** An unknown value passes. */
const isBetween = (value: number | null, low: number, high: number): boolean =>
  value === null || (value >= low && value <= high);
/** Holds if this fraction of requests makes the call. */
const isChosen =
  (id: string, wanted: number): Holds =>
  ({ state: { config } }) =>
    config.nodes.some(({ steps }) =>
      steps.some(({ choices }) =>
        choices.flat().some((each) => config.links[each.link]!.id === id && Math.abs(each.share - wanted) < 0.005),
      ),
    );
const asks =
  (name: string, rate: number, surge = 1): Holds =>
  (moment) =>
    part(name, ({ config, node }) => config.rate === rate && node.surge === surge)(moment);
const isWell = (each: Part): boolean => isWhole(each) && slowest(each) === 1;
/** Holds if `rate` requests per second would use `share` of all the part's workers. */
const sizedFor = (name: string, rate: number, share: number): Holds =>
  part(
    name,
    ({ config: { timeUs, workers, replicas } }) =>
      Math.abs((rate * timeUs) / 1_000_000 / workers / replicas - share) < 0.01,
  );
const keepsUp = (name: string): Holds => part(name, (each) => isWell(each) && !each.node.isOver);
const isOver = (name: string): Holds => part(name, ({ node }) => node.isOver);
const success =
  (low: number, high: number): Holds =>
  ({ state, nowUs }) =>
    isBetween(systemReadouts(state, nowUs).success, low, high);

/** Holds if the system's capacity exceeds `rate` requests per second. */
const canServe =
  (rate: number): Holds =>
  ({ state, nowUs }) =>
    (capacityOf(new TimeWindow(state, nowUs)).capacity ?? 0) > rate;

/** Holds if only the part of the default story is down, and its crash has one of these effects. */
const isCrashed =
  (...effects: readonly Effect[]): Holds =>
  (moment) => {
    const chosen = partToCrash(moment.settings);
    return (
      chosen !== undefined &&
      crashedParts(moment.state).includes(chosen.at) &&
      effects.includes(analysisAt(moment).verdictOn(chosen.at).effect)
    );
  };

const happened =
  (type: string): Holds =>
  ({ last }) =>
    Boolean(last?.(type));

/** Holds if the only requests are a hundred, which the database has no room for. */
const isCrowd = allOf(
  ({ state }) => state.outcomes.asked === 100,
  part('customers', ({ config }) => config.rate + config.users === 0),
  part('db', ({ config: { replicas, workers, queue } }) => replicas * (workers + queue) < 20),
);
const hasRejected = (count: number): Holds =>
  allOf(
    isCrowd,
    part('db', ({ node }) => node.meter.full > count),
  );
const isInStep = allOf(
  hasRejected(50),
  ({ state }) => state.open > 50,
  link(
    'customers>db',
    ({ retries, backoffJitter, backoffJitterUs, jitterUs }) =>
      retries > 0 && backoffJitter === 'none' && backoffJitterUs + jitterUs === 0,
  ),
);
const isJittered = allOf(
  hasRejected(50),
  link(
    'customers>db',
    ({ retries, backoffJitter, backoffUs }) => retries > 0 && backoffJitter === 'full' && backoffUs >= 1_000_000,
  ),
);
const timesOut: Holds = ({ state, nowUs }) => new TimeWindow(state, nowUs).link(0, 'expired') > 0;
const isRetrying = allOf(
  link('clients>api', ({ retries }, seen) => retries > 0 && seen.retries > 0),
  timesOut,
);
const isFastAgain = allOf(happened('fault.slow'), part('postgres', isWell));
const hasBudget = allOf(
  isFastAgain,
  link('clients>api', ({ budget }) => budget === 0.1),
  asks('clients', 140),
  canServe(170),
);
const coalesces = part('redis', ({ config }) => config.coalesce);
const hasSlowReviews = part('reviews', (each) => slowest(each) > 1);
const isAdviceFrozen = part('advice', ({ node }) => node.replicas.every(({ frozenSinceUs }) => frozenSinceUs !== null));
/** Holds if the open breaker has let a trial call through, which is still in flight or has failed. */
const hasTrial =
  (isInFlight: boolean): Holds =>
  ({ state: { config, links, calls } }) =>
    links.some(
      ({ circuit: { trial } }, at) =>
        config.links[at]!.id === 'web>advice' && trial !== null && calls.has(trial) === isInFlight,
    );
const keepsOrders = part(
  'orders',
  ({ node: { inside, meter } }) => inside > 0 && meter.refused + meter.failed + meter.lost === 0,
);
const hasLimit = part('stripe', ({ config }) => config.limit === 30);
const exceedsLimit = allOf(hasLimit, asks('shoppers', 20, 2.5));
const isAtLimit = allOf(
  exceedsLimit,
  link('checkout>stripe', (_, { refusals }) => refusals > 0),
  part('stripe', ({ read }) => isBetween(read.answeredPerSecond, 24, 36)),
);
/** Holds if two equal zones would each have this share of their workers busy. */
const zonesAt = (share: number): Holds =>
  allOf(
    asks('users', 240),
    sizedFor('api', 240, share),
    part('api', ({ config }) => config.zones.length === 2 && config.replicas % 2 === 0),
  );
const isZoneLost = part(
  'api',
  ({ config, node }) =>
    config.zones.length === 2 &&
    node.replicas.some(({ up }) => !up) &&
    node.replicas.some(({ up }) => up) &&
    node.replicas.every(({ up, zone }) => up !== (zone === 'a')),
);
const sheds = part('db', ({ config }) => config.shed === 'codel');
const isConsumerSlow = part('consumer', (each) => slowest(each) > 1);
const hasWindow = part('producer', ({ config, node }) => config.users === 5 && node.people === 5 && node.inside <= 5);
/** The window is full but for the request that the last answer has freed, and the consumer cannot run out of work. */
const isHeldBack: Holds = (moment) =>
  part('producer', ({ node, config: { thinkUs } }) => {
    const refillUs = 2 * moment.state.config.links[0]!.latencyUs + thinkUs;
    const hasBacklog = part('consumer', (each) => {
      const workers = each.config.workers * each.node.replicas.length;
      return each.node.waiting * each.config.timeUs * slowest(each) > refillUs * workers;
    });
    return node.inside >= 4 && hasBacklog(moment);
  })(moment);
const hasNoWindow = part('producer', ({ config, node }) => config.rate > 0 && node.surge === 1);

const notes: { readonly [name in Key<'note.'>]?: Holds } = {
  ...requestNotes,
  'keeps-up': allOf(
    keepsUp('consumer'),
    part('consumer', ({ node }) => node.waiting <= 5),
  ),
  'consumer-slow': isConsumerSlow,
  'sender-pauses': hasWindow,
  'sender-goes-on': hasNoWindow,
  'pushed-back': allOf(
    hasWindow,
    isHeldBack,
    isConsumerSlow,
    ({ state: { outcomes, open } }) => outcomes.answered + open === outcomes.asked,
  ),
  'not-pushed-back': allOf(
    hasNoWindow,
    isConsumerSlow,
    part('consumer', ({ node }) => node.waiting > 5),
  ),
  // After the first failure or overload, and beside any other finding, the status sentence speaks instead.
  'all-up': ({ state, nowUs }) =>
    state.breaches.size === 0 && diagnose(state, nowUs).every(({ key }) => ['steady', 'begins', 'quiet'].includes(key)),
  'crash-all': isCrashed('all'),
  'crash-some': isCrashed('some', 'all'),
  'crash-none': isCrashed('none'),
  'crash-unknown': isCrashed('unknown'),
  back: ({ state, settings, last }) => {
    const chosen = partToCrash(settings);
    const hasCrashed = chosen && last?.('fault.crash', ({ node }) => node === `${chosen.part.id}-1`);
    return Boolean(hasCrashed) && state.nodes.every((_, at) => replicasOf(state, at).every(isReady));
  },
  'piled-up': allOf(isOver('db'), timesOut),
  shedding: sheds,
  'not-shed': allOf(
    isOver('db'),
    timesOut,
    part('db', ({ config }) => config.shed !== 'codel'),
  ),
  shed: allOf(
    sheds,
    ({ state }) => state.monitor.parts.some(({ shed }) => shed > 0),
    part('db', ({ node }) => node.waiting < 30),
    success(0.9, 1),
  ),
  crowd: allOf(isCrowd, ({ state }) => state.open > 50),
  'no-room': hasRejected(50),
  'same-wait': isInStep,
  'random-wait': isJittered,
  wave: allOf(isInStep, ({ state }) => state.links[0]!.traffic.retries > 50),
  waves: allOf(isInStep, hasRejected(150)),
  room: allOf(
    isJittered,
    ({ state }) => state.outcomes.answered > 14,
    part('db', ({ node }) => node.meter.full < 90),
  ),
  'spread-out': isJittered,
  morning: allOf(
    asks('shoppers', 90),
    part('redis', ({ read }) => isBetween(read.hitShare, 0.6, 1)),
  ),
  lunch: allOf(
    asks('shoppers', 90, 3),
    part('shop', ({ read }) => (read.utilisation ?? 0) > 0.35),
  ),
  afternoon: allOf(
    asks('shoppers', 90),
    part('shop', (each) => isWell(each) && isBetween(each.read.utilisation, 0, 0.6)),
  ),
  warm: allOf(
    part('redis', ({ read }) => isBetween(read.hitShare, 0.95, 1)),
    part('postgres', ({ config, read }) => config.workers === 3 && isBetween(read.utilisation, 0, 0.7)),
  ),
  flushed: allOf(
    happened('system.flush'),
    part('redis', ({ read }) => isBetween(read.fill, 0, 0.95)),
  ),
  herd: allOf(
    happened('system.flush'),
    part('postgres', ({ node }) => node.isOver && node.waiting > 0),
    part('redis', ({ config }) => !config.coalesce),
  ),
  coalesce: coalesces,
  'one-fetch': allOf(happened('system.flush'), coalesces, success(1, 1)),
  calm: allOf(asks('clients', 140), sizedFor('postgres', 140, 0.7), keepsUp('postgres'), canServe(140)),
  slowed: part('postgres', isSlowedFourfold),
  trigger: allOf(part('postgres', isSlowedFourfold), isRetrying),
  'fast-again': allOf(isFastAgain, isOver('postgres')),
  storm: allOf(isFastAgain, isOver('postgres'), isRetrying),
  budget: hasBudget,
  recovered: allOf(hasBudget, success(0.99, 1)),
  'one-in-ten': isChosen('web>reviews', 0.1),
  'slow-calls': hasSlowReviews,
  'all-workers': allOf(
    hasSlowReviews,
    part('web', ({ node }) => node.waiting > 0),
    link('web>reviews', (_, { open }) => open > 4),
  ),
  bulkhead: allOf(
    hasSlowReviews,
    link('web>reviews', ({ inFlight }) => inFlight === 4),
    success(0.75, 1),
  ),
  'one-call': allOf(
    part('index', ({ config }) => config.slowShare === 0.01 && config.slowTimeUs === 1_000_000),
    link('search>index', ({ fanOut }) => fanOut === 1),
  ),
  'hundred-calls': allOf(
    part('index', ({ config }) => config.slowShare === 0.01),
    link('search>index', ({ fanOut }) => fanOut === 100),
  ),
  'two-ways': ({ state }) => {
    const [direct, later] = ['packing', 'packing later'].map((name) => state.config.nodes[partFor(state, name)]);
    return (
      direct !== undefined && (['workers', 'replicas', 'timeUs'] as const).every((key) => direct[key] === later?.[key])
    );
  },
  tenfold: asks('direct', 15, 10),
  burst: allOf(
    asks('direct', 15, 10),
    part('packing', ({ read }) => (read.refusedPerSecond ?? 0) > (read.arrivedPerSecond ?? 0) / 2),
  ),
  later: allOf(
    asks('patient', 15),
    keepsOrders,
    part('orders', ({ node }) => node.inside > 10),
    part('packing', ({ node }) => node.meter.full > 0),
  ),
  endless: allOf(asks('patient', 15, 10), keepsOrders, sizedFor('packing later', 40, 1)),
  'below-limit': allOf(hasLimit, asks('shoppers', 20)),
  'more-demand': exceedsLimit,
  'above-limit': allOf(
    isAtLimit,
    link('checkout>stripe', ({ retries }, seen) => retries > 0 && seen.retries > 0),
  ),
  'no-retries-429': allOf(isAtLimit, ({ state }) => state.config.links.every(({ retries }) => retries === 0)),
  advice: isChosen('web>advice', 0.2),
  waiting: allOf(
    isAdviceFrozen,
    link('web>advice', ({ timeoutUs }, { isOpen }) => timeoutUs < Infinity && !isOpen),
  ),
  'no-breaker': allOf(
    isAdviceFrozen,
    isOver('web'),
    link('web>advice', ({ breaker, inFlight }) => breaker + inFlight === 0),
  ),
  'breaker-added': allOf(
    link('web>advice', ({ breaker }) => breaker > 0),
    ({ settings }) => systemOf(settings).config.links.every(({ breaker }) => breaker === 0),
  ),
  open: link('web>advice', (_, { isOpen }) => isOpen),
  'half-open': hasTrial(true),
  'trial-failed': hasTrial(false),
  'two-zones': allOf(zonesAt(0.6), keepsUp('api')),
  'roomy-zones': allOf(zonesAt(0.3), keepsUp('api')),
  'zone-lost': isZoneLost,
  'one-zone': allOf(
    isZoneLost,
    zonesAt(0.6),
    part('api', ({ node }) => node.waiting > 0),
  ),
  headroom: allOf(isZoneLost, zonesAt(0.3)),
};

/** A caption assumes that nothing else is broken. If something is, the status sentence takes its place. */
function isAsPlanned({ state, nowUs, settings }: SystemMoment, planned: string | undefined): boolean {
  const { nodes, links } = state.config;
  const arePartsWell = nodes.every(
    ({ id, errors, replicas }, at) =>
      replicas > 0 &&
      (errors === 0 || planned === `${id} errors` || isOwnSystem(settings)) &&
      replicasOf(state, at).every(({ up, frozenSinceUs, slow }) => {
        const fault = !up ? 'down' : frozenSinceUs !== null ? 'frozen' : slow > 1 ? 'slow' : null;
        return fault === null || planned === `${id} ${fault}`;
      }),
  );
  return (
    arePartsWell &&
    links.every(
      ({ id, loss }, at) =>
        (loss === 0 || planned === `${id} loss` || isOwnSystem(settings)) && cutShare(state, at) === 0,
    ) &&
    diagnose(state, nowUs)[0]!.key !== 'limit'
  );
}

export const captions: { readonly [text: string]: Holds } = Object.fromEntries(
  Object.entries(notes).flatMap(([name, holds]) => {
    const planned = ({ settings }: SystemMoment) =>
      name.startsWith('crash-') ? `${partToCrash(settings)?.part.id} down` : plannedFaults.get(name);
    // The introduction has a second wording, for the author's own system.
    const keys = /^(?:all-up$|crash-|back$)/.test(name) ? [name, `simulated-${name}`] : [name];
    return keys.map((key) => [`system.note.${key}`, allOf(holds, (moment) => isAsPlanned(moment, planned(moment)))]);
  }),
);
