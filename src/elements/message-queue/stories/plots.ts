/** The plots of tags that have a subject. They send few records, so that the one that matters stays in view. */
import { actAt, storyboardOf, withValues } from '../../../models/kernel/storyboard.ts';
import type { QueueConfig } from '../../../models/message-queue/cluster.ts';
import { effectiveAcks, requestTimeoutUs } from '../../../models/message-queue/cluster.ts';
import { FIRST_CONSUMER, inQueue, inStream, plotted, takeoverMs } from './intro.ts';
import { partitionOfKey } from '../../../models/message-queue/partitioner.ts';
import type { Plot } from './intro.ts';
import { queueScenarios } from './scenarios.ts';

const storyboard = storyboardOf('message-queue');

const upTo = (length: number): number[] => Array.from({ length }, (_, at) => at);
const send = (timeMs: number, key?: string) => actAt(timeMs, 'produce', undefined, key ? { key } : undefined);

/** Messages that keep a queue from running empty during its story. */
const backlog = (count: number) => upTo(Math.min(200, count + 2)).map(() => send(1));

/** The keys A to Z, then A1 to Z1 and so on, which are short enough to read on a record. */
const keyAt = (nth: number): string => `${(10 + (nth % 26)).toString(36)}${Math.floor(nth / 26) || ''}`.toUpperCase();

/** The first key that goes to a partition. */
export function keyFor(partition: number, partitions: number): string {
  let nth = 0;
  while (partitionOfKey(keyAt(nth), partitions) !== partition) nth += 1;
  return keyAt(nth);
}

/** The time by which the groups have formed. They would skip earlier records. */
const formedMs = (hopMs: number): number => 1500 + 8 * hopMs;

/** The first consumer crashes between its work on a record and the commit of that record's offset. */
function crashBeforeCommit(config: QueueConfig, hopMs: number) {
  const { partitions, partitioner, delivery, commit } = config;
  const { members } = config.groups[0]!;
  const round = (timeMs: number) =>
    upTo(partitions).map((at) => send(timeMs, partitioner === 'round-robin' ? '' : keyFor(at, partitions)));

  const isAtomic = delivery === 'exactly-once';
  const isEarly = commit === 'before' && !isAtomic;
  const workMs = config.processTimeUs / 1000;
  const roundMs = Math.ceil(partitions / members) * (workMs + 2 * hopMs) + 12 * hopMs + 500;
  const startMs = formedMs(hopMs);
  const openMs = startMs + 2 * roundMs + (commit === 'auto' ? config.autoCommitUs / 1000 : 0);
  const crashMs = openMs + 9 * hopMs + (isEarly ? 0 : workMs) + 100;

  // The commit does not complete, so the crash falls into the gap whatever the timings are.
  const gap = isEarly
    ? actAt(openMs + 1, 'drop', `b1>${FIRST_CONSUMER}`, { type: 'commit-reply' })
    : actAt(openMs + 1, 'drop', `${FIRST_CONSUMER}>b1`, { type: 'commit' });
  const resumeMs = crashMs + takeoverMs(config, hopMs);
  const restart = members > 1 ? [] : [actAt(resumeMs, 'recover', FIRST_CONSUMER)];
  // An open transaction holds back later results until it times out.
  const doneMs = Math.max(resumeMs, isAtomic ? crashMs + 10_000 : 0) + 2.5 * roundMs;

  return {
    ...storyboard(
      openMs,
      [
        { untilMs: crashMs, seconds: 5.8, captions: ['commits-last', 'commits-first', 'commits-atomically'] },
        { untilMs: resumeMs, seconds: 4.7, captions: ['mid-record'] },
        { untilMs: doneMs, seconds: 2, captions: ['mid-record', 'done-twice', 'done-once'] },
        { untilMs: doneMs + roundMs, seconds: 5.5, captions: ['done-twice', 'done-never', 'done-once'] },
      ],
      { consumer: FIRST_CONSUMER },
    ),
    actions: [
      ...[startMs, startMs, openMs + 1].flatMap(round),
      gap,
      actAt(crashMs, 'crash', FIRST_CONSUMER),
      ...restart,
    ],
    stillMs: doneMs,
    facts: ['losses', 'duplicates'],
  };
}

/** Three rounds of records arrive, and the partitioner places them. */
function placeRecords({ partitions, partitioner, processTimeUs }: QueueConfig, hopMs: number) {
  const keys = upTo(partitions).map((at) => keyFor(at, partitions));
  // Two more keys show that a partition holds several.
  const others = upTo(partitions + 2)
    .map(keyAt)
    .filter((key) => !keys.includes(key));
  const sent = [...keys, others[0], ...keys, others[1], ...keys];

  const startMs = formedMs(hopMs);
  const openMs = startMs + 3000 + 6 * hopMs;
  const doneMs = openMs + 6000 + 4 * hopMs + processTimeUs / 1000;
  const board = storyboard(openMs, [
    { untilMs: openMs + 3000, seconds: 5, captions: [`by-${partitioner}`] },
    { untilMs: doneMs, seconds: 3.9, captions: ['reading'] },
    { untilMs: doneMs + 1500, seconds: 5.5, captions: ['key-ordered', 'unordered'] },
  ]);

  return {
    ...withValues({ key: keys[0]! }, board),
    actions: sent.map((key, at) =>
      send(startMs + Math.round((9000 * at) / sent.length), partitioner === 'key' ? key : ''),
    ),
    stillMs: doneMs,
    facts: ['produced'],
  };
}

/** The leader of partition 0 crashes with a record that no follower has copied. */
function crashLeader(config: QueueConfig, hopMs: number) {
  const key = keyFor(0, config.partitions);
  const stepMs = 8 * hopMs + 100;
  const openMs = formedMs(hopMs) + stepMs;
  const lastMs = openMs + stepMs;
  const crashMs = lastMs + 2 * hopMs + 20;
  const electedMs = crashMs + config.brokerSessionUs / 1000;
  // A producer retries only when its request has timed out.
  const doneMs = electedMs + requestTimeoutUs(config) / 1000 + 2000 + stepMs;

  const uncopied = upTo(config.replicationFactor - 1).map((at) =>
    actAt(lastMs, 'drop', `b1>b${at + 2}`, { type: 'fetch-reply' }),
  );
  const sends = [openMs - stepMs, openMs + 1, lastMs].map((timeMs) => send(timeMs, key));

  return {
    ...withValues(
      { least: config.minInsyncReplicas },
      storyboard(
        openMs,
        [
          { untilMs: crashMs, seconds: 5.5, captions: [`acks-${effectiveAcks(config)}`, 'one-replica'] },
          { untilMs: electedMs, seconds: 4.1, captions: ['leader-down', 'uncopied'] },
          { untilMs: doneMs, seconds: 3.4, captions: ['new-leader'] },
          {
            untilMs: doneMs + 2000,
            seconds: 5.5,
            captions: ['survived', 'below-minimum', 'not-survived', 'no-replica'],
          },
        ],
        { broker: 'b1' },
      ),
    ),
    actions: [...sends, ...uncopied, actAt(crashMs, 'crash', 'b1')],
    stillMs: doneMs,
    picture: 'brokers',
    facts: ['partitions.0.inSync', 'losses'],
  };
}

/** The consumers of a queue each hold as many messages as they may, and then the first one crashes. */
function crashWithPrefetch(config: QueueConfig, hopMs: number) {
  const { prefetch, groups } = config;
  const story = withValues({ count: prefetch }, inQueue(config, hopMs, ['compete', 'prefetches']));
  return { ...story, actions: [...backlog(groups[0]!.members * prefetch), ...story.actions] };
}

/** One message of a queue fails until it is dead-lettered. */
function failRepeatedly({ maxDeliveries, prefetch, processTimeUs, groups }: QueueConfig, hopMs: number) {
  const workMs = processTimeUs / 1000;
  const openMs = 2 * hopMs + 2;
  const failedMs = openMs + workMs + hopMs;
  const doneMs = failedMs + (maxDeliveries - 1) * (prefetch * workMs + 2 * hopMs) + hopMs;

  return {
    ...withValues(
      { count: maxDeliveries },
      storyboard(openMs, [
        { untilMs: failedMs, seconds: 5.3, captions: ['limited'] },
        { untilMs: doneMs, seconds: 6, captions: ['comes-back', 'dead-lettered'] },
        { untilMs: doneMs + workMs / 2 + 1, seconds: 5, captions: ['dead-lettered'] },
      ]),
    ),
    actions: [
      actAt(1, 'produce', undefined, { value: 'poison' }),
      ...backlog(groups[0]!.members * (prefetch + maxDeliveries - 1)),
    ],
    stillMs: doneMs,
  };
}

/** A job of a queue outlasts its visibility timeout, unless that is long enough. */
function outlastTimeout({ visibilityTimeoutUs, processTimeUs }: QueueConfig, hopMs: number) {
  const dueMs = hopMs + visibilityTimeoutUs / 1000;
  // The broker notices at its next tick.
  const againMs = dueMs + 501 + hopMs;

  return {
    ...storyboard(2 * hopMs + 2, [
      { untilMs: dueMs, seconds: 4.9, captions: ['invisible'] },
      { untilMs: againMs, seconds: 5.8, captions: ['outlasts', 'in-time'] },
      {
        untilMs: Math.max(againMs + 1, Math.min(againMs + 300, processTimeUs / 1000)),
        seconds: 5,
        captions: ['held-twice', 'in-time'],
      },
    ]),
    actions: [send(1)],
    stillMs: againMs,
  };
}

/** The first consumer of a stream crashes, with captions about the size and the number of the groups. */
function crashInGroup(config: QueueConfig, hopMs: number) {
  const { groups, partitions, processTimeUs, produceRate } = config;
  // By then, every lane has a record and a committed offset.
  const openMs =
    2000 + 12 * hopMs + processTimeUs / 1000 + Math.ceil((2000 * Math.min(12, partitions)) / Math.max(1, produceRate));
  const story = inStream(config, hopMs, openMs, [
    ['reading', 'surplus', 'fan-out'],
    'consumer-down',
    ['taken-over', 'few-moved', 'stands-in', 'own-rebalance', 'no-reader'],
  ]);
  const more = groups[1] ? ['groups.1.lag'] : groups[0]!.members > partitions ? ['groups.0.idle'] : [];
  return { ...story, facts: ['groups.0.lag', ...more] };
}

const plots: { readonly [scenario: string]: Plot } = {
  'intro-delivery': crashBeforeCommit,
  'intro-keys': placeRecords,
  'intro-groups': crashInGroup,
  'intro-brokers': crashLeader,
  'intro-dead-letters': failRepeatedly,
  'intro-prefetch': crashWithPrefetch,
  'intro-timeout': outlastTimeout,
};

/** All scenarios, as a live diagram plays them. */
export const plottedScenarios = new Map(
  [...queueScenarios].map(([name, scenario]) => [
    name,
    plots[name] ? { ...scenario, ...plotted(plots[name]) } : scenario,
  ]),
) as typeof queueScenarios;
