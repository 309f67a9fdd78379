/** The writes that a story is about, whatever their key and values. */
import { backgroundKeys } from '../../models/network-partition/client.ts';
import { relationOf } from '../../models/network-partition/clock.ts';
import { tilesOf } from '../../models/network-partition/views.ts';
import { eventsOf, mainWrites } from '../../story/past-events.ts';
import type { PartitionMoment } from './network-partition.types.ts';

/** The accepted ones, oldest first. */
export const writesOf = (moment: PartitionMoment) =>
  mainWrites(
    eventsOf(moment, 'partition.write').filter(({ data }) => data['accepted'] === true),
    moment.state.config.writeRate > 0 ? backgroundKeys : [],
  ).map(({ node, peer, seq, data }) => ({ node, client: peer, seq, key: data['key'], value: String(data['value']) }));

/** For each node, its versions of their key. */
export function versionsOf(moment: PartitionMoment) {
  const key = writesOf(moment)[0]?.key;
  return [...moment.state.nodes.values()].map((node) => tilesOf(node).filter((tile) => tile.key === key));
}

/** For each node, the writes that it holds, by their places in `writesOf`, such as `0` or `0 1`. */
export function copiesOf(moment: PartitionMoment): string[] {
  const values = writesOf(moment).map(({ value }) => value);
  return versionsOf(moment).map((versions) =>
    versions
      .map(({ value }) => values.lastIndexOf(value))
      .sort((a, b) => a - b)
      .join(' '),
  );
}

/** Whether there are two nodes, and each has saved a value without knowing of the other's. */
export function haveDiverged(moment: PartitionMoment): boolean {
  const versions = versionsOf(moment);
  if (versions.length !== 2 || versions.some(({ length }) => length !== 1)) return false;
  const [one, other] = versions.flat();
  return one!.value !== other!.value && relationOf(one!.clock, other!.clock) === 'concurrent';
}

/**
 * The last write of each of the two clients. Captions quote them, so there are none if other writes could be meant.
 * Only one may precede them, unless they are the only two since the cut.
 */
export function rivalsOf(moment: PartitionMoment) {
  const writes = writesOf(moment);
  const cut = moment.last?.('partition.cut')?.seq ?? -1;
  const rivals = ['c1', 'c2'].flatMap((id) => writes.filter(({ client }) => client === id).at(-1) ?? []);
  const isClear = writes.length <= 3 || writes.every((write) => write.seq < cut || rivals.includes(write));
  return isClear && rivals.length === 2 ? rivals : [];
}
