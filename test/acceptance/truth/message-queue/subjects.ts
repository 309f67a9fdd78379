/** Checks the subtitles, labels and captions of the introductions to a subject against the events of the run. */
import type { QueueConfig, QueueState } from '../../../../src/models/message-queue/cluster.ts';
import type { Claim, Oracle } from '../support/oracle.ts';
import type { Ledger, Sight } from './ledger.ts';
import { isDown, logged } from './picture.ts';
import { membersOf } from './readouts.ts';

type Says = Claim<QueueState, Ledger>;

const setting =
  (is: (config: QueueConfig) => boolean): Says =>
  (_, { state }) =>
    is(state.config);
const acksOf = ({ delivery, acks }: QueueConfig): string =>
  ({ 'at-most-once': '0', 'at-least-once': acks, 'exactly-once': 'all' })[delivery];

const quoted = `commit partitioner brokers replicationFactor acks minInsyncReplicas assignor producers
  maxDeliveries prefetch produceRate`.split(/\s+/) as (keyof QueueConfig)[];
const durations = ['retention', 'sessionTimeout', 'visibilityTimeout', 'processTime'] as const;

function microsecondsIn(words: unknown): number {
  const [number, unit = ''] = String(words).split(/\s/);
  return Math.round(Number(number) * { ms: 1e3, s: 1e6, min: 6e7, h: 36e8 }[unit]!);
}

const subtitle = Object.fromEntries<Says>([
  ...quoted.map((name): [string, Says] => [
    `set.${name}`,
    ({ value }, { state: { config } }) => value === (name === 'acks' ? acksOf(config) : config[name]),
  ]),
  ...durations.map((name): [string, Says] => [
    `set.${name}`,
    ({ value }, { state }) => microsecondsIn(value) === state.config[`${name}Us`],
  ]),
  ['set.groups', ({ value }, { state }) => value === state.members.size],
  [
    'set.delivery',
    ({ value }, { state: { config } }) =>
      config.mode === 'stream'
        ? value === config.delivery
        : value === (acksOf(config) === '0' ? 'at-most-once' : 'at-least-once'),
  ],
  ['set.compaction', setting(({ compaction }) => compaction)],
]);

/** How often each group has read and processed each record, or each record at one offset. */
const fates = (seen: Sight, at: unknown) =>
  logged(seen, 'mq.produced', at === undefined ? {} : { offset: at }).flatMap(({ data: { id, partition, offset } }) =>
    seen.ledger.groups.map(({ name: group }) => ({
      reads: logged(seen, 'mq.delivered', { group, partition, offset }).length,
      effects: logged(seen, 'mq.processed', { group, partition, offset }).length,
      isLost: seen.ledger.lost.has(String(id)),
    })),
  );
const twice = (seen: Sight, offset?: unknown) => fates(seen, offset).some(({ effects }) => effects > 1);
const never = (seen: Sight, offset?: unknown) => fates(seen, offset).some(({ effects, isLost }) => isLost && !effects);
const once = (seen: Sight, offset?: unknown) =>
  fates(seen, offset).some(({ reads, effects }) => reads > 1 && effects === 1);
/** Whether brokers, and not consumers, have stored the results. */
const hasOutputTopic = (seen: Sight): boolean =>
  seen.state.config.delivery === 'exactly-once' &&
  logged(seen, 'mq.processed', {}).some(({ node }) => seen.state.brokers.has(String(node)));
const noneLost = ({ ledger }: Sight): boolean => ledger.events.of('mq.lost') <= ledger.counts.of('found');

const isInFirstLane: Says = ({ key }, seen) =>
  logged(seen, 'mq.produced', { key }).every(({ data }) => data['partition'] === 0);

const hasWithOneKey =
  (count: number): Says =>
  (_, seen) =>
    logged(seen, 'mq.produced', { partition: 0 }).some(
      ({ data: { key } }) => key !== null && logged(seen, 'mq.produced', { key }).length >= count,
    );

/** The partitions that each broker leads, or else follows. */
const dutiesOf = ({ state, ledger }: Sight, isLeading: boolean): number[][] =>
  [...state.brokers.values()].map(({ id, replicas }) =>
    ledger.partitions.flatMap(({ leader }, at) => (replicas.has(at) && (leader === id) === isLeading ? at : [])),
  );

const hasDuty =
  (isLeading: boolean): Says =>
  ({ lanes }, seen) => {
    const [list = '', more = 0] = String(lanes).split('+');
    const named = list.match(/\d+/g)!.map(Number);
    const count = list.includes('–') ? named[1]! - named[0]! + 1 : named.length + Number(more);
    return dutiesOf(seen, isLeading).some((own) => own.length === count && named.every((at) => own.includes(at)));
  };

const firstGroup = (seen: Sight) => membersOf(seen, seen.ledger.groups[0]!.name);
const hasSurplus = (seen: Sight): boolean => firstGroup(seen).length > seen.ledger.partitions.length;
const hasGroups = ({ ledger }: Sight): boolean => ledger.groups.filter(({ consumers }) => consumers > 0).length > 1;
const isTakenOver = (seen: Sight): boolean =>
  isDown(seen, 'g1-1') && firstGroup(seen).some(({ claims }) => claims.size > 0);

const firstLeader = ({ ledger }: Sight) => ledger.partitions[0]!.leader;
const hasNewLeader = (seen: Sight): boolean =>
  isDown(seen, 'b1') && firstLeader(seen) !== null && !isDown(seen, firstLeader(seen));
const endOn = ({ state }: Sight, id: unknown): number =>
  state.brokers.get(String(id))!.replicas.get(0)?.log.endOffset ?? Infinity;

const isAwaitingAck = ({ state }: Sight): boolean =>
  [...state.producers.values()].some(({ inFlight }) => [...inFlight.values()].some((batch) => !batch.acknowledged));
const hasResent = ({ ledger }: Sight): boolean =>
  [...ledger.causes.records.values()].some(({ sends }) => sends.length > 1);

/** The number of messages that have been delivered again since each crash. */
const redelivered = (seen: Sight): number[] =>
  logged(seen, 'fault.crash', {}).map((crash) => {
    const again = logged(seen, 'mq.delivered', {}).filter(({ seq, data }) => seq > crash.seq && data['attempt'] !== 1);
    return new Set(again.map(({ data }) => data['id'])).size;
  });

export const subjectClaims: { readonly [key: string]: Says } = {
  ...subtitle,
  topic: ({ topic }, { state }) => topic === state.config.topic,
  'sent-by': ({ names }, { state }) =>
    String(names)
      .split(', ')
      .every((id) => state.producers.has(id)),
  holds: ({ count }, { state }) => [...state.members.values()].some(({ hand }) => hand.length === count),
  'handover.several': ({ count }, seen) => redelivered(seen).includes(Number(count)),
  'key-lane': isInFirstLane,
  'ordinal.first': hasWithOneKey(1),
  'ordinal.second': hasWithOneKey(2),
  'ordinal.third': hasWithOneKey(3),
  'fate.twice': ({ offset }, seen) => twice(seen, offset),
  'fate.never': ({ offset }, seen) => never(seen, offset),
  'fate.twice-short': (_, seen) => twice(seen),
  'fate.never-short': (_, seen) => never(seen),
  'fate.once': ({ offset }, seen) => once(seen, offset),
  'fate.lost': ({ offset }, seen) => fates(seen, offset).some(({ isLost }) => isLost),
  'duty.leads': hasDuty(true),
  'duty.follows': hasDuty(false),
  'duty.none': (_, seen) =>
    dutiesOf(seen, true).some((led, at) => led.length + dutiesOf(seen, false)[at]!.length === 0),
  'handover.leads': ({ name }, seen) => firstLeader(seen) === name,
  'ack.awaited': (_, seen) => isAwaitingAck(seen),
  'ack.missing': (_, seen) => isAwaitingAck(seen) || hasResent(seen),
  'ack.resent': (_, seen) => hasResent(seen),
  'ack.received': (_, { state }) => [...state.producers.values()].some(({ acknowledged }) => acknowledged.has(0)),

  'note.commits-last': setting(({ commit, delivery }) => commit !== 'before' && delivery !== 'exactly-once'),
  'note.commits-first': setting(({ commit }) => commit === 'before'),
  'note.commits-atomically': setting(({ delivery }) => delivery === 'exactly-once'),
  'note.mid-record': ({ consumer }, seen) => logged(seen, 'fault.crash', { node: consumer }).length > 0,
  'note.done-twice': (_, seen) => twice(seen) && noneLost(seen),
  'note.done-never': (_, seen) => never(seen) && seen.ledger.repeated.size === 0,
  'note.done-once': (_, seen) =>
    hasOutputTopic(seen) && once(seen) && noneLost(seen) && seen.ledger.repeated.size === 0,

  'note.by-key': setting(({ partitioner }) => partitioner === 'key'),
  'note.by-round-robin': setting(({ partitioner }) => partitioner === 'round-robin'),
  'note.by-sticky': setting(({ partitioner }) => partitioner === 'sticky'),
  'note.key-ordered': isInFirstLane,
  'note.unordered': (_, { ledger }) => ledger.partitions.length > 1,

  'note.surplus': (_, seen) => hasSurplus(seen),
  'note.fan-out': (_, seen) => hasGroups(seen),
  'note.stands-in': (_, seen) => hasSurplus(seen) && isTakenOver(seen),
  'note.own-rebalance': (_, seen) => hasGroups(seen) && isTakenOver(seen),
  'note.few-moved': (_, seen) => isTakenOver(seen) && !['range', 'round-robin'].includes(seen.state.config.assignor),

  'note.acks-all': setting((config) => acksOf(config) === 'all'),
  'note.acks-1': setting((config) => acksOf(config) === '1'),
  'note.acks-0': setting((config) => acksOf(config) === '0'),
  'note.one-replica': (_, { state }) =>
    [...state.brokers.values()].filter(({ replicas }) => replicas.has(0)).length === 1,
  'note.leader-down': ({ broker }, seen) => isDown(seen, broker),
  'note.uncopied': ({ broker }, seen) =>
    isDown(seen, broker) && [...seen.state.brokers.keys()].some((id) => endOn(seen, id) < endOn(seen, broker)),
  'note.new-leader': (_, seen) => hasNewLeader(seen),
  'note.survived': (_, seen) =>
    hasNewLeader(seen) && noneLost(seen) && endOn(seen, firstLeader(seen)) >= endOn(seen, 'b1'),
  'note.below-minimum': ({ least }, seen) =>
    hasNewLeader(seen) && noneLost(seen) && seen.ledger.partitions[0]!.inSync < Number(least),
  'note.not-survived': (_, seen) => hasNewLeader(seen) && [...seen.ledger.lost.values()].includes('not-replicated'),
  'note.no-replica': (_, seen) => firstLeader(seen) === null,

  'note.deletes-early': setting((config) => acksOf(config) === '0'),
  'note.invisible': setting((config) => acksOf(config) !== '0'),
  'note.prefetches': ({ count }, { state }) => count === state.config.prefetch,
  'note.requeued': ({ consumer }, seen) =>
    isDown(seen, consumer) &&
    redelivered(seen).some((count) => count > 1) &&
    logged(seen, 'mq.dead-letter', {}).length === 0 &&
    ![...seen.state.queue.messages.values()].some(({ member }) => member === consumer),
  'note.limited': setting((config) => acksOf(config) !== '0'),
  'note.outlasts': setting(({ processTimeUs, visibilityTimeoutUs }) => processTimeUs > visibilityTimeoutUs),
  'note.dead-lettered': ({ count }, seen) => logged(seen, 'mq.dead-letter', { attempts: count }).length > 0,
};

export const subjectFacts: Oracle<QueueState, Ledger>['facts'] = {
  'Idle consumers': ({ value }, seen) =>
    firstGroup(seen).some(({ up, phase }) => up && phase !== 'stable')
      ? value === '–'
      : Number(value) === firstGroup(seen).filter(({ up, claims }) => up && !claims.size).length,
  'In-sync replicas': ({ value }, seen) =>
    Number(value) === (firstLeader(seen) ? seen.ledger.partitions[0]!.inSync : 0),
};
