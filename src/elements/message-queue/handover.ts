/** What has become of the work of a consumer that is down or too slow. */
import type { ModelEvent } from '../../models/kernel/model.ts';
import type { Member } from '../../models/message-queue/cluster.ts';
import { isEarlier } from '../../story/reader-actions.ts';
import type { QueueMoment } from './message-queue.types.ts';
import { heldTwice } from '../../models/message-queue/queue-ledger.ts';

type Node = Pick<Member, 'id' | 'up'>;

export const crashOf = ({ last }: QueueMoment, { id, up }: Node) =>
  up ? null : last?.('fault.crash', ({ node }) => node === id);

/** Once a reader has gone on to something else, a callout about an earlier crash would look like the result of that. */
export const hasJustCrashed = (moment: QueueMoment, node: Node): boolean =>
  !node.up && !isEarlier(moment, crashOf(moment, node));

/** The partitions that a rebalance gave to a member. */
export const partitionsIn = ({ data }: ModelEvent, { id }: Member): number[] =>
  (data['assigned'] as readonly string[]).flatMap((pair) =>
    pair.startsWith(`${id}:`) ? Number(pair.split(':')[1]) : [],
  );

/** A partition that it was given, and the member of its group that reads it now, if any. */
export function partitionOf(moment: QueueMoment, member: Member) {
  const crash = crashOf(moment, member);
  if (!crash || moment.state.config.mode !== 'stream') return undefined;
  const given = moment.last!('mq.rebalance', (event) => partitionsIn(event, member).length > 0);
  if (!given) return undefined;
  const partition = partitionsIn(given, member)[0]!;
  const heir = [...moment.state.members.values()].find(
    ({ group, claims }) => group === member.group && claims.has(partition),
  );
  const inherited = partitionsIn(given, member).filter((each) => heir?.claims.has(each)).length;
  return { partition, heir: heir?.id, inherited };
}

/** The latest delivery, since its crash, of a message to another consumer after an earlier one went unacknowledged. */
export function redeliveryAfter(moment: QueueMoment, member: Member) {
  const crash = crashOf(moment, member);
  if (!crash || moment.state.config.mode !== 'queue') return undefined;
  // Stopping at the crash keeps this from scanning the whole log in every frame.
  const event = moment.last!('mq.delivered', ({ seq, data }) => seq < crash.seq || Number(data['attempt']) > 1);
  if (!event || event.seq < crash.seq) return undefined;
  const before = moment.last!('mq.delivered', ({ seq, data }) => seq < event.seq && data['id'] === event.data['id']);
  return { message: String(event.data['id']), heir: event.node!, wasHeld: before?.node === member.id };
}

/** The messages of a queue that have been delivered again since its crash, each with a consumer that got it. */
export function redeliveriesAfter(moment: QueueMoment, member: Member): ReadonlyMap<unknown, string> {
  const crash = crashOf(moment, member);
  const heirs = new Map<unknown, string>();
  if (crash)
    moment.last!('mq.delivered', ({ seq, node, data }) => {
      if (seq > crash.seq && Number(data['attempt']) > 1) heirs.set(data['id'], node!);
      return seq < crash.seq;
    });
  return heirs;
}

/** The messages that were lost when a consumer of a queue crashed. */
export function lostWith(moment: QueueMoment, member: Member) {
  const crash = crashOf(moment, member);
  const lost: string[] = [];
  if (!crash || moment.state.config.mode !== 'queue' || moment.state.ledger.losses === 0) return lost;
  // A crash reports its losses before itself, and another may have come at the same time.
  const since = moment.last!('fault.crash', ({ seq }) => seq < crash.seq)?.seq ?? -1;
  moment.last!('mq.lost', ({ timeUs, seq, data }) => {
    if (timeUs === crash.timeUs && seq < crash.seq && seq > since) lost.unshift(String(data['id']));
    return timeUs < crash.timeUs;
  });
  return lost;
}

/** A message that several consumers hold, with the names of the first two. */
export function doubleHold({ state, name }: QueueMoment) {
  const [held] = heldTwice(state);
  if (!held) return undefined;
  const [holder = '', other = ''] = held.holders;
  return {
    holder,
    name: name(holder),
    other: name(other),
    id: held.id,
    count: held.holders.size,
    number: held.id.slice(1),
  };
}

/** A record of a stream that a crashed consumer was busy with, once it is clear how often it has taken effect. */
export function interrupted(moment: QueueMoment) {
  const { state, last } = moment;
  const { ledger, config } = state;
  const crash = last?.('fault.crash');
  if (!last || !crash || isEarlier(moment, crash)) return undefined;
  const outcome = <Fate extends string>(event: ModelEvent | null, fate: Fate) =>
    event ? { partition: Number(event.data['partition']), offset: Number(event.data['offset']), fate } : undefined;

  const { latestLoss } = ledger;
  if (latestLoss?.reason === 'committed-before-processing' && !isEarlier(moment, latestLoss))
    return outcome(
      last('mq.produced', ({ data }) => data['id'] === latestLoss.id),
      'never',
    );

  // Without a transaction, only a record that the consumer had finished can take effect twice.
  const isAtomic = config.delivery === 'exactly-once';
  const before = last(
    isAtomic ? 'mq.delivered' : 'mq.processed',
    ({ node, seq }) => node === crash.node && seq < crash.seq,
  );
  const again = (type: string) =>
    last(
      type,
      ({ seq, data }) =>
        seq > crash.seq && ['group', 'partition', 'offset'].every((key) => data[key] === before?.data[key]),
    );
  return outcome(again('mq.delivered') && again('mq.processed'), isAtomic ? 'once' : 'twice');
}
