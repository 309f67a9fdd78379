/** What the switch of each story compares. */
import type { settings } from '../../../models/message-queue/settings.ts';
import type { QueueState } from '../../../models/message-queue/cluster.ts';
import { queueConfig } from '../../../models/message-queue/config.ts';
import type { IsWritten } from '../../../story/settings/subject.ts';
import type { ValuesOf } from '../../../story/concept.ts';
import { against, asNumber } from '../../../story/figure/subject-question.ts';
import type { SubjectQuestion, SubjectQuestions } from '../../../story/figure/subject-question.ts';
import type { Id, Key } from '../message-queue.types.ts';

type Values = ValuesOf<typeof settings>;
type Question = SubjectQuestion<Id>;

type Asked =
  | 'commit'
  | 'partitioner'
  | 'assignor'
  | 'acks'
  | 'replicationFactor'
  | 'minInsyncReplicas'
  | 'prefetch'
  | 'maxDeliveries';

/** The words among these values are a broker's own, which the subtitle does not translate either. */
const about = (name: Asked, values: Question['values']): Question => ({
  name,
  label: `message-queue.main.${name}`,
  values,
  say: (value, text) => (typeof value === 'number' ? asNumber(value, text) : String(value)),
});

const delivery = (values: Values): Question => ({
  name: 'delivery',
  label: 'message-queue.delivery',
  hidesLabel: true,
  values: against('at-least-once', values.delivery, 'at-most-once'),
  say: (value, text) => text(`message-queue.go.${value as Key<'go.'>}`),
  inForce: (state: QueueState) => state.config.delivery,
});

/** The first group gets more consumers than there are partitions, or else loses its idle ones. */
function consumers(values: Values): Question | undefined {
  const { groups, partitions } = queueConfig(values);
  const own = groups[0]?.members ?? 0;
  const other = own > partitions ? Math.max(2, partitions - 1) : partitions + 1;
  const changed = values.groups.replace(/^([^,:@]+)(?::\s*\d+)?/, `$1:${other}`);
  if (other === own || queueConfig({ ...values, groups: changed }).groups[0]?.members !== other) return undefined;

  return {
    name: 'groups',
    label: 'message-queue.main.consumers',
    values: other < own ? [changed, values.groups] : [values.groups, changed],
    say: (value, text) => asNumber(value === changed ? other : own, text),
  };
}

function durability(values: Values, isWritten: IsWritten): Question | undefined {
  const { acks, brokers, replicationFactor: replicas, minInsyncReplicas: least } = values;
  if (brokers === 1) return undefined;

  if (replicas === 1) return about('replicationFactor', [1, Math.min(3, brokers)]);
  if (acks === 'all' && isWritten('minInsyncReplicas') && !isWritten('acks'))
    return about('minInsyncReplicas', [Math.min(least, replicas - 1), replicas]);
  if (isWritten('replicationFactor') && !isWritten('acks')) return about('replicationFactor', [1, replicas]);
  return about('acks', [acks === 'all' ? '1' : acks, 'all']);
}

const toDelivery = (values: Values): Question => ({ ...delivery(values), changesSubject: true });

export const questions: SubjectQuestions<Values, Id> = {
  intro: toDelivery,
  'intro-stream': toDelivery,
  'intro-timeout': ({ visibilityTimeout, processTime }) => ({
    name: 'visibilityTimeout',
    label: 'message-queue.main.visibilityTimeout',
    values: [visibilityTimeout, visibilityTimeout < processTime ? 2 * processTime : processTime / 2],
    say: (value, text) => text('message-queue.seconds', { seconds: Number(value) / 1000 }),
  }),
  'intro-dead-letters': ({ maxDeliveries }) => about('maxDeliveries', against(1, maxDeliveries, 3)),
  'intro-prefetch': ({ prefetch }) => about('prefetch', against(1, prefetch, 3)),
  'intro-queue': delivery,
  // A written `commit` overrules the one that the guarantee implies.
  'intro-delivery': (values, isWritten) =>
    isWritten('commit') && values.delivery !== 'exactly-once'
      ? about('commit', against('before', values.commit, 'after'))
      : delivery(values),
  'intro-keys': ({ partitioner }) => ({
    ...about('partitioner', against('key', partitioner, 'round-robin')),
    hidesLabel: true,
  }),
  'intro-groups': (values, isWritten) =>
    isWritten('assignor')
      ? { ...about('assignor', against('range', values.assignor, 'cooperative-sticky')), hidesLabel: true }
      : consumers(values),
  'intro-brokers': durability,
};
