/** The condition under which each scenario caption is true, by key. The reader may have changed the planned run. */
import type { LinkConfig, NodeConfig } from '../../models/system/config.ts';
import { capacityOf } from '../../models/system/measures/capacity.ts';
import { diagnose } from '../../models/system/diagnosis/diagnosis.ts';
import { cutShare, replicasOf, isReady } from '../../models/system/requests/reach.ts';
import { linkReadouts, partFor, partReadouts, systemReadouts } from '../../models/system/measures/readouts.ts';
import type { PartReadouts } from '../../models/system/measures/readouts.ts';
import type { SystemState } from '../../models/system/state.ts';
import { TimeWindow } from '../../models/system/measures/window.ts';
import type { Effect } from '../../models/system/verdicts/index.ts';
import type { Key, SystemMoment } from './system.types.ts';
import { isOwnSystem } from './description.ts';
import { partToCrash } from './intro.ts';
import { analysisAt, crashedParts } from './outage.ts';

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
const all =
  (...holds: readonly Holds[]): Holds =>
  (moment) =>
    holds.every((hold) => hold(moment));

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
/** Holds if the part is healthy and `rate` requests per second would use `share` of its workers. */
const loaded = (name: string, rate: number, share: number): Holds =>
  part(name, (each) => {
    const { timeUs, workers, replicas } = each.config;
    const load = (rate * timeUs) / 1_000_000 / workers / replicas;
    return isWell(each) && !each.node.isOver && Math.abs(load - share) < 0.01;
  });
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

/** Holds if only the part of the default story is down, and its crash has this effect. */
const isCrashed =
  (effect: Effect): Holds =>
  (moment) => {
    const chosen = partToCrash(moment.settings);
    return (
      chosen !== undefined &&
      crashedParts(moment.state).includes(chosen.at) &&
      analysisAt(moment).verdictOn(chosen.at).effect === effect
    );
  };

/** Holds while a hundred requests, which the database has no room for, retry in step. */
const isHerd = all(
  ({ state }) => state.outcomes.asked === 100 && state.open > 50,
  part('db', ({ config: { replicas, workers, queue } }) => replicas * (workers + queue) < 20),
  link(
    'customers>db',
    ({ retries, backoffJitter, backoffJitterUs, jitterUs }) =>
      retries > 0 && backoffJitter === 'none' && backoffJitterUs + jitterUs === 0,
  ),
);
const isRejectedHerd = all(
  isHerd,
  part('db', ({ node }) => node.meter.full > 50),
);
const sheds = part('db', ({ config }) => config.shed === 'codel');

const notes: { readonly [name in Key<'note.'>]?: Holds } = {
  'all-up': ({ state, nowUs }) => ['steady', 'begins', 'quiet'].includes(diagnose(state, nowUs)[0]!.key),
  'crash-all': isCrashed('all'),
  'crash-some': isCrashed('some'),
  'crash-none': isCrashed('none'),
  back: ({ state, settings, last }) => {
    const chosen = partToCrash(settings);
    const hasCrashed = chosen && last?.('fault.crash', ({ node }) => node === `${chosen.part.id}-1`);
    return Boolean(hasCrashed) && state.nodes.every((_, at) => replicasOf(state, at).every(isReady));
  },
  'piled-up': all(isOver('db'), ({ state, nowUs }) => new TimeWindow(state, nowUs).link(0, 'expired') > 0),
  shedding: sheds,
  shed: all(
    sheds,
    part('db', ({ node }) => node.waiting < 30),
    success(0.9, 1),
  ),
  crowd: isHerd,
  'same-wait': isRejectedHerd,
  wave: isRejectedHerd,
  morning: all(
    asks('shoppers', 90),
    part('redis', ({ read }) => isBetween(read.hitShare, 0.6, 1)),
  ),
  lunch: all(
    asks('shoppers', 90, 3),
    part('shop', ({ read }) => (read.utilisation ?? 0) > 0.35),
  ),
  afternoon: all(
    asks('shoppers', 90),
    part('shop', (each) => isWell(each) && isBetween(each.read.utilisation, 0, 0.6)),
  ),
  warm: all(
    part('redis', ({ read }) => isBetween(read.hitShare, 0.95, 1)),
    part('postgres', ({ config, read }) => config.workers === 3 && isBetween(read.utilisation, 0, 0.7)),
  ),
  flushed: part('redis', ({ read, config }) => !config.coalesce && isBetween(read.fill, 0, 0.95)),
  herd: all(
    part('postgres', ({ node }) => node.isOver && node.waiting > 0),
    part('redis', ({ config }) => !config.coalesce),
  ),
  coalesce: part('redis', ({ config }) => config.coalesce),
  'one-fetch': all(
    part('redis', ({ config }) => config.coalesce),
    success(0.99, 1),
  ),
  calm: all(asks('clients', 140), loaded('postgres', 140, 0.7), canServe(140)),
  slowed: part('postgres', isSlowedFourfold),
  trigger: all(
    part('postgres', isSlowedFourfold),
    link('clients>api', (_, { retries }) => retries > 0),
  ),
  storm: all(
    isOver('postgres'),
    part('postgres', isWell),
    link('clients>api', ({ retries }, seen) => retries > 0 && seen.retries > 0),
  ),
  'no-retries': all(
    link('clients>api', ({ retries }) => retries === 0),
    asks('clients', 140),
    canServe(140),
    // Either the backlog is still draining, or requests succeed again.
    (moment) => isOver('postgres')(moment) || success(0.5, 1)(moment),
  ),
  'one-in-ten': isChosen('web>reviews', 0.1),
  'all-workers': all(
    part('reviews', (each) => slowest(each) > 1),
    part('web', ({ node }) => node.waiting > 0),
    link('web>reviews', (_, { open }) => open > 4),
  ),
  bulkhead: link('web>reviews', ({ inFlight }) => inFlight === 4),
  'one-call': all(
    part('index', ({ config }) => config.slowShare === 0.01 && config.slowTimeUs === 1_000_000),
    link('search>index', ({ fanOut }) => fanOut === 1),
  ),
  'hundred-calls': all(
    part('index', ({ config }) => config.slowShare === 0.01),
    link('search>index', ({ fanOut }) => fanOut === 100),
  ),
  'two-ways': ({ state }) => {
    const [direct, later] = ['packing', 'packing later'].map((name) => state.config.nodes[partFor(state, name)]);
    return direct !== undefined && direct.workers === later?.workers && direct.replicas === later.replicas;
  },
  burst: all(
    asks('direct', 15, 10),
    part('packing', ({ read }) => (read.refusedPerSecond ?? 0) > (read.arrivedPerSecond ?? 0) / 2),
  ),
  later: part('orders', ({ node }) => node.inside > 0 && node.meter.refused + node.meter.failed === 0),
  'below-limit': all(
    asks('shoppers', 20),
    part('stripe', ({ config }) => config.limit === 30),
  ),
  'above-limit': all(
    asks('shoppers', 20, 2.5),
    link('checkout>stripe', ({ retries }, seen) => retries > 0 && seen.refusals > 0),
  ),
  'no-retries-429': all(
    asks('shoppers', 20, 2.5),
    link('checkout>stripe', ({ retries }) => retries === 0),
    part('stripe', ({ read }) => isBetween(read.answeredPerSecond, 24, 36)),
  ),
  'below-again': all(
    asks('shoppers', 20),
    part('stripe', ({ config }) => config.limit > 20),
  ),
  advice: isChosen('web>advice', 0.2),
  waiting: all(
    part('advice', ({ node }) => node.replicas.every(({ frozenSinceUs }) => frozenSinceUs !== null)),
    link('web>advice', ({ timeoutUs }, { isOpen }) => timeoutUs === 2_000_000 && !isOpen),
  ),
  open: link('web>advice', ({ breaker }, { isOpen }) => breaker === 5 && isOpen),
  closed: all(
    part('advice', isWhole),
    link('web>advice', ({ breaker }, { isOpen }) => breaker > 0 && !isOpen),
  ),
  'two-zones': all(asks('users', 240), loaded('api', 240, 0.6)),
  'one-zone': all(
    asks('users', 240),
    part('api', ({ node }) => node.replicas.every(({ up, zone }) => up !== (zone === 'a')) && node.waiting > 0),
  ),
  'two-again': all(asks('users', 240), canServe(240)),
};

/** The fault that each caption expects, as a part and its condition. */
const plannedFaults: { readonly [name: string]: string } = {
  slowed: 'postgres slow',
  trigger: 'postgres slow',
  'all-workers': 'reviews slow',
  bulkhead: 'reviews slow',
  waiting: 'advice frozen',
  open: 'advice frozen',
  'one-zone': 'api down',
};

/** A caption assumes that nothing else is broken. If something is, the status sentence takes its place. */
function isAsPlanned({ state, nowUs, settings }: SystemMoment, planned: string | undefined): boolean {
  const { nodes, links } = state.config;
  const arePartsWell = nodes.every(
    ({ id, errors }, at) =>
      (errors === 0 || isOwnSystem(settings)) &&
      replicasOf(state, at).every(({ up, frozenSinceUs, slow }) => {
        const fault = !up ? 'down' : frozenSinceUs !== null ? 'frozen' : slow > 1 ? 'slow' : null;
        return fault === null || planned === `${id} ${fault}`;
      }),
  );
  return (
    arePartsWell &&
    links.every(({ loss }, at) => (loss === 0 || isOwnSystem(settings)) && cutShare(state, at) === 0) &&
    diagnose(state, nowUs)[0]!.key !== 'limit'
  );
}

export const captions: { readonly [text: string]: Holds } = Object.fromEntries(
  Object.entries(notes).map(([name, holds]) => [
    `system.note.${name}`,
    all(holds, (moment) =>
      isAsPlanned(
        moment,
        name.startsWith('crash-') ? `${partToCrash(moment.settings)?.part.id} down` : plannedFaults[name],
      ),
    ),
  ]),
);
