/** The faults and takeovers that lead the status sentence of a stream or queue. */
import { controllerId, effectiveAcks, isInput } from '../../models/message-queue/cluster.ts';
import type { Member } from '../../models/message-queue/cluster.ts';
import { commonFaults } from '../../story/text/faults-in-force.ts';
import { statusSentence } from '../../story/text/status.ts';
import type { Takeover } from '../../story/text/status.ts';
import { effect, newcomerOf } from './message-queue.free-play.ts';
import type { QueueMoment } from './message-queue.types.ts';
import { queueHost } from '../../models/message-queue/queue.ts';
import type { ModelEvent } from '../../models/kernel/model.ts';
import { isRedelivery } from './message-queue.words.ts';

function faults(moment: QueueMoment) {
  const { brokers, producers, members } = moment.state;
  return commonFaults(moment, [...brokers.values(), ...producers.values(), ...members.values()], [controllerId]);
}

/** The broker that has most recently become the leader of a partition. */
function brokerTakeover({ state, last }: QueueMoment): Takeover | undefined {
  const won = last?.('mq.leader');
  const part = won && state.controller.parts[Number(won.data['partition'])];
  if (!part || part.leader !== won.node || !isInput(state.config, part.partition)) return undefined;

  const before = last!('mq.leader', ({ seq, data }) => seq < won.seq && data['partition'] === part.partition);
  // The first leader has no event.
  const old = before?.node ?? (part.epoch === 1 ? part.replicas[0] : undefined);
  return old ? { heirs: [part.leader!], old, timeUs: won.timeUs } : undefined;
}

/** The consumers that now own the partitions of one that has dropped out of its group. */
function heirsOf({ state, last }: QueueMoment, old: Member): Takeover | undefined {
  const owners = [...state.groups.get(old.group)!.members.values()];
  const ownerOf = (partition: string) => owners.find(({ assigned }) => assigned.includes(Number(partition)))?.id;
  const heirs = new Set<string>();
  const traced = new Set<string>();

  // Going back, the first other owner of a partition is the one that the present owner replaced.
  last?.('mq.rebalance', ({ data }) => {
    const given = data['group'] === old.group ? (data['assigned'] as readonly string[]) : [];
    for (const [id, partition = ''] of given.map((entry) => entry.split(':'))) {
      const heir = ownerOf(partition);
      if (!heir || id === heir || traced.has(partition)) continue;

      traced.add(partition);
      if (id === old.id) heirs.add(heir);
    }
    return false;
  });

  const timeUs = last?.('mq.rebalance', ({ data }) => data['group'] === old.group)?.timeUs ?? 0;
  return heirs.size > 0 ? { heirs: [...heirs].sort(), old: old.id, timeUs } : undefined;
}

/** The consumer that has got the message of a stopped one, or else the broker to which the queue has moved. */
function queueTakeover({ state, last }: QueueMoment): Takeover {
  const stopped = [...state.members.values()].flatMap(({ id, up, frozen }) => (!up || frozen ? id : []));
  const holderBefore = (again: ModelEvent): string =>
    last!('mq.delivered', ({ seq, data }) => seq < again.seq && data['id'] === again.data['id'])?.node ?? '';
  const isHandedOn = (event: ModelEvent): boolean => isRedelivery(event) && stopped.includes(holderBefore(event));
  const again = stopped.length > 0 && last?.('mq.delivered', isHandedOn);
  if (again && state.members.has(again.node!))
    return { heirs: [again.node!], old: holderBefore(again), timeUs: again.timeUs };

  // The first broker that runs has the queue, so of those before it, the one that stopped last had it.
  const host = queueHost(state);
  const brokers = [...state.brokers.keys()];
  const stoppedUs = (id: string): number =>
    Math.max(...['fault.crash', 'fault.freeze'].map((type) => last?.(type, ({ node }) => node === id)?.timeUs ?? 0));
  const [former = host] = brokers.slice(0, brokers.indexOf(host)).sort((a, b) => stoppedUs(b) - stoppedUs(a));
  return { heirs: [host], old: former, timeUs: stoppedUs(former) };
}

function takeover(moment: QueueMoment): Takeover | undefined {
  const { members, groups, config } = moment.state;
  if (config.mode === 'queue') return queueTakeover(moment);

  const dropped = [...members.values()].filter(
    (member) => groups.get(member.group)?.members.has(member.id) === false && member !== newcomerOf(moment),
  );
  const all = [brokerTakeover(moment), ...dropped.map((member) => heirsOf(moment, member))];
  return all.flatMap((each) => each ?? []).sort((a, b) => b.timeUs - a.timeUs)[0];
}

/** Says that the latest crash has cost nothing, once another node has taken over. A lucky crash would look safe. */
function luckOfCrash(moment: QueueMoment): string | undefined {
  const { state, text, readerActions } = moment;
  const { ledger, config, members } = state;
  const crash = readerActions?.at(-1);
  const taken = crash?.action === 'crash' ? takeover(moment) : undefined;
  const old = members.get(taken?.old ?? '') ?? state.brokers.get(taken?.old ?? '');
  if (!taken || old?.up !== false || taken.timeUs < crash!.timeUs) return undefined;
  if (ledger.losses + ledger.duplicates > 0) return undefined;

  const isSafe = members.has(old.id) ? config.delivery === 'exactly-once' : effectiveAcks(config) === 'all';
  return isSafe || config.mode === 'queue' ? undefined : text('message-queue.now.lucky');
}

export const sentence = statusSentence({
  faults,
  takeover,
  effect: (moment, inForce) => effect(moment, inForce, luckOfCrash(moment)),
});
