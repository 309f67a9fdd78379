/** Inspector details for a broker, producer, member, message, record or link. */
import { findEnvelope, inFlightBetween, isSevered } from '../../models/kernel/network-state.ts';
import { effectiveAcks } from '../../models/message-queue/cluster.ts';
import type { Broker, Member, Producer } from '../../models/message-queue/cluster.ts';
import { leadingReplica, memberState, stateOfRecord } from '../../models/message-queue/lanes.ts';
import { recordAt } from '../../models/message-queue/partition-log.ts';
import { queueHost } from '../../models/message-queue/queue.ts';
import type { Inspection } from '../../story/concept.ts';
import type { Field } from '../../story/text/format.ts';
import { assignedTo, lagIn } from './message-queue.words.ts';
import { carried } from './message-sentence.ts';
import { laneName, laneValues } from './lane-names.ts';
import type { MessageQueueAction } from '../../models/message-queue/actions.ts';
import type { Key, QueueMoment } from './message-queue.types.ts';
import { keyName } from '../../story/text/node-names.ts';

export { inspectorWords as strings } from '../../languages/en/message-queue.ts';

type Values = { readonly [column in Key<'column.'>]?: string | number | null };

export function inspect(moment: QueueMoment, kind: string, id: string): Inspection<MessageQueueAction> | null {
  const { brokers, members, producers } = moment.state;
  if (kind === 'message') return inspectMessage(moment, id);
  if (kind === 'entry') return id.startsWith('queue:') ? inspectQueued(moment, id.slice(6)) : inspectRecord(moment, id);
  if (kind !== 'node') return inspectLink(moment, id);
  if (brokers.has(id)) return inspectBroker(moment, brokers.get(id)!);
  if (members.has(id)) return inspectMember(moment, members.get(id)!);
  return producers.has(id) ? inspectProducer(moment, producers.get(id)!) : null;
}

const fieldsOf = ({ text }: QueueMoment, values: Values): readonly Field[] =>
  Object.entries(values).map(([column, value]) => ({
    label: text(`message-queue.column.${column as Key<'column.'>}`),
    value: value === null || value === '' ? '–' : typeof value === 'number' ? text('{value}', { value }) : value,
  }));

const partitionsOf = ({ name }: QueueMoment, parts: Iterable<{ readonly partition: number }>): string =>
  [...parts].map(({ partition }) => laneName(name, partition)).join(', ');

/** Lists offsets, each with its partition. A negative one is not known yet. */
const offsetsOf = ({ name, text }: QueueMoment, offsets: readonly (readonly [partition: number, offset: number])[]) =>
  offsets
    .filter(([, offset]) => offset >= 0)
    .map(([partition, offset]) => text('message-queue.offset-in', { offset, lane: laneName(name, partition) }))
    .join(text.comma);

/** What a reader can do to a node. A running one also offers `more`. */
function faults(
  { state }: QueueMoment,
  { id, up, frozen }: Broker | Member | Producer,
  more: readonly MessageQueueAction[],
): readonly MessageQueueAction[] {
  if (!up) return ['recover'];
  return frozen ? ['thaw', 'crash'] : ['crash', 'freeze', state.network.slow.has(id) ? 'recover' : 'slow', ...more];
}

function inspectBroker(moment: QueueMoment, broker: Broker): Inspection<MessageQueueAction> {
  const { state, name, text } = moment;
  const { id, replicas } = broker;
  const parts = state.controller.parts.filter(({ partition }) => partition < state.config.partitions);
  const led = parts.filter(({ leader }) => leader === id);
  const followed = parts.filter((part) => part.replicas.includes(id) && part.leader !== id);
  const behind = parts.filter((part) => part.replicas.includes(id) && !part.isr.includes(id));
  const deposed = parts.filter(
    ({ partition, leader }) => leader !== id && replicas.get(partition)?.state.leader === id,
  );
  const logs = [...replicas.values()].filter(({ partition }) => partition < state.config.partitions).slice(0, 12);
  const groups = [...state.groups.values()]
    .filter(({ coordinator }) => coordinator === id)
    .map((group) => keyName(moment.name, group.name));
  const isQueue = state.config.mode === 'queue';
  return {
    title: `${name(id)} · ${text(`role.${!broker.up ? 'crashed' : broker.frozen ? 'frozen' : 'broker'}`)}`,
    fields: fieldsOf(
      moment,
      isQueue
        ? { ready: id === queueHost(state) ? state.queue.ready.length : null }
        : {
            leads: partitionsOf(moment, led),
            ...(deposed.length > 0 && { 'still-leads': partitionsOf(moment, deposed) }),
            follows: partitionsOf(moment, followed),
            'out-of-sync': partitionsOf(moment, behind),
            ends: offsetsOf(
              moment,
              logs.map(({ partition, log }) => [partition, log.endOffset]),
            ),
            coordinates: groups.join(text.comma),
          },
    ),
    // A queue is modelled without disks.
    actions: [...faults(moment, broker, []), ...(isQueue || (!broker.up && broker.newDisk) ? [] : (['wipe'] as const))],
  };
}

/** Like the picture, these take ownership and commits from the coordinator, since a member may be out of date. */
function streamValues(moment: QueueMoment, member: Member): Values {
  const { state, name, text } = moment;
  const { group, generation, claims, working, processed } = member;
  const { committed } = state.groups.get(group)!;
  const assigned = assignedTo(state, member);
  const revoked = [...claims.values()].filter(({ partition }) => !assigned.includes(partition));
  const lag = lagIn(state, group, assigned);

  return {
    ...(lag > 0 && memberState(state, member) === 'waiting' && { state: text('message-queue.awaits-broker') }),
    generation: generation < 0 ? null : generation,
    owns: assigned.map((partition) => laneName(name, partition)).join(text.comma),
    ...(revoked.length > 0 && { 'still-owns': partitionsOf(moment, revoked) }),
    lag: assigned.length > 0 ? lag : null,
    works: working && offsetsOf(moment, [[working.partition, working.record.offset]]),
    positions: offsetsOf(
      moment,
      [...claims].map(([partition, { position }]) => [partition, position]),
    ),
    committed: offsetsOf(
      moment,
      assigned.map((partition) => [partition, committed.get(partition) ?? -1]),
    ),
    ...(processed.length > 0 && { uncommitted: processed.length }),
  };
}

function inspectMember(moment: QueueMoment, member: Member): Inspection<MessageQueueAction> {
  const { state, name, text } = moment;
  const { id, group, hand } = member;
  const isQueue = state.config.mode === 'queue';
  return {
    title: `${name(id)} · ${text('message-queue.group', { name: group })}`,
    fields: fieldsOf(moment, {
      state: text(`message-queue.state.${memberState(state, member)}`),
      ...(isQueue ? { holds: hand.map(({ payload }) => payload.id).join(text.comma) } : streamValues(moment, member)),
    }),
    actions: [...faults(moment, member, isQueue ? [] : ['seek-offset']), 'add-member', 'remove-member'],
  };
}

function inspectProducer(moment: QueueMoment, producer: Producer): Inspection<MessageQueueAction> {
  const { state, name, text } = moment;
  const { id, inFlight, buffered, producerId } = producer;
  let waiting = 0;
  for (const list of buffered.values()) waiting += list.length;
  const retries = [...inFlight.values()].filter(({ attempt }) => attempt > 1).length;
  return {
    title: `${name(id)} · ${text(`role.${!producer.up ? 'crashed' : producer.frozen ? 'frozen' : 'producer'}`)}`,
    fields: fieldsOf(moment, {
      'under-way': inFlight.size,
      retries,
      unsent: waiting,
      acks: effectiveAcks(state.config),
      ...(state.config.delivery === 'exactly-once' ? { 'producer-id': producerId } : {}),
    }),
    actions: faults(moment, producer, ['produce']),
  };
}

function inspectMessage(moment: QueueMoment, id: string): Inspection<MessageQueueAction> | null {
  const { state, nowUs, name, text } = moment;
  const envelope = findEnvelope(state.network, id);
  if (!envelope) return null;
  const { message, dueUs, reason } = envelope;
  return {
    title: carried(message, moment),
    fields: fieldsOf(moment, {
      from: name(message.from),
      to: name(message.to),
      ...(message.kind === 'produce'
        ? {
            attempt: message.attempt,
            acks: message.acks,
            ...(message.producerId < 0 ? {} : { sequence: message.sequence }),
          }
        : {}),
      ...(message.kind === 'produce-reply' && message.error !== null
        ? { refused: text(`message-queue.refused.${message.error}`) }
        : {}),
      ...(reason === null
        ? { arrives: Math.max(0, Math.round((dueUs - nowUs) / 1000)) }
        : { lost: text(`message-queue.lost-by.${reason}`) }),
    }),
    actions: reason === null ? ['drop', 'delay'] : [],
  };
}

/** `P0:7` is record 7 of partition 0 on the leader, and `P0/b2:7` is the same offset on b2. */
function inspectRecord(moment: QueueMoment, id: string): Inspection<MessageQueueAction> | null {
  const { state, name, text } = moment;
  const [, partition = '', broker, offset = ''] = /^P(\d+)(?:\/(b\d+))?:(\d+)$/.exec(id) ?? [];
  const replica =
    broker === undefined
      ? leadingReplica(state, Number(partition))
      : state.brokers.get(broker)?.replicas.get(Number(partition));
  const record = replica && recordAt(replica.log, Number(offset));
  if (!replica || !record) return null;
  const { key, value, epoch, timeUs, createdUs, producerId, sequence } = record;
  const groups = [...state.groups.values()]
    .filter(({ committed }) => (committed.get(Number(partition)) ?? 0) > record.offset)
    .map((group) => keyName(moment.name, group.name));
  const on = [...state.brokers.values()]
    .filter(({ replicas }) => {
      const log = replicas.get(Number(partition))?.log;
      return log !== undefined && recordAt(log, record.offset)?.id === record.id;
    })
    .map((each) => name(each.id));
  return {
    title: text('message-queue.record-title', { offset, ...laneValues(name, Number(partition)) }),
    fields: fieldsOf(moment, {
      state: text(`message-queue.record.${stateOfRecord(replica, record)}`),
      id: record.id,
      ...(key === null ? {} : { key }),
      value,
      epoch,
      made: Math.round(createdUs / 1000),
      appended: Math.round(timeUs / 1000),
      ...(producerId < 0 ? {} : { 'producer-id': producerId, sequence }),
      on: on.join(text.comma),
      'read-by': groups.join(text.comma),
    }),
    actions: [],
  };
}

function inspectQueued(moment: QueueMoment, id: string): Inspection<MessageQueueAction> | null {
  const { state, nowUs, name, text } = moment;
  const message = state.queue.messages.get(id);
  if (!message) return null;
  const { payload, attempts, member, untilUs } = message;
  return {
    title: text('message-queue.message-title', { id: payload.id }),
    fields: fieldsOf(moment, {
      state: text(member === null ? 'message-queue.row.ready' : 'message-queue.held'),
      value: payload.value,
      deliveries: attempts,
      ...(member === null ? {} : { holder: name(member), visible: Math.max(0, Math.round((untilUs - nowUs) / 1000)) }),
    }),
    actions: [],
  };
}

function inspectLink(moment: QueueMoment, id: string): Inspection<MessageQueueAction> | null {
  const { state, name, text } = moment;
  const [from = '', to = ''] = id.split(/(?<=\D\d+)[->]/);
  const known = (node: string): boolean => state.brokers.has(node) || state.producers.has(node);
  if (!known(from) || !known(to)) return null;
  const cut = isSevered(state, from, to);
  const between = inFlightBetween(state.network, from, to).length;
  return {
    title: text('message-queue.link-title', { from: name(from), to: name(to) }),
    fields: fieldsOf(moment, { passes: text(cut ? 'message-queue.no' : 'message-queue.yes'), between }),
    actions: cut ? ['heal'] : ['cut'],
  };
}
