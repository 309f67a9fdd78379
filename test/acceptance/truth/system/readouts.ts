/** For every readout of a system, the expected value or bounds according to the raw log. */
import type { measures } from '../../../../src/elements/system/system.measures.ts';
import { keyOf } from '../../../../src/models/system/caches/zipf.ts';
import { oldestIn } from './claims.ts';
import type { Evidence } from './evidence.ts';
import { isFrozen, isInRotation, isSince, second, sum } from './evidence.ts';

type Value = number | null;
/** The exact value, its bounds, or whether the displayed value is correct. */
type Truth = Value | readonly [low: number, high: number] | boolean;

export interface Shown {
  readonly value: Value;
  /** The part, group or link that the readout is about. */
  readonly id: string;
  readonly all: Readonly<Record<string, unknown>>;
  /** The start of the window that all client readouts must share. */
  readonly fromUs: number;
}

export const holds = (value: Value, truth: Truth): boolean =>
  typeof truth === 'boolean'
    ? truth
    : truth === null || value === null
      ? truth === value
      : typeof truth === 'number'
        ? Math.abs(value - truth) <= 1e-6 * Math.max(1, truth)
        : value >= truth[0] - 1e-9 && value <= truth[1] + 1e-9;

const perSecond = (count: number, fromUs: number, { nowUs }: Evidence): number => (count * second) / (nowUs - fromUs);
const endedSince = (fromUs: number, e: Evidence, groups = e.clients) =>
  e.requests(groups).filter(({ ended }) => isSince(ended, fromUs));
const onLink = (id: string, e: Evidence) => e.calls.filter(({ policy }) => policy.id === id);

/** Bounds on a bucket's tokens. Only the calls that came since it could have refilled completely can have lowered them. */
export function tokensOn(id: string, e: Evidence): readonly [number, number] {
  const { limit = 0, burst } = e.state.config.links.find((link) => link.id === id)!;
  const size = Math.floor(burst || Math.max(1, limit));
  const fromUs = e.nowUs - ((size + 1) * second) / limit;
  const taken = onLink(id, e).filter(({ arrived }) => arrived && arrived.atUs >= fromUs).length;
  return [e.log.changedUs > 0 ? 0 : size - taken, size];
}

/** Whether so many of a part's queued reads repeat a key of a cache in front of it. Null says that it has none. */
export function hasDuplicates(name: unknown, count: unknown, e: Evidence): boolean {
  const { nodes, links } = e.state.config;
  const callers = links.flatMap(({ from, to }) => (to === e.at(name) ? from : []));
  const beside = links.flatMap(({ from, to, isBeside }) => (isBeside && callers.includes(from) ? to : []));
  const caches = [...callers, ...beside].map((at) => nodes[at]!).filter(({ kind }) => kind === 'cache');
  if (caches.length === 0 || e.part(name).kind === 'cache') return count === null;
  const reads = e.jobs(name, ({ phase, writes, internal }) => phase === 'waiting' && !writes && !internal);
  return caches.some(
    ({ keys, skew }) =>
      reads.map(({ rank }) => keyOf(rank, keys, skew)).filter((key, at, all) => all.indexOf(key) < at).length === count,
  );
}

/** Whether a percentage of a group's requests can have failed or, if they count, become overdue. */
export function isUnsuccessful(name: unknown, percent: number, countsOverdue: boolean, e: Evidence): boolean {
  const groups = [e.at(name)];
  const late = countsOverdue ? lateAges(e, groups).length : 0;
  return (
    (late > 0 || !countsOverdue) &&
    e.windows.some((fromUs) => {
      const ended = endedSince(fromUs, e, groups);
      const good = 100 * ended.filter(({ isAnswered }) => isAnswered).length;
      return holds(100 - percent, [
        good / (ended.length + late) - 0.5,
        good / (ended.length + Math.min(1, late)) + 0.5,
      ]);
    })
  );
}

const everOnLinks = (e: Evidence, is: Parameters<Evidence['state']['config']['links']['some']>[0]): boolean =>
  e.log.configs.some(({ links }) => links.some(is));
const repeatsCalls = (e: Evidence): boolean =>
  everOnLinks(e, ({ retries, hedgeUs = Infinity }) => retries > 0 || hedgeUs < Infinity);

/** A request can be overdue only once its age exceeds both 1 s and twice the slowest recent success in its group. */
const dueUs = (e: Evidence, group: number): number =>
  Math.max(
    second,
    ...endedSince(e.recentUs, e, [group]).map(({ isAnswered, asked, ended }) =>
      isAnswered ? 2 * (ended!.atUs - asked.atUs) : 0,
    ),
  );

function lateAges(e: Evidence, groups = e.clients): number[] {
  return groups.flatMap((group) => {
    const leastUs = dueUs(e, group);
    return e.openAges([group]).filter((age) => age > leastUs);
  });
}

/**
 * Bounds on the open requests that count against success: those that became overdue in the window, minus those that
 * timed out.
 */
function unanswered(e: Evidence, group: number): readonly [number, number] {
  const late = lateAges(e, [group]);
  if (late.length === 0) return [0, 0];
  const oldestUs = dueUs(e, group) + e.nowUs - e.recentUs;
  const fresh = late.filter((age) => age <= oldestUs).length;
  const isTimeout = ({ result }: { readonly result?: unknown }): boolean => result === 'expired' || result === 504;
  const failed = endedSince(e.recentUs, e, [group]).filter(
    ({ isAnswered, calls }) => !isAnswered && calls.some(isTimeout),
  );
  // With parallel calls, the log does not show which one decided the result.
  const isSingle =
    !everOnLinks(e, ({ fanOut }) => fanOut > 1) &&
    e.state.config.nodes[group]!.steps.every(({ choices }) => choices.length === 1);
  const certain = failed.filter(
    ({ calls, ended }) => isSingle && calls.some((call) => isTimeout(call) && call.ended!.atUs === ended!.atUs),
  );
  return [Math.max(1, fresh - failed.length), Math.max(1, fresh - certain.length)];
}

function success(
  value: Value,
  fromUs: number,
  e: Evidence,
  groups: readonly number[],
  overdue: readonly [number, number],
): boolean {
  const ended = endedSince(fromUs, e, groups);
  const answered = ended.filter(({ isAnswered }) => isAnswered).length;
  if (value === null) return ended.length + overdue[0] === 0;
  return (
    ended.length + overdue[1] > 0 &&
    holds(value, [answered / (ended.length + overdue[1]), answered / Math.max(1, ended.length + overdue[0])])
  );
}

/** Quantiles come from histogram buckets that are 6.25% wide. */
function quantile(value: Value, share: number, timesUs: readonly number[], agesUs: readonly number[] = []): boolean {
  const of = (all: readonly number[]) => Float64Array.from(all).sort()[Math.ceil(share * all.length - 1e-9) - 1] ?? -1;
  // The age of an unfinished request is a lower bound, so it never lowers the quantile.
  const exact = Math.max(of(timesUs), of([...timesUs, ...agesUs]));
  return exact < 0 ? value === null : holds(value, [exact / 1063, Math.max(17, exact * 1.063) / 1000]);
}

const timesOf = (fromUs: number, e: Evidence, groups = e.clients): number[] =>
  endedSince(fromUs, e, groups).map(({ asked, ended }) => ended!.atUs - asked.atUs);

const latency =
  (share: number) =>
  ({ value, fromUs, all }: Shown, e: Evidence): boolean => {
    if (!endedSince(fromUs, e).some(({ isAnswered }) => isAnswered)) return value === null;

    const late = lateAges(e).sort((a, b) => b - a);
    const overdue = Number(all['overdue']);
    // With two groups, each has its own threshold, so the overdue requests need not be the oldest.
    if (overdue > 0 && overdue < late.length && e.clients.length > 1) return value !== null;
    return quantile(value, share, timesOf(fromUs, e), late.slice(0, overdue));
  };

const partLatency =
  (share: number) =>
  ({ value, id }: Shown, e: Evidence): boolean => {
    const isClients = e.part(id).kind === 'clients';
    const calls = e.callsTo(id);
    const late = isClients
      ? lateAges(e, [e.at(id)])
      : calls.flatMap(({ ended, sentUs }) => (!ended && e.nowUs - sentUs > second ? e.nowUs - sentUs : []));
    return e.windows.some((fromUs) => {
      const hasSuccess = isClients
        ? endedSince(fromUs, e, [e.at(id)]).some(({ isAnswered }) => isAnswered)
        : e.responses(id, fromUs).some(({ response }) => response.status === 200);
      if (!hasSuccess) return value === null;

      const times = isClients
        ? timesOf(fromUs, e, [e.at(id)])
        : calls.flatMap(({ arrived, response }) =>
            response && response.markUs >= fromUs && response.status !== 0 && !/door|crash/.test(response.origin)
              ? response.atUs - arrived!.atUs
              : [],
          );
      if (late.length === 0 || value === null) return quantile(value, share, times);
      return value <= (1.063 * Math.max(...times, ...late)) / 1000;
    });
  };

const totalOf = (is: (request: ReturnType<Evidence['requests']>[number]) => unknown, e: Evidence): number =>
  e.requests().filter(is).length;
const hasFailedWith = (e: Evidence, ...results: unknown[]): number =>
  totalOf(
    ({ ended, isAnswered, calls }) => ended && !isAnswered && calls.some(({ result }) => results.includes(result)),
    e,
  );
const recentResponses = (id: string, e: Evidence, status: number, origins: string): number =>
  perSecond(e.responded(id, e.recentUs, status, origins), e.recentUs, e);

export const readoutTruths: { readonly [name in keyof typeof measures]: (shown: Shown, e: Evidence) => Truth } = {
  requestsPerSecond: ({ fromUs }, e) =>
    perSecond(
      totalOf(({ asked }) => isSince(asked, fromUs), e),
      fromUs,
      e,
    ),
  goodput: ({ fromUs }, e) => perSecond(endedSince(fromUs, e).filter(({ isAnswered }) => isAnswered).length, fromUs, e),
  // Attempts that fail before they are sent leave no packet, so the log gives a lower bound.
  offered({ fromUs, all }, e) {
    const again = e
      .requests()
      .flatMap(({ calls }) =>
        calls.filter(({ sent, attempt, isHedge }) => isSince(sent, fromUs) && (attempt > 1 || isHedge)),
      );
    const least =
      Number(all['requestsPerSecond']) +
      perSecond(
        sum(again, ({ link }) => 1 / e.state.config.links[link]!.fanOut),
        fromUs,
        e,
      );
    return repeatsCalls(e) ? [least, Infinity] : least;
  },
  attempts({ value, fromUs }, e) {
    const isRepeated = e
      .requests()
      .some(({ calls }) =>
        calls.some(({ attempt, result, ended }) => attempt > 1 && result === 200 && isSince(ended, fromUs)),
      );
    const canRepeat = repeatsCalls(e) || e.state.config.nodes.some(({ kind }) => kind === 'queue');
    return value === null ? !isRepeated : canRepeat ? value >= 1 && (value > 1 || !isRepeated) : value === 1;
  },
  capacity({ value, fromUs, all }, e) {
    if (value === null || e.log.changedUs >= e.longUs - second || e.nowUs - e.longUs < 4 * second) return true;
    const answered = endedSince(e.longUs, e).filter(({ isAnswered }) => isAnswered).length;
    // With failures, the requests that succeed can be those that avoid the bottleneck. A token bucket starts full.
    const isWhole = answered === endedSince(e.longUs, e).length && all['overdue'] === 0 && fromUs >= e.longUs;
    return !isWhole || perSecond(answered - 4 * Math.sqrt(answered), e.longUs, e) <= 1.3 * value;
  },
  bottleneck: ({ value, all }, e) => (value === null ? all['capacity'] === null : e.part(value).kind !== 'clients'),
  success({ value, fromUs, all }, e) {
    const overdue = Number(all['overdue']);
    // If work is slow by design, not every late request is overdue.
    if (overdue < lateAges(e).length) return success(value, fromUs, e, e.clients, [Math.min(1, overdue), overdue]);
    const bounds = e.clients.map((group) => unanswered(e, group));
    return success(value, fromUs, e, e.clients, [sum(bounds, ([low]) => low), sum(bounds, ([, high]) => high)]);
  },
  'success.<clients>': ({ value, id }, e) =>
    e.windows.some((fromUs) => success(value, fromUs, e, [e.at(id)], [0, lateAges(e, [e.at(id)]).length])),
  overdue(_, e) {
    // The allowance for slow work is bounded by the system's total service time and latency.
    const { nodes, links } = e.state.config;
    const mostUs =
      20 * sum(nodes, (node) => Math.max(node.timeUs, node.slowShare && node.slowTimeUs)) +
      2 * sum(links, (link) => link.latencyUs + link.jitterUs);
    return [lateAges(e).filter((age) => age > nodes.length * mostUs).length, lateAges(e).length];
  },
  p50: latency(0.5),
  p99: latency(0.99),
  asked: (_, e) => e.requests().length,
  answered: (_, e) => totalOf(({ isAnswered }) => isAnswered, e),
  refused: ({ all }, e) =>
    totalOf(({ ended, isAnswered }) => ended && !isAnswered, e) -
    sum(['failed', 'timedOut', 'dropped'], (name) => Number(all[name])),
  failed: (_, e) => [0, hasFailedWith(e, 500, 502, 504)],
  timedOut: (_, e) => [0, hasFailedWith(e, 'expired')],
  dropped: (_, e) => [0, hasFailedWith(e, 0)],
  waitingAll: (_, e) => sum(e.state.config.nodes, ({ id }) => e.waiting(id)),
  'waiting.<part>': ({ id }, e) => e.waiting(id),
  'utilisation.<part>': ({ id }, e) => e.mean(id, 'busy', e.recentUs),
  'backlog.<queue>': ({ id }, e) => e.jobs(id, ({ internal }) => !internal).length,
  'oldest.<queue>': ({ id }, e) => oldestIn(id, e) / 1000,
  'undelivered.<link>'({ id }, e) {
    const { from, kind = 'call' } = e.state.config.links.find((link) => link.id === id)!;
    if (e.state.config.nodes[from]!.kind !== 'queue' && /call|optional|startup|drawn/.test(kind)) return 0;
    const isLast = e.log.configs.every(({ links }) => links.every((link) => link.id !== id || link.retries === 0));
    const failed = onLink(id, e).filter(
      ({ by, result, headers }) => by < 0 && !headers?.row && typeof result === 'number' && result > 200,
    );
    return [isLast && e.state.config.nodes[from]!.kind !== 'queue' ? failed.length : 0, Infinity];
  },
  'partP50.<part>': partLatency(0.5),
  'partP99.<part>': partLatency(0.99),
  'hitShare.<part>'({ id }, e) {
    const [hits, all] = e.part(id).kind === 'cache' ? e.lookups(id, e.recentUs) : [0, 0];
    return e.ever(id, ({ idempotent }) => idempotent) || (all === 0 ? null : hits / all);
  },
  'meanWait.<part>'({ value, id }, e) {
    const at = e.at(id);
    const jobs = [...e.log.jobs.values()].filter(
      ({ job, started }) => job.node === at && isSince(started, e.longUs) && !started!.isShallowProbe,
    );
    const isStuck =
      e.replicas(id).some(isFrozen) || (e.waiting(id) > 0 && !jobs.some(({ started }) => isSince(started, e.recentUs)));
    if (isStuck) return (value ?? 0) <= e.nowUs / 1000 && (value !== null || e.waiting(id) === 0);
    return jobs.length === 0
      ? null
      : sum(jobs, ({ job, started }) => started!.atUs - job.arrivedUs) / jobs.length / 1000;
  },
  'expectedWait.<part>'({ value, id }, e) {
    const replicas = e.replicas(id).filter(isInRotation);
    const isEven = replicas.length === 1 || /round-robin|random/.test(e.part(id).balance);
    return value === null || (value >= 0 && isEven && !replicas.some(isFrozen) && e.unnoticed(id).length === 0);
  },
  'replicas.<part>': ({ id }, e) => (e.part(id).replicas === e.replicas(id).length ? e.part(id).replicas : false),
  'ready.<part>': ({ id }, e) =>
    e.replicas(id).filter((replica) => isInRotation(replica) && (e.hasProbes(id) || !isFrozen(replica))).length +
    e.unnoticed(id).length,
  'starting.<part>': ({ id }, e) => [0, e.replicas(id).filter((replica) => !isInRotation(replica)).length],
  'restarts.<part>': ({ id }, e) =>
    e.log.events.filter(({ type, node }) => type === 'system.restart' && e.at(node) === e.at(id)).length,
  'cpu.<part>': ({ value, id }, e) =>
    e.part(id).cores && e.log.changedUs < e.recentUs && e.replicas(id).some(({ up }) => up)
      ? e.mean(id, 'cpu', e.recentUs)
      : holds(value ?? 0, [0, 1]),
  'slowdown.<part>': ({ value, id }, e) => (e.part(id).contention || e.part(id).coherency ? (value ?? 1) >= 1 : 1),
  'hotShard.<part>'({ value, id }, e) {
    const replicas = e.replicas(id);
    if (replicas.length === 0) return value === null;
    if (!/hash|range/.test(e.part(id).balance)) return null;
    const calls = e
      .callsTo(id)
      .filter(
        ({ sentUs, attempt, isHedge, policy }) =>
          sentUs > e.log.changedUs && attempt === 1 && !isHedge && !policy.outbox,
      );
    const movesKeys = /service|cache/.test(e.part(id).kind);
    if (movesKeys && !replicas.some(isInRotation))
      return value === null || (e.unnoticed(id).length > 0 && holds(value, [0, 1]));
    // A cache in front absorbs the popular keys, and calls for a lost shard are never sent.
    const isPlain =
      e.state.config.nodes.every(({ kind, id: other }) => kind !== 'cache' || other === id) &&
      (movesKeys || replicas.every(isInRotation)) &&
      e.state.network.groups === null &&
      e.state.network.cutLinks.size === 0;
    const keys = new Map(calls.map(({ rank, replica }) => [rank, replica]));
    const takers = movesKeys ? replicas.filter(isInRotation).length + e.unnoticed(id).length : replicas.length;
    if (!isPlain || keys.size < 100) return [1 / takers, 1];
    const most =
      Math.max(...replicas.map(({ at }) => [...keys.values()].filter((replica) => replica === at).length)) / keys.size;
    return [Math.max(1 / takers, most - 0.25), most + 0.25];
  },
  'calls.<link>': ({ id }, e) =>
    perSecond(onLink(id, e).filter(({ sent }) => isSince(sent, e.recentUs)).length, e.recentUs, e),
  'peakCalls.<link>'({ id }, e) {
    const ages = onLink(id, e).map(({ sentUs }) => Math.floor(e.nowUs / 100_000) - Math.floor(sentUs / 100_000));
    return Math.max(...[0, 1].map((tenths) => ages.filter((age) => age === tenths).length));
  },
  'duplicateFetches.<part>': ({ id, value }, e) => hasDuplicates(id, value, e),
  'inFlight.<link>': ({ id }, e) => onLink(id, e).filter(({ ended }) => !ended).length,
  'tokensLeft.<link>': ({ id }, e) =>
    e.state.config.links.find((link) => link.id === id)!.limit ? tokensOn(id, e) : null,
  'hedged.<link>': ({ id }, e) =>
    perSecond(onLink(id, e).filter(({ sent, isHedge }) => isHedge && isSince(sent, e.recentUs)).length, e.recentUs, e),
  'throttled.<link>'({ id }, e) {
    const [from, to] = id.split('>');
    const rejected = perSecond(e.responded(to, e.recentUs, 429, 'door', from), e.recentUs, e);
    return e.ever(to, ({ limit }) => limit) ? [0, rejected] : rejected;
  },
  'shed.<part>': ({ id }, e) => recentResponses(id, e, 503, 'queue displaced'),
  'cancelled.<part>': ({ id }, e) => [
    recentResponses(id, e, 504, 'queue work'),
    recentResponses(id, e, 504, 'queue work callee'),
  ],
  duplicates: (_, e) => [
    0,
    sum(e.state.config.nodes, ({ id }) => (e.ever(id, ({ effects }) => effects) ? e.repeats(id) : 0)),
  ],
  lostWrites: (_, e) => [
    0,
    sum(e.state.config.nodes, ({ id }) =>
      e.ever(id, (part) => part.effects || part.idempotent) ? e.unwritten(id) : 0,
    ),
  ],
  outbox: (_, { state }) => sum([...(state.traffic?.outboxes.values() ?? [])], ({ rows }) => rows.size),
};
