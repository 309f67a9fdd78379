/** Checks the words in the message queue's pictures against the ledger and the stored logs. */
import type { QueueState } from '../../../../src/models/message-queue/cluster.ts';
import { stateOfRecord } from '../../../../src/models/message-queue/lanes.ts';
import { read } from '../../../../src/models/message-queue/partition-log.ts';
import type { Ledger, Sight } from './ledger.ts';
import { checks, holdersOf, lagAt } from './readouts.ts';
import type { Claim, ReadoutCheck } from '../support/oracle.ts';
import { part } from '../support/oracle.ts';
import { sum } from '../support/tally.ts';

type Says = Claim<QueueState, Ledger>;

/** The events of a type that have the given data. */
export const logged = ({ ledger }: Sight, type: string, wanted: { readonly [field: string]: unknown }) =>
  ledger.history.filter(
    (event) =>
      event.type === type &&
      Object.entries(wanted).every(([field, value]) => (field === 'node' ? event.node : event.data[field]) === value),
  );
const crashes = (seen: Sight, node: unknown): number => logged(seen, 'fault.crash', { node }).length;
export const isDown = (seen: Sight, node: unknown): boolean =>
  crashes(seen, node) > logged(seen, 'fault.recover', { node }).length;
const restates =
  (readout: string): Says =>
  ({ count }, seen) =>
    (checks.readouts![readout] as ReadoutCheck<QueueState, Ledger>)(Number(count), seen);
const leading = ({ state, ledger }: Sight, partition: number) => {
  const { leader } = ledger.partitions[partition]!;
  return [...state.brokers.values()].flatMap(
    ({ id, replicas }) => ((leader ?? id) === id && replicas.get(partition)) || [],
  );
};
/** The offset and lag of each group in each partition. */
const bookmarks = (seen: Sight) =>
  seen.ledger.partitions
    .flatMap((_, at) => leading(seen, at))
    .flatMap((replica) =>
      seen.ledger.groups.map(({ name, committed }) => {
        // Until its first commit, a group would start again at the beginning, whatever it has processed.
        if (!committed.has(replica.partition) && seen.state.groups.get(name)!.reset === 'earliest')
          return { count: replica.highWatermark - replica.log.startOffset, offset: replica.log.startOffset };
        const count = lagAt(seen, name, replica);
        return { count, offset: committed.get(replica.partition) ?? replica.highWatermark - count };
      }),
    );
/** Of a group or a follower. */
const isBehind: Says = ({ count }, seen) =>
  bookmarks(seen).some((each) => each.count === count) ||
  [...seen.state.brokers.values()].some(
    ({ replicas }) => leading(seen, 0)[0]!.log.endOffset - Number(count) === replicas.get(0)?.log.endOffset,
  );
const isInSync = (seen: Sight, broker: unknown): boolean =>
  (logged(seen, 'mq.isr', { partition: 0 }).at(-1)?.data['members'] as readonly unknown[] | undefined)?.includes(
    broker,
  ) ?? true;
const unsent = ({ state }: Sight) =>
  [...state.producers.values()].map(({ buffered }) => sum([...buffered.values()], ({ length }) => length));
/** Whether a broker stores the output of a transaction in this state. */
const hasResult = ({ state }: Sight, wanted: string): boolean =>
  [...state.brokers.values()]
    .flatMap(({ replicas }) => [...replicas.values()])
    .some((replica) =>
      read(replica.log, 0, replica.log.endOffset).some((record) => stateOfRecord(replica, record) === wanted),
    );

/** Names of things, and the parts of longer phrases. */
const names = [
  ...'group lag lag-short output older results receipts bookmark bookmark-of transaction watermark dropped'.split(' '),
  ...'down frozen idle working joining revoking waiting'.split(' ').map((state) => `state.${state}`),
  ...'record records copies message ack refusal settle reject commit join leave assignment end-commit end-abort request'
    .split(' ')
    .map((cargo) => `carries.${cargo}`),
];

export const pictureWords: { readonly [key: string]: Says | typeof part } = {
  ...Object.fromEntries(names.map((key) => [key, part])),
  queued: restates('ready'),
  hidden: restates('inFlight'),
  ready: restates('ready'),
  dead: restates('deadLetters'),
  losses: restates('losses'),
  duplicates: restates('duplicates'),
  'late-acks': restates('lateAcks'),
  'timed-out': (_, seen) =>
    holdersOf(seen, ({ message, attempt }) => seen.ledger.deadlinesUs.get(`${message} ${attempt}`)! <= seen.nowUs)
      .length > 0,
  'times-out': ({ seconds }, { ledger, nowUs }) =>
    [...ledger.deadlinesUs.values()].some((dueUs) => Math.ceil((dueUs - nowUs) / 1e6) === seconds),
  finished: ({ number }, seen) => logged(seen, 'mq.processed', { effect: `r${number}` }).length > 0,
  replicating: (_, seen) => leading(seen, 0).some(({ log, highWatermark }) => log.endOffset > highWatermark),
  'handover.copies': ({ count, number }, seen) =>
    holdersOf(seen, ({ payload }) => payload.id === `r${number}`).length === count,
  behind: isBehind,
  'lag-count': isBehind,
  cursor: ({ offset }, seen) => bookmarks(seen).some((each) => each.offset === offset),
  'cursor-behind': ({ offset, count }, seen) =>
    bookmarks(seen).some((each) => each.offset === offset && each.count === count),
  // How many records fit on the lane is up to the layout.
  more: ({ count }, seen) => Number(count) > 0 && Number(count) < leading(seen, 0)[0]!.log.endOffset,
  tried: ({ count }, seen) =>
    [...seen.ledger.deliveries.values()].some(
      ({ id, group }) => logged(seen, 'mq.delivered', { id, group }).length === count,
    ),
  attempt: ({ attempt }, { state }) => [...state.queue.messages.values()].some(({ attempts }) => attempts === attempt),
  waiting: ({ count }, seen) => unsent(seen).includes(Number(count)),
  offline: ({ partition }, { state }) => state.controller.parts[Number(partition)]!.leader === null,
  rebalancing: ({ name }, { ledger }) =>
    ledger.groups.some((group) => group.name === name && group.phase.endsWith('Rebalance')),
  'copy.leads': ({ name }, seen) => seen.ledger.partitions[0]!.leader === name && !isDown(seen, name),
  'copy.in-sync': ({ name }, seen) => isInSync(seen, name),
  'copy.out-of-sync': ({ name }, seen) => !isInSync(seen, name),
  'copy.down': ({ name }, seen) => isDown(seen, name),
  'cause.skipped': ({ name, offset }, seen) =>
    crashes(seen, name) > 0 &&
    logged(seen, 'mq.produced', { offset }).some(
      ({ data }) => seen.ledger.lost.get(String(data['id'])) === 'committed-before-processing',
    ),
  'cause.repeated': ({ name, offset }, seen) =>
    (crashes(seen, name) > 0 && logged(seen, 'mq.processed', { offset }).length > 1) ||
    (isDown(seen, name) &&
      logged(seen, 'mq.delivered', { node: name, offset }).length > 0 &&
      bookmarks(seen).some((each) => each.offset === offset)),
  'cause.redone': ({ name, offset }, seen) =>
    crashes(seen, name) > 0 &&
    logged(seen, 'mq.delivered', { node: name, offset }).length > 1 &&
    logged(seen, 'mq.processed', { offset }).length === 1,
  'result.open': (_, seen) => hasResult(seen, 'open'),
  'result.aborted': (_, seen) => hasResult(seen, 'aborted'),
  'cause.joined': ({ name, offset }, seen) =>
    logged(seen, 'mq.member-added', { node: name }).length > 0 &&
    logged(seen, 'mq.delivered', { node: name })[0]?.data['offset'] === offset,
  'cause.at-end': ({ name }, seen) =>
    logged(seen, 'mq.member-added', { node: name }).length > 0 &&
    logged(seen, 'mq.delivered', { node: name }).length === 0 &&
    bookmarks(seen).some(({ count }) => count === 0),
  'cause.set-aside': ({ name, offset }, seen) => logged(seen, 'mq.dead-letter', { node: name, offset }).length > 0,
  'cause.rewound': ({ offset }, seen) =>
    logged(seen, 'mq.committed', {}).some(
      ({ data }, at, all) =>
        data['offset'] === offset && all.slice(0, at).some((before) => Number(before.data['offset']) > Number(offset)),
    ),
  'handover.crashed': ({ name }, seen) => isDown(seen, name),
  'handover.unacked': (_, seen) =>
    logged(seen, 'mq.delivered', {}).some(({ node, seq, data: { id } }) => {
      const next = logged(seen, 'mq.delivered', { id }).find((event) => event.seq > seq);
      return isDown(seen, node) && next !== undefined && next.seq > logged(seen, 'fault.crash', { node }).at(-1)!.seq;
    }),
  'handover.lost': ({ name, count }, seen) =>
    isDown(seen, name) &&
    logged(seen, 'mq.delivered', { node: name }).filter(({ data }) => seen.ledger.lost.has(String(data['id'])))
      .length >= Number(count),
  'handover.reads': ({ name, lane }, { state }) =>
    state.members.get(String(name))!.claims.has(Number(String(lane).slice(1))),
  'handover.reads-several': ({ name, count }, { state }) =>
    Number(count) > 1 && state.members.get(String(name))!.claims.size >= Number(count),
  'handover.redelivered': ({ name, number }, seen) =>
    logged(seen, 'mq.delivered', { node: name, id: `r${number}` }).some(({ data }) => Number(data['attempt']) > 1),
  message: ({ from, to }, { state: { network } }) =>
    [...network.inFlight.values(), ...network.lost].some(({ message }) => message.from === from && message.to === to),
  'spoken-producer': ({ sent, waiting }, seen) =>
    [...seen.state.producers.values()].some(
      ({ inFlight }, at) => inFlight.size === sent && unsent(seen)[at] === waiting,
    ),
  'spoken-broker': ({ led }, { state, ledger }) =>
    [...state.brokers.keys()].some(
      (id) => ledger.partitions.flatMap(({ leader }, at) => (leader === id ? `P${at}` : [])).join(', ') === led,
    ),
  'spoken-follower': (_, { state, ledger }) =>
    [...state.brokers.keys()].some((id) => ledger.partitions.every(({ leader }) => leader !== id)),
  'spoken-member': ({ group, state, partitions }, seen) =>
    [...seen.state.members.values()].some(
      (member) =>
        member.group === group &&
        isDown(seen, member.id) === (state === 'down') &&
        ([...member.claims.keys()].map((at) => `P${at}`).join(', ') || '–') === partitions,
    ),
};

const isHeldTwice: Says = (_, seen) =>
  [...seen.state.members.values()]
    .flatMap(({ hand }) => hand)
    .some(
      ({ message, attempt }) =>
        seen.ledger.deadlinesUs.get(`${message} ${attempt}`)! <= seen.nowUs &&
        holdersOf(seen, (copy) => copy.message === message).length > 1,
    );

const followsTimeout = ({ state, ledger, nowUs }: Parameters<Says>[1]): boolean =>
  [...state.queue.messages.values()].some(
    ({ id, attempts }) => ledger.deadlinesUs.get(`${id} ${attempts - 1}`)! <= nowUs,
  );

/** The captions that describe the picture of a visibility timeout. */
export const timeoutCaptions: { readonly [key: string]: Says } = {
  hidden: (_, { ledger }) => ledger.awaited.size > 0,
  'held-twice': isHeldTwice,
  'timed-out': (_, seen) => followsTimeout(seen),
  'job-repeated': (_, seen) => followsTimeout(seen) && seen.ledger.counts.of('lateAcks') > 0,
  'late-ack': (_, { ledger, state: { network } }) =>
    ledger.counts.of('lateAcks') > 0 ||
    [...network.inFlight.values(), ...[...network.waiting.values()].flat()].some(
      ({ message: ack }) => ack.kind === 'settle' && !ledger.awaited.has(`${ack.message} ${ack.attempt}`),
    ),
  'in-time': (_, { ledger, state }) =>
    state.config.receive === 'poll' &&
    ledger.latenciesUs.length > 0 &&
    ledger.repeated.size + ledger.counts.of('lateAcks') === 0,
};
