/** The system as its clients see it. Times are in ms, shares are 0–1, and null means that there is no data. */
import { callOrder, linksOf } from './demand.ts';
import { latencyOf, overdueAfterUs, overdueAges, sampleWindow } from './overdue.ts';
import type { SystemState } from '../state.ts';
import { share, sumOf, TimeWindow } from './window.ts';

export const clientsOf = ({ config }: SystemState): readonly number[] =>
  config.nodes.flatMap(({ kind }, at) => (kind === 'clients' ? [at] : []));

/** Attempts per call on a link. Uses finished calls, or started ones if none has finished. */
export function attemptsOn(window: TimeWindow, link: number): number | null {
  const made = window.traffic(link, 'calls') + window.traffic(link, 'held');
  return (
    share(window.link(link, 'attempts'), window.link(link, 'settled')) ??
    share(made, made - window.link(link, 'retried'))
  );
}

/** Retries multiply along a call path: four attempts at each of two levels are sixteen at the bottom. */
function amplification(window: TimeWindow, groups: readonly number[]): number | null {
  const { config } = window.state;
  const factors = config.nodes.map((_, at): number => (groups.includes(at) ? 1 : 0));
  let most = 0;
  for (const at of callOrder(config))
    for (const link of linksOf(config.nodes[at]!)) {
      const { to } = config.links[link]!;
      const hedged = window.link(link, 'hedged');
      const tried = attemptsOn(window, link);
      const attempts = tried && tried * (1 + (share(hedged, window.traffic(link, 'calls') - hedged) ?? 0));
      factors[to] = Math.max(factors[to]!, factors[at]! * (attempts ?? 1));
      if (attempts !== null) most = Math.max(most, factors[to]);
    }
  return most || null;
}

/**
 * The overdue requests that count against success: those that became overdue in the window. In a sustained outage,
 * earlier ones time out at the same rate, so counting both would count each request twice.
 */
function unanswered(recent: TimeWindow, at: number, ages: readonly number[]): number {
  if (ages.length === 0) return 0;
  const oldestUs = overdueAfterUs(recent, at) + recent.lengthUs;
  return Math.max(1, ages.filter((age) => age <= oldestUs).length - recent.part(at, 'timedOut'));
}

/** The combined readouts of these groups of clients. */
export function clientReadouts(recent: TimeWindow, groups: readonly number[]) {
  const { nodes, links } = recent.state.config;
  const overdue = groups.map((at) => ({ at, ages: overdueAges(recent, at) }));
  const ages = overdue.flatMap((group) => group.ages);
  const window = sampleWindow(recent, groups, ages.length);
  const asked = sumOf(groups, (at) => window.meter(at, 'arrived'));
  const answered = sumOf(groups, (at) => window.meter(at, 'answered'));
  const ended = sumOf(groups, (at) => window.part(at, 'timed'));
  const retried = sumOf(
    groups.flatMap((at) => linksOf(nodes[at]!)),
    (link) => (window.link(link, 'retried') + window.link(link, 'hedged')) / links[link]!.fanOut,
  );
  return {
    requestsPerSecond: window.perSecond(asked),
    /** Requests per second, plus the clients' retries and hedges. */
    offered: window.perSecond(asked + retried),
    /** Requests per second that succeeded while the client was still waiting. */
    goodput: window.perSecond(answered),
    /** Successful requests, as a share of those that ended or became overdue. */
    success: share(answered, ended + sumOf(overdue, (group) => unanswered(recent, group.at, group.ages))),
    overdue: ages.length,
    // These are lazy, because they are expensive and most callers do not need them.
    /** Latency including all retries. An overdue request counts with its current age. */
    get p50() {
      return latencyOf(window, groups, ages, 0.5);
    },
    get p99() {
      return latencyOf(window, groups, ages, 0.99);
    },
    /** Attempts per request on the call path with the most retries and hedges. */
    get attempts() {
      return amplification(window, groups);
    },
  };
}

/** The clients' calls that have failed, and whose retry is in backoff or in flight. */
export function retryingCalls({ config, links, calls, traffic }: SystemState): number {
  const isOwn = (link: number): boolean => config.nodes[config.links[link]!.from]!.kind === 'clients';
  // A link also counts each hedged pair once.
  const paired = [...(traffic?.twins.keys() ?? [])].filter((id) => isOwn(calls.get(id)!.link)).length;
  return sumOf([...links.keys()].filter(isOwn), (link) => links[link]!.retrying) - paired / 2;
}

/** Whether more calls are being retried than requests have ended, so that `success` describes only a lucky few. */
export function isMostlyRetrying(recent: TimeWindow): boolean {
  const groups = clientsOf(recent.state);
  const window = sampleWindow(recent, groups, 0);
  return retryingCalls(recent.state) > sumOf(groups, (at) => window.part(at, 'timed'));
}

export function systemReadouts(state: SystemState, nowUs: number) {
  const { asked, answered, refused, failed, timedOut } = state.outcomes;
  const waiting = sumOf(state.nodes, (node) => node.waiting);
  const totals = {
    waiting,
    asked,
    answered,
    refused,
    failed,
    timedOut,
    dropped: state.monitor.dropped,
    ...state.counters,
  };
  return Object.assign(clientReadouts(new TimeWindow(state, nowUs), clientsOf(state)), totals);
}

export type SystemReadouts = Readonly<ReturnType<typeof systemReadouts>>;
