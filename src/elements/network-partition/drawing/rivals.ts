/** The two writes of a settled conflict, or two that the end of a partition has kept from being one. */
import type { ModelEvent } from '../../../models/kernel/model.ts';
import { clockText, descends } from '../../../models/network-partition/clock.ts';
import { primariesOf } from '../../../models/network-partition/state.ts';
import { versionsOf } from '../../../models/network-partition/stored.ts';
import { tilesOf } from '../../../models/network-partition/views.ts';
import { latest } from '../../../story/picture/answers.ts';
import { includes } from '../../../story/picture/layers.ts';
import type { PartitionMoment } from '../network-partition.types.ts';
import { valueName } from '../../../story/text/node-names.ts';
import { keyShown } from './tiles.ts';

/** A version as the event `partition.conflict` describes it. The timestamp is in ms. */
type Described = Readonly<{ id: string; value: string; clock: string; timestamp: number; node: string }>;

export interface Write extends Omit<Described, 'id'> {
  readonly client: string;
  /** When its node accepted it, in true time. */
  readonly acceptedMs: number;
  /** Undefined until a conflict is settled. */
  readonly isKept?: boolean;
}

/** In the order in which they were accepted. */
export type Rivals = readonly [first: Write, second: Write];

/** An outcome holds only while the nodes agree, and nothing else is going on. */
export function isCalm({ state }: PartitionMoment): boolean {
  const { nodes, clients, wall, flapping, links } = state;
  return (
    !wall &&
    !flapping &&
    links.size === 0 &&
    primariesOf(state).length === 1 &&
    [...nodes.values()].every(({ up, frozen }) => up && !frozen) &&
    [...clients.values()].every(({ outstanding }) => outstanding.size === 0)
  );
}

/** The latest conflict, if it is to be compared and no write has followed it. */
function conflictOf(moment: PartitionMoment): ModelEvent | undefined {
  if (!includes(moment, 'stamps') || !isCalm(moment)) return undefined;
  const event = latest(moment, ['partition.conflict', 'partition.write']);
  if (event?.type !== 'partition.conflict') return undefined;
  const [first, second, third] = event.data['versions'] as readonly Described[];
  return !third && first?.timestamp !== second?.timestamp ? event : undefined;
}

/** The conflict's key and versions, once all nodes hold its outcome. */
function settledOf(moment: PartitionMoment) {
  const { state } = moment;
  const conflict = conflictOf(moment);
  if (!conflict) return undefined;
  const key = String(conflict.data['key']);
  const [held = [], ...others] = [...state.nodes.values()].map(({ durable }) =>
    versionsOf(durable.store.keys.get(key)).map(({ id }) => id),
  );
  const versions = (conflict.data['versions'] as readonly Described[]).map((version) => ({
    ...version,
    value: valueName(moment.name, version.value),
    isKept: held.includes(version.id),
  }));
  const kept = versions.filter(({ isKept }) => isKept).length;
  const agree = others.every((other) => held.length === other.length && held.every((id) => other.includes(id)));
  const isSettled = agree && held.length === kept && kept === (state.config.resolve === 'lww' ? 1 : 2);
  return isSettled ? { key, versions } : undefined;
}

/** The last two writes, if a partition healed between them, and all nodes hold only the second. */
function successionOf(moment: PartitionMoment): ReturnType<typeof settledOf> {
  const { state, last } = moment;
  if (state.config.resolve !== 'siblings' || state.stats.conflicts > 0 || !includes(moment, 'stamps')) return undefined;
  const second = isCalm(moment) && last?.('partition.write');
  const first = second && last!('partition.write', ({ seq }) => seq < second.seq);
  if (!first || !last!('partition.heal', ({ seq }) => seq > first.seq && seq < second.seq)) return undefined;
  const key = String(second.data['key']);
  const held = [...state.nodes.values()].map(({ durable }) => versionsOf(durable.store.keys.get(key)));
  const isReplaced = held.every((each) => each.map(({ clock }) => clockText(clock)).join() === second.data['clock']);
  if (!isReplaced || first.data['key'] !== key || first.data['accepted'] !== true) return undefined;
  // The first may have been lost with a disk, and never seen.
  const earlier = String(first.data['clock'])
    .split(' ')
    .map((count) => count.split(':'));
  if (
    !descends(
      held[0]![0]!.clock,
      earlier.map(([actor, counter]) => [actor!, Number(counter)]),
    )
  )
    return undefined;
  const versions = [first, second].map(({ node, timeUs, data }, at) => ({
    id: at ? held[0]![0]!.id : '',
    node: node!,
    value: valueName(moment.name, data['value']),
    clock: String(data['clock']),
    timestamp: timeUs / 1000,
    isKept: at === 1,
  }));
  return { key, versions };
}

export function rivalsOf(moment: PartitionMoment): Rivals | undefined {
  const { key, versions = [] } = settledOf(moment) ?? successionOf(moment) ?? {};
  const rivals = versions.flatMap((version): Write[] => {
    const write = moment.last!('partition.write', ({ data }) => data['key'] === key && data['clock'] === version.clock);
    return write?.peer ? [{ ...version, client: write.peer, node: write.node!, acceptedMs: write.timeUs / 1000 }] : [];
  });
  const [first, second] = rivals.sort((a, b) => a.acceptedMs - b.acceptedMs);
  if (!first || !second) return undefined;
  // With a tie there is no order to show.
  return (['client', 'acceptedMs'] as const).every((part) => first[part] !== second[part])
    ? [first, second]
    : undefined;
}

/** Each client's latest write, while a node holds it or after it has met another. */
export function latestWrites({ state, last, name }: PartitionMoment): Write[] {
  const key = keyShown(state);
  const held = [...state.nodes.values()]
    .flatMap((node) => tilesOf(node).filter((tile) => tile.key === key))
    .map((tile) => ({ clock: tile.clockText, timestamp: tile.timestamp! }));
  const met = last?.('partition.conflict', ({ data }) => data['key'] === key)?.data['versions'] ?? [];
  return [...state.clients.keys()].flatMap((client) => {
    const event = last?.(
      'partition.write',
      ({ peer, data }) => peer === client && data['key'] === key && !data['reason'],
    );
    const version = [...held, ...(met as readonly Described[])].find(({ clock }) => clock === event?.data['clock']);
    if (!event || !version) return [];
    const value = valueName(name, event.data['value']);
    return { ...version, client, node: event.node!, value, acceptedMs: event.timeUs / 1000 };
  });
}

/** How far ahead its node's clock was, in ms. */
export const errorOf = ({ timestamp, acceptedMs }: Write): number => timestamp - acceptedMs;

/** The write whose stamp explains the outcome: the winner or, if the older write won, the one with the worse clock. */
export const causeOf = ([first, second]: Rivals): Write =>
  first.isKept && Math.abs(errorOf(first)) >= Math.abs(errorOf(second)) ? first : second;
