/** Checks stream and queue claims against the stored logs, partition assignments and the outcome of every record. */
import type { Member, QueueState, Replica } from '../../../../src/models/message-queue/cluster.ts';
import type { PartitionState } from '../../../../src/models/message-queue/messages.ts';
import { begin, note } from './ledger.ts';
import type { Ledger, Sight } from './ledger.ts';
import { pictureWords, timeoutCaptions } from './picture.ts';
import { checks, holdersOf, lagAt, membersOf as of, replicasOf } from './readouts.ts';
import type { Claim, Oracle } from '../support/oracle.ts';
import { part } from '../support/oracle.ts';
import { at } from '../support/scripts.ts';
import { sum } from '../support/tally.ts';
import { subjectClaims, subjectFacts } from './subjects.ts';
import { isSevered } from '../../../../src/models/kernel/network-state.ts';
import { idsIn } from '../support/fault-claims.ts';

type Says = Claim<QueueState, Ledger>;

const rule: Says = () => true;
const partition = ({ state }: Sight, number: unknown): PartitionState => state.controller.parts[Number(number)]!;
const leader = ({ state }: Sight, { leader: id, partition: number }: PartitionState): Replica | undefined =>
  state.brokers.get(id ?? '')?.replicas.get(number);
const inSync = (seen: Sight, number: unknown): number => {
  const each = partition(seen, number);
  return leader(seen, each)?.state.isr.length ?? each.isr.length;
};
/** The number of records below the high watermark that a group has not consumed. */
const lag = (seen: Sight, group: unknown): number =>
  sum(seen.state.controller.parts.slice(0, seen.state.config.partitions), (each) =>
    // A partition without a leader still has its records.
    Math.max(...replicasOf(seen, each.partition).map((replica) => lagAt(seen, group, replica))),
  );
const acks = ({ state: { config } }: Sight): string =>
  config.delivery === 'at-most-once' ? '0' : config.delivery === 'exactly-once' ? 'all' : config.acks;
const orphan = ({ name, id }: Parameters<Says>[0], { state }: Sight) =>
  [...state.queue.messages.values()].find(({ member, payload }) => member === name && payload.id === id)!;
const isLastDelivery = (values: Parameters<Says>[0], seen: Sight): boolean =>
  orphan(values, seen).attempts >= seen.state.config.maxDeliveries;
const isDown = ({ state }: Sight, id: unknown): boolean =>
  (state.members.get(String(id)) ?? state.brokers.get(String(id)) ?? state.producers.get(String(id)))?.up === false;
const lastLoss: Says = (_, { ledger }) => ledger.lost.size > 0;
const because =
  (reason: string): Says =>
  (_, { ledger }) =>
    [...ledger.lost.values()].includes(reason);
/** Whether the loss or duplicate that is being described can have had this cause. */
const causedBy =
  (type: string, reason: string): Says =>
  (_, { ledger }, event) => {
    const possible = ledger.causes.possible.get(event ? `${type} ${String(event.data['id'])}` : type) ?? [];
    return possible.includes(reason) || `the possible causes are: ${possible.join(', ')}`;
  };
const isStopped = ({ state }: Sight, id: unknown): boolean => {
  const { up, frozen } = (state.members.get(String(id)) ??
    state.brokers.get(String(id)) ??
    state.producers.get(String(id)))!;
  return !up || frozen;
};
const isAbsent = (seen: Sight, id: string): boolean =>
  isStopped(seen, id) || [...seen.state.brokers.keys()].every((broker) => isSevered(seen.state, id, broker));
const upOf = (seen: Sight, members: readonly Member[], { up, of: all }: Parameters<Says>[0]): boolean =>
  members.length === all && members.filter(({ id }) => !isAbsent(seen, id)).length === up;

const tookOver: Says = ({ names, old }, { state }) => {
  const heirs = idsIn(names);
  const former = state.members.get(String(old));
  if (former && state.config.mode === 'queue')
    return (!former.up || former.frozen) && heirs.every((id) => state.members.has(id));

  const owners = former && state.groups.get(former.group)!.members;
  if (owners) return !owners.has(former.id) && heirs.every((id) => owners.get(id)!.assigned.length > 0);
  if (state.config.mode === 'queue')
    return state.controller.fenced.has(String(old)) && !state.controller.fenced.has(heirs[0]!);
  return state.controller.parts.some(
    (each) => each.leader === names && each.epoch > 0 && each.replicas.includes(String(old)),
  );
};
/** For sentences that suggest that nothing has failed. */
const allUp: Says = (_, { state }) => [...state.members.values()].every(({ up }) => up) || 'a consumer is down';
const commits =
  (...ways: readonly string[]): Says =>
  (_, { state }) =>
    ways.includes(state.config.commit);
const counts: Says = ({ partition: number, count, least }, seen) =>
  inSync(seen, number) === count && least === seen.state.config.minInsyncReplicas && Number(count) < Number(least);

const isRetrying = ({ ledger }: Sight, { id, working }: Member): boolean =>
  working !== null && Number(ledger.deliveries.get(id)?.['attempt']) > 1;
const hasCapacity = (seen: Sight, group: unknown): boolean => {
  const { producers, produceRate, processTimeUs, partitions } = seen.state.config;
  return producers === 0 || (produceRate * processTimeUs) / 1e6 <= Math.min(of(seen, group).length, partitions);
};
/** A group keeps up if it gets through its records, and none has waited for long. */
function keepsUp(seen: Sight, group: unknown): true | string {
  const { config, controller } = seen.state;
  if (of(seen, group).some((member) => isRetrying(seen, member))) return 'a consumer is retrying a record';
  if (lag(seen, group) === 0) return true;
  if (of(seen, group).some(({ frozen }) => frozen)) return 'a consumer is frozen';
  if (!hasCapacity(seen, group)) return 'records arrive faster than it can process them';
  for (const each of controller.parts.slice(0, config.partitions)) {
    const replica = leader(seen, each);
    const behind = lagAt(seen, group, replica);
    if (behind === 0) continue;
    const waitedUs = seen.nowUs - seen.ledger.appendedUs.get(`${each.partition}:${replica!.highWatermark - behind}`)!;
    if (waitedUs > 5e6 + (config.commit === 'auto' ? config.autoCommitUs : 0)) return `a record waited ${waitedUs} µs`;
  }
  // It may have the records of two seconds in progress, and those since its last automatic commit.
  const seconds = 2 + (config.commit === 'auto' ? config.autoCommitUs / 1e6 : 0);
  return lag(seen, group) <= Math.max(12, config.produceRate * seconds) || 'it is far behind';
}
const isBehind = (seen: Sight, group: unknown): boolean => lag(seen, group) > 0 && keepsUp(seen, group) !== true;

const sentences: { readonly [key: string]: Says | typeof part } = {
  subtitle: ({ topic, partitions }, { state: { config } }) =>
    config.topic === topic && config.partitions === partitions && config.mode === 'stream',
  'subtitle-one': ({ replicas }, seen) => partition(seen, 0).replicas.length === replicas,
  'subtitle-queue': (_, { state }) => state.config.mode === 'queue',
  'lost-now': lastLoss,
  'misses-now': lastLoss,
  'gives-up-now': lastLoss,
  repeats: (_, { ledger }) => ledger.repeated.size > 0,
  ...Object.fromEntries(
    ['resent', 'ack-lost', 'timeout', 'disconnected', 'uncommitted', 'reread'].map((reason) => [
      `repeated.${reason}`,
      causedBy('mq.duplicate', reason),
    ]),
  ),
  owned: part,
  'offline-now': ({ partition: number }, seen) => partition(seen, number).leader === null,
  'offline-now-rest': ({ partition: number }, seen) => {
    const { isr } = partition(seen, number);
    return isr.every((id) => seen.state.controller.fenced.has(id));
  },
  unled: ({ name, partition: number }, seen) => partition(seen, number).leader === name && isStopped(seen, name),
  unheard: ({ name, partition: number }, seen) =>
    partition(seen, number).leader === name && isSevered(seen.state, String(name), 'k1'),
  'unled-rest': ({ seconds }, { state }) => Math.abs(Number(seconds) * 1e6 - state.config.brokerSessionUs) <= 50_000,
  'too-few': ({ partition: number }, seen) => inSync(seen, number) < seen.state.config.minInsyncReplicas,
  'too-few-rest': (values, seen) => counts(values, seen, null) === true && acks(seen) === 'all',
  stalled: ({ partition: number }, seen) => inSync(seen, number) < seen.state.config.minInsyncReplicas,
  'stalled-rest': (values, seen) => counts(values, seen, null) === true && acks(seen) !== 'all',
  thin: ({ partition: number, count, of: all }, seen) =>
    inSync(seen, number) === count && partition(seen, number).replicas.length === all && Number(count) < Number(all),
  'thin-rest': ({ partition: number, leader: name }, seen) => partition(seen, number).leader === name,
  unowned: ({ name }, seen) => {
    const { id, group } = seen.state.members.get(String(name))!;
    const { state, members } = seen.state.groups.get(group)!;
    return isAbsent(seen, id) && (state !== 'Stable' || members.get(id)!.assigned.length > 0);
  },
  'unowned-rest': ({ seconds }, { state }) => Number(seconds) * 1e6 === state.config.sessionTimeoutUs,
  'no-producer': (_, seen) => [...seen.state.producers.keys()].every((id) => isAbsent(seen, id)),
  unhosted: ({ name }, seen) =>
    isStopped(seen, name) && seen.tryOut([{ action: 'produce' }], 1).every(({ type }) => type !== 'mq.delivered'),
  'down-queue-rest': (values, seen) => upOf(seen, [...seen.state.members.values()], values),
  'down-group-rest': (values, seen) => upOf(seen, of(seen, values['group']), values),
  rebalances: ({ group }, { state }) => state.groups.get(String(group))!.state !== 'Stable',
  'rebalances-rest': (_, { state }) => ['range', 'round-robin'].includes(state.config.assignor),
  'rebalances-sticky': (_, { state }) => ['cooperative-sticky', 'uniform'].includes(state.config.assignor),
  idles: ({ name }, { state }) => state.members.get(String(name))!.claims.size === 0,
  'idles-rest': ({ name, members, partitions }, seen) =>
    of(seen, seen.state.members.get(String(name))!.group).length === members &&
    seen.state.config.partitions === partitions,
  unread: (_, { state }) => state.members.size === 0,
  'unread-rest': rule,
  joins: (_, { state }) => [...state.groups.values()].some(({ assignedIn }) => assignedIn <= 0),
  'joins-rest': rule,
  'behind-most': ({ best, worst }, seen) => isBehind(seen, worst) && keepsUp(seen, best),
  'behind-most-rest': (_, { state }) => state.groups.size > 1,
  lags: ({ group }, seen) => isBehind(seen, group),
  'lags-rest': allUp,
  steady: (values, seen) =>
    allUp(values, seen, null) === true &&
    [...seen.state.groups.keys()].every((name) => of(seen, name).length === 0 || keepsUp(seen, name) === true),
  'steady-one': (values, seen) => allUp(values, seen, null) === true && keepsUp(seen, values['group']),
  stuck({ name, partition: number, offset }, seen) {
    const last = seen.ledger.deliveries.get(String(name))!;
    return (
      isRetrying(seen, seen.state.members.get(String(name))!) &&
      last['partition'] === Number(number) &&
      last['offset'] === offset
    );
  },
  'stuck-rest': ({ name }, { state }) => state.members.get(String(name))!.working?.record.value === 'poison',
  'how.at-least-once': commits('after'),
  'how.at-most-once': (values, seen, event) => commits('before')(values, seen, event) === true && acks(seen) === '0',
  'how.before': commits('before'),
  'how.auto': commits('auto'),
  'how.exactly-once': (_, { state }) => state.config.delivery === 'exactly-once',
  orphan: ({ name, id }, seen) =>
    isDown(seen, name) &&
    [...seen.state.queue.messages.values()].some(({ member, payload }) => member === name && payload.id === id),
  requeues: (_, seen) => seen.state.config.receive === 'push' && acks(seen) !== '0',
  'orphan-poll-rest': (values, seen) => seen.state.config.receive === 'poll' && !isLastDelivery(values, seen),
  'orphan-last-rest': isLastDelivery,
  'both-hold': ({ name, other, id }, seen) =>
    holdersOf(seen, ({ payload }) => payload.id === id).filter((each) => each === name || each === other).length === 2,
  'both-hold-rest': (_, { ledger }) => ledger.counts.of('redeliveries') > 0,
  again: (_, { ledger }) => ledger.counts.of('redeliveries') > 0,
  try: ({ count }, { ledger }) => [...ledger.awaited].some((delivery) => delivery.endsWith(` ${count}`)),
  'again-rest': ({ most }, { state }) => most === state.config.maxDeliveries,
  'set-aside': (_, { ledger }) => ledger.events.of('mq.dead-letter') > 0,
  'set-aside-rest': allUp,
  'no-broker': (_, seen) => [...seen.state.brokers.keys()].every((id) => isStopped(seen, id)),
  'no-broker-rest': (_, { state }) => state.config.mode === 'queue',
  backlog: (_, { state, nowUs, ledger }) =>
    nowUs - ledger.waitedUs <= 5e6 ||
    state.queue.ready.some((id) => nowUs - state.queue.messages.get(id)!.payload.createdUs > 1e6),
  'backlog-rest': (_, { state }) => state.config.mode === 'queue',
  takes: (values, seen) => seen.state.config.mode === 'queue' && allUp(values, seen, null),
  'takes-rest': (_, seen) => acks(seen) !== '0',
  'takes-once-rest': (_, seen) => acks(seen) === '0',
  ...Object.fromEntries(
    [
      'send-and-forget',
      'committed-before-processing',
      'not-leader',
      'not-replicated',
      'deposed-leader',
      'unclean-election',
      'skipped',
      'expired',
      'no-leader',
      'buffer-full',
      'queue-full',
      'gave-up',
    ].map((reason) => [`loses.${reason}`, causedBy('mq.lost', reason)]),
  ),
};

const isLoad: Says = ({ rate, ms }, { state: { config } }) =>
  config.produceRate === rate && config.processTimeUs / 1000 === ms;
const isAcknowledged: Says = (_, seen) => seen.state.config.mode === 'queue' && acks(seen) !== '0';

/** For each group, how many records it has left to commit, of those that were in the log at its latest reset. */
const leftToReplay = ({ state: { groups, ledger } }: Sight): number[] =>
  [...groups.values()].map(({ index, committed }) =>
    sum(ledger.effects[index]!.entries(), ([at, { resetBelow }]) => Math.max(0, resetBelow - (committed.get(at) ?? 0))),
  );

/** The results of a reader's actions. */
const reactions: { readonly [key: string]: Says } = {
  joining({ name }, seen) {
    const { up, phase, claims, group } = seen.state.members.get(String(name))!;
    return up && (phase !== 'stable' || (claims.size === 0 && of(seen, group).length <= seen.state.config.partitions));
  },
  reads({ name, owned }, { state }) {
    const claims = [...state.members.get(String(name))!.claims.keys()];
    return owned === (claims.length > 4 ? `${claims.length} partitions` : claims.map((each) => `P${each}`).join(', '));
  },
  competes: ({ name }, seen) => seen.state.config.mode === 'queue' && !isDown(seen, name),
  running: ({ count }, { state }) => [...state.members.values()].filter(({ up }) => up).length === count,
  lucky: (_, { ledger, state }) =>
    ledger.lost.size + ledger.repeated.size === 0 && state.config.delivery !== 'exactly-once',
  'load-stream': isLoad,
  'load-queue': isLoad,
  'at-most-once': (_, seen) => acks(seen) === '0',
  'at-least-once': isAcknowledged,
  'exactly-once': isAcknowledged,
  key: (_, { state }) => state.config.mode === 'stream',
  poison: (_, { state: { queue } }) => queue.ready.some((id) => queue.messages.get(id)!.payload.value === 'poison'),
  reset: ({ group }, { state }) => state.groups.has(String(group)) && !state.ledger.pure,
  replaying: (_, seen) => leftToReplay(seen).some((left) => left > 0),
  replayed: (_, seen) => leftToReplay(seen).includes(0),
  deliberate: rule,
  delayed: ({ name }, { state }) => state.network.slow.has(String(name)),
  'delayed-rest': rule,
  unacked: ({ name }, { state }) =>
    [...state.queue.messages.values()].some(
      ({ id, member }) =>
        member === name && !state.members.get(String(name))!.hand.some(({ message }) => message === id),
    ),
};

const isFull =
  (count: number): Says =>
  (_, seen) =>
    of(seen, 'A').filter(({ up }) => up).length === count;
const downBrokers = ({ state }: Sight): number => [...state.brokers.values()].filter(({ up }) => !up).length;
const isCut = ({ state: { network } }: Sight): boolean => network.cutLinks.size > 0 || network.groups !== null;
const setting =
  (is: (config: QueueState['config']) => boolean): Says =>
  (_, { state }) =>
    is(state.config);

const inMode = (mode: string, claims: { readonly [key: string]: Says }): { readonly [key: string]: Says } =>
  Object.fromEntries(
    Object.entries(claims).map(([key, claim]): [string, Says] => [
      key,
      (values, seen, event) => seen.state.config.mode === mode && claim(values, seen, event),
    ]),
  );
/** The one that the captions name. */
const consumer = 'g1-1';
const groupOf = ({ state }: Sight, id: unknown): string => state.members.get(String(id))!.group;
const hasCrashed: Says = (_, seen) => isDown(seen, consumer);
const isBack: Says = (_, seen) => !isDown(seen, consumer) && seen.ledger.events.of('fault.recover') > 0;

const every =
  (...claims: readonly Says[]): Says =>
  (...given) =>
    claims.map((claim) => claim(...given)).find((verdict) => verdict !== true) ?? true;
const noneLost: Says = (_, { ledger }) => ledger.events.of('mq.lost') <= ledger.counts.of('found');
const noneRepeated: Says = (_, { ledger }) => ledger.repeated.size === 0;
const isTakenOver: Says = (_, seen) =>
  isDown(seen, consumer) && of(seen, groupOf(seen, consumer)).some(({ up, claims }) => up && claims.size > 0);

const streamCaptions: { readonly [key: string]: Says } = {
  join: setting(({ partitions }) => partitions === 3),
  produce: setting(({ partitioner }) => partitioner === 'round-robin'),
  groups: (_, seen) => [...seen.state.groups.keys()].filter((name) => of(seen, name).length > 0).length === 3,
  crash: (_, { state }) => [...state.members.values()].some(({ up }) => !up) && state.config.commit !== 'before',
  takeover: (_, { state }) =>
    [...state.members.values()].some(({ id, up, group }) => !up && !state.groups.get(group)!.members.has(id)),
  return: (_, { state }) => [...state.members.values()].every(({ up }) => up),
  reading: allUp,
  'consumer-down': hasCrashed,
  'taken-over': isTakenOver,
  'no-reader': (_, seen) => !of(seen, groupOf(seen, consumer)).some(({ up }) => up),
  offset: (_, seen) => !isDown(seen, consumer),
  replays: (_, seen) => of(seen, 'B').length > 0 && replicasOf(seen, 0).some((each) => each?.log.startOffset === 0),
  parallel: (_, seen) => of(seen, 'A').filter(({ up }) => up).length > 1,
  'work-first': commits('after', 'auto'),
  uncommitted: (_, seen) => isDown(seen, consumer) && lag(seen, groupOf(seen, consumer)) > 0,
  repeats: every(noneLost, causedBy('mq.duplicate', 'uncommitted')),
  together: setting(({ delivery }) => delivery === 'exactly-once'),
  'saved-once': (values, seen) => seen.ledger.repeated.size + seen.ledger.lost.size === 0 && isBack(values, seen, null),
  blocked: (_, { state }) => state.members.get(consumer)!.working?.record.value === 'poison',
  copying: (_, seen) => partition(seen, 0).replicas.length > 1 && !isDown(seen, partition(seen, 0).leader),
  watermark: rule,
  'held-back': (_, seen) =>
    partition(seen, 0).isr.some((id) => id !== seen.ledger.partitions[0]!.leader && seen.state.brokers.get(id)!.frozen),
  newcomer: (_, { ledger }) => ledger.groups[1]?.consumers === 1,
  'skips-history': setting(({ groups }) => groups.some(({ name, reset }) => name === 'B' && reset === 'latest')),
  outpaced: (_, seen) => !hasCapacity(seen, 'A'),
  'lag-grows': every(noneLost, (_, seen) => !hasCapacity(seen, 'A') && lag(seen, 'A') > 3),
  faster: every(allUp, (_, seen) => hasCapacity(seen, 'A')),
  'caught-up': (_, seen) => keepsUp(seen, 'A'),
  unread: hasCrashed,
  rebalanced: isTakenOver,
  unnoticed: every(hasCrashed, (_, { ledger }) => ledger.groups[0]!.members.split(',').includes(consumer)),
  'bookmark-first': commits('before'),
  'too-early': every(hasCrashed, because('committed-before-processing')),
  skipped: every(noneRepeated, because('committed-before-processing')),
  'kept-place': every(hasCrashed, noneLost, commits('after', 'auto')),
  resumes: isBack,
  'saved-twice': every(
    setting(({ delivery }) => delivery !== 'exactly-once'),
    causedBy('mq.duplicate', 'uncommitted'),
  ),
  retried: (_, seen) => isRetrying(seen, seen.state.members.get(consumer)!),
  'set-aside': (_, seen) =>
    seen.ledger.events.of('mq.dead-letter') === 1 &&
    ![...seen.state.members.values()].some((member) => isRetrying(seen, member)),
};

/** The most deliveries that any poison message still in the queue has had, or -1 if there is none. */
const poisonDeliveries = ({ state, ledger }: Sight): number =>
  Math.max(
    -1,
    ...[...state.queue.messages.values()]
      .filter(({ payload }) => payload.value === 'poison')
      .map(
        ({ payload }) =>
          ledger.history.filter(({ type, data }) => type === 'mq.delivered' && data['id'] === payload.id).length,
      ),
  );

const captions: { readonly [key: string]: Says } = {
  ...inMode('stream', streamCaptions),
  ...inMode('queue', {
    ...timeoutCaptions,
    'worker-down': hasCrashed,
    'cannot-finish': hasCrashed,
    'second-delivery': every(noneLost, (_, { ledger }) => ledger.counts.of('redeliveries') > 0),
    unacknowledged: every(hasCrashed, because('committed-before-processing'), (_, seen) => acks(seen) === '0'),
    drained: every(isBack, noneLost, (_, { ledger }) =>
      [...ledger.stored].every((id) => ledger.groups[0]!.ever.has(id)),
    ),
    'backlog-left': every(
      noneLost,
      (_, seen) => [...seen.state.members.keys()].every((id) => isDown(seen, id)),
      (_, { state }) => [...state.queue.messages.values()].some(({ member }) => member === null),
    ),
    'handed-on': (_, { ledger }) => ledger.counts.of('redeliveries') > 0,
    waiting: (_, { state }) => ![...state.members.values()].some(({ up }) => up),
    dropped: because('committed-before-processing'),
    drains: (values, seen) => acks(seen) !== '0' && isBack(values, seen, null),
  }),
  working: commits('after'),
  shared: (_, seen) => of(seen, 'A').length === 2 && of(seen, 'A').every(({ claims }) => claims.size === 3),
  revoke: isFull(3),
  assign: isFull(3),
  leave: (_, { state }) => !state.members.has('g1-1'),
  idle: isFull(4),
  lag: (_, seen) =>
    of(seen, 'A').length === 1 && !hasCapacity(seen, 'A') && lag(seen, 'A') > 3 && seen.ledger.lost.size === 0,
  helpers: isFull(3),
  'commit-first': commits('before'),
  lost: because('committed-before-processing'),
  'send-and-forget': (_, seen) => downBrokers(seen) > 0 && acks(seen) === '0',
  'commit-later': commits('auto'),
  again: (_, { ledger }) => ledger.repeated.size > 0,
  transaction: setting(({ delivery }) => delivery === 'exactly-once'),
  open: (_, { state }) => [...state.transactions.values()].some(({ status }) => status === 'ongoing'),
  once: (_, { ledger }) => ledger.repeated.size === 0,
  silent: (_, seen) => isDown(seen, partition(seen, 0).leader),
  elected: (_, seen) => {
    const each = partition(seen, 0);
    const complete = Math.max(
      ...[...seen.state.brokers.values()].map(({ replicas }) => replicas.get(0)?.highWatermark ?? 0),
    );
    return each.epoch > 0 && (leader(seen, each)?.log.endOffset ?? 0) >= complete;
  },
  'catch-up': (_, seen) => partition(seen, 0).leader !== 'b1' && !isDown(seen, 'b1'),
  lagging: (_, seen) => isCut(seen) && partition(seen, 0).isr.length === 3,
  shrunk: (_, seen) => partition(seen, 0).isr.length === 2,
  refused: (_, seen) => partition(seen, 0).isr.length === 1 && acks(seen) === 'all',
  expanded: (_, seen) => !isCut(seen),
  alone: (_, seen) => downBrokers(seen) === 2 && acks(seen) === '1',
  offline: (_, seen) => partition(seen, 0).leader === null,
  unclean: (_, seen) =>
    because('unclean-election')({}, seen, null) === true && !isDown(seen, partition(seen, 0).leader),
  truncate: (_, seen) => partition(seen, 0).leader !== 'b1' && !isDown(seen, 'b1'),
  kept: (_, seen) => keepsUp(seen, 'A'),
  'from-zero': (_, seen) => of(seen, 'C').length > 0,
  back: (_, seen) => of(seen, 'A').length > 0,
  old: setting(({ retentionUs }) => retentionUs === 5_000_000),
  expired: because('skipped'),
  keys: setting(({ compaction, partitioner }) => compaction && partitioner === 'key'),
  newest: setting(({ compaction }) => compaction),
  rebuild: (_, seen) => of(seen, 'C').length > 0 && seen.state.config.compaction,
  hash: setting(({ partitions, partitioner }) => partitions === 3 && partitioner === 'key'),
  order: setting(({ partitioner }) => partitioner === 'key'),
  compete: setting(({ mode }) => mode === 'queue'),
  gone: (_, seen) => acks(seen) !== '0',
  redelivered: (_, seen) => acks(seen) !== '0',
  poison: (_, { state }) => [...state.queue.messages.values()].some(({ payload }) => payload.value === 'poison'),
  faulty: (_, seen) => poisonDeliveries(seen) >= 0,
  // The second delivery may still be on its way.
  'comes-back': (_, seen) => poisonDeliveries(seen) > 0,
  'moved-aside': (_, { state, ledger }) =>
    state.queue.dead.some(
      ({ id }) => ledger.history.filter(({ type, data }) => type === 'mq.delivered' && data['id'] === id).length === 3,
    ),
  'kept-aside': (_, { state, ledger }) =>
    [...ledger.stored].filter((id) => !ledger.groups[0]!.ever.has(id)).join() === state.queue.dead[0]?.id,
  'keeps-failing': (_, seen) =>
    poisonDeliveries(seen) > 1 && [...seen.state.queue.messages.values()].some(({ member }) => member === null),
  dead: (_, { ledger, state }) => ledger.events.of('mq.dead-letter') > 0 && state.config.maxDeliveries === 3,
};

const log = (seen: Sight, broker: unknown, number: unknown): Replica | undefined =>
  seen.state.brokers.get(String(broker))?.replicas.get(Number(number));
const events: { readonly [key: string]: Says } = {
  produced: ({ offset }, seen, event) =>
    seen.state.config.mode === 'queue' ||
    (log(seen, event!.node, event!.data['partition'])?.log.endOffset ?? 0) > Number(offset),
  'produced-key': (values, seen, event) =>
    values['key'] === event!.data['key'] && events['produced']!(values, seen, event),
  enqueued: (_, { state }) => state.config.mode === 'queue',
  'enqueued-key': ({ key }, { state }, event) => state.config.mode === 'queue' && key === event!.data['key'],
  'duplicate-refused': rule,
  replicated: ({ offset }, seen, event) =>
    (log(seen, event!.node, event!.data['partition'])?.log.endOffset ?? 0) > Number(offset),
  'high-watermark': ({ offset }, seen, event) =>
    (log(seen, event!.node, event!.data['partition'])?.highWatermark ?? 0) >= Number(offset),
  isr: (_, seen, event) => {
    const said = event!.data['members'] as readonly string[];
    return partition(seen, event!.data['partition']).replicas.length >= said.length;
  },
  leader: ({ epoch }, seen, event) => partition(seen, event!.data['partition']).epoch >= Number(epoch),
  delivered: rule,
  'delivered-again': ({ attempt }) => Number(attempt) > 1,
  processed: rule,
  committed: ({ group, partition: number, offset }, { state }) =>
    state.groups.get(String(group))!.committed.get(Number(number)) === offset,
  rebalance: ({ group, generation }, { state }) => state.groups.get(String(group))!.generation >= Number(generation),
  fenced: rule,
  duplicate: ({ id }, { ledger }) => ledger.repeated.has(String(id)),
  lost: lastLoss,
  misses: lastLoss,
  'gives-up': lastLoss,
  expired: ({ upTo }, seen, event) =>
    (log(seen, event!.node, event!.data['partition'])?.log.startOffset ?? 0) >= Number(upTo),
  'dead-letter': (_, { ledger }) => ledger.events.of('mq.dead-letter') > 0,
  abandoned: ({ count }, { ledger }) => Number(count) > 0 && ledger.events.of('fault.crash') > 0,
  'member-added': (_, { state }, event) => state.members.has(event!.node!),
  'member-removed': (_, { state }, event) => !state.members.has(event!.node!),
};

const keyed = (prefix: string, claims: { readonly [key: string]: Says | typeof part }) =>
  Object.fromEntries(Object.entries(claims).map(([key, claim]) => [`message-queue.${prefix}${key}`, claim]));

export const oracle: Oracle<QueueState, Ledger> = {
  begin,
  note,
  hasReactions: true,
  claims: {
    'fault.now.took-over': tookOver,
    ...keyed('', sentences),
    ...keyed('', pictureWords),
    ...keyed('', subjectClaims),
    ...keyed('note.', captions),
    ...keyed('now.', reactions),
    ...keyed('say.', events),
  },
  ...checks,
  verdicts: {
    'no-duplicates': ({ ledger }) => ledger.repeated.size > 0,
    available: ({ state }) =>
      state.config.mode === 'stream' && state.controller.parts.some((each) => each.leader === null),
  },
  facts: {
    ...subjectFacts,
    Ready: ({ value }, { state }) =>
      Number(value) === [...state.queue.messages.values()].filter(({ member }) => member === null).length,
  },
  scripts: [
    { settings: { mode: 'queue', visibilityTimeout: '1s', processTime: '3s' }, actions: [], untilMs: 6000 },
    // Slow consumers process messages for the first time after they were dead-lettered.
    {
      settings: { mode: 'queue', groups: 'A:1', visibilityTimeout: '100ms', processTime: '1s', maxDeliveries: '1' },
      actions: [],
      untilMs: 4000,
      everyMs: 250,
    },
    // The delivery guarantee changes while consumers hold messages, or transactions are committing.
    {
      settings: { mode: 'queue', delivery: 'at-most-once' },
      actions: [at(3000, 'set-delivery', 'at-least-once')],
      untilMs: 4500,
      everyMs: 250,
    },
    {
      settings: { delivery: 'exactly-once', groups: 'A:3' },
      actions: [at(4250, 'set-delivery', 'at-most-once')],
      untilMs: 6250,
      everyMs: 250,
    },
    { settings: { mode: 'queue', groups: 'A:1', produceRate: '10' }, actions: [], untilMs: 2000, everyMs: 250 },
    { settings: { retention: '1s', partitions: '1', groups: 'A:1' }, actions: [], untilMs: 6000, everyMs: 500 },
  ],
  settings: {
    groups: ['A:1', 'A:2@latest,B:1', 'A:3,B:1@latest,C:1'],
    topic: ['orders'],
    commit: ['before', 'after', 'auto'],
  },
  actions: ({ controller, groups }, random) => {
    const group = [...groups.keys()][random.integer(0, Math.max(0, groups.size - 1))] ?? 'A';
    return [
      { action: 'crash', target: 'leader' },
      { action: 'freeze', target: 'leader' },
      { action: 'elect-unclean', args: { partition: random.integer(0, controller.parts.length - 1) } },
      { action: 'add-member', args: { group } },
      { action: 'remove-member', args: { group } },
      { action: 'seek-offset', args: { group, offset: 0 } },
      { action: 'produce', args: { value: 'poison' } },
    ];
  },
};
