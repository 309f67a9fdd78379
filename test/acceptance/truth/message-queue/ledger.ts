/** The message queue's ledger: what happened to every record, partition and consumer group. */
import type { QueueState } from '../../../../src/models/message-queue/cluster.ts';
import type { Message } from '../../../../src/models/message-queue/messages.ts';
import type { ModelEvent } from '../../../../src/models/kernel/model.ts';
import { noCauses, noteCauses } from './causes.ts';
import type { Causes } from './causes.ts';
import type { Seen, Step } from '../support/oracle.ts';
import { Tally } from '../support/tally.ts';

interface GroupRecord {
  readonly name: string;
  /** Consumers that exist, whether or not they have joined. */
  consumers: number;
  /** The members that the coordinator had in the previous step. */
  members: string;
  phase: string;
  /** The highest generation that the coordinator has told a member, and how often the group has emptied since. */
  generation: number;
  emptied: number;
  readonly committed: Map<number, number>;
  /** The record that was last handed to a consumer, by partition and offset. */
  readonly delivered: Map<string, string>;
  /** The records that it has processed, and those of them that it has processed since its offsets last went back. */
  readonly ever: Set<string>;
  readonly lately: Set<string>;
}

export interface Ledger {
  /** The reason for each loss, by record id. */
  readonly lost: Map<string, string>;
  readonly repeated: Set<string>;
  readonly causes: Causes;
  /** The records that were reported as lost before any copy was committed or queued. */
  readonly missing: Set<string>;
  /** Every event, oldest first. */
  readonly history: ModelEvent[];
  /** Events by type. */
  readonly events: Tally;
  /** `repeats` are certainly duplicates, and `possibleRepeats` may be. `found` may have been reported as lost before. */
  readonly counts: Tally<'fenced' | 'repeats' | 'redeliveries' | 'possibleRepeats' | 'found' | 'lateAcks'>;
  /** The deadline of each delivery that a queue has waited for, and those that it awaited in the previous step. */
  readonly deadlinesUs: Map<string, number>;
  awaited: ReadonlySet<string>;
  /** When each record was created, by id. */
  readonly createdUs: Map<string, number>;
  /** When a record was last delivered more than a second after it was created. */
  waitedUs: number;
  readonly stored: Set<string>;
  /** When a record was last appended, by partition and offset. */
  readonly appendedUs: Map<string, number>;
  /** The latest delivery to each consumer. */
  readonly deliveries: Map<string, ModelEvent['data']>;
  /** The time from creation to processing, each time that a record was processed. */
  readonly latenciesUs: number[];
  readonly partitions: { leader: string | null; epoch: number; inSync: number }[];
  readonly groups: readonly GroupRecord[];
}

export type Sight = Seen<QueueState, Ledger>;

export const begin = ({ config, controller }: QueueState): Ledger => ({
  lost: new Map(),
  repeated: new Set(),
  causes: noCauses(),
  missing: new Set(),
  history: [],
  events: new Tally(),
  counts: new Tally(),
  deadlinesUs: new Map(),
  awaited: new Set(),
  createdUs: new Map(),
  waitedUs: -Infinity,
  stored: new Set(),
  appendedUs: new Map(),
  deliveries: new Map(),
  latenciesUs: [],
  partitions: controller.parts
    .slice(0, config.partitions)
    .map(({ replicas }) => ({ leader: replicas[0]!, epoch: 0, inSync: replicas.length })),
  groups: config.groups.map(({ name, members }) => ({
    name,
    consumers: members,
    members: '',
    phase: 'Empty',
    generation: 0,
    emptied: 0,
    committed: new Map(),
    delivered: new Map(),
    ever: new Set(),
    lately: new Set(),
  })),
});

const groupOf = ({ groups }: Ledger, name: unknown): GroupRecord => groups.find((each) => each.name === name)!;
const placeOf = ({ data }: ModelEvent): string => `${String(data['partition'])}:${String(data['offset'])}`;

function noteProcessed(ledger: Ledger, group: GroupRecord, id: string, place: string, nowUs: number): void {
  ledger.latenciesUs.push(nowUs - ledger.createdUs.get(id)!);
  if (ledger.lost.has(id)) ledger.counts.add('found');
  if (group.lately.has(`${id} ${place}`)) ledger.counts.add('repeats');
  else if (group.ever.has(id)) ledger.counts.add('possibleRepeats');
  group.ever.add(id);
  group.lately.add(`${id} ${place}`);
}

function noteRecords(ledger: Ledger, { state, nowUs, events, action }: Step<QueueState>): void {
  const { createdUs, stored, counts, causes, missing } = ledger;
  const { mode, delivery } = state.config;
  while (createdUs.size < state.nextRecord) createdUs.set(`r${createdUs.size}`, nowUs);
  for (const id of missing) if (causes.records.get(id)!.isSafe && missing.delete(id)) counts.add('found');
  if (action?.action === 'seek-offset') for (const group of ledger.groups) group.lately.clear();
  for (const event of events) {
    const { type, data, node = '' } = event;
    const id = String(data['id']);
    if (type === 'mq.lost') ledger.lost.set(id, String(data['reason']));
    if (type === 'mq.lost' && causes.records.get(id)?.isSafe === false) missing.add(id);
    if (type === 'mq.duplicate') ledger.repeated.add(id);
    if (type === 'mq.produced' && stored.has(id)) counts.add('possibleRepeats');
    if (type === 'mq.produced') stored.add(id);
    if (type === 'mq.produced') ledger.appendedUs.set(placeOf(event), nowUs);
    if (type === 'mq.delivered' && nowUs - createdUs.get(id)! > 1e6) ledger.waitedUs = nowUs;
    if (type === 'mq.delivered') ledger.deliveries.set(node, data);
    if (type === 'mq.delivered' && Number(data['attempt']) > 1) counts.add('redeliveries');
    if (type === 'mq.delivered') groupOf(ledger, data['group']).delivered.set(placeOf(event), id);
    if (type === 'mq.processed') {
      // A queue's consumers compete, whatever their group. A transaction's output names its input by its place.
      const group = mode === 'queue' ? ledger.groups[0]! : groupOf(ledger, data['group']);
      const record = state.brokers.has(node) ? group.delivered.get(placeOf(event))! : String(data['effect']);
      noteProcessed(ledger, group, record, mode === 'queue' ? `${ledger.latenciesUs.length}` : placeOf(event), nowUs);
    }
    if (type === 'mq.dead-letter' && mode === 'stream' && delivery !== 'exactly-once')
      noteProcessed(ledger, groupOf(ledger, state.members.get(node)!.group), id, placeOf(event), nowUs);
  }
}

function notePartitions({ partitions }: Ledger, { state, events }: Step<QueueState>): void {
  for (const { type, data } of events) {
    const partition = partitions[Number(data['partition'])]!;
    if (type === 'mq.isr') partition.inSync = (data['members'] as readonly string[]).length;
    if (type === 'mq.leader') Object.assign(partition, { leader: data['broker'], epoch: Number(data['epoch']) });
  }
  for (const [at, partition] of partitions.entries())
    if (partition.leader !== null && state.controller.parts[at]!.leader === null)
      Object.assign(partition, { leader: null, epoch: partition.epoch + 1 });
}

/** Follows each group through Kafka's states, from what its coordinator receives and sends. */
function noteGroups(ledger: Ledger, { state, events, arrived, sent, action }: Step<QueueState>): void {
  for (const group of ledger.groups) {
    const members = [...state.groups.get(group.name)!.members.keys()].join();
    if (members !== group.members) group.phase = members === '' ? 'Empty' : 'PreparingRebalance';
    if (members === '' && (group.members !== '' || action?.action === 'seek-offset')) group.emptied += 1;
    group.members = members;
  }
  for (const message of arrived as readonly Message[]) {
    if (message.kind !== 'join-group' || !state.brokers.get(message.to)!.up) continue;
    if (state.groups.get(message.group)!.coordinator === message.to)
      groupOf(ledger, message.group).phase = 'PreparingRebalance';
  }
  for (const message of sent as readonly Message[]) {
    if (message.kind === 'commit-reply' && /unknown-member|illegal-generation/.test(message.error ?? ''))
      ledger.counts.add('fenced');
    if (message.kind === 'join-reply' && groupOf(ledger, message.group).members !== '')
      Object.assign(groupOf(ledger, message.group), {
        phase: 'CompletingRebalance',
        generation: message.generation,
        emptied: 0,
      });
  }
  for (const { type, data } of events) {
    const group = groupOf(ledger, data['group']);
    if (type === 'mq.rebalance') group.phase = 'Stable';
    if (type === 'mq.committed') group.committed.set(Number(data['partition']), Number(data['offset']));
    if (type === 'mq.member-added') group.consumers += 1;
    if (type === 'mq.member-removed') group.consumers -= 1;
  }
}

function noteAcks(ledger: Ledger, { state, arrived }: Step<QueueState>): void {
  const host = [...state.brokers.keys()].find((id) => !state.controller.fenced.has(id)) ?? 'b1';
  for (const ack of arrived as readonly Message[]) {
    if (ack.kind !== 'settle' || !ack.ok || ack.to !== host || !state.brokers.get(host)!.up) continue;
    const delivery = `${ack.message} ${ack.attempt}`;
    if (ledger.deadlinesUs.has(delivery) && !ledger.awaited.has(delivery)) ledger.counts.add('lateAcks');
  }
  const held = [...state.queue.messages.values()].filter(({ member }) => member !== null);
  for (const { id, attempts, untilUs } of held) ledger.deadlinesUs.set(`${id} ${attempts}`, untilUs);
  ledger.awaited = new Set(held.map(({ id, attempts }) => `${id} ${attempts}`));
}

export function note(ledger: Ledger, step: Step<QueueState>): void {
  for (const { type } of step.events) ledger.events.add(type);
  ledger.history.push(...step.events);
  noteCauses(ledger.causes, step);
  noteRecords(ledger, step);
  notePartitions(ledger, step);
  noteGroups(ledger, step);
  noteAcks(ledger, step);
}
