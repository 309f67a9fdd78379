/** The message queue's main text: facts, status sentence and readouts. */
import type { ModelEvent } from '../../models/kernel/model.ts';
import { isCooperative } from '../../models/message-queue/assignors/index.ts';
import type { Member, QueueConfig, QueueState } from '../../models/message-queue/cluster.ts';
import { controllerId, effectiveAcks, isInput } from '../../models/message-queue/cluster.ts';
import { leadingReplica, memberState } from '../../models/message-queue/lanes.ts';
import { lagOf, readouts as readoutsOf } from '../../models/message-queue/measures.ts';
import type { PartitionState } from '../../models/message-queue/messages.ts';
import { recordAt } from '../../models/message-queue/partition-log.ts';
import type { Breach, Fact, Sentence } from '../../story/concept.ts';
import { showsNode } from '../../story/picture/layers.ts';
import { isRebalancing, isStuck } from './drawing/groups.ts';
import { laneName, laneValues } from './lane-names.ts';
import type { Key, QueueMoment, SentenceKey } from './message-queue.types.ts';
import { doubleHold, partitionsIn } from './handover.ts';
import { quantileOf } from '../../models/kernel/quantile.ts';
import { eventsSinceChange, isEarlier } from '../../story/reader-actions.ts';
import { asEffect, withDamage } from '../../story/story-facts.ts';
import { harmFact } from '../../story/text/harm-fact.ts';
import { naming } from '../../story/text/status.ts';
import type { Effect } from '../../story/text/status.ts';
import { isSevered } from '../../models/kernel/network-state.ts';
import { queueHost } from '../../models/message-queue/queue.ts';

export const membersOf = (state: QueueState, name: string): readonly Member[] =>
  [...state.members.values()].filter(({ group }) => group === name);

/** A group's total lag across all partitions. */
export function lagInAll(state: QueueState, name: string): number {
  let lag = 0;
  for (let partition = 0; partition < state.config.partitions; partition += 1) lag += lagOf(state, name, partition);
  return lag;
}

/** A group's lag in some of the partitions. */
export const lagIn = (state: QueueState, name: string, partitions: readonly number[]): number =>
  partitions.reduce((sum, partition) => sum + lagOf(state, name, partition), 0);

/** The partitions that the coordinator has given to a member, which may not know of a change. */
export const assignedTo = ({ groups }: QueueState, { id, group }: Member): readonly number[] =>
  groups.get(group)?.members.get(id)?.assigned ?? [];

/** How long a group that keeps up may take to commit a record, apart from its commit interval, in µs. */
const PROMPT_US = 5_000_000;

/** Whether records are produced faster than a group's members can process them. */
export function isOutpaced(state: QueueState, name: string): boolean {
  const { producers, produceRate, processTimeUs, partitions } = state.config;
  return producers > 0 && produceRate * processTimeUs > 1e6 * Math.min(partitions, membersOf(state, name).length);
}

/** A small lag is not enough: a group that has stopped has one too, while few records arrive. */
export function keepsUp({ state, nowUs }: QueueMoment, name: string): boolean {
  const { commit, autoCommitUs, partitions, produceRate } = state.config;
  const intervalUs = commit === 'auto' ? autoCommitUs : 0;
  // At a high rate, or between commits, many records are in progress even if none has to wait.
  const usualLag = Math.max(12, produceRate * (2 + intervalUs / 1e6));
  const lag = lagInAll(state, name);
  const members = membersOf(state, name);
  if (lag > usualLag || members.some(isStuck)) return false;
  if (lag > 0 && (isOutpaced(state, name) || members.some(({ frozen }) => frozen))) return false;
  const dueUs = nowUs - PROMPT_US - intervalUs;
  return Array.from({ length: partitions }).every((_, partition) => {
    const behind = lagOf(state, name, partition);
    if (behind === 0) return true;
    const { log, highWatermark } = leadingReplica(state, partition)!;
    const oldest = recordAt(log, highWatermark - behind);
    return oldest !== null && oldest.timeUs >= dueUs;
  });
}

/** Groups with at least one member. */
const readingGroups = (state: QueueState): readonly string[] =>
  [...state.groups.keys()].filter((name) => membersOf(state, name).length > 0);

export const countFact = ({ text }: QueueMoment, key: Key<''>, count: number): Fact => ({
  label: text(`message-queue.${key}`),
  value: text('{count}', { count }),
});

function mishapFact(moment: QueueMoment, key: 'lost' | 'twice', count: number, type: string): Fact {
  const label = moment.text(`message-queue.${key}`);
  const role = key === 'lost' ? 'fail' : 'warn';
  return harmFact('message-queue', moment, { label, count, role, isEarlier: isEarlier(moment, moment.last?.(type)) });
}

export const lossesFact = (moment: QueueMoment): Fact =>
  mishapFact(moment, 'lost', moment.state.ledger.losses, 'mq.lost');

export const duplicatesFact = (moment: QueueMoment): Fact =>
  mishapFact(moment, 'twice', moment.state.ledger.duplicates, 'mq.duplicate');

/**
 * The median time in ms from producing a record to its effect, for the effects since the reader's last change. Null once
 * records have stopped getting through.
 */
export function medianLatency(moment: QueueMoment): number | null {
  const { state, nowUs, last } = moment;
  if (nowUs - (last?.('mq.processed')?.timeUs ?? nowUs) > PROMPT_US + state.config.processTimeUs) return null;
  if (moment.changedUs === undefined) return readoutsOf(moment.state).latencyP50;

  const { latencies, latencyAt } = moment.state.ledger;
  const newestFirst = [...latencies.slice(latencyAt), ...latencies.slice(0, latencyAt)].reverse();
  const count = eventsSinceChange(moment, 'mq.processed', latencies.length).length;
  const us = quantileOf(newestFirst.slice(0, count), 0.5);
  return us === null ? null : us / 1000;
}

/** What still waits to be processed. */
function backlogFacts(moment: QueueMoment): Fact[] {
  const { state, text } = moment;
  const { ready, messages } = state.queue;
  if (state.config.mode === 'queue')
    return [countFact(moment, 'waits', ready.length), countFact(moment, 'held', messages.size - ready.length)];

  // A group keeps its readout after its last member has been removed.
  const groups = [...state.groups.values()].flatMap(({ name, nextMember }) => (nextMember > 1 ? name : []));
  const hit = (moment.readerActions ?? []).map(({ target = '' }) => state.members.get(target)?.group);
  // A group's name tells a reader nothing while it is the only one.
  return groups.slice(0, 3).map((name) => ({
    label: groups.length > 1 ? text('message-queue.lag-of', { name }) : text('message-queue.lag'),
    value: text('{count}', { count: lagInAll(state, name) }),
    ...(hit.includes(name) && { effect: 'main' as const }),
  }));
}

/** The story's own readouts if it names any, or else the usual ones. */
export function facts(moment: QueueMoment, told?: readonly Fact[]): readonly Fact[] {
  const { ledger } = moment.state;
  const backlog = backlogFacts(moment).map((fact) => asEffect(moment, fact));
  const trouble = [
    ...(ledger.losses > 0 ? [lossesFact(moment)] : []),
    ...(ledger.duplicates > 0 ? [duplicatesFact(moment)] : []),
  ];
  if (told) return withDamage(moment, told, () => [...backlog, ...trouble]);

  // Three lags fill a still or a phone's line, so any trouble comes before them.
  if (backlog.length > 2) return [...trouble, ...backlog];
  const produced = showsNode(moment, 'p1') ? [countFact(moment, 'produced', ledger.produced)] : [];
  return [...produced, ...backlog, ...trouble];
}

const say = (
  { text }: QueueMoment,
  key: SentenceKey,
  values: { readonly [name: string]: string | number } = {},
): Sentence => ({ strong: text(`message-queue.${key}`, values), rest: text(`message-queue.${key}-rest`, values) });
const seconds = (us: number): number => Math.max(0, Math.round(us / 100_000) / 10);

/** Loss reasons that affect only one group. Other groups may still get the record. */
const missing: ReadonlySet<string> = new Set(['skipped', 'expired', 'committed-before-processing']);

/** Classifies a loss by its reason. */
export const lossOf = (reason: string): 'lost' | 'misses' | 'gives-up' =>
  reason === 'gave-up' ? 'gives-up' : missing.has(reason) ? 'misses' : 'lost';

/** The sentence for a loss since the last change. It lasts, so that no healthy sentence hides it. */
function loss(moment: QueueMoment): Sentence | null {
  const { state, text } = moment;
  const { latestLoss } = state.ledger;
  if (!latestLoss || isEarlier(moment, latestLoss)) return null;

  const { reason } = latestLoss;
  const kind = state.config.mode === 'queue' && missing.has(reason) ? 'lost' : lossOf(reason);
  return { strong: text(`message-queue.${kind}-now`), rest: text(`message-queue.loses.${reason as Key<'loses.'>}`) };
}

/** The same for a duplicate, which must not hide anything that stops the work. */
function duplicate(moment: QueueMoment): Sentence | null {
  const { state, text } = moment;
  const { latestDuplicate } = state.ledger;
  return latestDuplicate && !isEarlier(moment, latestDuplicate)
    ? { strong: text('message-queue.repeats'), rest: text(`message-queue.repeated.${latestDuplicate.reason}`) }
    : null;
}

/** The leader's view of the in-sync replicas, which is what its decisions are based on. */
const inSyncAt = (state: QueueState, { leader, partition, isr }: PartitionState): readonly string[] =>
  state.brokers.get(leader ?? '')?.replicas.get(partition)?.state.isr ?? isr;

const runs = ({ up, frozen }: { readonly up: boolean; readonly frozen: boolean }): boolean => up && !frozen;

/** Whether a producer or a consumer is stopped, or cut off from every broker. */
const isAway = (state: QueueState, client: Pick<Member, 'id' | 'up' | 'frozen'>): boolean =>
  !runs(client) || [...state.brokers.keys()].every((broker) => isSevered(state, client.id, broker));

/** The sentence for a leaderless or under-replicated partition. */
function brokerTrouble(moment: QueueMoment): Sentence | null {
  const { state, name, text } = moment;
  const parts = state.controller.parts.filter(({ partition }) => isInput(state.config, partition));
  const offline = parts.find(({ leader }) => leader === null);
  if (offline) return say(moment, 'offline-now', laneValues(name, offline.partition));
  const silent = parts.find(
    ({ leader }) => !runs(state.brokers.get(leader!)!) || isSevered(state, leader!, controllerId),
  );
  if (silent) {
    const values = { name: name(silent.leader!), ...laneValues(name, silent.partition) };
    return {
      strong: text(`message-queue.${runs(state.brokers.get(silent.leader!)!) ? 'unheard' : 'unled'}`, values),
      rest: text('message-queue.unled-rest', { seconds: seconds(state.config.brokerSessionUs) }),
    };
  }
  const [thin] = parts
    .filter((part) => inSyncAt(state, part).length < part.replicas.length)
    .sort((a, b) => inSyncAt(state, a).length - inSyncAt(state, b).length);
  if (thin === undefined) return null;
  const values = {
    ...laneValues(name, thin.partition),
    count: inSyncAt(state, thin).length,
    of: thin.replicas.length,
    least: state.config.minInsyncReplicas,
    leader: name(thin.leader ?? ''),
  };
  if (values.count >= values.least) return loss(moment) ?? duplicate(moment) ?? say(moment, 'thin', values);
  return say(moment, effectiveAcks(state.config) === 'all' ? 'too-few' : 'stalled', values);
}

/** How many of a queue's consumers are working. */
function workforce({ state, text }: QueueMoment): Sentence {
  const { config } = state;
  const all = [...state.members.values()];
  const up = all.filter((each) => !isAway(state, each)).length;
  const requeues = config.receive === 'push' && effectiveAcks(config) !== '0' && all.some((each) => !each.up);
  return {
    strong: text('message-queue.down-queue-rest', { up, of: all.length }),
    rest: text(requeues ? 'message-queue.requeues' : 'message-queue.backlog-rest'),
  };
}

/** The sentence for consumers that stay away after their work has gone to the others. */
function shortHanded(moment: QueueMoment): Sentence | null {
  const { state, text } = moment;
  const away = [...state.members.values()].filter((each) => isAway(state, each));
  if (!away[0]) return null;
  if (state.config.mode === 'queue') return workforce(moment);

  const counts = away.map(({ group }) => {
    const members = membersOf(state, group);
    return { group, up: members.filter((each) => !away.includes(each)).length, of: members.length };
  });
  const [worst] = counts.sort((a, b) => a.up - b.up);
  return { strong: text('message-queue.down-group-rest', worst), rest: '' };
}

/** Without this, a group that has nothing more to read would seem to keep up. */
function noProducer({ state, text }: QueueMoment): Sentence | null {
  const producers = [...state.producers.values()];
  const isSilent = producers.length > 0 && producers.every((each) => isAway(state, each));
  return isSilent ? { strong: text('message-queue.no-producer'), rest: '' } : null;
}

/** The names of a few partitions, or the number of many. */
export const ownedWords = ({ text, name }: QueueMoment, partitions: readonly number[]): string =>
  partitions.length > 4
    ? text('message-queue.owned', { count: partitions.length })
    : partitions.map((partition) => laneName(name, partition)).join(text.comma);

export const howItRebalances = ({ state, text }: QueueMoment): string =>
  text(isCooperative(state.config.assignor) ? 'message-queue.rebalances-sticky' : 'message-queue.rebalances-rest');

/** The partitions that still wait for a successor to a member, also during the rebalance that follows its session. */
function leftBy({ state, last }: QueueMoment, member: Member): readonly number[] {
  const given =
    isRebalancing(state, member.group) && last?.('mq.rebalance', ({ data }) => data['group'] === member.group);
  return given ? partitionsIn(given, member) : assignedTo(state, member);
}

function groupTrouble(moment: QueueMoment): Sentence | null {
  const { state, name, text } = moment;
  for (const group of state.groups.values()) {
    const members = membersOf(state, group.name);
    const gone = members.find((member) => isAway(state, member) && leftBy(moment, member).length > 0);
    if (gone) {
      const owned = ownedWords(moment, leftBy(moment, gone));
      const values = { name: name(gone.id), owned, seconds: seconds(state.config.sessionTimeoutUs) };
      return say(moment, 'unowned', values);
    }
    if (isRebalancing(state, group.name) && group.generation > 0)
      return { strong: text('message-queue.rebalances', { group: group.name }), rest: howItRebalances(moment) };
    const stuck = members.find(isStuck);
    if (stuck?.working) {
      const { partition, record } = stuck.working;
      const values = { name: name(stuck.id), offset: record.offset, ...laneValues(name, partition) };
      return say(moment, 'stuck', values);
    }
    const idle = members.find((member) => memberState(state, member) === 'idle');
    if (idle && group.state === 'Stable' && members.length > state.config.partitions)
      return (
        duplicate(moment) ??
        shortHanded(moment) ??
        say(moment, 'idles', {
          name: name(idle.id),
          members: members.length,
          partitions: state.config.partitions,
        })
      );
  }
  return null;
}

/** A consumer that the reader has slowed down. Its group's total lag would hide it. */
function slowConsumer(moment: QueueMoment): Sentence | null {
  const { state, name, readerActions } = moment;
  const slow = [...state.members.values()].find(({ id, frozen }) => state.network.slow.has(id) && !frozen);
  return slow && readerActions ? say(moment, 'now.delayed', { name: name(slow.id) }) : null;
}

/** A queue's length goes up and down with every message, so this asks whether one has lately waited for a second. */
function hasBacklog({ state: { queue }, nowUs, last }: QueueMoment): boolean {
  const waitUs = (id: unknown, untilUs: number): number =>
    untilUs - (last?.('mq.produced', ({ data }) => data['id'] === id)?.timeUs ?? untilUs);
  const first = queue.messages.get(queue.ready[0] ?? '');
  if (first && waitUs(first.payload.id, nowUs) > 1e6) return true;

  const fromUs = nowUs - PROMPT_US;
  const late = last?.('mq.delivered', ({ timeUs, data }) => timeUs < fromUs || waitUs(data['id'], timeUs) > 1e6);
  return Boolean(late && late.timeUs >= fromUs);
}

export const isRedelivery = ({ data }: ModelEvent): boolean => Number(data['attempt']) > 1;

function queueSentence(moment: QueueMoment, hasFaults: boolean): Effect {
  const { state, name, last, text } = moment;
  const { queue, config, ledger } = state;
  const held = [...queue.messages.values()].filter(({ member }) => member !== null);
  const orphan = held.find(({ member }) => state.members.get(member!)?.up === false);
  // A broker that pushes notices a crash too soon for a sentence about the wait.
  if (orphan && config.receive === 'poll') {
    const values = { name: name(orphan.member!), id: orphan.payload.id };
    const fate = orphan.attempts >= config.maxDeliveries ? 'last' : 'poll';
    const rest = text(`message-queue.orphan-${fate}-rest`, values);
    return naming('crash', [orphan.member!], { strong: text('message-queue.orphan', values), rest });
  }
  if (![...state.brokers.values()].some(runs))
    return naming('crash', [...state.brokers.keys()], say(moment, 'no-broker'));
  if (!runs(state.brokers.get(queueHost(state))!))
    return { strong: text('message-queue.unhosted', { name: name(queueHost(state)) }), rest: '' };
  const lasting = loss(moment) ?? noProducer(moment) ?? duplicate(moment);
  if (lasting) return lasting;
  const both = doubleHold(moment);
  if (both) return say(moment, 'both-hold', both);
  const down = shortHanded(moment);
  if (down) return down;
  // A reader who goes on to something else needs to see the backlog, and not an old dead letter.
  if (ledger.deadLetters > 0 && !isEarlier(moment, last?.('mq.dead-letter'))) return say(moment, 'set-aside');
  const again = last?.('mq.delivered', isRedelivery);
  if (again && !isEarlier(moment, again)) return say(moment, 'again', { most: config.maxDeliveries });
  if (hasFaults) return workforce(moment);
  if (hasBacklog(moment)) return say(moment, 'backlog');
  return {
    strong: text('message-queue.takes'),
    rest: text(effectiveAcks(config) === '0' ? 'message-queue.takes-once-rest' : 'message-queue.takes-rest'),
  };
}

/** The text key for when offsets are committed and the resulting guarantee. */
export function guaranteeKey({ delivery, commit }: QueueConfig): Key<'how.'> {
  if (delivery === 'exactly-once') return delivery;
  return commit === 'before' && delivery === 'at-most-once' ? delivery : commit === 'after' ? 'at-least-once' : commit;
}

/** Describes the current state and its cause. */
export function sentence(moment: QueueMoment, hasFaults = false): Effect {
  const { state, text } = moment;
  if (state.config.mode === 'queue') return queueSentence(moment, hasFaults);
  const trouble =
    brokerTrouble(moment) ??
    loss(moment) ??
    groupTrouble(moment) ??
    noProducer(moment) ??
    duplicate(moment) ??
    slowConsumer(moment) ??
    shortHanded(moment);
  if (trouble) return trouble;
  const groups = readingGroups(state);
  if (groups.length === 0) return say(moment, 'unread');
  if ([...state.groups.values()].some(({ name, generation }) => generation === 0 && groups.includes(name)))
    return say(moment, 'joins');
  const best = groups.find((name) => keepsUp(moment, name));
  const worst = groups.find((name) => !keepsUp(moment, name));
  if (worst !== undefined)
    return best === undefined ? say(moment, 'lags', { group: worst }) : say(moment, 'behind-most', { best, worst });
  return {
    strong: text(groups.length > 1 ? 'message-queue.steady' : 'message-queue.steady-one', { group: best! }),
    rest: text(`message-queue.how.${guaranteeKey(state.config)}`),
  };
}

/**
 * `partitions` (`partition`, `leader`, `epoch`, `logStart`, `logEnd`, `highWatermark`, `inSync`), `groups` (`name`,
 * `generation`, `phase`, `committed` by partition, `lag`, `members`, `idle`), `produced`, `processed`, `duplicates`, `losses`,
 * `duplicatesRefused`, `fenced`, `rebalances`, `ready`, `inFlight`, `heldTwice`, `lateAcks`,
 * `deadLetters`, `latencyP50`, `latencyP99` (ms).
 */
export const readouts = ({ state }: QueueMoment) => readoutsOf(state);

function lossMessage({ state: { ledger }, text }: QueueMoment): string {
  const lost = text('message-queue.verdict.lost', { count: ledger.losses });
  // The latest record may have turned up, and the ledger does not know the one before.
  if (!ledger.latestLoss) return lost;
  const { id, reason } = ledger.latestLoss;
  const why = text(`message-queue.loses.${reason as Key<'loses.'>}`).replace(/[.。]$/, '');
  return text('message-queue.verdict.latest', { lost, id, why });
}

/** The violations that an author can name in `expect`. */
export function verdicts(moment: QueueMoment): readonly Breach[] {
  const { state, text } = moment;
  const { losses, duplicates } = state.ledger;
  const offline =
    state.config.mode === 'stream'
      ? state.controller.parts.flatMap(({ leader }, partition) => (leader === null ? [partition] : []))
      : [];
  return [
    ...(losses > 0 ? ['no-loss', 'no-lost-write'].map((verdict) => ({ verdict, message: lossMessage(moment) })) : []),
    ...(duplicates > 0
      ? [{ verdict: 'no-duplicates', message: text('message-queue.verdict.twice', { count: duplicates }) }]
      : []),
    ...(offline.length > 0
      ? [{ verdict: 'available', message: text('message-queue.verdict.offline'), witness: offline }]
      : []),
  ];
}
