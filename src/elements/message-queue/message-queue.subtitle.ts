/** Says the topic, and the settings in `mention`. */
import { effectiveAcks } from '../../models/message-queue/cluster.ts';
import { settings as own } from '../../models/message-queue/settings.ts';
import { attributeOf, fallbackOf } from '../../models/kernel/settings.ts';
import { mentions } from '../../story/settings/mentions.ts';
import { hasHeadings } from './drawing/column-layout.ts';
import { producerNames } from './drawing/crowds-layout.ts';
import type { Key, QueueMoment } from './message-queue.types.ts';

type Said = Key<'set.'>;

/** The settings that have an effect in each mode, with the most important first. */
const SAID = {
  stream:
    'groups delivery commit partitioner brokers replicationFactor acks minInsyncReplicas assignor producers compaction retention sessionTimeout',
  queue: 'groups delivery visibilityTimeout maxDeliveries prefetch producers',
};

/** The settings that a reader can change. */
const MAIN = new Set<Said>(['delivery', 'produceRate', 'processTime']);

const UNITS = [
  [3_600_000, 'h'],
  [60_000, 'min'],
  [1000, 's'],
] as const;

function durationOf(ms: number): string {
  const [size, unit] = UNITS.find(([each]) => ms >= each && ms % each === 0) ?? [1, 'ms'];
  return `${ms / size}\u00A0${unit}`;
}

export function subtitle(moment: QueueMoment): string {
  const { state, settings, text } = moment;
  const { mode, topic, partitions, replicationFactor: replicas } = state.config;
  const kind = mode === 'queue' ? '-queue' : partitions === 1 ? '-one' : '';
  const first = text(`message-queue.subtitle${kind}`, { topic, partitions, replicas });

  const acks = effectiveAcks(state.config);
  // A queue has no transactions.
  const delivery = mode === 'stream' ? state.config.delivery : acks === '0' ? 'at-most-once' : 'at-least-once';
  // The model caps some values, and an action may have changed others.
  const values = { ...settings, ...state.config, acks, delivery, groups: state.members.size };

  function isSaid(name: Said): boolean {
    // An early commit contradicts the guarantee.
    if (name === 'delivery' && settings.commit === 'before' && acks !== '0') return false;
    // The first part has counted the replicas of a lone partition.
    if (name === 'replicationFactor' && kind) return false;

    const isOff = !values[name] || values[name] === Infinity;
    const isChange = MAIN.has(name) && settings[name] !== fallbackOf(own[name]) && mentions(moment, 'changes');
    return !isOff && (isChange || mentions(moment, attributeOf(name, own[name])));
  }

  const parts = (`${SAID[mode]} produceRate processTime`.split(' ') as Said[]).filter(isSaid).map((name) => {
    const value = values[name] as string | number;
    return text(`message-queue.set.${name}`, { value: own[name].kind === 'duration' ? durationOf(+value) : value });
  });

  // These pictures draw no producers on a phone or for a queue.
  const names = (hasHeadings(moment) || settings.picture === 'brokers') && producerNames(moment).join(text.comma);
  if (names) parts.push(text('message-queue.sent-by', { names }));
  return [first, ...parts].join(' · ');
}
