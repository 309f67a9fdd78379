/** For every sentence and label of a system, the condition under which it is true. */
import type { Replica } from '../../../../src/models/system/state.ts';
import type { PhraseValues } from '../../../../src/story/text/strings.ts';
import type { Evidence } from './evidence.ts';
import { isAbout, isFrozen, isInRotation, isPercent, isSince, second, sum } from './evidence.ts';

/**
 * A sentence that says "it" gets the `name` of the backlog mentioned before it. A label gets the `name` and `from` of
 * its part or link.
 */
export type Claim = (values: PhraseValues, evidence: Evidence) => boolean;

const inSomeWindow =
  (claim: (values: PhraseValues, evidence: Evidence, fromUs: number) => boolean): Claim =>
  (values, evidence) =>
    evidence.windows.some((fromUs) => claim(values, evidence, fromUs));

/** The part returned this status, for one of these reasons. */
const didRespond =
  (status: number, origins: string): Claim =>
  ({ name, from }, e) =>
    e.responded(name, e.longUs, status, origins, from) > 0;

/** Exactly `count` of the part's `replicas` match the predicate, or at least that many with `orMore`. */
const counts =
  (is: (replica: Replica, e: Evidence) => boolean, orMore = false): Claim =>
  ({ name, count, replicas }, e) => {
    const found = e.replicas(name).filter((replica) => is(replica, e)).length;
    return (
      e.replicas(name).length === replicas && Number(count) > 0 && (orMore ? found >= Number(count) : found === count)
    );
  };
const restarting = (cause: string): Claim =>
  counts(({ id, up }, e) => !up && (e.last('system.kill fault.crash', id)?.data['cause'] ?? 'crash') === cause, true);

const isUnnoticed: Claim = ({ name, count }, e) => Number(count) > 0 && e.unnoticed(name).length === count;
const isEmpty: Claim = ({ name }, e) => e.replicas(name).length === 0;
const isDown: Claim = ({ name }, e) => e.replicas(name).every(({ up }) => !up);
const isUnready: Claim = ({ name }, e) => !e.replicas(name).some(isInRotation);
const isAllFrozen: Claim = ({ name }, e) =>
  e.replicas(name).some(isFrozen) && e.replicas(name).every((replica) => !replica.up || isFrozen(replica));
const isAllCut: Claim = ({ from, name }, e) => e.cuts(from, name).every(Boolean);
const isPartlyCut: Claim = ({ from, name }, e) => new Set(e.cuts(from, name)).size === 2;
const isLossy: Claim = ({ from, name, percent }, e) => isPercent(percent, e.link(from, name).loss, 1);
const isSlowed: Claim = ({ name, factor }, e) =>
  Number(factor) > 1 && e.replicas(name).some(({ slow }) => isAbout(factor, slow));

/** The breaker is open, and has allowed at most one trial call per `breaker-time` since it opened. */
const isOpen: Claim = ({ from, name }, e) => {
  const event = e.last('system.open system.closed', from, name);
  const trials = e.callsTo(name, from).filter(({ sentUs }) => sentUs > (event?.timeUs ?? 0));
  const { breakerTimeUs = 5 * second } = e.link(from, name);
  return event?.type === 'system.open' && trials.length <= (e.nowUs - event.timeUs) / breakerTimeUs;
};

/** The latest call since the breaker opened has not ended. */
const isOnTrial: Claim = ({ from, name }, e) => {
  const call = e.callsTo(name, from).at(-1);
  return call !== undefined && !call.ended && call.sentUs > e.last('system.open', from, name)!.timeUs;
};

/** A chain of recent calls leads from the named part, or from the clients, to the callee. */
const waitsFor: Claim = ({ name, callee }, e) => {
  const { nodes, links } = e.state.config;
  const used = new Set(e.calls.filter(({ ended }) => !ended || isSince(ended, e.longUs)).map(({ link }) => link));
  const reached = new Set(name === undefined ? e.clients : [e.at(name)]);
  for (const part of reached)
    links.forEach(({ from, to, kind = 'call' }, link) => {
      // A caller in backoff may be waiting for a part that it could not even send to.
      const isUsed = used.has(link) || e.log.configs.some((config) => config.links[link]!.retries > 0);
      if (from === part && nodes[from]!.kind !== 'queue' && /call|optional/.test(kind) && isUsed) reached.add(to);
    });
  return reached.has(e.at(callee));
};

/** Attempts that fail before they are sent leave no packet, so the log may show only that the settings allow retries. */
const retries: Claim = ({ from, name }, e) => {
  const link = e.state.config.links.indexOf(e.link(from, name));
  const allowed = e.log.configs.map(({ links, nodes }) => {
    const caller = nodes[e.at(from)]!;
    return caller.kind === 'queue' ? caller.maxDeliveries : links[link]!.retries + 1;
  });
  const calls = e.callsTo(name, from);
  const hasRetried = calls.some(({ attempt }) => attempt > 1) || calls.some(({ result }) => result !== 200);
  const isBlocked = e.log.refusedUs[e.at(name)]! >= 0 || e.log.configs.some(({ links }) => links[link]!.inFlight > 0);
  const isUnbounded = e.part(from).needs?.includes(link) === true;
  return (isUnbounded || Math.max(...allowed) > 1) && (hasRetried || isBlocked);
};

const missesMost: Claim = ({ cache }, e) => {
  const [hits, all] = e.lookups(cache, e.recentUs);
  return e.ever(cache, ({ idempotent }) => idempotent) || 2 * hits < all;
};

/** The link's concurrent calls reached its in-flight limit. */
const isCapped: Claim = ({ from, name }, e) => {
  const link = e.state.config.links.indexOf(e.link(from, name));
  const calls = e.callsTo(name, from).filter(({ ended }) => !ended || isSince(ended, e.longUs));
  const openAt = (timeUs: number): number =>
    calls.filter(({ sentUs, ended }) => sentUs <= timeUs && timeUs <= (ended?.atUs ?? Infinity)).length;
  const least = Math.min(...e.log.configs.map(({ links }) => links[link]!.inFlight || Infinity));
  return calls.some(({ sentUs }) => openAt(sentUs) >= least);
};
const hasCap: Claim = (values, e) =>
  e.link(values['from'], values['name']).inFlight === values['limit'] && isCapped(values, e);
const isThrottling: Claim = (values, e) =>
  e.link(values['from'], values['name']).limit === values['limit'] && didRespond(429, 'door')(values, e);

/** A request has failed within ten seconds, or is late. */
const failing: Claim = (_, e) =>
  e
    .requests()
    .some(({ ended, isAnswered, asked }) =>
      ended ? isSince(ended, e.longUs) && !isAnswered : e.nowUs - asked.atUs > second,
    );

const isStep =
  (metric: string): Claim =>
  ({ name, before, replicas, percent }, e) => {
    const { data } = e.last('system.autoscale', name)!;
    return (
      [data['before'], data['replicas'], data['metric']].join() === [before, replicas, metric].join() &&
      e.replicas(name).length === replicas &&
      Math.abs(100 * Number(data['load']) - Number(percent)) <= 0.5
    );
  };

/** The hot shard has no free workers. */
const isHotShard: Claim = ({ name, shard, percent = 100 }, e) => {
  const replicas = e.replicas(name);
  const isFull = ({ at }: Replica): boolean =>
    e.jobs(name, ({ replica, phase }) => replica === at && /working|calling/.test(phase)).length >=
    e.part(name).workers;
  return (
    /hash|range/.test(e.part(name).balance) &&
    Number(percent) > 100 / replicas.length &&
    (shard === undefined ? replicas.some(isFull) : isFull(replicas[Number(shard) - 1]!))
  );
};

/** The Universal Scalability Law allows this slowdown. */
const isContended: Claim = ({ name, factor }, e) =>
  Number(factor) > 1 &&
  e.ever(name, ({ contention = 0, coherency = 0 }) => {
    const jobs =
      Math.max(...e.log.configs.map(({ nodes }) => nodes[e.at(name)]!.workers)) *
      e.state.nodes[e.at(name)]!.replicas.length;
    return Number(factor) <= 1.5 + (jobs - 1) * (contention + coherency * jobs);
  });

const hasStragglers: Claim = ({ name, percent }, e) =>
  isPercent(percent, e.part(name).slowShare, 1) && e.part(name).slowTimeUs > e.part(name).timeUs;

export const oldestIn = (name: unknown, e: Evidence): number =>
  Math.max(0, ...e.jobs(name, ({ internal }) => !internal).map(({ arrivedUs }) => e.nowUs - arrivedUs));

/** The messages are asynchronous, and at least `count` of them have not been delivered. */
const isUndelivered: Claim = ({ from, name, count }, e) => {
  const { kind = 'call' } = e.link(from, name);
  const origin = e.at(from);
  const fanOut = Math.max(...e.log.configs.flatMap(({ links }) => links.map((link) => link.fanOut)));
  const offered = [...e.log.jobs.values()].filter(({ job }) => job.node === origin).length;
  const isQueue = e.part(from).kind === 'queue';
  const delivered = e.callsTo(name, from).filter(({ result }) => result === 200).length;
  return (
    (isQueue || /async|replication/.test(kind)) && Number(count) > 0 && Number(count) <= offered * fanOut - delivered
  );
};

const hedges: Claim = ({ from, name, count }, e) => {
  const sent = e.callsTo(name, from).filter((call) => isSince(call.sent, e.recentUs));
  const copies = sent.filter(({ isHedge }) => isHedge).length;
  return (
    copies > 0 &&
    (copies === sent.length ||
      isPercent(count, copies, sent.length - copies) ||
      (count === 100 && 2 * copies > sent.length))
  );
};

const isRepeated: Claim = ({ name, count }, e) => Number(count) > 0 && Number(count) <= e.repeats(name);
const isLost: Claim = ({ name, count }, e) => Number(count) > 0 && Number(count) <= e.unwritten(name);
const isInOutbox: Claim = ({ from, name, count }, { state }) =>
  state.traffic!.outboxes.get(state.config.links.findIndex(({ id }) => id === `${String(from)}>${String(name)}`))?.rows
    .size === count;
const cancels: Claim = ({ name }, e) =>
  e
    .callsTo(name)
    .some(
      ({ response, headers }) =>
        response?.status === 504 && isSince(response, e.recentUs) && response.atUs >= (headers?.deadlineUs ?? Infinity),
    );
const isLifo: Claim = ({ name }, e) => e.part(name).order === 'lifo' && e.waiting(name) > 0;

/** The simulator dropped something, or imposed a think time on users that had none. */
const isAtLimit: Claim = (_, e) =>
  e.calls.some(({ response }) => response?.status === 0) ||
  e.state.jobs.size + e.state.calls.size > 10_000 ||
  e.log.configs.some(
    ({ nodes, links }) => nodes.some(({ users }) => users > 0) || links.some(({ fanOut }) => fanOut > 300),
  );

const isSending = ({ state }: Evidence): boolean =>
  state.config.nodes.some(({ rate, users }, at) => (rate + users) * state.nodes[at]!.surge > 0);

const hasFailures: Claim = (_, e) =>
  e.requests().some(({ ended, isAnswered }) => isSince(ended, e.longUs) && !isAnswered);

const clientsIn = ({ clients }: PhraseValues, e: Evidence): number[] =>
  String(clients)
    .split(', ')
    .map((id) => e.at(id));

function mayCall(caller: number, callee: unknown, e: Evidence): boolean {
  const reached = new Set([caller]);
  for (const part of reached) for (const { from, to } of e.state.config.links) if (from === part) reached.add(to);
  return reached.has(e.at(callee));
}

/** No request that the clients have sent since the part went down was answered. */
export const stopsClients: Claim = (values, e) => {
  const crashes = e.replicas(values['name']).map(({ id }) => e.last('system.kill fault.crash', id)?.timeUs ?? 0);
  const sinceUs = Math.max(e.log.changedUs, ...crashes);
  const clients = clientsIn(values, e);
  return (
    isDown(values, e) &&
    !e.requests().some(({ node, asked, isAnswered }) => clients.includes(node) && asked.atUs > sinceUs && isAnswered)
  );
};

/** Keyed by message id, without the `system.` prefix. */
export const sentenceClaims: Readonly<Record<string, Claim>> = {
  empty: isEmpty,
  down: (values, e) => isDown(values, e) && !isEmpty(values, e),
  scaled: ({ name, count }, e) => e.replicas(name).filter(({ isLeaving }) => !isLeaving).length === count,
  'what-if-down': (values, e) => isDown(values, e) && !isEmpty(values, e),
  'down-rest': isDown,
  'effect-all': stopsClients,
  'effect-some': (values, e) => isDown(values, e) && clientsIn(values, e).every((at) => mayCall(at, values['name'], e)),
  // The analysis has its own test against every reading.
  'effect-unknown': ({ name }, e) => e.faultyParts().includes(String(name)),
  'fact.unknown': (_, e) => e.faultyParts().length > 0,
  'fact.succeed': (values, e) => sentenceClaims['steady']!(values, e),
  'fact.wait': (_, e) => e.openAges().length > 0 || e.state.config.nodes.some(({ id }) => e.waiting(id) > 0),
  'fact.some-fail': hasFailures,
  'fact.fail': hasFailures,
  'down-part': counts(({ up, life }) => !up && !(life?.cause === null && /booting|connecting/.test(life.phase))),
  'down-part-rest': ({ name, count }, e) =>
    e.replicas(name).filter(isInRotation).length === count &&
    e
      .callsTo(name)
      .every(({ sentUs, to, replica }) => sentUs <= e.log.changedUs || e.state.nodes[to]!.replicas[replica]!.up) &&
    (/service|cache/.test(e.part(name).kind) || !/hash|range/.test(e.part(name).balance)),
  'more-faults': ({ count }, e) => Number(count) > 1 && e.faultyParts().length > Number(count),
  unready: isUnready,
  frozen: isAllFrozen,
  'frozen-rest': isAllFrozen,
  'frozen-part': counts(isFrozen),
  slowed: isSlowed,
  cut: isAllCut,
  'cut-rest': isAllCut,
  'cut-part': isPartlyCut,
  lossy: isLossy,
  open: isOpen,
  'open-rest': isOpen,
  replaced: ({ from, name }, e) =>
    e
      .part(from)
      .steps.some(({ choices }) =>
        choices
          .flat()
          .some(
            ({ link, fallbacks = [] }) =>
              e.state.config.links[link] === e.link(from, name) &&
              fallbacks
                .map((other) => e.state.config.nodes[e.state.config.links[other]!.to]!.id)
                .some((id) => e.replicas(id).some(isInRotation) || e.unnoticed(id).length > 0),
          ),
      ),
  bypassed: (values, e) =>
    isUnready(values, e) &&
    e.link(values['from'], values['name']).isBeside &&
    e.replicas(values['callee']).some(isInRotation) &&
    e.callsTo(values['callee'], values['from']).some(({ sentUs }) => sentUs >= e.longUs),
  'not-awaited': ({ from, name }, e) => /async|replication|telemetry/.test(e.link(from, name).kind ?? ''),
  'not-required': ({ from, name }, e) => e.link(from, name).kind === 'optional',

  over: ({ name }, e) => e.waiting(name) > 0,
  'over-slow': ({ name, factor }, e) => e.replicas(name).every(({ slow }) => slow > 1 && isAbout(factor, slow)),
  'over-slow-part': (values, e) => counts(({ up, slow }) => up && isAbout(values['factor'], slow, 0.1))(values, e),
  'over-down': (values, e) =>
    e.replicas(values['name']).filter(({ up }) => up).length === values['up'] &&
    e.replicas(values['name']).length === values['replicas'],
  'over-missed': missesMost,
  'over-retries': retries,
  'over-retried': retries,
  'over-held': waitsFor,
  'over-many': (values, e) => e.waiting(values['name']) > 0 || didRespond(503, 'door')(values, e),
  'over-primary': ({ name }, e) =>
    e.part(name).writes > 0 && e.waiting(name, e.replicas(name).find(isInRotation)!.at) > 0,

  limited: didRespond(429, 'door'),
  'limited-rest': ({ name, limit }, e) => e.part(name).limit === limit && didRespond(429, 'door')({ name: name! }, e),
  throttled: didRespond(429, 'door'),
  'throttled-rest': isThrottling,
  rejects: didRespond(503, 'door'),
  shed: didRespond(503, 'queue displaced'),
  'shed-rest': didRespond(503, 'queue'),
  // A repeated idempotency key gets the stored error too.
  errors: (values, e) =>
    e.ever(values['name'], ({ idempotent }) => idempotent)
      ? e.ever(values['name'], ({ errors }) => errors)
      : didRespond(500, 'work')(values, e),
  capped: isCapped,
  'capped-rest': hasCap,
  timeouts: ({ from, name }, e) =>
    e.callsTo(name, from).some(({ result, ended }) => result === 'expired' && isSince(ended, e.longUs)),
  failing,
  'failing-rest': failing,
  overdue: (_, e) => e.openAges().some((age) => age > second),
  'overdue-rest': ({ callee }, e) => waitsFor({ callee: callee! }, e),
  'waits-for': waitsFor,

  absorbs: ({ name }, e) => e.jobs(name, ({ internal }) => !internal).length > 0,
  stale: ({ name }, e) =>
    e.part(name).kind === 'cache'
      ? e.lookups(name, 0)[0] > 0 && e.calls.some(({ writes }) => writes)
      : e.ever(name, ({ lagUs, writes }) => lagUs > 0 && writes > 0),
  starved: ({ name }, e) => !e.callsTo(name).some(({ arrived }) => isSince(arrived, e.recentUs)),
  undelivered: isUndelivered,

  begins: (_, e) => e.requests().length > 0 && e.requests().every(({ ended }) => !ended),
  'retrying-calls'({ count }, e) {
    // An attempt that fails before it is sent leaves no packet, and parallel calls can outlive their request.
    const open = e.requests().filter(({ ended }) => !ended);
    const isExact =
      open.every(({ calls }) => calls[0]?.attempt === 1) &&
      e.log.configs.every(({ links }) => {
        const own = links.filter(({ from }) => e.clients.includes(from));
        return own.length === 1 && own[0]!.fanOut === 1 && (own[0]!.hedgeUs ?? Infinity) === Infinity;
      });
    // The readout has the count, and the sentence does not.
    if (count === undefined) return e.retrying() > 0 || (!isExact && open.length > 0);
    return isExact ? count === e.retrying() : Number(count) >= Math.max(1, e.retrying());
  },
  hanging: (_, e) => e.openAges().length > 0 && !e.requests().some(({ ended }) => isSince(ended, e.recentUs)),
  quiet: (_, e) => e.openAges().length === 0,
  idle: (_, e) => e.openAges().length === 0 && !isSending(e),
  steady: inSomeWindow((_, e, fromUs) => {
    const ended = e.requests().filter((request) => isSince(request.ended, fromUs));
    return ended.length > 0 && ended.every(({ isAnswered }) => isAnswered);
  }),
  flushed: ({ name }, e) => e.last('system.flush', name) !== undefined,
  'steady-stragglers': hasStragglers,
  'steady-fan-out': ({ from, name, count }, e) => Number(count) > 1 && e.link(from, name).fanOut === count,

  limit: isAtLimit,
  'limit-requests': isAtLimit,
  'limit-messages': isAtLimit,
  'limit-fan-out': isAtLimit,
  'limit-pace': ({ name }, e) => e.ever(name, ({ users }) => users > 0),

  'fleet.starting': counts((replica) => !isInRotation(replica), true),
  'fleet.restart-crash': restarting('crash'),
  'fleet.restart-probe': restarting('probe'),
  'fleet.restart-overflow': restarting('overflow'),
  'fleet.overflowed': restarting('overflow'),
  'fleet.unhealthy': (values, e) =>
    (e.part(values['name']).healthIntervalUs ?? Infinity) < Infinity &&
    counts((replica) => replica.up && !isInRotation(replica), true)(values, e),
  'fleet.unnoticed': isUnnoticed,
  'fleet.needs': (values, e) =>
    e.part(values['name']).needs!.includes(e.state.config.links.indexOf(e.link(values['name'], values['callee']))) &&
    counts((replica) => !isInRotation(replica), true)(values, e),
  'fleet.scaled-cpu': isStep('cpu'),
  'fleet.scaled-workers': isStep('workers'),
  'fleet.at-maximum': ({ name, replicas }, e) =>
    e.replicas(name).length === replicas && (e.part(name).maxReplicas ?? 64) === replicas,
  'fleet.contention': isContended,
  'fleet.cpu': ({ name }, e) =>
    Boolean(e.part(name).cores) && (e.log.changedUs >= e.recentUs || e.mean(name, 'cpu', e.recentUs)! >= 0.95 - 1e-6),
  'fleet.hot-shard': isHotShard,
  'fleet.lost-shards': ({ name, percent }, e) =>
    Number(percent) > 0 &&
    /hash|range/.test(e.part(name).balance) &&
    new Set(e.replicas(name).map(isInRotation)).size === 2,

  'traffic.lost': isLost,
  'traffic.duplicates': isRepeated,
  'traffic.deduplicated': isRepeated,
  'traffic.outbox': isInOutbox,
  'traffic.displaced': didRespond(503, 'displaced'),
  'traffic.expired': cancels,
  'traffic.lifo': isLifo,
  'traffic.hedged': hedges,

  'mark.empty': isEmpty,
  'mark.down': (values, e) => isDown(values, e) && !isEmpty(values, e),
  'mark.what-if': (values, e) => isDown(values, e) && !isEmpty(values, e),
  'mark.down-part': counts(({ up }) => !up),
  'mark.frozen': isAllFrozen,
  'mark.frozen-part': counts(isFrozen),
  'mark.slow': isSlowed,
  'mark.normal-speed': ({ name }, e) => e.replicas(name).every(({ up, slow }) => up && slow <= 1),
  'mark.stragglers': hasStragglers,
  'mark.errors': ({ name, percent }, e) => isPercent(percent, e.part(name).errors, 1),
  'mark.lag': ({ name, ms }, e) =>
    isAbout(ms, e.part(name).lagUs / 1000) && e.replicas(name).length > 1 && !/hash|range/.test(e.part(name).balance),
  'mark.backlog': ({ name, seconds }, e) => isAbout(seconds, oldestIn(name, e) / second),
  'mark.undelivered': isUndelivered,
  'mark.cut': isAllCut,
  'mark.cut-part': isPartlyCut,
  'mark.closed': ({ from, name }, e) => e.last('system.open system.closed', from, name)?.type === 'system.closed',
  'mark.open': (values, e) => isOpen(values, e) && !isOnTrial(values, e),
  'mark.reopened': ({ from = '', name = '' }, e) =>
    isOpen({ from, name }, e) &&
    !isOnTrial({ from, name }, e) &&
    // A trial whose connection is refused leaves no call in the log.
    Math.max(e.callsTo(name, from).at(-1)?.sentUs ?? 0, e.log.refusedUs[e.at(name)]!) >=
      e.last('system.open', from, name)!.timeUs,
  'mark.shared': ({ name, count }, e) =>
    [...e.log.jobs.values()].filter(({ job, wasParked }) => wasParked && job.node === e.at(name)).length === count,
  'mark.half-open': (values, e) => isOpen(values, e) && isOnTrial(values, e),
  'mark.capped': hasCap,
  'mark.loss': isLossy,
  'mark.limit': isAtLimit,
  'mark.starting': counts((replica) => !isInRotation(replica)),
  'mark.restarting': counts((replica) => !isInRotation(replica)),
  'mark.unready': counts((replica) => !isInRotation(replica)),
  'mark.unnoticed': isUnnoticed,
  'mark.hot-shard': isHotShard,
  'mark.contention': isContended,
  'mark.lost': isLost,
  'mark.duplicates': isRepeated,
  'mark.deduplicated': isRepeated,
  'mark.displaced': didRespond(503, 'displaced'),
  'mark.expired': cancels,
  'mark.lifo': isLifo,
  'mark.shed': didRespond(503, 'queue'),
  'mark.outbox': isInOutbox,
  'mark.hedged': hedges,
  'mark.throttled': isThrottling,
  'mark.rate-limit': ({ name, limit }, e) => e.part(name).limit === limit,

  subtitle: ({ parts, rate }, { state }) =>
    state.config.nodes.length === parts &&
    isAbout(
      rate,
      sum([...state.config.nodes.entries()], ([at, node]) => node.rate * state.nodes[at]!.surge),
    ),
  'subtitle-assumed': (_, e) => e.clients.length > 0,
  'subtitle-users': ({ parts, users }, { state }) =>
    state.config.nodes.length === parts &&
    users === sum([...state.config.nodes.entries()], ([at, node]) => Math.round(node.users * state.nodes[at]!.surge)),
};

/** Returns a checker for one status line, which resolves "it" to the part with the backlog. */
export function claimsInTurn(): (key: string, values: PhraseValues, evidence: Evidence) => boolean {
  let pile: PhraseValues = {};
  return (key, values, evidence) => {
    if (key === 'over' || key === 'rejects') pile = { name: values['name']! };
    return sentenceClaims[key]!(key.startsWith('over-') ? { ...pile, ...values } : values, evidence);
  };
}
