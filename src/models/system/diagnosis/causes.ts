/** The causes that a diagnosis can report, each with its detection logic. */
import { lengthOf } from '../requests/fifo.ts';
import { isSharded } from '../fleet/shards.ts';
import { attemptsOn } from '../measures/headline.ts';
import { hotReplica, partLoad } from '../measures/rates.ts';
import { cutShare, isFrozen, isInRotation, isReady, isStarting, replicasOf } from '../requests/reach.ts';
import type { TimeWindow } from '../measures/window.ts';
import { highest, sumOf } from '../measures/window.ts';
import type { DetailedKey, Finding } from './finding.ts';

/** A cause of failures, with the number of recent calls that it affected. */
export interface Failure {
  readonly count: number;
  /** The same, as a share of all calls there. */
  readonly share: number;
  /** The part that made or failed the calls. */
  readonly at: number;
  readonly finding: Finding<DetailedKey> | Finding<'errors' | 'rejects'>;
}

type Outage = Finding<DetailedKey> | Finding<'unready'>;

/** Rounds to a whole number, or to one decimal below 10. Never rounds a positive value to 0. */
export const rounded = (value: number): number =>
  value < 0.1 ? Number(value.toPrecision(1)) : value < 10 ? Math.round(value * 10) / 10 : Math.round(value);

/** A whole percentage, with decimals near 0% and 100%, where rounding would mislead. */
export function percent(share: number): number {
  if (!(share > 0) || share >= 1) return share >= 1 ? 100 : 0;
  const rest = 100 * Math.min(share, 1 - share);
  if (rest >= 0.95) return Math.round(share * 100);
  const shown = Math.max(0.01, Math.round(rest * 100) / 100);
  return share < 0.5 ? shown : Math.round(10_000 - 100 * shown) / 100;
}

/** Why no call on a link can succeed. */
export function outageOn(window: TimeWindow, link: number): Outage | undefined {
  const { from, to } = window.state.config.links[link]!;
  const isOpen = window.state.links[link]!.circuit.openUntilUs !== null;
  return isOpen ? { key: 'open', parts: { from, name: to } } : calleeOutage(window, link);
}

/** Like `outageOn`, but ignores the caller's circuit breaker. */
export function calleeOutage({ state }: TimeWindow, link: number): Outage | undefined {
  const { from, to } = state.config.links[link]!;
  const parts = { from, name: to };
  const up = replicasOf(state, to).filter((replica) => replica.up);
  if (!up.some(isReady))
    return { key: up.length > 0 || replicasOf(state, to).some(isStarting) ? 'unready' : 'down', parts };
  if (cutShare(state, link) === 1) return { key: 'cut', parts };
  return up.every(isFrozen) ? { key: 'frozen', parts } : undefined;
}

export function frozenReplicas({ state }: TimeWindow, at: number): Finding | undefined {
  const replicas = replicasOf(state, at);
  const count = replicas.filter(isFrozen).length;
  return count === 0
    ? undefined
    : { key: 'frozen-part', parts: { name: at }, values: { count, replicas: replicas.length } };
}

/** Reports a part where a fraction of the calls take much longer than the rest. */
export function stragglers(window: TimeWindow, at: number): Finding | undefined {
  const { kind, slowShare, slowTimeUs, timeUs } = window.state.config.nodes[at]!;
  return kind !== 'clients' && slowShare > 0 && slowTimeUs > timeUs && window.meter(at, 'started') > 0
    ? { key: 'steady-stragglers', parts: { name: at }, values: { percent: percent(slowShare) } }
    : undefined;
}

/** The fault that makes calls on a link hang or run slowly, if any. */
export function delayOn(window: TimeWindow, link: number): Finding | undefined {
  const { state } = window;
  const { from, to, loss } = state.config.links[link]!;
  const parts = { from, name: to };
  const stopped = outageOn(window, link) ?? frozenReplicas(window, to);
  if (stopped) return stopped;
  const factor = Math.max(...replicasOf(state, to).map(({ up, slow }) => (up ? slow : 1)));
  if (factor > 1) return { key: 'slowed', parts, values: { factor: rounded(factor) } };
  if (cutShare(state, link) > 0) return { key: 'cut-part', parts };
  return loss > 0 ? { key: 'lossy', parts, values: { percent: percent(loss) } } : undefined;
}

/** Lists rejections and errors at their origin. Parts that only propagate them are omitted. */
export function failuresIn(window: TimeWindow): readonly Failure[] {
  const { nodes, links } = window.state.config;
  const throttled = links.map(({ from, to, limit = 0 }, link): Failure => {
    const count = limit > 0 ? window.link(link, 'throttled') : 0;
    const finding = { key: 'throttled', parts: { from, name: to }, values: { limit } } as const;
    return { count, share: count / window.traffic(link, 'calls'), at: to, finding };
  });
  const atParts = nodes.flatMap(({ limit }, at) => {
    const failure = (key: Failure['finding']['key'], count: number): Failure => {
      const finding = { key, parts: { name: at }, values: { limit } };
      return { count, share: count / window.part(at, 'responses'), at, finding };
    };
    const byLinks = sumOf(throttled, (each) => (each.at === at ? each.count : 0));
    return [
      failure('limited', limit > 0 ? window.part(at, 'limited') - byLinks : 0),
      failure('shed', window.part(at, 'shed') + window.part(at, 'displaced')),
      failure('rejects', window.meter(at, 'full')),
      failure('errors', window.part(at, 'errors')),
    ];
  });
  const onLinks = links.map(({ from, to, inFlight }, link): Failure => {
    const count = inFlight > 0 ? window.link(link, 'capped') : 0;
    const finding = { key: 'capped', parts: { from, name: to }, values: { limit: inFlight } } as const;
    return { count, share: count / (window.traffic(link, 'calls') + window.traffic(link, 'held')), at: from, finding };
  });
  return [...atParts, ...onLinks, ...throttled].filter(({ count }) => count > 0);
}

/** Explains why requests pile up at a part, or returns undefined if this cause does not apply. */
type OverloadCause = (window: TimeWindow, at: number) => Finding | undefined;

const slowReplicas: OverloadCause = ({ state }, at) => {
  const replicas = replicasOf(state, at);
  const factor = Math.max(1, ...replicas.map(({ up, slow }) => (up ? slow : 1)));
  if (factor === 1) return undefined;
  const count = replicas.filter(({ up, slow }) => up && slow === factor).length;
  return {
    key: count === replicas.length ? 'over-slow' : 'over-slow-part',
    values: { factor: rounded(factor), count, replicas: replicas.length },
  };
};

const busyPrimary: OverloadCause = ({ state, nowUs }, at) => {
  const hot = hotReplica(state, at, nowUs);
  const { workers, writes } = state.config.nodes[at]!;
  const up = replicasOf(state, at).filter((replica) => replica.up);
  if (hot === undefined || up.every(({ waiting }) => lengthOf(waiting) >= workers)) return undefined;
  const isPrimary = hot === replicasOf(state, at).find(isInRotation) && !isSharded(state.config.nodes[at]!);
  return writes > 0 && isPrimary ? { key: 'over-primary' } : undefined;
};

const crashedReplicas: OverloadCause = ({ state }, at) => {
  const replicas = replicasOf(state, at);
  const up = replicas.filter((replica) => replica.up).length;
  return up < replicas.length ? { key: 'over-down', values: { up, replicas: replicas.length } } : undefined;
};

const cacheMisses: OverloadCause = (window, at) => {
  const { state, nowUs } = window;
  const { nodes, links } = state.config;
  const callers = links
    .filter(({ to, always, closesCycle }) => to === at && !always && !closesCycle)
    .map(({ from }) => from);
  const lookups =
    nodes[at]!.kind === 'database' ? links.filter(({ from, isBeside }) => isBeside && callers.includes(from)) : [];
  const outage = lookups.map((link) => outageOn(window, links.indexOf(link))).find(Boolean);
  if (outage) return outage;
  const hitShare = (cache: number): number => partLoad(state, cache, nowUs).hitShare ?? 1;
  const cache = highest([...lookups.map(({ to }) => to), ...callers], (each) => 0.5 - hitShare(each));
  return cache === undefined ? undefined : { key: 'over-missed', parts: { cache, name: at } };
};

const retries: OverloadCause = (window, at) => {
  const { nodes, links } = window.state.config;
  const upstream = new Set([at]);
  for (const part of upstream)
    for (const { from, to, closesCycle } of links) if (to === part && !closesCycle) upstream.add(from);
  const link = highest(links.keys(), (each) =>
    upstream.has(links[each]!.to) ? (attemptsOn(window, each) ?? 1) - 1.3 : 0,
  );
  if (link === undefined) return undefined;
  const { from, to } = links[link]!;
  return {
    key: nodes[from]!.kind === 'clients' ? 'over-retries' : 'over-retried',
    parts: { from, name: to },
  };
};

/** Ordered from most to least specific. */
const overloadCauses = [frozenReplicas, slowReplicas, busyPrimary, crashedReplicas, cacheMisses, retries];

/** Finds what reduces a part's capacity or adds to its load, other than waiting for callees. */
export const overloadCause: OverloadCause = (window, at) =>
  overloadCauses.map((cause) => cause(window, at)).find(Boolean);
