/** The minimum needed for the message queue's first render. */
import { pieces } from '../../models/kernel/grammar.ts';
import type { QueueConfig, QueueState } from '../../models/message-queue/cluster.ts';
import { parseGroups, queueConfig } from '../../models/message-queue/config.ts';
import { queueScenarios } from '../../models/message-queue/scenarios.ts';
import { startQueue } from '../../models/message-queue/start.ts';
import { linkMarks } from '../../scene/flat/links.ts';
import { nodeMarks } from '../../scene/flat/nodes.ts';
import { paintMarks } from '../../scene/flat/paint.ts';
import { solidMarks } from '../../scene/flat/solids.ts';
import type { Adjustment, FirstPictureOf, SettingValues, ValuesOf } from '../../story/concept.ts';
import { settings as own } from '../../models/message-queue/settings.ts';
import { firstWords } from '../../story/languages/en/message-queue.ts';
import { MOST_LANES } from './drawing/layout.ts';
import { fitsTopic } from './drawing/topic-layout.ts';
import { emptyPictures } from './pictures/empty.ts';
import type { QueueMoment, Id } from './message-queue.types.ts';

/** Caps replica counts, warning only about non-default values, and drops malformed groups. */
function reconcile(settings: ValuesOf<typeof own>): readonly Adjustment<Id, keyof typeof own>[] {
  const { brokers, replicationFactor, minInsyncReplicas } = queueConfig(settings);
  const found: Adjustment<Id, keyof typeof own>[] = [];
  const cap = (
    name: 'replicationFactor' | 'minInsyncReplicas',
    used: number,
    reason: Id,
    values: Record<string, number>,
  ): void => {
    if (settings[name] > used && settings[name] !== own[name].fallback) found.push({ name, used, reason, values });
  };
  cap('replicationFactor', replicationFactor, 'message-queue.error.too-many-replicas', { brokers });
  cap('minInsyncReplicas', minInsyncReplicas, 'message-queue.error.replica-count', { replicas: replicationFactor });
  const groups = parseGroups(settings.groups).map(
    ({ name, members, reset }) => `${name}:${members}${reset === 'earliest' ? '@earliest' : ''}`,
  );
  if (groups.length !== pieces(settings.groups).length)
    found.push({ name: 'groups', used: groups.join(','), reason: 'message-queue.error.invalid-consumer-groups' });
  return found;
}

const PRODUCERS = ['web', 'pos', 'app', 'api', 'iot', 'erp'] as const;

/** Producers get descriptive names, brokers are `br1` and so on, and members use their group's letter. */
function defaultName(id: string): string {
  const [, group = '', member = ''] = /^g(\d+)-(\d+)$/.exec(id) ?? [];
  if (group !== '') return `${String.fromCharCode(64 + Number(group))}${member}`;
  return id.startsWith('p') ? (PRODUCERS[Number(id.slice(1)) - 1] ?? id) : id.startsWith('b') ? `br${id.slice(1)}` : id;
}

function plainName(id: string, text: QueueMoment['text'], state: QueueState, settings: SettingValues) {
  const { picture } = settings;
  const { config, brokers, producers, groups } = state;
  // Beside brokers, only the lanes of a small topic have room for words. Many nodes of a kind have none either.
  const isWhole = picture === 'whole' || picture === 'auto';
  if (id.startsWith('P') ? isWhole && !fitsTopic(state, settings) : id.startsWith('g') && state.members.size > 6)
    return undefined;
  const [, kind, number = '', member] = /^([Pbpg])(\d+)(?:-(\d+))?$/.exec(id) ?? [];
  const numbered = (role: 'broker' | 'producer' | 'consumer', count: number, suffix = number): string =>
    text(`role.${role}`) + (count > 1 ? ` ${suffix}` : '');
  if (kind === 'b' && brokers.size <= 3) return numbered('broker', brokers.size);
  if (kind === 'p' && producers.size <= 2) return numbered('producer', producers.size);
  if (kind === 'P' && config.mode === 'stream')
    return Number(number) < config.partitions
      ? text('message-queue.partition', { number })
      : text('message-queue.output-lane');
  if (kind !== 'g') return undefined;
  if (groups.size === 1) return numbered('consumer', [...groups.values()][0]!.nextMember - 1, member);
  const isAlone = [...groups.values()].every(({ nextMember }) => nextMember <= 2);
  return numbered('consumer', groups.size, defaultName(id).slice(0, isAlone ? 1 : undefined));
}

/** The calmer stories have fewer nodes, so they are for markup that cannot refer to the missing ones. */
function intro(settings: ValuesOf<typeof own>, isWritten: (setting: string) => boolean): string {
  const { mode, names, bodies, hide, producers, brokers } = settings;
  if (mode === 'queue')
    return ['names', 'bodies', 'hide', 'replicationFactor', 'minInsyncReplicas'].some(isWritten)
      ? 'intro'
      : 'intro-queue';
  const needsAll = (list: string): boolean =>
    /g[23]-|consumer-|\b[BC]1\b/i.test(list) || list.split(',').length > producers + brokers + 3;
  return [names, bodies, hide].some(needsAll) ? 'intro' : 'intro-stream';
}

/** The topic and how it is partitioned. */
function subtitle({ state: { config }, text }: Pick<QueueMoment, 'state' | 'text'>): string {
  const { topic, partitions, replicationFactor: replicas } = config;
  return text(
    config.mode === 'queue'
      ? 'message-queue.subtitle-queue'
      : partitions === 1
        ? 'message-queue.subtitle-one'
        : 'message-queue.subtitle',
    { topic, partitions, replicas },
  );
}

export const firstPicture: FirstPictureOf<QueueConfig, QueueState, { settings: typeof own; id: Id }> = {
  slug: 'message-queue',
  pace: 500,
  model: { create: startQueue },
  settings: own,
  configure: queueConfig,
  reconcile,
  scenarios: queueScenarios,
  intro,
  titles: ({ mode }, text) => (mode === 'queue' ? { heading: text('message-queue.title-queue') } : {}),
  // Queues, single-partition replica lanes and partition bands need the full element.
  covers: (settings) => settings['mode'] !== 'queue' && settings.partitions > 1 && settings.partitions <= MOST_LANES,
  pictures: emptyPictures,
  impliedPicture: () => 'partitions',
  layers: ['dead-letters', 'groups', 'replicas', 'cursors', 'results', 'cause'],
  marks: [nodeMarks, solidMarks, paintMarks, linkMarks],
  subtitle,
  nodes: (state) => [...state.producers.keys(), ...state.brokers.keys(), ...state.members.keys()],
  defaultName,
  plainName,
  // If a group has a one-letter name other than its default letter, its members use that name.
  givenName: (state, id) => {
    const member = state.members.get(id);
    return member && member.group.length === 1 && !defaultName(id).startsWith(member.group)
      ? `${member.group}${id.slice(id.indexOf('-') + 1)}`
      : null;
  },
  strings: firstWords,
};
