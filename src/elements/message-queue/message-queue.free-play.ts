/** The records, picture and sentence that show a reader what their action has done to a stream or queue. */
import type { Action } from '../../models/kernel/model.ts';
import { memberState } from '../../models/message-queue/lanes.ts';
import type { Member } from '../../models/message-queue/cluster.ts';
import { POISON } from '../../models/message-queue/queue-rules.ts';
import { adds } from '../../story/picture/layers.ts';
import { hasTried, topicOf } from '../../story/reader-actions.ts';
import { leadWith } from '../../story/text/status.ts';
import type { Effect } from '../../story/text/status.ts';
import type { QueueMoment } from './message-queue.types.ts';
import { guaranteeKey, howItRebalances, membersOf, ownedWords, sentence } from './message-queue.words.ts';
import { hasCuts } from '../../models/kernel/network-state.ts';
import { queueHost } from '../../models/message-queue/queue.ts';
import { openDeliveries } from '../../models/message-queue/queue-ledger.ts';
import { effectiveAcks } from '../../models/message-queue/cluster.ts';

export const freePlay = (moment: QueueMoment): readonly Action[] =>
  moment.state.config.produceRate > 0 || hasTried(moment, 'produceRate')
    ? []
    : [{ action: 'set', args: { name: 'produceRate', value: 0.5 } }];

type Part = 'producers' | 'brokers' | 'consumers' | 'links' | 'all-lanes' | 'dead-letters';

/** What the pictures of the introductions leave out. */
const lacking = new Map<unknown, readonly Part[]>([
  ['takeover', ['producers', 'brokers', 'links']],
  ['redelivery', ['producers', 'links', 'dead-letters']],
  ['brokers', ['producers', 'consumers', 'links', 'all-lanes']],
]);

/** The part that shows the result of an action that needs no target. */
const resultIn = new Map<string, Part>([
  ['cut', 'links'],
  ['produce', 'all-lanes'],
  ['elect-unclean', 'brokers'],
  ['acks', 'brokers'],
  ['add-member', 'consumers'],
  ['seek-offset', 'consumers'],
  ['processTime', 'consumers'],
  ['delivery', 'consumers'],
  ['set-delivery', 'consumers'],
]);

export function partOf(target = ''): Part | undefined {
  if (/^(?:p\d+|producer)$/.test(target)) return 'producers';
  if (/^(?:g\d+-\d+|member|consumer)$/.test(target)) return 'consumers';
  return /^(?:b\d+|leader|follower|coordinator|random|broker)$/.test(target) ? 'brokers' : undefined;
}

/** A picture stays unless it lacks the target or the result of an action. */
export function freePicture(moment: QueueMoment): string | undefined {
  const needs = moment.readerActions!.flatMap((action) => [
    partOf(action.target),
    resultIn.get(topicOf(action)),
    action.args?.['value'] === POISON && !adds(moment, 'dead-letters') && 'dead-letters',
  ]);
  return lacking.get(moment.settings.picture)?.some((part) => needs.includes(part)) ? 'whole' : undefined;
}

/** The consumer that the latest action has added or restarted, if it runs. */
export function newcomerOf({ state, last, readerActions }: QueueMoment): Member | undefined {
  const latest = readerActions?.at(-1);
  const type = latest?.action === 'add-member' ? 'mq.member-added' : latest?.action === 'recover' && 'fault.recover';
  const member = type && state.members.get(last?.(type, ({ timeUs }) => timeUs === latest!.timeUs)?.node ?? '');
  return member && member.up && !member.frozen ? member : undefined;
}

/** A cooperative rebalance has two rounds, and a newcomer gets its partitions only in the second. */
const isJoining = ({ state }: QueueMoment, member: Member): boolean =>
  state.config.mode === 'stream' &&
  (memberState(state, member) === 'joining' ||
    (member.claims.size === 0 && membersOf(state, member.group).length <= state.config.partitions));

/** What that consumer does now. */
function newcomer(moment: QueueMoment): string | undefined {
  const { state, text, name } = moment;
  const member = newcomerOf(moment);
  if (!member) return undefined;
  const { id } = member;
  if (state.config.mode === 'queue') return text('message-queue.now.competes', { name: name(id) });

  if (isJoining(moment, member)) return text('message-queue.now.joining', { name: name(id) });
  if (member.claims.size === 0) return text('message-queue.idles', { name: name(id) });
  return text('message-queue.now.reads', { name: name(id), owned: ownedWords(moment, [...member.claims.keys()]) });
}

function guarantee({ state: { config }, text }: QueueMoment): string {
  if (config.mode === 'stream') return text(`message-queue.how.${guaranteeKey(config)}`);
  return text(`message-queue.now.${effectiveAcks(config) === '0' ? 'at-most-once' : config.delivery}`);
}

/** A poison message does nothing until it is delivered. */
function poisonResult({ state: { queue }, text, last }: QueueMoment, sinceUs: number): string | undefined {
  const isWaiting = [...queue.messages.values()].some(({ payload, attempts }) => payload.value === POISON && !attempts);
  if (isWaiting) return text('message-queue.now.poison');

  const dead = last?.('mq.dead-letter');
  return dead && dead.timeUs >= sinceUs
    ? text('message-queue.say.dead-letter', { id: String(dead.data['id']) })
    : undefined;
}

function latestResult(moment: QueueMoment): string | undefined {
  const { state, text, readerActions } = moment;
  const { config } = state;
  const latest = readerActions!.at(-1)!;

  switch (topicOf(latest)) {
    case 'produceRate':
    case 'processTime':
      return text(`message-queue.now.load-${config.mode}`, {
        rate: config.produceRate,
        ms: config.processTimeUs / 1000,
      });
    case 'delivery':
    case 'set-delivery':
      return guarantee(moment);
    case 'acks':
      return config.mode === 'stream' ? text(`message-queue.note.acks-${effectiveAcks(config)}`) : undefined;
    case 'add-member':
    case 'recover':
      return newcomer(moment);
    case 'remove-member':
      // While a consumer is down, the status counts those that are up.
      return [...state.members.values()].every(({ up }) => up)
        ? text('message-queue.now.running', { count: state.members.size })
        : undefined;
    case 'produce':
      return latest.args?.['key'] && config.mode === 'stream'
        ? text('message-queue.now.key')
        : poisonResult(moment, latest.timeUs);
    default:
      return undefined;
  }
}

/** A lost acknowledgement blocks a healthy consumer for seconds, with no cause in the picture. */
function blockedConsumer({ state, text, name }: QueueMoment): string | undefined {
  const host = state.brokers.get(queueHost(state))!;
  if (state.config.mode !== 'queue' || !host.up || host.frozen || hasCuts(state)) return undefined;

  const open = new Set(openDeliveries(state).map(({ message }) => message));
  const lost = [...state.queue.messages.values()].find(
    ({ id, member }) => state.members.get(member ?? '')?.up && !open.has(id),
  );
  return lost && text('message-queue.now.unacked', { name: name(lost.member!) });
}

/** Whether a fault may hold up a group, other than the crash of one of its members. */
const isHindered = ({ state }: QueueMoment, faults: readonly string[]): boolean =>
  faults.some((fault) => fault !== 'crash') || [...state.brokers.values()].some(({ up }) => !up);

/** How far a group has got since the reader reset its offsets, unless a fault may be holding it up. */
function resetSentence(moment: QueueMoment, resetUs: number, faults: readonly string[]): Effect {
  const { state, text, last } = moment;
  const reset = last?.('mq.committed', ({ timeUs }) => timeUs === resetUs)?.data;
  if (!reset) return sentence(moment);

  const { name, index, committed } = state.groups.get(String(reset['group']))!;
  const offset = Number(reset['offset']);
  const strong = text('message-queue.now.reset', { group: name, offset });
  const canRead = membersOf(state, name).some(({ up }) => up) && !isHindered(moment, faults);
  if (offset > 0 || !canRead) return leadWith(strong, sentence(moment));

  const count = state.ledger.effects[index]!.reduce(
    (sum, { resetBelow }, partition) => sum + Math.max(0, resetBelow - (committed.get(partition) ?? 0)),
    0,
  );
  const progress = text(`message-queue.now.${count > 0 ? 'replaying' : 'replayed'}`);
  return { strong, rest: `${progress} ${text('message-queue.now.deliberate')}` };
}

/** @param luck - Says that the latest crash has cost nothing. */
export function effect(moment: QueueMoment, faults: readonly string[], luck?: string): Effect {
  const latest = moment.readerActions?.at(-1);
  if (latest?.action === 'seek-offset') return resetSentence(moment, latest.timeUs, faults);

  const result = luck ?? (latest && (blockedConsumer(moment) ?? latestResult(moment)));
  // The coordinator's rebalance is only the middle part of a join, so this tells all of it in one sentence.
  const member = newcomerOf(moment);
  if (member && isJoining(moment, member) && !isHindered(moment, faults))
    return { strong: result!, rest: howItRebalances(moment) };
  return leadWith(result, sentence(moment, faults.length > 0));
}
