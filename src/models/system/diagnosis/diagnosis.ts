/** What is happening to a system and why, as a list of findings: the headline first, then its explanation. */
import { blockingChain, blockingLink } from './blocking.ts';
import { calleeOutage, delayOn, failuresIn, frozenReplicas, outageOn, overloadCause, stragglers } from './causes.ts';
import type { Failure } from './causes.ts';
import { backlogFinding, staleReads, starvedStore, undelivered, worstBacklog } from './messages.ts';
import { holdsWorker } from '../config.ts';
import type { Step } from '../config.ts';
import { awaitedParts, linksOf } from '../measures/demand.ts';
import { isReplaced } from '../requests/failover.ts';
import { withFleetCauses } from '../fleet/findings.ts';
import { clientReadouts, clientsOf, isMostlyRetrying } from '../measures/headline.ts';
import type { Limit } from '../limits.ts';
import { limits } from '../limits.ts';
import { overdueAges, sampleWindow } from '../measures/overdue.ts';
import { isOverloaded } from '../measures/rates.ts';
import type { SystemState } from '../state.ts';
import { withTrafficCauses } from '../traffic/findings.ts';
import { highest, sumOf, TimeWindow } from '../measures/window.ts';
import { withFaults } from './faults.ts';
import type { DetailedKey, Finding, FindingKey } from './finding.ts';

type Diagnosis = readonly Finding[];
/** `lately` is at least as long as `recent`. Failures count over it, so that rare ones are one lasting situation. */
type Check = (recent: TimeWindow, lately: TimeWindow) => Diagnosis | undefined;

const withDetail = (finding: Finding<DetailedKey>): Diagnosis => [finding, { ...finding, key: `${finding.key}-rest` }];
const present = (...findings: readonly (Finding | undefined)[]): Diagnosis =>
  findings.filter((finding) => finding !== undefined);

const limitKeys: Readonly<Record<Limit, FindingKey>> = {
  fanOutLimit: 'limit-fan-out',
  messageLimit: 'limit-messages',
  requestLimit: 'limit-requests',
  paceLimit: 'limit-pace',
};

function reached(window: TimeWindow, limit: Limit): Finding | undefined {
  const at = highest(window.state.nodes.keys(), (part) => window.part(part, limit));
  return at === undefined
    ? undefined
    : { key: limitKeys[limit], parts: { name: at }, values: { limit: limits[limit] } };
}

/** No other finding is reliable while the simulator is dropping requests. */
const simulatorLimit: Check = (recent) => {
  const window = sampleWindow(recent, clientsOf(recent.state), 0);
  const found = reached(window, 'fanOutLimit') ?? reached(window, 'messageLimit') ?? reached(window, 'requestLimit');
  return found && [{ key: 'limit' }, found];
};

/** The links that a part's workers wait on. */
const chainFrom = (recent: TimeWindow, at: number): readonly number[] =>
  holdsWorker(recent.state.config.nodes[at]!.kind) ? blockingChain(recent, blockingLink(recent, at)) : [];

/**
 * Follows blocking from the largest backlog, preferably one that clients wait for, to the deepest overloaded part.
 * Returns it and the links that it waits on.
 */
function rootPile(recent: TimeWindow): { readonly at: number; readonly chain: readonly number[] } | undefined {
  const { state, nowUs } = recent;
  const isPile = (at: number): boolean => isOverloaded(state, at, nowUs);
  const largestOf = (parts: Iterable<number>): number | undefined =>
    highest(parts, (part) => (isPile(part) ? state.nodes[part]!.waiting : 0));
  let at = largestOf(awaitedParts(state.config)) ?? largestOf(state.nodes.keys());
  while (at !== undefined) {
    const chain = chainFrom(recent, at);
    const deeper = chain.map((link) => state.config.links[link]!.to).find(isPile);
    if (deeper === undefined) return { at, chain };
    at = deeper;
  }
  return undefined;
}

/** The part at the end of a chain, and the deepest fault along it. An outage ends the chain. */
function endOf(
  window: TimeWindow,
  chain: readonly number[],
): { readonly callee: number; readonly fault: Finding | undefined } {
  const link =
    chain.find((each) => outageOn(window, each)) ??
    chain.filter((each) => delayOn(window, each)).at(-1) ??
    chain.at(-1)!;
  return { callee: window.state.config.links[link]!.to, fault: delayOn(window, link) };
}

/** The fault or the part that a part mostly waits for, if any. */
function blockerOf(window: TimeWindow, at: number): Finding | undefined {
  const chain = blockingChain(window, blockingLink(window, at));
  if (chain.length === 0) return undefined;
  const { callee, fault } = endOf(window, chain);
  return fault ?? { key: 'waits-for', parts: { name: at, callee } };
}

/** What reduces a part's capacity or adds to its load. The chain has the links that it waits on. */
function loadCauses(recent: TimeWindow, at: number, chain = chainFrom(recent, at)): Diagnosis {
  const own = overloadCause(recent, at);
  if (chain.length === 0) return [own ?? { key: 'over-many' }];
  const { callee, fault } = endOf(recent, chain);
  return present(fault ? undefined : own, { key: 'over-held', parts: { name: at, callee } }, fault);
}

const overload: Check = (recent, lately) => {
  const pile = rootPile(recent);
  if (pile === undefined) return undefined;
  const { at, chain } = pile;
  // A short queue fills and empties all the time, but it keeps rejecting requests.
  const key = lately.meter(at, 'full') > 0 ? 'rejects' : 'over';
  return [{ key, parts: { name: at } }, ...loadCauses(recent, at, chain)];
};

/** The part that takes over from a cache-aside cache that is gone, if it can be reached and is getting the calls. */
function storeBehind(recent: TimeWindow, lookup: number): number | undefined {
  const { nodes, links } = recent.state.config;
  const linksWhen = (when: Step['when']): number[] =>
    nodes[links[lookup]!.from]!.steps.flatMap((step) =>
      step.when === when ? step.choices.flat().map(({ link }) => link) : [],
    );
  // Another cache may still answer the lookups.
  if (!links[lookup]!.isBeside || !linksWhen('lookup').every((link) => outageOn(recent, link))) return undefined;

  const fetch = highest(linksWhen('miss'), (link) => (outageOn(recent, link) ? 0 : recent.traffic(link, 'calls')));
  return fetch === undefined ? undefined : links[fetch]!.to;
}

/** The outage that affects the most calls on these links. */
function worstOutage(recent: TimeWindow, links: readonly number[]): Diagnosis | undefined {
  const { state } = recent;
  const calls = (link: number): number =>
    recent.traffic(link, 'calls') + recent.traffic(link, 'held') + state.links[link]!.open;
  const link = highest(links, (each) => (outageOn(recent, each) ? 1 + calls(each) : 0));
  if (link === undefined) return undefined;
  const outage = outageOn(recent, link)!;
  const isGone = ['down', 'unready'].includes(outage.key);
  if (isGone && state.config.links[link]!.kind === 'optional') return [outage, { ...outage, key: 'not-required' }];
  if (state.config.links[link]!.outbox) return [outage];
  if (isReplaced(state, link, recent.nowUs)) return [outage, { ...outage, key: 'replaced' }];
  const callee = isGone ? storeBehind(recent, link) : undefined;
  if (callee !== undefined) return [outage, { key: 'bypassed', parts: { ...outage.parts, callee } }];
  // A queue does not call a consumer that is down, so its backlog is the better explanation.
  if (state.config.nodes[state.config.links[link]!.from]!.kind === 'queue') return [outage];
  if (outage.key === 'open') return present(...withDetail(outage), calleeOutage(recent, link));
  const pile = rootPile(recent);
  // `withFleetCauses` explains why no replica is ready.
  if (pile === undefined || !pile.chain.includes(link)) return outage.key === 'unready' ? [outage] : withDetail(outage);
  const parts = { name: pile.at, callee: state.config.links[link]!.to };
  return [outage, { key: 'over', parts }, { key: 'over-held', parts }];
}

/** An outage of a hard dependency of the clients. */
const criticalOutage: Check = (recent) => {
  const { state, nowUs } = recent;
  const { nodes, links } = state.config;
  // A crashed cache or optional callee is bypassed immediately, but callers wait for one that is frozen or cut off.
  const failsFast = (link: number): boolean => ['down', 'unready', 'open'].includes(outageOn(recent, link)?.key ?? '');
  const critical: number[] = [];
  const required = new Set(clientsOf(state));
  for (const at of required)
    for (const link of nodes[at]!.kind === 'queue' ? [] : linksOf(nodes[at]!)) {
      const { to, kind, isBeside, outbox } = links[link]!;
      if (outbox || isReplaced(state, link, nowUs) || ((isBeside || kind === 'optional') && failsFast(link))) continue;
      critical.push(link);
      if (kind !== 'optional') required.add(to);
    }
  return worstOutage(recent, critical);
};

const otherOutage: Check = (recent) => {
  const { config } = recent.state;
  const frozen = config.nodes.map((_, at) => frozenReplicas(recent, at)).find(Boolean);
  const oneWay = config.nodes
    .flatMap(({ sends = [] }) => sends.flat())
    .map(({ link }) => outageOn(recent, link))
    .find(Boolean);
  return (
    worstOutage(recent, config.nodes.flatMap(linksOf)) ??
    (oneWay && [oneWay, { ...oneWay, key: 'not-awaited' }]) ??
    (frozen && [frozen])
  );
};

/** Client requests that ended in an error or a rejection, as opposed to a timeout. */
const failedFast = (recent: TimeWindow): number =>
  sumOf(
    clientsOf(recent.state),
    (at) => recent.meter(at, 'failed') + recent.meter(at, 'refused') - recent.part(at, 'timedOut'),
  );

function rejection(recent: TimeWindow, { at, finding, count }: Failure, lately: TimeWindow): Diagnosis | undefined {
  const { key } = finding;
  // A few rejections must not displace the headline of an outage that has another cause.
  if (key === 'errors' || failedFast(lately) > 4 * count) return undefined;
  if (key === 'rejects') return [finding, ...loadCauses(recent, at)];
  // A bulkhead overflows instead of building a backlog, often because of a downstream fault.
  return present(
    ...(key === 'shed' && lately.part(at, 'shed') === 0 ? [finding] : withDetail({ ...finding, key })),
    ['limited', 'throttled'].includes(key) ? undefined : blockerOf(recent, at),
  );
}

const rejections: Check = (recent, lately) => {
  const worst = highest(failuresIn(lately), ({ count, share }) => (share >= 0.015 ? count : 0));
  return worst && rejection(recent, worst, lately);
};

const overdue: Check = (recent) => {
  const { state } = recent;
  const groups = clientsOf(state);
  const worst = highest(groups, (at) => overdueAges(recent, at).length);
  if (worst === undefined) return undefined;
  const { overdue: count } = clientReadouts(recent, groups);
  if (failedFast(recent) > 4 * count) return undefined;
  const headline: Finding = { key: 'overdue' };
  // The oldest request shows where they are stuck, even if most of the traffic goes elsewhere.
  let id = [...state.monitor.open].find((each) => state.jobs.get(each)!.node === worst);
  const chain: number[] = [];
  for (const call of state.calls.values()) {
    if (call.by !== id) continue;
    chain.push(call.link);
    id = call.id;
    if (state.jobs.get(id)?.early === true) break;
  }
  const job = state.jobs.get(id!);
  if (job !== undefined && !job.early && job.phase !== 'working')
    chain.push(...blockingChain(recent, blockingLink(recent, job.node)));
  if (chain.length === 0) return [headline];
  const { callee, fault } = endOf(recent, chain);
  return present(headline, { key: 'overdue-rest', parts: { callee } }, fault);
};

/** The failures that clients have seen in a window, with their most frequent origin. */
function failureCause(recent: TimeWindow, window: TimeWindow): Diagnosis {
  const { config } = window.state;
  const awaited = awaitedParts(config);
  const failure = highest(failuresIn(window), ({ at, count }) => (awaited.has(at) ? count : 0));
  const link = highest(config.links.keys(), (each) => {
    const { from, isBeside, kind } = config.links[each]!;
    const reachesClients = awaited.has(from) && !kind && !isBeside && config.nodes[from]!.kind !== 'queue';
    return reachesClients ? window.link(each, 'expired') - (failure?.count ?? 0) : 0;
  });
  if (link === undefined)
    return failure
      ? (rejection(recent, failure, window) ?? [{ key: 'failing' }, failure.finding])
      : withDetail({ key: 'failing' });
  const { from, to } = config.links[link]!;
  const { callee, fault } = endOf(window, blockingChain(window, link));
  const held: Finding | undefined = callee === to ? undefined : { key: 'waits-for', parts: { name: to, callee } };
  return present({ key: 'failing' }, { key: 'timeouts', parts: { from, name: to } }, fault ?? held);
}

const failures: Check = (recent, lately) => {
  const groups = clientsOf(recent.state);
  const hasFailed = groups.some((at) => lately.meter(at, 'failed') + lately.meter(at, 'refused') > 0);
  if (!hasFailed && (clientReadouts(recent, groups).success ?? 1) === 1) return undefined;
  const sampled = sampleWindow(recent, groups, 0);
  return failureCause(recent, sampled.lengthUs > lately.lengthUs ? sampled : lately);
};

const retrying: Check = (recent) =>
  isMostlyRetrying(recent)
    ? present({ key: 'retrying-calls' }, highest(failuresIn(recent), ({ count }) => count)?.finding)
    : undefined;

const silence: Check = (recent) => {
  const { open, outcomes, config, nodes } = recent.state;
  if (clientReadouts(recent, clientsOf(recent.state)).success !== null) return undefined;
  const isSending = config.nodes.some(({ rate, users }, at) => (rate + users) * nodes[at]!.surge > 0);
  if (open === 0) return [{ key: isSending ? 'quiet' : 'idle' }];
  return [{ key: open === outcomes.asked ? 'begins' : 'hanging' }];
};

const backlog: Check = (recent) => {
  const worst = worstBacklog(recent);
  if (worst === undefined) return undefined;
  const { at, link } = worst;
  return present(
    backlogFinding(at),
    delayOn(recent, link) ?? blockerOf(recent, recent.state.config.links[link]!.to),
    starvedStore(recent, link),
  );
};

const lostMessages: Check = (recent) => {
  const lost = undelivered(recent.state, recent);
  return lost && present(lost, highest(failuresIn(recent), ({ count }) => count)?.finding);
};

/** Appends findings about backlogs, lost messages and stale reads, so that the headline does not hide them. */
function withMessages(recent: TimeWindow, found: Diagnosis): Diagnosis {
  if (found[0]!.key === 'limit') return found;
  const worst = worstBacklog(recent);
  const added = present(
    worst && backlogFinding(worst.at),
    undelivered(recent.state) ?? (worst && starvedStore(recent, worst.link)),
    staleReads(recent.state),
  );
  return [...found, ...added.filter(({ key }) => !found.some((each) => each.key === key))];
}

/** A few slow calls delay most requests if each request makes many of them. */
function slowTail(recent: TimeWindow): Diagnosis | undefined {
  const { nodes, links } = recent.state.config;
  const slow = nodes.map((_, at) => stragglers(recent.long, at)).find(Boolean);
  const link = links.find(({ to, fanOut, kind }) => to === slow?.parts!['name'] && fanOut > 1 && !kind);
  const fanOut: Finding | undefined = link && {
    key: 'steady-fan-out',
    parts: { from: link.from, name: link.to },
    values: { count: link.fanOut },
  };
  return slow && present(slow, fanOut);
}

/** Clients get their answers, but retries, queues and spare workers can hide a fault from them. */
function steady(recent: TimeWindow, lately: TimeWindow): Diagnosis {
  const delays = recent.state.config.links.map((_, link) => delayOn(recent, link));
  const hidden =
    delays.find((delay) => delay?.key === 'slowed' || delay?.key === 'lossy') ??
    highest(failuresIn(lately), ({ count }) => count)?.finding;
  return [{ key: 'steady' }, ...(hidden ? [hidden] : (slowTail(recent) ?? []))];
}

/** The first check that finds something wins. */
const checks = [
  simulatorLimit,
  criticalOutage,
  overload,
  rejections,
  overdue,
  failures,
  otherOutage,
  backlog,
  lostMessages,
  silence,
  retrying,
];

/** The time that requests in progress get to finish after a change. */
const settlingUs = 2_000_000;

/** @param changedUs - When the system last changed or recovered. Earlier failures say nothing about the present. */
export function diagnose(state: SystemState, nowUs: number, changedUs = nowUs): Diagnosis {
  const recent = new TimeWindow(state, nowUs);
  const lately = new TimeWindow(state, nowUs, Math.max(recent.lengthUs, nowUs - changedUs - settlingUs));
  const found = checks.reduce<Diagnosis | undefined>((first, check) => first ?? check(recent, lately), undefined);
  const explained = withFaults(recent, withFleetCauses(recent, found ?? steady(recent, lately)));
  return present(...withMessages(recent, withTrafficCauses(recent, explained)), reached(recent, 'paceLimit'));
}
